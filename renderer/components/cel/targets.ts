import type { KnownFunction } from '#shared/ipc/index.ts'
import { apiVersionOf, type ResourceInfo } from '#shared/kube/index.ts'
import type { ExpressionGroup } from '#shared/policy/playground/index.ts'

/** The cluster data needed to check and complete CEL. */
export interface CelEditorContext {
  readonly minor: number
  readonly resources: readonly ResourceInfo[]
  readonly functions: readonly KnownFunction[]
}

export interface KindRef {
  readonly apiVersion: string
  readonly kind: string
}

/** The completion scope of one policy or webhook. */
export interface CelScope {
  readonly documentIndex: number
  readonly pathPrefix: string
  readonly kinds: readonly KindRef[]
  readonly paramKind: KindRef | null
  readonly variables: readonly string[]
}

const maxKinds = 20
/** Requests to these subresources carry an object of the parent's kind. */
const sameKindSubresource = /\/(?:status|ephemeralcontainers|resize)$/

/** Resolves rules to the kinds they match. `skipped` lists the unresolved resource patterns. */
export function findMatchingKinds(
  rules: ExpressionGroup['rules'],
  apiResources: readonly ResourceInfo[],
): { readonly kinds: readonly KindRef[]; readonly skipped: readonly string[] } {
  const kinds = new Map<string, KindRef>()
  const skipped = new Set<string>()
  const matches = (values: readonly string[], value: string): boolean =>
    values.includes('*') || values.includes(value)
  for (const { apiGroups, apiVersions, resources } of rules) {
    for (const pattern of resources) {
      const resource = pattern.replace(sameKindSubresource, '')
      const matching = apiResources.filter(
        info =>
          info.resource === resource && matches(apiGroups, info.group) && matches(apiVersions, info.version),
      )
      if (matching.length === 0 || kinds.size >= maxKinds) skipped.add(pattern)
      else
        for (const info of matching)
          kinds.set(`${apiVersionOf(info)} ${info.kind}`, { apiVersion: apiVersionOf(info), kind: info.kind })
    }
  }
  return { kinds: [...kinds.values()], skipped: [...skipped] }
}
