import type { LogSource } from '#shared/ipc/index.ts'

/** The label and color shown before a source's lines. */
export interface SourceTag {
  /** The shortest name that distinguishes the source from the others. */
  readonly label: string
  /** The full Pod and container name. */
  readonly title: string
  /** A palette index, which is stable for the same set of containers. */
  readonly color: number
}

const paletteSize = 8
/** Longer labels are truncated from the start, because Pod names differ at the end. */
const maxLabelLength = 24

/** Returns the tags keyed by `LogSource.id`. */
export function buildSourceTags(sources: readonly LogSource[]): ReadonlyMap<number, SourceTag> {
  const hasMultiplePods = new Set(sources.map(podKey)).size > 1
  const hasMultipleContainers = new Set(sources.map(({ container }) => container)).size > 1
  const hasMultipleNamespaces = new Set(sources.map(({ namespace }) => namespace)).size > 1
  const usedColors = new Set<number>()
  const tags = new Map<number, SourceTag>()
  for (const source of sources) {
    const { namespace, pod, container } = source
    const podName = hasMultipleNamespaces ? `${namespace}/${pod}` : pod
    const label = hasMultiplePods ? (hasMultipleContainers ? `${podName}/${container}` : podName) : container
    tags.set(source.id, {
      label: label.length > maxLabelLength ? `…${label.slice(1 - maxLabelLength)}` : label,
      title: `${namespace}/${pod} ${container}`,
      color: assignColor(`${namespace}/${pod}/${container}`, usedColors),
    })
  }
  return tags
}

function podKey({ namespace, pod }: LogSource): string {
  return `${namespace}/${pod}`
}

/** Picks a color by hashing the name, moving to the next unused color on a collision. */
function assignColor(name: string, usedColors: Set<number>): number {
  let hash = 0
  for (let index = 0; index < name.length; index++) hash = (hash * 31 + name.charCodeAt(index)) >>> 0
  const preferredColor = hash % paletteSize
  for (let step = 0; step < paletteSize; step++) {
    const color = (preferredColor + step) % paletteSize
    if (usedColors.has(color)) continue
    usedColors.add(color)
    return color
  }
  return preferredColor
}
