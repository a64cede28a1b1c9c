import { create } from './driftFamilies.ts'

const rbac = 'rbac.authorization.k8s.io/v1'

export function createWorkload(name: string, image: string, status = {}, metadata = {}): object {
  const template = { metadata: { labels: { app: name } }, spec: { containers: [{ name: 'main', image }] } }
  const content = {
    spec: { replicas: 2, selector: { matchLabels: { app: name } }, template },
    status: { observedGeneration: 1, replicas: 2, updatedReplicas: 2, readyReplicas: 2, ...status },
  }
  return create('apps/v1', 'Deployment', name, content, { namespace: 'shop', generation: 1, ...metadata })
}

/** An operator whose CRD, webhook and role all change in its next version. */
export function createOperator(isUpgraded: boolean): Readonly<Record<string, object>> {
  const version = isUpgraded ? '1.5.0' : '1.4.2'
  const metadata = { labels: { 'app.kubernetes.io/name': 'widgets', 'app.kubernetes.io/version': version } }
  const apiVersions = isUpgraded ? ['v1', 'v2'] : ['v1']
  const target = { apiGroups: ['example.com'], resources: ['widgets'] }
  const schema = { openAPIV3Schema: { type: 'object' } }
  const spec = {
    group: 'example.com',
    scope: 'Cluster',
    names: { kind: 'Widget', plural: 'widgets' },
    versions: apiVersions.map(name => ({ name, served: true, storage: name === 'v1', schema })),
  }
  const webhook = {
    name: 'widgets.example.com',
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
    clientConfig: { service: { namespace: 'shop', name: 'widgets' } },
    rules: [{ ...target, apiVersions, operations: ['CREATE'] }],
  }
  const rules = [{ ...target, verbs: isUpgraded ? ['get', 'patch'] : ['get'] }]
  return {
    workload: createWorkload('manager', `registry.example.com/widgets:v${version}`, {}, metadata),
    crd: create(
      'apiextensions.k8s.io/v1',
      'CustomResourceDefinition',
      'widgets.example.com',
      { spec },
      metadata,
    ),
    webhook: create(
      'admissionregistration.k8s.io/v1',
      'ValidatingWebhookConfiguration',
      'widget-checks',
      { webhooks: [webhook] },
      metadata,
    ),
    role: create(rbac, 'ClusterRole', 'widget-manager', { rules }, metadata),
  }
}

export function createRoleBinding(roleName: string): object {
  const content = {
    roleRef: { kind: 'ClusterRole', name: roleName },
    subjects: [{ kind: 'Group', name: 'developers' }],
  }
  return create(rbac, 'RoleBinding', 'developers', content, { namespace: 'shop' })
}

export const toManifest = (objects: readonly object[]): string =>
  objects.map(object => JSON.stringify(object)).join('\n---\n')

export function createApplicationsManifest(isStaging: boolean): string {
  return toManifest([
    ...Object.values(createOperator(isStaging)),
    createWorkload('cart', 'cart:3.1'),
    createWorkload('checkout', 'checkout:2.0', isStaging ? {} : { updatedReplicas: 1 }),
    createRoleBinding(isStaging ? 'edit' : 'view'),
  ])
}
