import { boundPolicy } from './snippets.ts'

const withDenyCopy = (objectSelector: string): string => `${boundPolicy('{}')}
---
binding: {objectName: staged, validationActions: [Warn]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: staged-enforced, annotations: {gatehouse/copy-of: staged}}
spec:
  policyName: p
  validationActions: [Deny]
  matchResources:
    matchPolicy: Equivalent
    objectSelector: ${objectSelector}
    namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: In, values: [shop]}]}
    excludeResourceRules: [{apiGroups: ['*'], apiVersions: ['*'], operations: ['*'], resources: ['*/*'], scope: Cluster}]`

/** As the first release with exceptions wrote it, without a record of the exempt labels. */
const withNamespaceCopy = (key: string): string => `
apiVersion: templates.gatekeeper.sh/v1
kind: ConstraintTemplate
metadata: {name: needslabel}
spec: {crd: {spec: {names: {kind: NeedsLabel}}}}
---
apiVersion: constraints.gatekeeper.sh/v1beta1
kind: NeedsLabel
metadata: {name: owner}
spec: {parameters: {key: ${key}}, match: {kinds: [{kinds: [Pod]}], excludedNamespaces: [acme, shop]}}
---
apiVersion: constraints.gatekeeper.sh/v1beta1
kind: NeedsLabel
metadata: {name: owner-in-shop, annotations: {gatehouse/copy-of: owner}}
spec:
  parameters: {key: team}
  match:
    kinds: [{kinds: [Pod]}]
    namespaces: [shop]
    excludedNamespaces: [acme]
    labelSelector: {matchExpressions: [{key: app, operator: NotIn, values: [web]}]}`

export const copyExamples: readonly Readonly<Record<'failing' | 'passing', string>>[] = [
  { failing: withDenyCopy('{matchLabels: {app: web}}'), passing: withDenyCopy('{}') },
  { failing: withNamespaceCopy('owner'), passing: withNamespaceCopy('team') },
]
