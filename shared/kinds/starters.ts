/**
 * Starter manifests without `apiVersion`, `kind` and `metadata`. `starterManifest` adds those and replaces
 * `$name`, `$namespace` and `$apiVersion`.
 */
const indent = (text: string, spaces: number): string => text.replace(/^/gm, ' '.repeat(spaces))

export const podStarter = `spec:
  containers:
  - name: app
    image: nginx:1.29
    resources:
      requests: {cpu: 100m, memory: 64Mi}
      limits: {memory: 128Mi}`

const selector = `selector:
  matchLabels:
    app: $name`

export const workloadStarter = (extraSpecYaml: string): string => `spec:
${extraSpecYaml}${indent(selector, 2)}
  template:
    metadata:
      labels:
        app: $name
${indent(podStarter, 4)}`

export const jobStarter = `spec:
  template:
    spec:
      restartPolicy: Never
      containers:
      - name: job
        image: busybox:1.37
        command: [echo, hello]`

export const cronJobStarter = `spec:
  schedule: '0 * * * *'
  jobTemplate:
${indent(jobStarter, 4)}`

export const hpaStarter = `spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: my-deployment}
  minReplicas: 1
  maxReplicas: 3`

export const serviceStarter = `spec:
  selector:
    app: my-deployment
  ports:
  - port: 80
    targetPort: 80`

export const ingressStarter = `spec:
  rules:
  - host: app.example.com
    http:
      paths:
      - path: /
        pathType: Prefix
        backend:
          service:
            name: my-service
            port: {number: 80}`

export const networkPolicyStarter = `spec:
  podSelector:
    matchLabels:
      app: my-deployment
  policyTypes: [Ingress]
  ingress:
  - from:
    - podSelector: {} # All Pods in this namespace.`

export const pvcStarter = `spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 1Gi`

export const roleStarter = `rules:
- apiGroups: ['']
  resources: [pods]
  verbs: [get, list, watch]`

/** In a RoleBinding, a ServiceAccount subject defaults to the namespace of the binding. */
export const roleBindingStarter = (roleKind: string): string => `roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ${roleKind}
  name: my-${roleKind.toLowerCase()}
subjects:
- kind: ServiceAccount
  name: my-serviceaccount${roleKind === 'Role' ? '' : '\n  namespace: $namespace'}`

export const policyBindingStarter = `spec:
  policyName: my-validatingadmissionpolicy
  validationActions: [Warn] # Change to [Deny] to enforce the policy.`

export const policyStarter = `spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [apps]
      apiVersions: [v1]
      operations: [CREATE, UPDATE]
      resources: [deployments]
  validations:
  - expression: object.spec.replicas <= 10
    message: A Deployment can have at most 10 replicas.
---
apiVersion: $apiVersion
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: $name
${policyBindingStarter}`
