/** Query parameters that select a policy, binding, rule or webhook, or carry a Pod Security violation. */
import type { PodSecurityViolation, PolicySelection, WebhookSelection } from '#shared/ipc/index.ts'
import { toQueryString } from './queryString.ts'

export const policyParams = {
  parse(query: URLSearchParams): { readonly selection?: PolicySelection | undefined } {
    const [policy, binding] = [query.get('policy') ?? '', query.get('binding') ?? '']
    return policy + binding === '' ? {} : { selection: { policy, binding, rules: query.getAll('rule') } }
  },
  format: ({ selection }: { readonly selection?: PolicySelection | undefined }): string =>
    toQueryString({
      policy: selection?.policy,
      binding: selection?.binding,
      rule: selection?.rules.filter(Boolean),
    }),
}

export const webhookParams = {
  parse(query: URLSearchParams): { readonly selection?: WebhookSelection | undefined } {
    const webhook = query.get('webhook')
    return webhook ? { selection: { webhook, configuration: query.get('configuration') ?? '' } } : {}
  },
  format: ({ selection }: { readonly selection?: WebhookSelection | undefined }): string =>
    toQueryString({ webhook: selection?.webhook, configuration: selection?.configuration }),
}

export function parseViolation(query: URLSearchParams): {
  readonly violation?: PodSecurityViolation | undefined
} {
  const level = query.get('level')
  return level ? { violation: { level, checks: query.getAll('check') } } : {}
}

export function formatViolation(violation: PodSecurityViolation | undefined): string {
  return toQueryString({ level: violation?.level, check: violation?.checks.filter(Boolean) })
}
