import type { ReactNode } from 'react'
import { getRuleUrl } from '#renderer/components/problems/DenialDialog.tsx'
import { PlatformTeamButton } from '#renderer/components/problems/PlatformTeamButton.tsx'
import { urlFor } from '#renderer/routing/index.ts'
import { summarizeDenial } from '#shared/admission/trace/denialSummary.ts'
import { findDenials } from '#shared/admission/trace/denials.ts'
import type { Trace } from '#shared/apiserver/request/types.ts'
import { textAt } from '#shared/kube/index.ts'
import type { RequestProps } from './useTraceRequest.ts'

/** Copies the denial of `trace`, which is the request's or its Pod's. The manifest is left out. */
export function TraceReportButton({
  context,
  request,
  trace,
}: RequestProps & { readonly trace: Trace }): ReactNode {
  const query = request.state.lastTrace?.request
  const text = trace.status?.message ?? ''
  const [denial] = findDenials(text)
  if (query === undefined || denial === undefined) return null
  const { operation, resource, namespace, subresource, object } = query
  const name = query.name || textAt(request.trace?.objects[0], 'metadata', 'name')
  const target = `${resource.resource} ${name}${namespace && ` in namespace ${namespace}`}`
  const description =
    trace === request.trace ? `${operation.toLowerCase()} ${target}` : `create Pods for ${target}`
  const url =
    object.type === 'stored'
      ? urlFor.trace(context, { operation, resource, namespace, name, subresource, object })
      : getRuleUrl(context, { ...denial, namespace })
  return (
    <PlatformTeamButton
      context={context}
      summary={{ ...summarizeDenial(denial, text), request: description }}
      url={url}
    />
  )
}
