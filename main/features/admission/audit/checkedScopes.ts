import { getOrCreate } from '#shared/async/index.ts'
import { type KubeObject, toManifestRef } from '#shared/kube/index.ts'
import { namespaceOf, toPodRule } from '#shared/policy/audit/owners.ts'
import type { CheckedScope, Coverage } from '#shared/policy/audit/types.ts'

/** Records where each policy matched an object, because an audit of no objects proves nothing. */
export class CheckedScopes {
  readonly #scopes = new Map<string, Omit<CheckedScope, 'namespaces'> & { namespaces: Set<string> }>()

  add(object: KubeObject, coverage: readonly Coverage[]): void {
    const namespace = namespaceOf(toManifestRef(object))
    for (const { kind, policy, rule, binding = toPodRule(rule) } of coverage) {
      const scope = getOrCreate(this.#scopes, `${kind}/${policy}/${binding}`, () => ({
        kind,
        policy,
        binding,
        namespaces: new Set<string>(),
      }))
      scope.namespaces.add(namespace)
    }
  }

  /** The number of scopes with a policy of this kind. */
  count(kind: string): number {
    return [...this.#scopes.values()].filter(scope => scope.kind === kind).length
  }

  list(): readonly CheckedScope[] {
    return [...this.#scopes.values()].map(scope => ({ ...scope, namespaces: [...scope.namespaces] }))
  }
}
