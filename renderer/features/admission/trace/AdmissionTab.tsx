import { type ReactNode, useState } from 'react'
import { Banner, Loading, Select } from '#renderer/components/ui/index.ts'
import type { ContextProps, ObjectProps } from '#renderer/components/view/props.ts'
import viewStyles from '#renderer/components/view/View.module.css'
import { useDiscovery, useStream } from '#renderer/platform/live/index.ts'
import { type AdmissionQuery, defaultAdmissionQuery, urlFor } from '#renderer/routing/index.ts'
import { podTemplatePath } from '#shared/apiserver/request/podTemplates.ts'
import { printYaml } from '#shared/diff/index.ts'
import { mainOwner } from '#shared/kinds/index.ts'
import { type ContextId, type KubeObject, type ObjectRef, toRef } from '#shared/kube/index.ts'
import { DryRunButton } from './DryRunButton.tsx'
import { getOriginalPod } from './originalPod.ts'
import { TraceResult } from './TraceResult.tsx'
import { useTraceRequest } from './useTraceRequest.ts'

const operations = [
  { id: 'UPDATE', label: 'update (unchanged)', detail: 'Against the current policies' },
  { id: 'CREATE', label: 'create', detail: 'Without server-set fields' },
  { id: 'DELETE', label: 'delete', detail: 'Nothing is deleted' },
] as const
const podOperations = [
  { id: 'CREATE', label: 'create', detail: 'As it would be created now' },
  ...operations.filter(({ id }) => id !== 'CREATE'),
] as const

/** The trace of an existing object, on the object's page. A Pod starts with its creation, when webhooks change it. */
export function AdmissionTab({ context, objectRef }: ObjectProps): ReactNode {
  const isPod = objectRef.resource.group === '' && objectRef.resource.resource === 'pods'
  const [selected, setSelected] = useState<AdmissionQuery['operation'] | null>(null)
  const operation = selected ?? (isPod ? 'CREATE' : 'UPDATE')
  const isPodCreation = isPod && operation === 'CREATE'
  const podRef = isPodCreation ? objectRef : null
  const pod = useStream('objects.watch', podRef && { context, ref: podRef }).value?.object
  const owner = useTemplateOwner(context, podRef, pod)
  const select = (
    <Select
      label="Operation"
      options={isPod ? podOperations : operations}
      value={operation}
      onChange={setSelected}
    />
  )
  if (owner === 'loading') return <Loading />
  const query: AdmissionQuery = {
    ...defaultAdmissionQuery,
    ...objectRef,
    operation,
    object: { type: 'stored' },
  }
  const source = isPodCreation ? getPodSource(context, query, pod, owner) : { query, hint: null }
  return (
    <ObjectTrace context={context} query={source.query} isForPod={owner !== null}>
      {select}
      {source.hint !== null && <span className="hint-text">{source.hint}</span>}
    </ObjectTrace>
  )
}

interface PodSource {
  readonly query: AdmissionQuery
  readonly hint: ReactNode
}

/** The request that creates a Pod. Never the stored Pod, which admission would mutate a second time. */
function getPodSource(
  context: ContextId,
  query: AdmissionQuery,
  pod: KubeObject | null | undefined,
  owner: TemplateOwner | null,
): PodSource {
  if (owner !== null)
    return {
      // The trace of a workload includes the Pod that its controller would create.
      query: { ...query, ...owner.ref, operation: 'UPDATE' },
      hint: (
        <>
          From the current template of{' '}
          <a href={urlFor.object(context, owner.ref)}>{`${owner.kind} ${owner.ref.name}`}</a>
        </>
      ),
    }
  const original = pod ? getOriginalPod(pod) : null
  if (original === null) return { query: { ...query, name: '', object: { type: 'unknown' } }, hint: null }
  return {
    query: { ...query, object: { type: 'text', text: printYaml(original) } },
    hint: 'From the last kubectl apply, with a generated name',
  }
}

interface ObjectTraceProps extends ContextProps {
  readonly query: AdmissionQuery
  /** Shows the Pod of the workload that `query` names. */
  readonly isForPod: boolean
  /** The start of the toolbar. */
  readonly children: ReactNode
}

function ObjectTrace({ context, query, isForPod, children }: ObjectTraceProps): ReactNode {
  const request = useTraceRequest(context, query)
  const { resolved, trace, dryRun } = request
  // If a write of the workload is denied, its trace has no Pod.
  const needsPodTrace = isForPod && trace !== null && trace.pods === undefined && resolved.type === 'complete'
  const { value } = useStream(
    'admission.trace',
    needsPodTrace ? { context, query: resolved.request, isPodOnly: true } : null,
  )
  const podTrace = trace?.pods ?? (value?.state === 'traced' ? value.trace : null)
  // A dry run sends the workload too, so its result shows both.
  const shown = isForPod && dryRun.result === null ? { ...request, trace: podTrace } : request
  const isOriginalUnknown = query.object.type === 'unknown'
  return (
    <div className={viewStyles.view}>
      <div className={viewStyles.toolbar}>
        {children}
        <span className={viewStyles.gap} />
        <a href={urlFor.trace(context, query)}>Open in Trace</a>
        {!isOriginalUnknown && <DryRunButton context={context} request={request} />}
      </div>
      {isOriginalUnknown && (
        <Banner tone="unknown">
          The original Pod is unknown: it has no readable owner template and no original manifest from kubectl
          apply. These steps can match a new Pod in this namespace.
        </Banner>
      )}
      <TraceResult
        context={context}
        request={shown}
        resetKey={`${query.operation} ${query.name}`}
        text={null}
        isPodFirst={isForPod}
        kindOnlyHint="To see what each step changes, paste the Pod’s original manifest in Trace."
      />
    </div>
  )
}

interface TemplateOwner {
  readonly kind: string
  readonly ref: ObjectRef
}

/** The workload whose template a Pod was made from. Null if there is none, or it cannot be read. */
function useTemplateOwner(
  context: ContextId,
  podRef: ObjectRef | null,
  pod: KubeObject | null | undefined,
): TemplateOwner | 'loading' | null {
  const discovery = useDiscovery(context)
  const owner = pod && mainOwner(pod)
  const info = discovery?.resources.find(
    ({ group, kind }) => group === owner?.kind.group && kind === owner.kind.kind,
  )
  const hasTemplate = podRef && owner && info && podTemplatePath(info.resource, info.group)?.length
  const ref = hasTemplate ? toRef(info, podRef.namespace, owner.name) : null
  const { value, error } = useStream('objects.watch', ref && { context, ref })
  if (podRef === null) return null
  if (pod === undefined || discovery === null) return 'loading'
  if (ref === null || info === undefined || error !== null) return null
  if (value === null || value.status.phase === 'loading') return 'loading'
  return value.object === null || value.status.phase === 'deleted' ? null : { kind: info.kind, ref }
}
