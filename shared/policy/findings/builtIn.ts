import { identityOf, itemsOf } from '#shared/kube/index.ts'
import type { FindingSources } from './scene.ts'

/** Built-in API groups whose names contain a dot. Upstream: kubernetes 1.36, pkg/apis and staging. */
const ownGroups: ReadonlySet<string> = new Set(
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
export function builtInKinds({ definitions }: FindingSources): (group: string, resource: string) => boolean {
  const custom = new Set(itemsOf(definitions).map(each => identityOf(each).name))
  return (group, resource) =>
    (!group.includes('.') || ownGroups.has(group)) && !custom.has(`${resource}.${group}`)
}
