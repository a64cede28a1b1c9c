import { type Fault, faults } from '../../support/platform/faults.ts'

export function shuffled<Item>(items: readonly Item[], random: () => number): Item[] {
  return items
    .map(item => ({ item, key: random() }))
    .sort((a, b) => a.key - b.key)
    .map(({ item }) => item)
}

/** Alternates single faults and pairs. Every fault is used once before any starts a second run. */
export function drawRuns(count: number, random: () => number): readonly (readonly Fault[])[] {
  const deck: Fault[] = []
  const draw = (used: readonly string[]): Fault[] => {
    const fits = ({ components }: Fault): boolean => !components.some(each => used.includes(each))
    if (!deck.some(fits)) deck.push(...shuffled(faults, random))
    return deck.splice(deck.findIndex(fits), 1)
  }
  return Array.from({ length: count }, (_, index) => {
    const first = draw([])
    return index % 2 === 0 ? first : [...first, ...draw(first.flatMap(({ components }) => components))]
  })
}

/** Parses `a,b+c` into two runs. `each` runs every fault alone. */
export function parseRuns(text: string): readonly (readonly Fault[])[] {
  if (text === 'each') return faults.map(fault => [fault])
  return text.split(',').map(run =>
    run.split('+').map(name => {
      const fault = faults.find(each => each.name === name)
      if (fault === undefined) throw new Error(`Unknown fault ${name}. See test/support/platform/faults.ts.`)
      return fault
    }),
  )
}
