import { type ReactNode, Suspense, use } from 'react'
import { editObject } from '#renderer/components/panels/review.ts'
import { Banner, Loading, lazyNamed, Tabs, useEventListener } from '#renderer/components/ui/index.ts'
import { CaveatScope, ScopeCaveatChip } from '#renderer/components/view/CaveatScope.tsx'
import type { ObjectProps } from '#renderer/components/view/props.ts'
import { getKeyCommand } from '#renderer/platform/keys/keymap.ts'
import { useContextEntry, useDiscovery, useIsViewActive, useStream } from '#renderer/platform/live/index.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import { assertNever } from '#shared/errors/index.ts'
import type { ObjectState, PodSecurityViolation } from '#shared/ipc/index.ts'
import type { Resource } from '#shared/kube/index.ts'
import { FeatureSlots } from '../featureSlots.ts'
import { usePaletteActions } from '../list/viewActions.ts'
import { findKind, getInapplicableActions, getOperationActions } from '../operationActions.ts'
import { getOutageActions } from '../outageActions.ts'
import { filterAvailableActions, getStreamActions, type StreamAction } from '../streamActions.ts'
import { CurrentObjectProvider, useCurrentObject } from './currentObject.ts'
import { EventsTab } from './EventsTab.tsx'
import { FieldsTab } from './fields/FieldsTab.tsx'
import styles from './Object.module.css'
import { ObjectHeader } from './ObjectHeader.tsx'
import { ObjectNotices, ObjectPlaceholder } from './ObjectNotices.tsx'
import { SummaryTab } from './summary/SummaryTab.tsx'
import { getObjectTabs, getTabForKey, type ObjectTab, parseObjectTab } from './tabs.ts'
import { ObjectMapContext, useObjectMapStream } from './tree/useObjectMap.ts'

export interface ObjectViewProps extends ObjectProps {
  /** The tab ID from the URL. An unknown ID selects the first tab. */
  readonly tab: string
  readonly violation: PodSecurityViolation | undefined
}

// These tabs need large libraries, so they are loaded on demand.
const MapTab = lazyNamed(async () => (await import('./tree/MapTab.tsx')).MapTab)
const YamlTab = lazyNamed(async () => (await import('./yaml/YamlTab.tsx')).YamlTab)
const HistoryTab = lazyNamed(async () => (await import('./history/HistoryTab.tsx')).HistoryTab)

/** The live page of a single object. */
export function ObjectView({ context, objectRef, tab: tabId, violation }: ObjectViewProps) {
  const tab = parseObjectTab(tabId, objectRef.resource)
  const { value, error } = useStream('objects.watch', { context, ref: objectRef })
  const discovery = useDiscovery(context)
  const selectTab = (next: string) => navigate(urlFor.object(context, objectRef, next), { replace: true })
  const entry = useContextEntry(context)
  const actions = getStreamActions(context, objectRef, entry)
  const kind = findKind(discovery?.resources, objectRef.resource)
  const object = value?.object ?? null
  const inapplicable = object === null ? new Set<never>() : getInapplicableActions(object)
  const operations = getOperationActions(context, [objectRef], kind, entry, inapplicable)
  const editAction = {
    title: `Edit ${objectRef.name}`,
    aliases: ['edit', 'yaml'],
    action: 'edit' as const,
    run: () => editObject(context, objectRef),
  }
  useObjectShortcuts(objectRef.resource, selectTab, [editAction, ...actions, ...operations])
  usePaletteActions(() => [
    editAction,
    ...filterAvailableActions(actions, entry),
    ...getOutageActions(context, objectRef).map(action => ({ ...action, title: action.label })),
    ...operations.map(operation => ({ ...operation, title: `${operation.label} ${objectRef.name}` })),
  ])
  if (value === null || object === null)
    return <ObjectPlaceholder context={context} objectRef={objectRef} state={value} error={error} />
  return (
    <CurrentObjectProvider value={{ context, ref: objectRef, object, discovery }}>
      <div className={styles.page}>
        <ObjectHeader state={value} />
        <ObjectNotices state={value} />
        {violation !== undefined && object.kind === 'Namespace' && <ViolationNotice violation={violation} />}
        <CaveatScope>
          <Tabs
            label={`Tabs for ${object.kind} ${objectRef.name}`}
            items={getObjectTabs(objectRef.resource)}
            selected={tab}
            onSelect={selectTab}
            end={<ScopeCaveatChip />}
          >
            <Suspense fallback={<Loading />}>
              <TabContent tab={tab} state={value} />
            </Suspense>
          </Tabs>
        </CaveatScope>
      </div>
    </CurrentObjectProvider>
  )
}

function SummaryWithMap() {
  return (
    <ObjectMapContext value={useObjectMapStream()}>
      <SummaryTab />
    </ObjectMapContext>
  )
}

function TabContent({ tab, state }: { readonly tab: ObjectTab; readonly state: ObjectState }) {
  const { Admission, Logs } = use(FeatureSlots)
  const { context, ref, object } = useCurrentObject()
  switch (tab) {
    case 'summary':
      return <SummaryWithMap />
    case 'yaml':
      return <YamlTab />
    case 'tree': // The Map tab's ID in URLs.
      return <MapTab />
    case 'admission':
      return <Admission context={context} objectRef={ref} />
    case 'history':
      return <HistoryTab state={state} />
    case 'fields':
      return <FieldsTab object={object} />
    case 'events':
      return <EventsTab state={state} />
    case 'logs':
      return <Logs context={context} objectRef={ref} />
    default:
      return assertNever(tab)
  }
}

/** Handles tab and action shortcuts, unless the user is typing. */
function useObjectShortcuts(
  resource: Resource,
  selectTab: (tab: string) => void,
  actions: readonly Pick<StreamAction, 'action' | 'keys' | 'run'>[],
): void {
  useEventListener(useIsViewActive() ? document : null, 'keydown', event => {
    if (event.defaultPrevented || isTyping(event)) return
    const command = getKeyCommand(event)
    const tab = getTabForKey(command, resource)
    const action = actions.find(candidate => (candidate.action ?? candidate.keys) === command)
    if (tab === null && action === undefined) return
    event.preventDefault()
    if (tab !== null) selectTab(tab)
    else action?.run()
  })
}

/** Elements that handle their own keyboard input. */
const keyHandlingSelector =
  'input, textarea, select, [role="dialog"], [role="menu"], [role="listbox"], [data-dock]'

/** The read-only YAML view is contenteditable, but does not accept text. */
function isTyping({ target }: KeyboardEvent): boolean {
  if (!(target instanceof HTMLElement)) return false
  if (target.closest(keyHandlingSelector) !== null) return true
  return target.isContentEditable && target.closest('[data-readonly-editor]') === null
}

/** Lists the violated Pod Security checks when the Namespace is opened from an error message. */
export function ViolationNotice({ violation }: { readonly violation: PodSecurityViolation }): ReactNode {
  return (
    <Banner tone="warning">
      <strong>{`The error reports violations of Pod Security ${violation.level}`}</strong>
      <ul aria-label="Violated checks">
        {[...new Set(violation.checks)].map(check => (
          <li key={check}>{check}</li>
        ))}
      </ul>
    </Banner>
  )
}
