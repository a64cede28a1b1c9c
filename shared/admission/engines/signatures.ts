/** Patterns that identify a product's webhooks and policies. */
export interface Signature {
  readonly id: string
  readonly name: string
  readonly purpose: string
  /** Label value patterns. Any one match is sufficient. */
  readonly labels?: Readonly<Record<string, RegExp>>
  /** Name of the configuration or policy. */
  readonly object?: RegExp
  readonly webhook?: RegExp
  /** Name of the Service that is called. */
  readonly service?: RegExp
  /** The kinds from which the product generates webhooks or policies. `*` means the whole group. */
  readonly sources?: readonly { readonly group: string; readonly kind: string }[]
}

const appLabels = (pattern: RegExp): Readonly<Record<string, RegExp>> => ({
  'app.kubernetes.io/part-of': pattern,
  'app.kubernetes.io/name': pattern,
  'app.kubernetes.io/managed-by': pattern,
  app: pattern,
})

/** Derived from each product's installation manifests. */
export const signatures: readonly Signature[] = [
  {
    id: 'kyverno',
    name: 'Kyverno',
    purpose: 'Validates, mutates and generates objects. Creates its webhooks from its policies.',
    labels: { 'webhook.kyverno.io/managed-by': /./, ...appLabels(/^kyverno$/) },
    object: /^kyverno-|^kpol-/,
    webhook: /\.kyverno\.svc(-|$)/,
    service: /^kyverno-svc/,
    sources: [
      { group: 'kyverno.io', kind: 'ClusterPolicy' },
      { group: 'kyverno.io', kind: 'Policy' },
      { group: 'policies.kyverno.io', kind: '*' },
    ],
  },
  {
    id: 'gatekeeper',
    name: 'Gatekeeper',
    purpose: 'Validates and mutates objects using constraints and mutators.',
    labels: { 'gatekeeper.sh/system': /^yes$/, ...appLabels(/^gatekeeper$/) },
    object: /^gatekeeper-/,
    webhook: /\.gatekeeper\.sh$/,
    service: /^gatekeeper-webhook-service$/,
    sources: [
      { group: 'templates.gatekeeper.sh', kind: 'ConstraintTemplate' },
      { group: 'constraints.gatekeeper.sh', kind: '*' },
      { group: 'mutations.gatekeeper.sh', kind: '*' },
    ],
  },
  {
    id: 'kubewarden',
    name: 'Kubewarden',
    purpose: 'Runs each policy as a WebAssembly module with its own webhook.',
    labels: { kubewarden: /./, ...appLabels(/^kubewarden$/) },
    object: /^kubewarden-|^clusterwide-|^namespaced-/,
    webhook: /\.kubewarden\.admission$/,
    service: /^policy-server-/,
    sources: [{ group: 'policies.kubewarden.io', kind: '*' }],
  },
  {
    id: 'istio',
    name: 'Istio',
    purpose: 'Injects the Istio proxy into Pods and validates Istio configuration.',
    labels: {
      'istio.io/rev': /./,
      'operator.istio.io/component': /./,
      ...appLabels(/^(istio|istiod|sidecar-injector)$/),
    },
    object: /^istio-|^istiod-/,
    webhook: /\.istio\.io$/,
    service: /^istiod/,
  },
  {
    id: 'linkerd',
    name: 'Linkerd',
    purpose: 'Injects the Linkerd proxy into Pods and validates Linkerd configuration.',
    labels: { 'linkerd.io/control-plane-ns': /./, 'linkerd.io/extension': /./ },
    object: /^linkerd-/,
    webhook: /\.linkerd\.io$/,
    service: /^linkerd-/,
  },
  {
    id: 'cert-manager',
    name: 'cert-manager',
    purpose: 'Sets defaults for and validates certificates and issuers. Injects CA bundles.',
    labels: appLabels(/^(cert-manager|webhook)$/),
    object: /^cert-manager-/,
    webhook: /\.cert-manager\.io$/,
    service: /^cert-manager-webhook/,
  },
  {
    id: 'vault',
    name: 'Vault Agent Injector',
    purpose: 'Injects an agent that fetches Vault secrets into Pods.',
    labels: appLabels(/^vault-agent-injector$/),
    object: /^vault-agent-injector|vault-secrets-webhook/,
    webhook: /^vault\.hashicorp\.com$/,
    service: /^vault-agent-injector/,
  },
  {
    id: 'consul',
    name: 'Consul',
    purpose: 'Injects the Consul proxy into Pods and validates Consul configuration.',
    labels: appLabels(/^consul$/),
    object: /^consul-/,
    webhook: /\.consul\.hashicorp\.com$/,
  },
  {
    id: 'datadog',
    name: 'Datadog',
    purpose: 'Injects Datadog environment variables and libraries into Pods.',
    labels: appLabels(/^datadog/),
    object: /^datadog-/,
    webhook: /datadog/,
    service: /^datadog-.*admission/,
  },
  {
    id: 'opa',
    name: 'OPA',
    purpose: 'Queries Open Policy Agent, which loads rules from ConfigMaps or bundles.',
    labels: appLabels(/^(opa|kube-mgmt)$/),
    object: /^opa(-|$)/,
    webhook: /openpolicyagent\.org$/,
    service: /^opa$/,
  },
  {
    id: 'knative',
    name: 'Knative',
    purpose: 'Sets defaults for and validates Knative resources. Adds its webhook rules at startup.',
    labels: appLabels(/^knative/),
    webhook: /\.knative\.dev$/,
  },
  {
    id: 'tekton',
    name: 'Tekton',
    purpose: 'Sets defaults for and validates Tekton resources.',
    labels: appLabels(/^tekton/),
    webhook: /\.tekton\.dev$/,
  },
  {
    id: 'aws-load-balancer-controller',
    name: 'AWS Load Balancer Controller',
    purpose:
      'Adds readiness gates to Pods and a load balancer class to Services. Validates its custom resources.',
    labels: appLabels(/^aws-load-balancer-controller$/),
    object: /^aws-load-balancer-/,
    webhook: /\.elbv2\.k8s\.aws$/,
    service: /^aws-load-balancer-webhook-service$/,
  },
  {
    id: 'eks-pod-identity',
    name: 'EKS Pod Identity',
    purpose: 'Injects AWS IAM role credentials into Pods.',
    object: /^pod-identity-webhook$/,
    webhook: /\.iam-for-pods\.amazonaws\.com$|^pod-identity-webhook/,
  },
  {
    id: 'azure-workload-identity',
    name: 'Azure Workload Identity',
    purpose: 'Injects Azure identity tokens into Pods.',
    labels: { 'azure-workload-identity.io/system': /./ },
    object: /^azure-wi-webhook/,
    webhook: /azure-workload-identity\.io$/,
  },
  {
    id: 'prometheus-operator',
    name: 'Prometheus Operator',
    purpose: 'Validates PrometheusRule and AlertmanagerConfig objects.',
    labels: appLabels(/^(kube-prometheus-stack|prometheus-operator).*/),
    object: /prometheus-operator-admission|kube-prometheus-.*-admission/,
    webhook: /prometheusrule.*\.monitoring\.coreos\.com$|^alertmanagerconfigs.*\.monitoring\.coreos\.com$/,
  },
  {
    id: 'ingress-nginx',
    name: 'Ingress NGINX',
    purpose: 'Validates Ingresses by generating an NGINX configuration from them.',
    labels: appLabels(/^ingress-nginx$/),
    object: /^ingress-nginx-admission/,
    webhook: /\.nginx\.ingress\.kubernetes\.io$/,
  },
  {
    id: 'cluster-api',
    name: 'Cluster API',
    purpose: 'Sets defaults for and validates Cluster API resources.',
    labels: { 'cluster.x-k8s.io/provider': /./ },
    object: /^cap[a-z]+-(mutating|validating)-webhook-configuration$/,
    webhook: /\.cluster\.x-k8s\.io$/,
  },
  {
    id: 'metallb',
    name: 'MetalLB',
    purpose: 'Validates its custom resources.',
    labels: appLabels(/^metallb/),
    object: /^metallb-webhook/,
    webhook: /\.metallb\.io$/,
  },
  {
    id: 'external-secrets',
    name: 'External Secrets',
    purpose: 'Validates its custom resources.',
    labels: appLabels(/^external-secrets/),
    object: /^(externalsecret|secretstore)-validate$/,
    webhook: /\.external-secrets\.io$/,
  },
  {
    id: 'keda',
    name: 'KEDA',
    purpose: 'Validates its custom resources.',
    labels: appLabels(/^keda-/),
    object: /^keda-admission/,
    webhook: /\.keda\.sh$/,
  },
  {
    id: 'opentelemetry-operator',
    name: 'OpenTelemetry Operator',
    purpose: 'Injects collectors and instrumentation into Pods. Validates its custom resources.',
    labels: appLabels(/^opentelemetry-operator$/),
    object: /^opentelemetry-operator-/,
    webhook: /opentelemetry|\.kb\.io$(?<=instrumentation\.kb\.io)/,
  },
  {
    id: 'dapr',
    name: 'Dapr',
    purpose: 'Injects the Dapr sidecar into Pods.',
    labels: appLabels(/^dapr/),
    object: /^dapr-sidecar-injector/,
    webhook: /\.dapr\.io$/,
  },
  {
    id: 'longhorn',
    name: 'Longhorn',
    purpose: 'Sets defaults for and validates Longhorn resources.',
    labels: appLabels(/^longhorn/),
    object: /^longhorn-webhook/,
    webhook: /\.longhorn\.io$/,
  },
  {
    id: 'crossplane',
    name: 'Crossplane',
    purpose: 'Validates Compositions and prevents deletion of resources that are in use.',
    labels: appLabels(/^crossplane$/),
    object: /^crossplane/,
    webhook: /\.crossplane\.io$/,
  },
  {
    id: 'authorino',
    name: 'Authorino',
    purpose: 'Validates its custom resources.',
    labels: appLabels(/^authorino/),
    webhook: /authorino|\.kuadrant\.io$/,
  },
  {
    id: 'kubeflow',
    name: 'Kubeflow',
    purpose: 'Sets Pod defaults in Kubeflow namespaces.',
    labels: appLabels(/^kubeflow|poddefaults/),
    webhook: /\.kubeflow\.org$/,
  },
]
