import type { Rule } from '#shared/admission/model/rules.ts'
import type { Discovery, TraceQuery } from '#shared/ipc/index.ts'
import type { ResourceInfo } from '#shared/kube/index.ts'

/** The fields that policy rules and webhook rules share. */
export type AdmissionRule = Pick<Rule, 'operations' | 'apiGroups' | 'apiVersions' | 'resources'>

/** A request that matches a rule. */
export interface RuleRequest {
  readonly operation: TraceQuery['operation']
  readonly info: ResourceInfo
  readonly subresource: string
}

/** Example requests for rules, one for each kind. Wildcard resources are skipped. */
export function getExampleRequests(
  rules: readonly AdmissionRule[],
  discovery: Discovery | null,
  limit: number,
): readonly RuleRequest[] {
  const requests = new Map<string, RuleRequest>()
  for (const rule of rules)
    for (const pattern of rule.resources) {
      const [resource = '', subresource = ''] = pattern.split('/')
      if (requests.size >= limit || resource === '*' || subresource === '*') continue
      const info = findServedResource(rule, resource, discovery)
      if (info === null) continue
      const key = `${info.group}/${info.resource}/${subresource}`
      if (!requests.has(key)) requests.set(key, { operation: operationOf(rule), info, subresource })
    }
  return [...requests.values()]
}

function findServedResource(
  { apiGroups, apiVersions }: AdmissionRule,
  resource: string,
  discovery: Discovery | null,
): ResourceInfo | null {
  const candidates = (discovery?.resources ?? []).filter(
    info =>
      info.resource === resource &&
      (apiGroups.includes('*') || apiGroups.includes(info.group)) &&
      (apiVersions.includes('*') || apiVersions.includes(info.version)),
  )
  return candidates.find(info => info.preferred) ?? candidates[0] ?? null
}

const operations = ['CREATE', 'UPDATE', 'DELETE', 'CONNECT'] as const

function operationOf(rule: AdmissionRule): TraceQuery['operation'] {
  return operations.find(operation => rule.operations.includes(operation)) ?? 'CREATE'
}
