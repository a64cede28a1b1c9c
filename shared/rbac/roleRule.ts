import { fieldsOf, listOf, stringsOf } from '#shared/kube/index.ts'

/** One rule of a role. */
export interface RoleRule {
  readonly verbs: readonly string[]
  readonly apiGroups: readonly string[]
  readonly resources: readonly string[]
  readonly resourceNames: readonly string[]
  readonly nonResourceURLs: readonly string[]
}

export function readRoleRules(value: unknown): readonly RoleRule[] {
  return listOf(value)
    .map(fieldsOf)
    .map(rule => ({
      verbs: stringsOf(rule.verbs),
      apiGroups: stringsOf(rule.apiGroups),
      resources: stringsOf(rule.resources),
      resourceNames: stringsOf(rule.resourceNames),
      nonResourceURLs: stringsOf(rule.nonResourceURLs),
    }))
}
