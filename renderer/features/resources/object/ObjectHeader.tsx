import { KeyRound } from 'lucide-react'
import { copyLink } from '#renderer/components/panels/copyLink.ts'
import { editObject } from '#renderer/components/panels/review.ts'
import { Age, Button, Chip, copyText, DropdownButton, Icon, Menu } from '#renderer/components/ui/index.ts'
import { useCall, useContextEntry } from '#renderer/platform/live/index.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import { formatClusterCommand } from '#shared/commands/index.ts'
import type { ObjectPhase, ObjectState } from '#shared/ipc/index.ts'
import { applicationGroupId, detectApplication, mainOwner } from '#shared/kinds/index.ts'
import { OperationButtons } from '../OperationButtons.tsx'
import { findKind, getInapplicableActions, getOperationActions } from '../operationActions.ts'
import { getOutageActions } from '../outageActions.ts'
import { usePermissions } from '../permissions.ts'
import { filterAvailableActions, getStreamActions, type StreamAction } from '../streamActions.ts'
import { useCurrentObject } from './currentObject.ts'
import { HealthChip } from './HealthChip.tsx'
import styles from './Object.module.css'
import { ObjectLink } from './ObjectLink.tsx'

/** Shows the object's identity, health, owner and actions. */
export function ObjectHeader({ state }: { readonly state: ObjectState }) {
  const { context, ref, object } = useCurrentObject()
  const contextEntry = useContextEntry(context)
  const createdAt = Date.parse(String(object.metadata.creationTimestamp))
  return (
    <header className="page-header" data-context-color={contextEntry?.color ?? 0}>
      <p className={styles.breadcrumbs}>
        <a
          href={urlFor.list(
            context,
            ref.resource,
            ref.namespace === '' ? {} : { namespaces: [ref.namespace] },
          )}
        >
          {object.kind}
        </a>
        {ref.namespace !== '' && (
          <>
            <span aria-hidden="true">·</span>
            <ObjectLink kind={{ group: '', kind: 'Namespace' }} namespace="" name={ref.namespace} />
          </>
        )}
        <Owner />
        <ApplicationLink />
      </p>
      <div className="wrapping-row shrinkable">
        <h1 className="mono-text view-title shrinkable">{ref.name}</h1>
        <HealthChip />
        <PhaseChip status={state.status} />
        {!Number.isNaN(createdAt) && (
          <span className="hint-text">
            <Age since={createdAt} /> old
          </span>
        )}
        <span className="spacer" />
        <div className="wrapping-row">
          <Actions />
          <AccessButton />
          <CopyMenu />
        </div>
      </div>
    </header>
  )
}

function Owner() {
  const { object } = useCurrentObject()
  const owner = mainOwner(object)
  if (owner === null) return null
  return (
    <span className={styles.owner}>
      <span aria-hidden="true">·</span> owned by{' '}
      <ObjectLink kind={owner.kind} namespace={object.metadata.namespace ?? ''} name={owner.name}>
        {`${owner.kind.kind}/${owner.name}`}
      </ObjectLink>
    </span>
  )
}

function ApplicationLink() {
  const { context, ref, object } = useCurrentObject()
  const application = detectApplication(object)
  // The map groups an owned object with its owner, so its own labels may point to the wrong group.
  if (application === null || mainOwner(object) !== null) return null
  // Argo CD and Flux deploy to any namespace.
  const isSingleNamespace = application.source === 'Labels' || application.source === 'Helm release'
  return (
    <>
      <span aria-hidden="true">·</span>
      <a href={urlFor.map(context, isSingleNamespace ? ref.namespace : '', applicationGroupId(application))}>
        {`Show ${application.name} in map`}
      </a>
    </>
  )
}

function PhaseChip({ status }: { readonly status: ObjectPhase }) {
  if (status.phase === 'live') return status.isPolling ? <Chip tone="warning">polling</Chip> : null
  if (status.phase === 'loading') return <Chip>loading…</Chip>
  if (status.phase === 'deleted') return <Chip tone="bad">deleted</Chip>
  if (status.phase === 'stale') return <Chip tone="warning">not live</Chip>
  return <Chip tone="bad">failed to load</Chip>
}

