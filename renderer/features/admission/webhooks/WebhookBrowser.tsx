import { type ReactNode, type Ref, useMemo, useRef, useState } from 'react'
import { ExportMenu } from '#renderer/components/graph/export/ExportMenu.tsx'
import { drawElement } from '#renderer/components/graph/export/element.ts'
import { useWebhookStatuses } from '#renderer/components/problems/webhookStatus.ts'
import { Button, NoMatches, SplitPane, useMinWidth } from '#renderer/components/ui/index.ts'
import { type Caveat, CaveatChip } from '#renderer/components/view/CaveatChip.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { getSourceCaveats } from '#renderer/components/view/sourceCaveats.ts'
import styles from '#renderer/components/view/View.module.css'
import { useContextEntry, useDiscovery, useFindings } from '#renderer/platform/live/index.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import { allOperations } from '#shared/admission/model/rules.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { WebhookInventory, WebhookSelection } from '#shared/ipc/index.ts'
import { type ContextId, isLoading, type ResourceInfo, toResource } from '#shared/kube/index.ts'
import type { PolicyCatalog } from '#shared/policy/catalog/types.ts'
import { pluralize } from '#shared/text/index.ts'
import { NotFoundBanner } from '../detail/NotFoundBanner.tsx'
import { useUrlSelection } from '../useUrlSelection.ts'
import { type Assessment, assessWebhook, compareAssessments, getConfigurationKey } from './assessWebhook.ts'
import { Pipeline } from './pipeline/Pipeline.tsx'
import { buildPolicyStage } from './pipeline/policyCards.ts'
import { buildWebhookStage } from './pipeline/webhookCards.ts'
import { WebhookDetail } from './WebhookDetail.tsx'
import { WebhookTable } from './WebhookTable.tsx'
import { WebhookToolbar } from './WebhookToolbar.tsx'
import {
  describeNoMatches,
  filterWebhooks,
  formatTimeoutHint,
  formatWebhookCount,
  formatWildcardHint,
  noFilter,
  parseChoice,
  type WebhookFilter,
} from './webhookFilter.ts'

interface WebhookBrowserProps extends ContextProps {
  readonly inventory: WebhookInventory
  /** Null while it loads. */
  readonly catalog: PolicyCatalog | null
  readonly catalogError: AppErrorBody | null
  readonly selection: WebhookSelection | undefined
}

function isLinked(entry: WebhookEntry, { webhook, configuration }: WebhookSelection): boolean {
  return entry.webhook.name === webhook && ['', getConfigurationKey(entry)].includes(configuration)
}

/** The admission pipeline or the table of webhooks, above the details of the selected webhook. */
export function WebhookBrowser(props: WebhookBrowserProps): ReactNode {
  const { context, inventory, catalog, catalogError, selection } = props
  const { webhooks, sources } = inventory
  const linkedId = selection && (webhooks.find(entry => isLinked(entry, selection))?.id ?? null)
  const [{ filter, selectedKey }, updateState] = useUrlSelection(linkedId, noFilter, urlFor.webhooks(context))
  const [isTable, setIsTable] = useState(false)
  const picture = useRef<HTMLDivElement>(null)
  const statuses = useWebhookStatuses(context)
  const caveats = useCaveats(context, inventory, catalog)
  const { request, info } = useRequest(context, filter)
  const visible = useMemo(() => filterWebhooks(webhooks, request, statuses), [webhooks, request, statuses])
  const matching = useMemo(
    () => visible.map(entry => assessWebhook(entry, statuses.get(entry.id))),
    [visible, statuses],
  )
  const selected =
    matching.find(({ entry }) => entry.id === selectedKey) ?? matching.toSorted(compareAssessments)[0]
  const cardId = selected ? getConfigurationKey(selected.entry) : null
  const select = (id: string): void => updateState({ selectedKey: id })
  const toggleTable = (): void => {
    setIsTable(!isTable)
    if (filter.text !== '' || filter.severity !== 'all')
      updateState({ filter: { ...filter, text: '', severity: 'all' } })
  }
  const list = !isTable ? (
    <LivePipeline
      {...{ context, inventory, matching, catalog, catalogError, request, info }}
      selectedId={cardId}
      ref={picture}
      onSelect={select}
    />
  ) : selected ? (
    <WebhookTable
      webhooks={visible}
      statuses={statuses}
      selectedId={selected.entry.id}
      onSelect={select}
      onOpen={entry => navigate(urlFor.object(context, entry.ref))}
    />
  ) : (
    <NoMatches
      title="No matching webhooks"
      detail={describeNoMatches(webhooks, request)}
      onReset={() => updateState({ filter: noFilter })}
    />
  )
  const siblings = matching.filter(({ entry }) => getConfigurationKey(entry) === cardId)
  return (
    <>
      {selection && linkedId === null && (
        <NotFoundBanner objectLabel={`Webhook ${selection.webhook}`} sources={sources} />
      )}
      <WebhookToolbar
        {...{ inventory, filter, statuses, isTable }}
        onChange={next => updateState({ filter: next })}
      >
        <WebhookCount visible={visible} inventory={inventory} />
        <CaveatChip caveats={caveats} />
        <Button isPressed={isTable} onPress={toggleTable}>
          Table
        </Button>
        <ExportMenu
          name="admission"
          isDisabled={isTable}
          draw={() => picture.current && drawElement(picture.current, 'Admission pipeline')}
        />
      </WebhookToolbar>
      <RequestNotice {...{ context, visible, request, info }} />
      <SplitPane
        isExpandable
        direction="rows"
        label="Resize details pane"
        initialPercent={40}
        first={list}
        second={selected ? <WebhookDetail {...{ context, selected, siblings }} onSelect={select} /> : null}
      />
    </>
  )
}

