/** A cluster in which the user `team` has `edit` in two namespaces, with healthy and broken applications. */
import type { Cluster } from '../cluster/harness/index.ts'

export const teamNamespaces: readonly string[] = ['payments', 'shop']

const deployment = (namespace: string, name: string, container = '', podSpec = ''): string => `
apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}, namespace: ${namespace}, labels: {app.kubernetes.io/name: ${name}}}
spec:
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec:
      terminationGracePeriodSeconds: 0
      containers: [{name: app, image: "registry.example.com/${name}:1.0", ${container}}]
      ${podSpec}`

const editBinding = (namespace: string): string => `
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: team, namespace: ${namespace}}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: team}]`

const platform: readonly string[] = [
  '{apiVersion: v1, kind: Namespace, metadata: {name: payments, labels: {pod-security.kubernetes.io/enforce: baseline}}}',
  '{apiVersion: v1, kind: Namespace, metadata: {name: shop}}',
  '{apiVersion: v1, kind: Namespace, metadata: {name: other-team}}',
  ...teamNamespaces.map(editBinding),
  `
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: pinned-images}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
  validations:
    - expression: "object.spec.containers.all(c, !c.image.endsWith(':latest'))"
      message: Images must not use the latest tag.`,
  `
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: pinned-images-everywhere}
spec: {policyName: pinned-images, validationActions: [Deny]}`,
]

const crash = 'command: [sh, -c, "echo cannot reach the ledger database; exit 1"]'
const applications: readonly string[] = [
  // Healthy, and reads a ConfigMap through envFrom.
  '{apiVersion: v1, kind: ConfigMap, metadata: {name: storefront, namespace: shop}, data: {LOG_LEVEL: info}}',
  deployment('shop', 'storefront', 'envFrom: [{configMapRef: {name: storefront}}]'),
  deployment('shop', 'checkout', crash),
  // Pod Security denies its Pods.
  deployment('payments', 'invoices', '', 'volumes: [{name: host, hostPath: {path: /var/log}}]'),
  // The user cannot read this one.
  deployment('other-team', 'reports', crash),
]

export async function installTeam(cluster: Cluster): Promise<void> {
  await cluster.apply(['# Platform', ...platform].join('\n---\n'))
  await cluster.apply(['# Applications', ...applications].join('\n---\n'))
  await cluster.kubectl(['rollout', 'status', 'deployment/storefront', '-n', 'shop', '--timeout=120s'])
}
