import { useState } from 'react'
import { Select } from '#renderer/components/ui/index.ts'
import type { ObjectProps } from '#renderer/components/view/props.ts'
import viewStyles from '#renderer/components/view/View.module.css'
import { type AdmissionQuery, defaultAdmissionQuery, urlFor } from '#renderer/routing/index.ts'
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
      <TraceResult context={context} request={request} resetKey={operation} text={null} />
    </div>
  )
}
