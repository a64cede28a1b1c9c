import { hash } from 'node:crypto'
import type { ContextEntry } from '#shared/ipc/index.ts'
import { ownValue } from '#shared/kube/index.ts'

/** The hue of each `--context-N` CSS variable. Two colors of one hue are easy to confuse. */
const hues = 'blue orange purple green red orange blue purple green red green gray'.split(' ')

/**
 * Assigns each context the initials and color of its icon. Considers all listed contexts, so that
 * opening or closing one does not change the others.
 */
export function assignIcons(
  entries: readonly ContextEntry[],
  chosenColors: Readonly<Record<string, number>>,
): readonly ContextEntry[] {
  // Sort by ID so that KUBECONFIG order does not matter. Snapshots are temporary, so they are assigned last.
  const kubeconfigEntries = entries
    .filter(({ origin }) => origin === 'kubeconfig')
    .sort((a, b) => (a.id < b.id ? -1 : 1))
  const ordered = [...kubeconfigEntries, ...entries.filter(({ origin }) => origin !== 'kubeconfig')]
  const candidatesByEntry = new Map(entries.map(entry => [entry, getInitialsCandidates(entry)]))
  const entriesByInitials = Map.groupBy(kubeconfigEntries, entry => candidatesByEntry.get(entry)?.[0])
  const lastNumbers = new Map<string, number>()
  const usedInitials = new Set<string>()
  const colorCounts = hues.map(() => 0)
  const icons = new Map(
    ordered.map(entry => {
      const candidates = candidatesByEntry.get(entry) ?? []
      const isAmbiguous = (entriesByInitials.get(candidates[0])?.length ?? 0) > 1
      let initials = candidates.slice(isAmbiguous ? 1 : 0).find(candidate => !usedInitials.has(candidate))
      const [letter = ''] = candidates[0] ?? ''
      while (initials === undefined || usedInitials.has(initials)) {
        lastNumbers.set(letter, (lastNumbers.get(letter) ?? 0) + 1)
        initials = `${letter}${lastNumbers.get(letter)}`
      }
      usedInitials.add(initials)
      return [entry.id, { initials, color: pickColor(entry.name, colorCounts) }]
    }),
  )
  // Apply user-chosen colors last, and reassign only the contexts that conflict with them.
  const reserved = new Set(entries.flatMap(({ id }) => ownValue(chosenColors, id) ?? []))
  for (const color of reserved) colorCounts[color] = entries.length
  for (const [id, icon] of icons)
    icon.color =
      ownValue(chosenColors, id) ?? (reserved.has(icon.color) ? pickColor(id, colorCounts) : icon.color)
  return entries.map(entry => ({ ...entry, ...icons.get(entry.id) }))
}

/** Picks the least used color and counts it. Prefers an unused hue, and breaks ties by hashing the name. */
function pickColor(name: string, colorCounts: number[]): number {
  const min = Math.min(...colorCounts)
  // Once colors repeat, they are assigned in order.
  const color = min === 0 ? pickUnusedColor(name, colorCounts) : colorCounts.indexOf(min)
  colorCounts[color] = min + 1
  return color
}

function pickUnusedColor(name: string, colorCounts: readonly number[]): number {
  const start = hash('sha256', name, 'buffer').readUInt32BE(0)
  const unusedColors = hues
    .map((_, step) => (start + step) % hues.length)
    .filter(color => colorCounts[color] === 0)
  const usedHues = hues.filter((_, color) => colorCounts[color] !== 0)
  return unusedColors.find(candidate => !usedHues.includes(hues[candidate] ?? '')) ?? unusedColors[0] ?? 0
}

/** Returns candidate initials, best first: PR, P12 and PE for `prod-eu-12`. */
function getInitialsCandidates({ label, shortName = label }: ContextEntry): readonly string[] {
  // Ignore the label's qualifier if it is a server or path, which would make poor initials.
  const name = /[/:@.#]/.test(label) ? shortName : label
  const text = name.toUpperCase().split(/[/:@]/).findLast(Boolean) ?? ''
  const [first = '?', second = ''] = text.match(/[\p{L}\p{N}]+/u)?.[0] ?? ''
  const words = text.match(/\d+|\p{L}+/gu)?.slice(1) ?? []
  const suffixes = words.map(word => (/\d/.test(word) ? word.slice(-2) : [...word][0]))
  return [second, ...suffixes.slice(-1), ...suffixes].map(suffix => `${first}${suffix}`)
}
