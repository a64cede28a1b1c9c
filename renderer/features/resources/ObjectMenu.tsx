import { type ReactNode, useRef, useState } from 'react'
import { editObject } from '#renderer/components/panels/review.ts'
import { copyText, type MenuEntry, PopupMenu, useDelay } from '#renderer/components/ui/index.ts'
import type { ObjectProps } from '#renderer/components/view/props.ts'
import { useContextEntry } from '#renderer/platform/live/index.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import { kindInfoForResource } from '#shared/kinds/index.ts'
import { toMenuEntries } from './OperationButtons.tsx'
import type { OperationAction } from './operationActions.ts'
import { getOutageActions } from './outageActions.ts'
import { usePermissions } from './permissions.ts'
import { filterAvailableActions, getStreamActions } from './streamActions.ts'

interface ObjectMenuProps extends ObjectProps {
  /** In window coordinates. */
  readonly position: { readonly x: number; readonly y: number }
  /** Set if the menu is for several objects, for example `3 selected rows`. */
  readonly selectionLabel?: string | undefined
  readonly operations: readonly OperationAction[]
  /** Actions that do not apply to the object in its current state. */
  readonly inapplicable: ReadonlySet<string>
  readonly onClose: () => void
}

/** Less common Pod actions, which are hidden until the user selects More. */
const rarePodActions = new Set(['attach', 'debug', 'files', 'resize', 'containers', 'labels', 'annotations'])

/** The context menu of list rows and map nodes. It leaves out actions that the user has no permission for. */
export function ObjectMenu(props: ObjectMenuProps): ReactNode {
  const { context, objectRef: ref, position, selectionLabel, operations, inapplicable, onClose } = props
  const [isExpanded, setIsExpanded] = useState(false)
  const keepOpen = useRef(false)
  const entry = useContextEntry(context)
  const isSingle = selectionLabel === undefined
  const targetLabel = selectionLabel ?? ref.name
  const open = (tab?: string) => navigate(urlFor.object(context, ref, tab))
  const edit = { id: 'edit', label: 'Edit', keys: 'e', run: () => editObject(context, ref) } as const
  const streamActions = filterAvailableActions(getStreamActions(context, ref, entry), entry)
  const objectActions = isSingle ? [edit, ...streamActions].filter(({ id }) => !inapplicable.has(id)) : []
  const { allows, isLoading } = usePermissions(context, ref, [...objectActions, ...operations])
  // Wait briefly for the access reviews, so that entries do not move under the pointer.
  const hasTimedOut = useDelay(150)
  if (isLoading && !hasTimedOut) return null
  const entries: readonly MenuEntry[] = [
    ...(isSingle
      ? [
          { id: 'open', label: 'Open', keys: '↵', run: () => open() },
          { id: 'yaml', label: 'YAML', keys: 'y', run: () => open('yaml') },
          { id: 'name', label: 'Copy name', run: () => void copyText(ref.name, 'the name') },
          { id: 'access', label: 'Who can access…', run: () => navigate(urlFor.whoCan(context, ref)) },
          ...getOutageActions(context, ref),
        ]
      : [{ id: 'heading', label: targetLabel, isDisabled: true, run: onClose }]),
    ...objectActions.filter(allows),
    ...toMenuEntries(operations.filter(allows)),
  ]
  const isCollapsed = isSingle && !isExpanded && kindInfoForResource(ref.resource)?.kind === 'Pod'
  const visibleEntries = isCollapsed ? entries.filter(({ id }) => !rarePodActions.has(id)) : entries
  const expand = () => {
    keepOpen.current = true
    setIsExpanded(true)
  }
  const close = () => {
    if (!keepOpen.current) onClose()
    keepOpen.current = false
  }
  return (
    <PopupMenu
      key={String(isExpanded)}
      label={`Actions for ${targetLabel}`}
      position={position}
      entries={
        visibleEntries.length < entries.length
          ? [...visibleEntries, { id: 'more', label: 'More…', run: expand }]
          : visibleEntries
      }
      onClose={close}
    />
  )
}
