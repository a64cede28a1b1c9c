import type { ReactNode } from 'react'
import type { Point } from '#renderer/components/graph/model.ts'
import { useDelay } from '#renderer/components/ui/index.ts'
import type { ObjectProps } from '#renderer/components/view/props.ts'
import { useContextEntry, useDiscovery, useStream } from '#renderer/platform/live/index.ts'
import { ObjectMenu } from '../ObjectMenu.tsx'
import { findKind, getInapplicableActions, getOperationActions } from '../operationActions.ts'

interface NodeMenuProps extends ObjectProps {
  readonly position: Point
  readonly onClose: () => void
}

/** The object context menu for a map node. It loads the object to determine which actions apply. */
export function NodeMenu({ context, objectRef, position, onClose }: NodeMenuProps): ReactNode {
  const object = useStream('objects.watch', { context, ref: objectRef }).value?.object ?? null
  const kind = findKind(useDiscovery(context)?.resources, objectRef.resource)
  const entry = useContextEntry(context)
  const hasTimedOut = useDelay(300)
  if (object === null && !hasTimedOut) return null
  const inapplicable = object === null ? new Set<string>() : getInapplicableActions(object)
  const operations = getOperationActions(context, [objectRef], kind, entry, inapplicable)
  return <ObjectMenu {...{ context, objectRef, position, inapplicable, operations, onClose }} />
}
