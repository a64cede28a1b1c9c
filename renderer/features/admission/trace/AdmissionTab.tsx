import { type ReactNode, useState } from 'react'
import { Select } from '#renderer/components/ui/index.ts'
import type { ObjectProps } from '#renderer/components/view/props.ts'
import viewStyles from '#renderer/components/view/View.module.css'
import { useDiscovery, useStream } from '#renderer/platform/live/index.ts'
import { type AdmissionQuery, defaultAdmissionQuery, urlFor } from '#renderer/routing/index.ts'
import { podTemplatePath } from '#shared/apiserver/request/podTemplates.ts'
import { mainOwner } from '#shared/kinds/index.ts'
import { DryRunButton } from './DryRunButton.tsx'
import { TraceResult } from './TraceResult.tsx'
import { useTraceRequest } from './useTraceRequest.ts'

const operations = [
  { id: 'UPDATE', label: 'update (unchanged)', detail: 'Against the current policies' },
  { id: 'CREATE', label: 'create', detail: 'Without server-set fields' },
  { id: 'DELETE', label: 'delete', detail: 'Nothing is deleted' },
] as const

/** The trace of an existing object, on the object's page. */
export function AdmissionTab({ context, objectRef }: ObjectProps) {
  const [operation, setOperation] = useState<AdmissionQuery['operation']>('UPDATE')
  const query: AdmissionQuery = {
    ...defaultAdmissionQuery,
    ...objectRef,
    operation,
    object: { type: 'stored' },
  }
  const request = useTraceRequest(context, query)
  return (
    <div className={viewStyles.view}>
      <div className={viewStyles.toolbar}>
        <Select label="Operation" options={operations} value={operation} onChange={setOperation} />
        <span className={viewStyles.gap} />
        <a href={urlFor.trace(context, query)}>Open in Trace</a>
        <DryRunButton context={context} request={request} />
      </div>
      {objectRef.resource.resource === 'pods' && <WorkloadHint context={context} objectRef={objectRef} />}
      <TraceResult context={context} request={request} resetKey={operation} text={null} />
    </div>
  )
}

/** An existing Pod already has the changes that webhooks made when it was created. */
function WorkloadHint({ context, objectRef: ref }: ObjectProps): ReactNode {
  const pod = useStream('objects.watch', { context, ref }).value?.object
  const owner = pod && mainOwner(pod)
  const resource = useDiscovery(context)?.resources.find(
    ({ group, kind }) => group === owner?.kind.group && kind === owner.kind.kind,
  )
  if (!owner || !resource || !podTemplatePath(resource.resource, resource.group)?.length) return null
  const url = urlFor.object(context, { ...ref, resource, name: owner.name }, 'admission')
  return (
    <p className={viewStyles.toolbar}>
      <a
        href={url}
      >{`See what webhooks add to new Pods on the Admission tab of ${resource.kind} ${owner.name}`}</a>
    </p>
  )
}
