export interface PolicyTemplate {
  /** The name of the policy and of its binding. */
  readonly name: string
  readonly title: string
  readonly group: string
  readonly resources: readonly string[]
  /** YAML of the policy's `spec`, after `matchConstraints`. */
  readonly spec: string
  /** YAML of the `data` of a parameter ConfigMap. */
  readonly parameters?: string
}

const workloads = { group: 'apps', resources: ['deployments', 'statefulsets', 'daemonsets'] }
const pods = { group: '', resources: ['pods'] }
/** `kubectl debug` adds containers through a subresource. */
const podsAndEphemeralContainers = { group: '', resources: ['pods', 'pods/ephemeralcontainers'] }

export const policyTemplates: readonly PolicyTemplate[] = [
  {
    name: 'require-labels',
    title: 'Require labels',
    ...workloads,
    spec: `
  variables:
    - name: missing
      expression: >-
        ['team', 'app.kubernetes.io/name'].filter(key,
          !object.metadata.?labels[key].hasValue())
  validations:
    - expression: size(variables.missing) == 0
      messageExpression: >-
        'Missing labels: ' + variables.missing.join(', ')`,
  },
  {
    name: 'min-replicas',
    title: 'Require at least two replicas',
    group: 'apps',
    resources: ['deployments'],
    spec: `
  validations:
    - expression: object.spec.replicas >= 2
      message: Run at least two replicas.`,
  },
  {
    name: 'disallow-latest-tag',
    title: 'Disallow the latest tag',
    ...workloads,
    spec: `
  variables:
    - name: images
      expression: >-
        object.spec.template.spec.containers.map(c, c.image) +
        object.spec.template.spec.?initContainers.orValue([]).map(c, c.image)
  validations:
    - expression: >-
        variables.images.all(image,
          image.matches(':[^/]+$') && !image.endsWith(':latest'))
      message: Pin every image to a digest or to a tag other than latest.`,
  },
  {
    name: 'allowed-registries',
    title: 'Restrict image registries',
    ...podsAndEphemeralContainers,
    parameters: `
  # Separate prefixes with commas, and end each with a slash.
  prefixes: registry.example.com/,registry.k8s.io/`,
    spec: `
  paramKind:
    apiVersion: v1
    kind: ConfigMap
  variables:
    - name: images
      expression: >-
        object.spec.containers.map(c, c.image) +
        object.spec.?initContainers.orValue([]).map(c, c.image) +
        object.spec.?ephemeralContainers.orValue([]).map(c, c.image)
    - name: prefixes
      expression: >-
        params.data.prefixes.split(',').map(p, p.trim()).filter(p, p != '')
  validations:
    - expression: >-
        variables.images.all(image,
          variables.prefixes.exists(p, image.startsWith(p)))
      messageExpression: >-
        'Use images from ' + variables.prefixes.join(', ')`,
  },
  {
    name: 'require-resources',
    title: 'Require requests and a memory limit',
    ...workloads,
    spec: `
  # dyn() is needed because the API server cannot type-check quantities.
  validations:
    - expression: >-
        object.spec.template.spec.containers.all(c,
          dyn(c).?resources.?requests.?cpu.hasValue() &&
          dyn(c).?resources.?requests.?memory.hasValue())
      message: Set CPU and memory requests for every container.
    - expression: >-
        object.spec.template.spec.containers.all(c,
          dyn(c).?resources.?limits.?memory.hasValue())
      message: Set a memory limit for every container.`,
  },
  {
    name: 'require-readiness-probe',
    title: 'Require readiness probes',
    ...workloads,
    spec: `
  validations:
    - expression: >-
        object.spec.template.spec.containers.all(c,
          !has(c.ports) || has(c.readinessProbe))
      message: Add a readinessProbe to every container that has ports.`,
  },
  {
    name: 'disallow-privileged',
    title: 'Disallow privileged containers',
    ...podsAndEphemeralContainers,
    spec: `
  validations:
    - expression: >-
        object.spec.containers.all(c,
          !c.?securityContext.?privileged.orValue(false)) &&
        object.spec.?initContainers.orValue([]).all(c,
          !c.?securityContext.?privileged.orValue(false)) &&
        object.spec.?ephemeralContainers.orValue([]).all(c,
          !c.?securityContext.?privileged.orValue(false))
      message: Containers must not set securityContext.privileged.`,
  },
  {
    name: 'disallow-host-access',
    title: 'Disallow host namespaces and hostPath',
    ...pods,
    spec: `
  validations:
    - expression: >-
        !object.spec.?hostNetwork.orValue(false) &&
        !object.spec.?hostPID.orValue(false) &&
        !object.spec.?hostIPC.orValue(false)
      message: Pods must not set hostNetwork, hostPID or hostIPC.
    - expression: >-
        object.spec.?volumes.orValue([]).all(v, !has(v.hostPath))
      message: Pods must not mount hostPath volumes.`,
  },
  {
    name: 'internal-services-only',
    title: 'Disallow NodePort and LoadBalancer',
    group: '',
    resources: ['services'],
    spec: `
  validations:
    - expression: >-
        !(object.spec.type in ['NodePort', 'LoadBalancer'])
      message: Use a ClusterIP Service behind an Ingress or a Gateway.`,
  },
  {
    name: 'require-ingress-tls',
    title: 'Require TLS for Ingress hosts',
    group: 'networking.k8s.io',
    resources: ['ingresses'],
    spec: `
  validations:
    - expression: >-
        has(object.spec.tls) &&
        object.spec.?rules.orValue([]).all(rule, !has(rule.host) ||
          object.spec.tls.exists(tls, rule.host in tls.?hosts.orValue([])))
      message: List every host of the Ingress in spec.tls.`,
  },
]

/** Returns the YAML of the policy, its parameter ConfigMap if any, and a binding that only warns. */
export function renderPolicyTemplate({ name, group, resources, spec, parameters }: PolicyTemplate): string {
  const policy = `apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: ${name}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [${group === '' ? '""' : group}]
        apiVersions: [v1]
        operations: [CREATE, UPDATE]
        resources: [${resources.join(', ')}]${spec}
`
  const configMap = `apiVersion: v1
kind: ConfigMap
metadata:
  name: ${name}
  namespace: kube-system
data:${parameters}
`
  // Use Allow, because Deny rejects requests on a missing parameter even if the binding only warns.
  const paramRef = `  paramRef:
    name: ${name}
    namespace: kube-system
    # Change to Deny together with validationActions.
    parameterNotFoundAction: Allow
`
  const binding = `apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: ${name}
spec:
  policyName: ${name}
  # Change Warn to Deny to enforce the policy.
  validationActions: [Warn]
${parameters === undefined ? '' : paramRef}  matchResources:
    namespaceSelector:
      matchExpressions:
        - key: kubernetes.io/metadata.name
          operator: NotIn
          values: [kube-system]
`
  return [policy, ...(parameters === undefined ? [] : [configMap]), binding].join('---\n')
}
