import { useEffect, useMemo, useState } from 'react'
import { useWebhookStatuses, type WebhookStatuses } from '#renderer/components/problems/webhookStatus.ts'
import {
  Button,
  Chip,
  fieldProps,
  NoMatches,
  Select,
  SplitPane,
  Tabs,
} from '#renderer/components/ui/index.ts'
import { LoadingOrError } from '#renderer/components/view/LoadingOrError.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { SourceBanners, SourceEmptyState } from '#renderer/components/view/SourceBanners.tsx'
import { TextFilter } from '#renderer/components/view/TextFilter.tsx'
import styles from '#renderer/components/view/View.module.css'
import { useStream } from '#renderer/platform/live/index.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import type { WebhookInventory, WebhookSelection } from '#shared/ipc/index.ts'
import { isLoading } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { NotFoundBanner } from '../detail/NotFoundBanner.tsx'
import { useUrlSelection } from '../useUrlSelection.ts'
import { Backends } from './Backends.tsx'
import { WebhookDetail } from './WebhookDetail.tsx'
import { WebhookTable } from './WebhookTable.tsx'
import {
  describeNoMatches,
  filterWebhooks,
  formatTimeoutHint,
  formatWebhookCount,
  formatWildcardHint,
  getResourceChoices,
  noFilter,
  severityOf,
  type WebhookFilter,
} from './webhookFilter.ts'

interface WebhooksViewProps extends ContextProps {
  readonly selection?: WebhookSelection | undefined
}

const tabs = [
  { id: 'admission', title: 'Admission webhooks' },
  { id: 'backends', title: 'Conversion webhooks and APIServices' },
]

/** Shows admission webhooks, conversion webhooks and APIServices. */
export function WebhooksView({ context, selection }: WebhooksViewProps) {
  const [tab, setTab] = useState('admission')
  // A link to a webhook opens the tab that lists it.
  const selectionKey = selection && `${selection.configuration} ${selection.webhook}`
  useEffect(() => {
    if (selectionKey !== undefined) setTab('admission')
  }, [selectionKey])
  const selectTab = (id: string): void => {
    if (selection !== undefined) navigate(urlFor.webhooks(context), { replace: true })
    setTab(id)
  }
  return (
    <div className={styles.view}>
      <Tabs label="Webhook types" items={tabs} selected={tab} onSelect={selectTab}>
        {tab === 'admission' ? (
          <AdmissionWebhooks context={context} selection={selection} />
        ) : (
          <Backends context={context} />
        )}
      </Tabs>
    </div>
  )
}

/** A live list of a context's webhooks in call order, with certificates, endpoints and problems. */
function AdmissionWebhooks({ context, selection }: WebhooksViewProps) {
  const { value, error } = useStream('admission.webhooks', { context })
  if (value === null) {
    return <LoadingOrError noun="webhooks" error={error} />
  }
  // The empty state reports load errors itself, so it needs no banners.
  return (
    <div className={styles.view}>
      {value.webhooks.length === 0 ? (
        <SourceEmptyState
          sources={value.sources}
          plural="webhooks"
          emptyDetail="This cluster has no mutating or validating webhooks."
        />
      ) : (
        <>
          <SourceBanners context={context} sources={value.sources} error={error} />
          <WebhookBrowser context={context} inventory={value} selection={selection} />
        </>
      )}
    </div>
  )
}

function isSelected({ webhook }: WebhookEntry, { webhook: name, configuration }: WebhookSelection): boolean {
  return webhook.name === name && ['', `${webhook.phase}/${webhook.configuration}`].includes(configuration)
}

