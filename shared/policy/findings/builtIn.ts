import { identityOf, itemsOf } from '#shared/kube/index.ts'
import type { FindingSources } from './checkInput.ts'

/** Built-in API groups whose names contain a dot. Upstream: kubernetes 1.36, pkg/apis and staging. */
const builtInGroups: ReadonlySet<string> = new Set(
  [
    'admissionregistration',
    'apiextensions',
    'apiregistration',
    'authentication',
    'authorization',
    'certificates',
    'coordination',
    'discovery',
    'events',
    'flowcontrol.apiserver',
    'imagepolicy',
    'internal.apiserver',
    'networking',
    'node',
    'rbac.authorization',
    'resource',
    'scheduling',
    'storage',
    'storagemigration',
  ].map(name => `${name}.k8s.io`),
)

/** Returns a predicate for built-in resources. It also works if CRDs cannot be read. */
export function createBuiltInPredicate({
  crds,
}: FindingSources): (group: string, resource: string) => boolean {
  const crdNames = new Set(itemsOf(crds).map(crd => identityOf(crd).name))
  return (group, resource) =>
    (!group.includes('.') || builtInGroups.has(group)) && !crdNames.has(`${resource}.${group}`)
}
