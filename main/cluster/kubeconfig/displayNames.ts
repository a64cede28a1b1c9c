import type { ContextEntry } from '#shared/ipc/index.ts'
import { escapeHidden, ownValue } from '#shared/kube/index.ts'
import { type CloudName, parseCloudName } from './cloudNames.ts'

/** In characters. Names are shortened here instead of by CSS, which could cut off the part that differs. */
const maxNameLength = 36
const maxQualifierLength = 30

interface Candidate extends CloudName {
  readonly entry: ContextEntry
  /** The alias or the cluster name, at its full length. */
  readonly name: string
  readonly qualifiers: string[]
}

/** Fields that can distinguish contexts with the same name, most useful first. */
const qualifierFields: readonly ((candidate: Candidate) => string | undefined)[] = [
  ({ entry }) => (entry.origin === 'kubeconfig' ? '' : entry.origin),
  ({ name }) => name.toLowerCase(),
  ({ provider }) => provider,
  ({ region }) => region,
  ({ account }) => account,
  ({ cluster }) => cluster,
  ({ entry }) => entry.server.replace(/^https?:\/\//, ''),
  ({ user, entry }) => user ?? entry.user,
  ({ entry }) => entry.namespace,
  ({ entry }) => entry.source,
]

/** Sets `label`, `shortName` and `subtitle`. No two labels are equal, even if case and spacing are ignored. */
export function withDisplayNames(
  entries: readonly ContextEntry[],
  aliases: Readonly<Record<string, string>>,
): readonly ContextEntry[] {
  const candidates = entries.map((entry): Candidate => {
    const cloud = parseCloudName(entry)
    const name = normalize(ownValue(aliases, entry.id) ?? '') || normalize(cloud.cluster)
    return { ...cloud, entry, name, qualifiers: [] }
  })
  const byName = Map.groupBy(candidates, ({ name }) => truncateMiddle(name, maxNameLength).toLowerCase())
  for (const group of byName.values()) addQualifiers(group, qualifierFields)
  const usedLabels = new Set<string>()
  return candidates.map(({ entry, name, qualifiers, provider, region, account }) => {
    const shortName = truncateMiddle(name, maxNameLength)
    const base = truncateMiddle(normalize(join(qualifiers, ', ')), maxQualifierLength)
    let qualifier = base
    for (let count = 2; usedLabels.has(join([shortName, qualifier]).toLowerCase()); count++)
      qualifier = `${base} #${count}`.trim()
    const label = join([shortName, qualifier])
    usedLabels.add(label.toLowerCase())
    return { ...entry, label, shortName, subtitle: qualifier || normalize(join([provider, region, account])) }
  })
}

/** Appends distinguishing fields as qualifiers until every context is unique. */
function addQualifiers(group: readonly Candidate[], [getField, ...rest]: typeof qualifierFields): void {
  if (group.length < 2 || getField === undefined) return
  const byValue = Map.groupBy(group, candidate => getField(candidate) ?? '')
  const start = commonPrefixLength([...byValue.keys()])
  for (const [value, subgroup] of byValue) {
    if (byValue.size > 1) for (const { qualifiers } of subgroup) qualifiers.push(value.slice(start))
    addQualifiers(subgroup, rest)
  }
}

/**
 * Returns the length of the common directory prefix, or of the common word prefix if a value would still be
 * too long.
 */
function commonPrefixLength(values: readonly string[]): number {
  const [first = ''] = values
  let length = 0
  while (length < first.length && values.every(value => value[length] === first[length])) length++
  const indexAfterLast = (separators: string): number =>
    Math.max(...[...separators].map(separator => first.slice(0, length).lastIndexOf(separator))) + 1
  const dirLength = indexAfterLast('/\\')
  return values.some(value => value.length - dirLength > maxQualifierLength)
    ? indexAfterLast('/\\-_.: ')
    : dirLength
}

function truncateMiddle(text: string, max: number): string {
  const characters = [...text]
  if (characters.length <= max) return text
  return [...characters.slice(0, max / 2 - 1), '…', ...characters.slice(-max / 2)].join('')
}

const normalize = (text: string): string => escapeHidden(text).normalize().replace(/\s+/g, ' ').trim()

const join = (parts: readonly (string | undefined)[], separator = ' · '): string =>
  parts.filter(Boolean).join(separator)