function WebhookBrowser({
  context,
  inventory,
  selection,
}: WebhooksViewProps & { readonly inventory: WebhookInventory }) {
  const linkedId = selection && (inventory.webhooks.find(entry => isSelected(entry, selection))?.id ?? null)
  const [{ filter, selectedKey }, updateState] = useUrlSelection(linkedId, noFilter, urlFor.webhooks(context))
  const setFilter = (next: WebhookFilter) => updateState({ filter: next })
  const statuses = useWebhookStatuses(context)
  const visible = useMemo(
    () => filterWebhooks(inventory.webhooks, filter, statuses),
    [inventory, filter, statuses],
  )
  const selected = visible.find(entry => entry.id === selectedKey) ?? visible[0] ?? null
  return (
    <>
      {selection && linkedId === null && (
        <NotFoundBanner objectLabel={`Webhook ${selection.webhook}`} sources={inventory.sources} />
      )}
      <WebhookToolbar {...{ inventory, filter, visible, statuses }} onChange={setFilter} />
      {selected === null ? (
        <NoMatches
          title="No matching webhooks"
          detail={describeNoMatches(inventory.webhooks, filter)}
          onReset={() => setFilter(noFilter)}
        />
      ) : (
        <SplitPane
          isExpandable
          direction="rows"
          label="Resize details pane"
          initialPercent={46}
          first={
            <WebhookTable
              webhooks={visible}
              statuses={statuses}
              selectedId={selected.id}
              linkedId={linkedId ?? null}
              onSelect={id => updateState({ selectedKey: id })}
              onOpen={entry => navigate(urlFor.object(context, entry.ref))}
            />
          }
          second={<WebhookDetail context={context} entry={selected} />}
        />
      )}
    </>
  )
}

interface WebhookToolbarProps {
  readonly inventory: WebhookInventory
  readonly filter: WebhookFilter
  readonly onChange: (filter: WebhookFilter) => void
  readonly statuses: WebhookStatuses
  readonly visible: readonly WebhookEntry[]
}

const operationOptions = [
  { id: '', label: 'all' },
  { id: 'CREATE', label: 'create' },
  { id: 'UPDATE', label: 'update' },
  { id: 'DELETE', label: 'delete' },
  { id: 'CONNECT', label: 'connect' },
]

const optionsWithAll = (ids: readonly string[]) => [
  { id: '', label: 'all' },
  ...ids.map(id => ({ id, label: id })),
]

function WebhookToolbar({ inventory, filter, onChange, visible, statuses }: WebhookToolbarProps) {
  const bindField = fieldProps(filter, onChange)
  const { webhooks, namespaces } = inventory
  // The status counts respect all other filters.
  const matching = filterWebhooks(webhooks, { ...filter, severity: 'all' })
  const configCount = new Set(visible.map(({ webhook }) => `${webhook.phase} ${webhook.configuration}`)).size
  const resources = useMemo(() => getResourceChoices(webhooks), [webhooks])
  const renderToggle = (severity: 'failing' | 'atRisk', tone: 'bad' | 'warning', label: string) => {
    const count = matching.filter(entry => severityOf(entry, statuses) === severity).length
    const isPressed = filter.severity === severity
    if (count === 0 && !isPressed) return null
    const toggle = () => onChange({ ...filter, severity: isPressed ? 'all' : severity })
    return (
      <Button variant="quiet" isPressed={isPressed} onPress={toggle}>
        <Chip tone={tone}>{`${count} ${label}`}</Chip>
      </Button>
    )
  }
  return (
    <div className={styles.toolbar}>
      <TextFilter label="Filter webhooks" {...bindField('text')} />
      <Select label="Operation:" options={operationOptions} {...bindField('operation')} />
      <Select label="Resource:" options={optionsWithAll(resources)} {...bindField('resource')} />
      {namespaces !== null && (
        <Select label="Namespace:" options={optionsWithAll(namespaces)} {...bindField('namespace')} />
      )}
      {renderToggle('failing', 'bad', 'failing')}
      {renderToggle('atRisk', 'warning', 'at risk')}
      <span className={styles.hint}>{formatTimeoutHint(visible, filter)}</span>
      <span className={styles.hint}>{formatWildcardHint(visible, filter)}</span>
      <span className={styles.gap} />
      <span className={styles.hint}>
        {isLoading(inventory.sources)
          ? 'Loading…'
          : `${formatWebhookCount(visible.length, webhooks.length)} · ${pluralize(configCount, 'configuration')}`}
      </span>
    </div>
  )
}
