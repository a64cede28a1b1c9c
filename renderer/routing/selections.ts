/** Query parameters that select a policy, binding, rule or webhook, or carry a Pod Security violation. */
import type { PodSecurityViolation, PolicySelection, WebhookSelection } from '#shared/ipc/index.ts'

/** A query string without the empty values. */
function toQueryString(entries: readonly (readonly [string, string])[]): string {
  const query = new URLSearchParams(entries.filter(([, value]) => value !== '').map(entry => [...entry]))
  return query.size === 0 ? '' : `?${query}`
}

export const policyParams = {
  parse(query: URLSearchParams): { readonly selection?: PolicySelection | undefined } {
    const [policy, binding] = [query.get('policy') ?? '', query.get('binding') ?? '']
    return policy + binding === '' ? {} : { selection: { policy, binding, rules: query.getAll('rule') } }
  },
  format: ({ selection }: { readonly selection?: PolicySelection | undefined }): string =>
    selection === undefined
      ? ''
      : toQueryString([
          ['policy', selection.policy],
          ['binding', selection.binding],
          ...selection.rules.map(rule => ['rule', rule] as const),
        ]),
}

export const webhookParams = {
  parse(query: URLSearchParams): { readonly selection?: WebhookSelection | undefined } {
    const webhook = query.get('webhook')
    return webhook ? { selection: { webhook, configuration: query.get('configuration') ?? '' } } : {}
  },
  format: ({ selection }: { readonly selection?: WebhookSelection | undefined }): string =>
    selection === undefined
      ? ''
      : toQueryString([
          ['webhook', selection.webhook],
          ['configuration', selection.configuration],
        ]),
}

export function parseViolation(query: URLSearchParams): {
  readonly violation?: PodSecurityViolation | undefined
} {
  const level = query.get('level')
  return level ? { violation: { level, checks: query.getAll('check') } } : {}
}

export function formatViolation(violation: PodSecurityViolation | undefined): string {
  if (violation === undefined) return ''
  return toQueryString([
    ['level', violation.level],
    ...violation.checks.map(check => ['check', check] as const),
  ])
}

export const coverageParams = {
  parse: (query: URLSearchParams): { readonly namespace: string } => ({
    namespace: query.get('namespace') ?? '',
  }),
  format: ({ namespace }: { readonly namespace: string }): string =>
    toQueryString([['namespace', namespace]]),
}