function WebhookCount({
  visible,
  inventory,
}: Pick<WebhookBrowserProps, 'inventory'> & { readonly visible: readonly WebhookEntry[] }): ReactNode {
  const isWide = useMinWidth(1200)
  const count = formatWebhookCount(visible.length, inventory.webhooks.length)
  const configurations = pluralize(new Set(visible.map(getConfigurationKey)).size, 'configuration')
  const text = isWide && visible.length > 0 ? `${count} in ${configurations}` : count
  return <span className={styles.hint}>{isLoading(inventory.sources) ? 'Loading…' : text}</span>
}

interface Request {
  readonly request: WebhookFilter
  /** The selected resource, if the cluster serves it. */
  readonly info: ResourceInfo | undefined
}

/** A request for a cluster-scoped resource passes every namespace selector, unless it is for a Namespace. */
const isClusterScoped = ({ namespaced, resource }: ResourceInfo): boolean =>
  !namespaced && resource !== 'namespaces'

function useRequest(context: ContextId, filter: WebhookFilter): Request {
  const resources = useDiscovery(context)?.resources
  return useMemo(() => {
    const { group, resource } = parseChoice(filter.resource)
    const info = resources?.find(item => item.group === group && item.resource === resource && item.preferred)
    return { request: info && isClusterScoped(info) ? { ...filter, namespace: '' } : filter, info }
  }, [filter, resources])
}

function useCaveats(
  context: ContextId,
  inventory: WebhookInventory,
  catalog: PolicyCatalog | null,
): readonly Caveat[] {
  const metrics = useFindings(context).value?.metrics
  const isCluster = useContextEntry(context)?.origin === 'kubeconfig'
  const policySources =
    catalog?.sources.filter(({ kind, state }) => state === 'unreadable' && kind !== 'Namespace') ?? []
  const caveats = getSourceCaveats([...inventory.sources, ...policySources])
  if (!isCluster || metrics?.state !== 'unreadable') return caveats
  return [
    ...caveats,
    {
      type: 'gap',
      text: 'Calls and latency are unknown, because the API server’s metrics could not be read.',
      detail: metrics.error.message,
    },
  ]
}

interface LivePipelineProps extends Omit<WebhookBrowserProps, 'selection'>, Request {
  readonly matching: readonly Assessment[]
  readonly selectedId: string | null
  readonly onSelect: (id: string) => void
  readonly ref: Ref<HTMLDivElement>
}

function LivePipeline(props: LivePipelineProps): ReactNode {
  const { context, inventory, matching, catalog, catalogError, request, info, ...pipelineProps } = props
  const hasMetrics = useFindings(context).value?.metrics.state === 'read'
  const policies = useMemo(() => {
    const inputs = {
      context,
      catalog,
      hasError: catalogError !== null,
      request,
      isClusterScoped: info && isClusterScoped(info),
    }
    return {
      mutating: buildPolicyStage('mutating', inputs),
      validating: buildPolicyStage('validating', inputs),
    }
  }, [context, catalog, catalogError, request, info])
  const stages = useMemo(() => {
    const { webhooks: all, sources } = inventory
    const inputs = { all, sources, matching, policies: catalog?.policies ?? [], hasMetrics }
    return [
      policies.mutating,
      buildWebhookStage('mutating', inputs),
      policies.validating,
      buildWebhookStage('validating', inputs),
    ]
  }, [inventory, matching, catalog, hasMetrics, policies])
  return <Pipeline {...pipelineProps} stages={stages} />
}

function RequestNotice({
  context,
  visible,
  request,
  info,
}: ContextProps & Request & { readonly visible: readonly WebhookEntry[] }): ReactNode {
  const text = [formatTimeoutHint(visible, request), formatWildcardHint(visible, request)]
    .filter(Boolean)
    .join(' · ')
  const operation = allOperations.find(item => item === request.operation)
  const { subresource } = parseChoice(request.resource)
  const href =
    operation &&
    info &&
    urlFor.trace(context, {
      operation,
      resource: toResource(info),
      subresource,
      namespace: request.namespace,
    })
  if (text === '' && !href) return null
  return (
    <p className={`underlined-links ${styles.notice}`}>
      {href && <a href={href}>Trace this request</a>} {text}
    </p>
  )
}
