import type { ContextProps } from '#renderer/components/view/props.ts'
import { useDiscovery } from '#renderer/platform/live/index.ts'
import { urlFor } from '#renderer/routing/index.ts'
import { toResource } from '#shared/kube/index.ts'
import { type AdmissionRule, getExampleRequests } from './ruleRequests.ts'

export interface RequestLinksProps extends ContextProps {
  readonly rules: readonly AdmissionRule[]
}

const maxLinks = 3

/** Links to the traces of requests that match the rules. */
export function RequestLinks({ context, rules }: RequestLinksProps) {
  const requests = getExampleRequests(rules, useDiscovery(context), maxLinks)
  if (requests.length === 0) return <a href={urlFor.trace(context)}>Select a kind</a>
  return requests.map(({ operation, info, subresource }, index) => {
    const resource = toResource(info)
    const resourcePath = subresource === '' ? info.resource : `${info.resource}/${subresource}`
    return (
      <span key={`${info.group} ${resourcePath}`}>
        {index > 0 && ', '}
        <a href={urlFor.trace(context, { operation, resource, subresource })}>
          {`${operation.toLowerCase()} ${resourcePath}`}
        </a>
      </span>
    )
  })
}
