/** Namespaces, policies, storage and RBAC objects for the realistic fixture. */
import { realisticFixture } from './names.ts'

const tenantLabel = 'example.com/tenant'
const admission = 'admissionregistration.k8s.io/v1'
const rbac = 'rbac.authorization.k8s.io'

export const namespaces: readonly object[] = realisticFixture.namespaces.map(name => ({
  apiVersion: 'v1',
  kind: 'Namespace',
  metadata: { name, labels: name.startsWith('tenant-') ? { [tenantLabel]: name.split('-')[1] } : {} },
}))

export const policies: readonly object[] = realisticFixture.policies.flatMap((name, index) => [
  {
    apiVersion: admission,
    kind: 'ValidatingAdmissionPolicy',
    metadata: { name },
    spec: {
      matchConstraints: {
        resourceRules: [
          {
            apiGroups: ['apps'],
            apiVersions: ['v1'],
            operations: ['CREATE', 'UPDATE'],
            resources: [['deployments', 'statefulsets', 'daemonsets'][index % 3]],
          },
        ],
      },
      validations: [
        {
          expression: `!has(object.metadata.labels) || !('reserved-${index}' in object.metadata.labels)`,
          message: `The label reserved-${index} is reserved for the platform team.`,
        },
      ],
    },
  },
  {
    apiVersion: admission,
    kind: 'ValidatingAdmissionPolicyBinding',
    metadata: { name },
    spec: {
      policyName: name,
      validationActions: index % 5 === 0 ? ['Warn', 'Audit'] : ['Deny'],
      matchResources: { namespaceSelector: { matchLabels: { [tenantLabel]: name.split('-')[0] } } },
    },
  },
])

const claims = ['shop/data-redis-0', 'shop/data-redis-1', 'data/data-orders-0', 'data/data-orders-1']

export const infrastructure: readonly object[] = [
  {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'StorageClass',
    metadata: { name: 'local' },
    provisioner: 'kubernetes.io/no-provisioner',
  },
  ...claims.map(claim => {
    const [namespace, name] = claim.split('/')
    return {
      apiVersion: 'v1',
      kind: 'PersistentVolume',
      metadata: { name: `local-${name}` },
      spec: {
        storageClassName: 'local',
        capacity: { storage: '20Gi' },
        accessModes: ['ReadWriteOnce'],
        hostPath: { path: `/mnt/${name}` },
        claimRef: { namespace, name },
      },
    }
  }),
  {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'IngressClass',
    metadata: { name: 'public' },
    spec: { controller: 'example.com/ingress' },
  },
  {
    apiVersion: `${rbac}/v1`,
    kind: 'Role',
    metadata: { namespace: realisticFixture.teamNamespace, name: 'team' },
    rules: [{ apiGroups: ['*'], resources: ['*'], verbs: ['*'] }],
  },
  {
    apiVersion: `${rbac}/v1`,
    kind: 'RoleBinding',
    metadata: { namespace: realisticFixture.teamNamespace, name: 'team' },
    roleRef: { apiGroup: rbac, kind: 'Role', name: 'team' },
    subjects: [{ apiGroup: rbac, kind: 'User', name: 'team' }],
  },
]
