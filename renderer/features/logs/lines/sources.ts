import type { LogSource } from '#shared/ipc/index.ts'

/** The label and color shown before a source's lines. */
export interface SourceTag {
  /** The shortest name that distinguishes the source from the others. */
  readonly label: string
  /** The full Pod and container name. */
  readonly title: string
  /** A palette index, which is stable for the same set of containers. */
  readonly colour: number
}

const colours = 8
/** Longer labels are truncated from the start, because Pod names differ at the end. */
const longest = 24

/** Returns the tags keyed by `LogSource.id`. */
export function tagsOf(sources: readonly LogSource[]): ReadonlyMap<number, SourceTag> {
  const hasPods = new Set(sources.map(podKey)).size > 1
  const hasContainers = new Set(sources.map(({ container }) => container)).size > 1
  const hasNamespaces = new Set(sources.map(({ namespace }) => namespace)).size > 1
  const taken = new Set<number>()
  const tags = new Map<number, SourceTag>()
  for (const source of sources) {
    const { namespace, pod, container } = source
    const podName = hasNamespaces ? `${namespace}/${pod}` : pod
    const label = hasPods ? (hasContainers ? `${podName}/${container}` : podName) : container
    tags.set(source.id, {
      label: label.length > longest ? `…${label.slice(1 - longest)}` : label,
      title: `${namespace}/${pod} ${container}`,
      colour: freeColour(`${namespace}/${pod}/${container}`, taken),
    })
  }
  return tags
}

function podKey({ namespace, pod }: LogSource): string {
  return `${namespace}/${pod}`
}

/** Picks a color by hashing the name, moving to the next unused color on a collision. */
function freeColour(name: string, taken: Set<number>): number {
  let hash = 0
  for (let index = 0; index < name.length; index++) hash = (hash * 31 + name.charCodeAt(index)) >>> 0
  const first = hash % colours
  for (let step = 0; step < colours; step++) {
    const colour = (first + step) % colours
    if (taken.has(colour)) continue
    taken.add(colour)
    return colour
  }
  return first
}
