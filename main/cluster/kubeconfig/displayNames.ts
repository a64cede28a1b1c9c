import type { ContextEntry } from '#shared/ipc/index.ts'
import { ownValue, visibleText } from '#shared/kube/index.ts'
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
const fields: readonly ((candidate: Candidate) => string | undefined)[] = [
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
  for (const group of Map.groupBy(candidates, ({ name }) =>
    shorten(name, maxNameLength).toLowerCase(),
  ).values())
    qualify(group, fields)
  const usedLabels = new Set<string>()
  return candidates.map(({ entry, name, qualifiers, provider, region, account }) => {
    const shortName = shorten(name, maxNameLength)
    const base = shorten(normalize(join(qualifiers, ', ')), maxQualifierLength)
    let qualifier = base
    for (let count = 2; usedLabels.has(join([shortName, qualifier]).toLowerCase()); count++)
      qualifier = `${base} #${count}`.trim()
    const label = join([shortName, qualifier])
    usedLabels.add(label.toLowerCase())
    return { ...entry, label, shortName, subtitle: qualifier || normalize(join([provider, region, account])) }
  })
}

/** Appends distinguishing fields as qualifiers until every context is unique. */
function qualify(group: readonly Candidate[], [field, ...rest]: typeof fields): void {
  if (group.length < 2 || field === undefined) return
  const byValue = Map.groupBy(group, candidate => field(candidate) ?? '')
  const start = commonPrefixLength([...byValue.keys()])
  for (const [value, peers] of byValue) {
    if (byValue.size > 1) for (const { qualifiers } of peers) qualifiers.push(value.slice(start))
    qualify(peers, rest)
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

function shorten(text: string, max: number): string {
  const characters = [...text]
  if (characters.length <= max) return text
  return [...characters.slice(0, max / 2 - 1), '…', ...characters.slice(-max / 2)].join('')
}

const normalize = (text: string): string => visibleText(text).normalize().replace(/\s+/g, ' ').trim()

const join = (parts: readonly (string | undefined)[], separator = ' · '): string =>
  parts.filter(Boolean).join(separator)
