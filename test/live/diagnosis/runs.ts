import { type Fault, faults } from '../../support/platform/faults.ts'

export function shuffled<Item>(items: readonly Item[], random: () => number): Item[] {
  return items
    .map(item => ({ item, key: random() }))
    .sort((a, b) => a.key - b.key)
    .map(({ item }) => item)
}

/** Alternates single faults and pairs. Every fault is used once before any starts a second run. */
export function randomRuns(count: number, random: () => number): readonly (readonly Fault[])[] {
  const pool: Fault[] = []
  const pick = (usedComponents: readonly string[]): Fault[] => {
    const isIndependent = ({ components }: Fault): boolean =>
      !components.some(item => usedComponents.includes(item))
    if (!pool.some(isIndependent)) pool.push(...shuffled(faults, random))
    return pool.splice(pool.findIndex(isIndependent), 1)
  }
  return Array.from({ length: count }, (_, index) => {
    const first = pick([])
    return index % 2 === 0 ? first : [...first, ...pick(first.flatMap(({ components }) => components))]
  })
}

/** Parses `a,b+c` into two runs. `each` runs every fault alone. */
export function parseRuns(text: string): readonly (readonly Fault[])[] {
  if (text === 'each') return faults.map(fault => [fault])
  return text.split(',').map(run =>
    run.split('+').map(name => {
      const fault = faults.find(item => item.name === name)
      if (fault === undefined) throw new Error(`Unknown fault ${name}. See test/support/platform/faults.ts.`)
      return fault
    }),
  )
}
