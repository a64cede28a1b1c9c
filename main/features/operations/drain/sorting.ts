import { mainOwner } from '#shared/kinds/index.ts'
import { at, listAt, textAt } from '#shared/kube/index.ts'
import type { Target } from '../targets.ts'

/** Why a pod is not evicted. */
export type StayReason = 'daemonSet' | 'mirror' | 'unmanaged' | 'emptyDir'

export interface SortingWish {
  readonly deletesEmptyDir: boolean
  readonly deletesUnmanaged: boolean
}

/**
 * Why a pod stays when its node is drained; null where it goes. Source: kubectl, pkg/drain/filters.go, whose order
 * this is: who is stopped by the first is not asked the next.
 */
export function whyStays({ object }: Target, wish: SortingWish): StayReason | null {
  if (object.metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined) return 'mirror'
  const owner = mainOwner(object)
  const isManaged = owner?.isController === true
  const isFinished = ['Succeeded', 'Failed'].includes(textAt(object, 'status', 'phase'))
  if (isManaged && owner.kind.kind === 'DaemonSet' && owner.kind.group === 'apps' && !isFinished)
    return 'daemonSet'
  // One that is ending loses nothing more, and the node is not empty before it is gone.
  if (isFinished || object.metadata.deletionTimestamp !== undefined) return null
  if (!isManaged && !wish.deletesUnmanaged) return 'unmanaged'
  const hasEmptyDir = listAt(object, 'spec', 'volumes').some(volume => at(volume, 'emptyDir') !== undefined)
  return hasEmptyDir && !wish.deletesEmptyDir ? 'emptyDir' : null
}

/** Whether it is part of the node: a drain that leaves only such pods is complete. */
export const isOfNode = (reason: StayReason | null): boolean => reason === 'daemonSet' || reason === 'mirror'

export const nodeOf = ({ object }: Target): string => textAt(object, 'spec', 'nodeName')
