import { fieldsOf, type GroupVersionKind, type KubeObject } from '#shared/kube/index.ts'

/**
 * Subresource kinds whose group or version can differ from the parent's. Cached discovery data has only their
 * names. Upstream: kubernetes, pkg/registry.
 */
const subresourceGroupVersions: ReadonlyMap<string, { readonly group: string; readonly version: string }> =
  new Map([
    ['Scale', { group: 'autoscaling', version: 'v1' }],
    ['Eviction', { group: 'policy', version: 'v1' }],
    ['TokenRequest', { group: 'authentication.k8s.io', version: 'v1' }],
    ['Binding', { group: '', version: 'v1' }],
    ['PodExecOptions', { group: '', version: 'v1' }],
    ['PodAttachOptions', { group: '', version: 'v1' }],
    ['PodPortForwardOptions', { group: '', version: 'v1' }],
    ['PodProxyOptions', { group: '', version: 'v1' }],
    ['ServiceProxyOptions', { group: '', version: 'v1' }],
    ['NodeProxyOptions', { group: '', version: 'v1' }],
  ])

/** Returns the kind of a subresource's request body. Defaults to the parent's kind. */
export function subresourceKind(parent: GroupVersionKind, kind: string): GroupVersionKind {
  const { group, version } = parent
  if (kind === '' || kind === parent.kind) return { group, version, kind: parent.kind }
  return { ...(subresourceGroupVersions.get(kind) ?? { group, version }), kind }
}

/**
 * Built-in resources for which a PUT creates a missing object. Upstream: `AllowCreateOnUpdate` in
 * kubernetes/pkg/registry.
 */
const createOnUpdateResources = new Set([
  '/endpoints',
  '/events',
  '/limitranges',
  '/services',
  'coordination.k8s.io/leases',
  'events.k8s.io/events',
  'rbac.authorization.k8s.io/clusterrolebindings',
  'rbac.authorization.k8s.io/clusterroles',
  'rbac.authorization.k8s.io/rolebindings',
  'rbac.authorization.k8s.io/roles',
])

export function allowsCreateOnUpdate(target: { readonly group: string; readonly resource: string }): boolean {
  return createOnUpdateResources.has(`${target.group}/${target.resource}`)
}

/** Builds a workload's `scale` subresource. */
export function toScale(object: KubeObject): Readonly<Record<string, unknown>> {
  const { name, namespace, uid, resourceVersion, creationTimestamp } = object.metadata
  const [spec, status] = [fieldsOf(object.spec), fieldsOf(object.status)]
  const labels = Object.entries(fieldsOf(fieldsOf(spec.selector).matchLabels))
  const selector = labels.map(([key, value]) => `${key}=${String(value)}`).sort()
  const metadata = { name, namespace, uid, resourceVersion, creationTimestamp }
  return {
    apiVersion: 'autoscaling/v1',
    kind: 'Scale',
    metadata: Object.fromEntries(Object.entries(metadata).filter(([, value]) => value !== undefined)),
    spec: { replicas: toCount(spec.replicas) },
    status: {
      replicas: toCount(status.replicas),
      ...(selector.length === 0 ? {} : { selector: selector.join(',') }),
    },
  }
}

function toCount(value: unknown): number {
  return typeof value === 'number' && Number.isInteger(value) ? value : 0
}
