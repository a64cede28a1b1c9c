/** Builds policy catalogs from plain objects. */
import type { KubeObject, ObjectListState } from '#shared/kube/index.ts'
import { buildPolicyCatalog } from '#shared/policy/catalog/catalog.ts'
import { buildNativeCatalog } from '#shared/policy/catalog/native.ts'
import type { PolicyCatalog } from '#shared/policy/catalog/types.ts'
import { loadedList, servedApis } from './cluster.ts'

/** @param overrides replaces the lists of the given kinds */
export function createCatalog(
  objects: readonly KubeObject[],
  overrides: Readonly<Record<string, ObjectListState>> = {},
): PolicyCatalog {
  const list = (kind: string): ObjectListState =>
    overrides[kind] ?? loadedList(...objects.filter(object => object.kind === kind))
  const native = buildNativeCatalog({
    policies: { validating: list('ValidatingAdmissionPolicy'), mutating: list('MutatingAdmissionPolicy') },
    bindings: {
      validating: list('ValidatingAdmissionPolicyBinding'),
      mutating: list('MutatingAdmissionPolicyBinding'),
    },
    namespaces: list('Namespace'),
    servedApis,
    parameters: ({ resource }) => list(resource.kind),
  })
  return buildPolicyCatalog(list('Namespace'), [native])
}

export const matching = (resources: string, operation = 'CREATE', apiGroups = ['*']): object => ({
  matchConstraints: {
    resourceRules: [
      { operations: [operation], apiGroups, apiVersions: ['v1'], resources: resources.split(' ') },
    ],
  },
})

export const inNamespaces = (matchLabels: object): object => ({
  matchResources: { namespaceSelector: { matchLabels } },
})