/** Shows the primary container action as a button and the rest in a menu. */
function StreamActions({ actions }: { readonly actions: readonly StreamAction[] }) {
  // The page already has a Logs tab, so this entry opens the logs in the dock, where they stay open.
  const logs = actions.find(({ id }) => id === 'logs')
  const [primaryAction, ...others] = actions.filter(({ id }) => id !== 'logs')
  const menuEntries = [
    ...(logs === undefined ? [] : [{ id: 'logs', label: 'Logs in dock', run: logs.run }]),
    ...others,
  ]
  return (
    <>
      {primaryAction !== undefined && (
        <Button keys={primaryAction.keys} isDisabled={primaryAction.isDisabled} onPress={primaryAction.run}>
          {primaryAction.label}
        </Button>
      )}
      {menuEntries.length > 0 && (
        <Menu
          label="Containers"
          trigger={
            <DropdownButton label="Container actions">
              <Icon name={primaryAction === undefined ? 'lines' : 'terminal'} />
            </DropdownButton>
          }
          entries={menuEntries}
        />
      )}
    </>
  )
}

/** The actions that apply to the object's state and that the user has permission for. */
function Actions() {
  const { context, ref, object, discovery } = useCurrentObject()
  const contextEntry = useContextEntry(context)
  const inapplicableIds = getInapplicableActions(object)
  const streamActions = filterAvailableActions(
    getStreamActions(context, ref, contextEntry),
    contextEntry,
  ).filter(({ id }) => !inapplicableIds.has(id))
  const operations = getOperationActions(
    context,
    [ref],
    findKind(discovery?.resources, ref.resource),
    contextEntry,
    inapplicableIds,
  )
  const isSnapshot = contextEntry?.origin === 'snapshot'
  const editAction = { id: 'edit' } as const
  const { allows } = usePermissions(context, isSnapshot ? null : ref, [
    editAction,
    ...streamActions,
    ...operations,
  ])
  return (
    <>
      <StreamActions actions={streamActions.filter(allows)} />
      {!isSnapshot && allows(editAction) && (
        <Button keys="e" onPress={() => editObject(context, ref)}>
          Edit
        </Button>
      )}
      {getOutageActions(context, ref).map(({ id, label, run }) => (
        <Button key={id} onPress={run}>
          {label}
        </Button>
      ))}
      <OperationButtons actions={operations.filter(allows)} maxButtons={2} />
    </>
  )
}

function AccessButton() {
  const { context, ref, object } = useCurrentObject()
  return (
    <Button label="Who can access" onPress={() => navigate(urlFor.whoCan(context, ref))}>
      <KeyRound size={14} aria-hidden="true" />
      {object.kind === 'Secret' && ' Who can access'}
    </Button>
  )
}

function CopyMenu() {
  const { context, ref } = useCurrentObject()
  const { group, resource } = ref.resource
  const { value: target } = useCall('commands.target', { context })
  const type = group === '' ? resource : `${resource}.${group}`
  const namespaceFlags = ref.namespace === '' ? [] : ['-n', ref.namespace]
  const args = ['get', { positional: type }, { positional: ref.name }, ...namespaceFlags, '-o', 'yaml']
  const command = formatClusterCommand('kubectl', args, target)
  return (
    <Menu
      label="Copy"
      trigger={
        <Button>
          <Icon name="copy" /> Copy
        </Button>
      }
      entries={[
        { id: 'name', label: 'Name', run: () => void copyText(ref.name, 'the name') },
        { id: 'address', label: 'Link', run: () => copyLink(urlFor.object(context, ref)) },
        ...(command === null
          ? []
          : [{ id: 'kubectl', label: 'kubectl command', run: () => void copyText(command, 'the command') }]),
      ]}
    />
  )
}
