import { mainOwner } from '#shared/kinds/index.ts'
import { at, listAt, type Target, textAt } from '#shared/kube/index.ts'

export const mirrorAnnotation = 'kubernetes.io/config.mirror'

export type SkipReason = 'daemonSet' | 'mirror' | 'unmanaged' | 'emptyDir'

export interface DrainFilterOptions {
  readonly deleteEmptyDir: boolean
  readonly deleteUnmanaged: boolean
}

/**
 * Returns why a drain skips the Pod, or null if it is evicted. The first matching filter wins. Source:
 * kubectl, pkg/drain/filters.go.
 */
export function getSkipReason({ object }: Target, options: DrainFilterOptions): SkipReason | null {
  if (object.metadata.annotations?.[mirrorAnnotation] !== undefined) return 'mirror'
  const owner = mainOwner(object)
  const isManaged = owner?.isController === true
  const isFinished = ['Succeeded', 'Failed'].includes(textAt(object, 'status', 'phase'))
  if (isManaged && owner.kind.kind === 'DaemonSet' && owner.kind.group === 'apps' && !isFinished)
    return 'daemonSet'
  // Always evict finished and terminating Pods, so that the drain waits for their deletion.
  if (isFinished || object.metadata.deletionTimestamp !== undefined) return null
  if (!isManaged && !options.deleteUnmanaged) return 'unmanaged'
  const hasEmptyDir = listAt(object, 'spec', 'volumes').some(volume => at(volume, 'emptyDir') !== undefined)
  return hasEmptyDir && !options.deleteEmptyDir ? 'emptyDir' : null
}

/** DaemonSet and static Pods belong to the node. A drain that leaves only these is complete. */
export const isDaemonSetOrMirror = (reason: SkipReason | null): boolean =>
  reason === 'daemonSet' || reason === 'mirror'

export const nodeOf = ({ object }: Target): string => textAt(object, 'spec', 'nodeName')
