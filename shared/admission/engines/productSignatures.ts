/** Patterns that identify a product's webhooks and policies. */
export interface ProductSignature {
  readonly id: string
  readonly name: string
  readonly purpose: string
  /** Label value patterns. Any one match is sufficient. */
  readonly labels?: Readonly<Record<string, RegExp>>
  /** Name of the configuration or policy. */
  readonly objectName?: RegExp
  readonly webhookName?: RegExp
  /** Name of the Service that is called. */
  readonly serviceName?: RegExp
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
export const productSignatures: readonly ProductSignature[] = [
  {
    id: 'kyverno',
    name: 'Kyverno',
    purpose: 'Validates, mutates and generates objects. Creates its webhooks from its policies.',
    labels: { 'webhook.kyverno.io/managed-by': /./, ...appLabels(/^kyverno$/) },
    objectName: /^kyverno-|^kpol-/,
    webhookName: /\.kyverno\.svc(-|$)/,
    serviceName: /^kyverno-svc/,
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
    objectName: /^gatekeeper-/,
    webhookName: /\.gatekeeper\.sh$/,
    serviceName: /^gatekeeper-webhook-service$/,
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
    objectName: /^kubewarden-|^clusterwide-|^namespaced-/,
    webhookName: /\.kubewarden\.admission$/,
    serviceName: /^policy-server-/,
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
    objectName: /^istio-|^istiod-/,
    webhookName: /\.istio\.io$/,
    serviceName: /^istiod/,
  },
  {
    id: 'linkerd',
    name: 'Linkerd',
    purpose: 'Injects the Linkerd proxy into Pods and validates Linkerd configuration.',
    labels: { 'linkerd.io/control-plane-ns': /./, 'linkerd.io/extension': /./ },
    objectName: /^linkerd-/,
    webhookName: /\.linkerd\.io$/,
    serviceName: /^linkerd-/,
  },
  {
    id: 'cert-manager',
    name: 'cert-manager',
    purpose: 'Sets defaults for and validates certificates and issuers. Injects CA bundles.',
    labels: appLabels(/^(cert-manager|webhook)$/),
    objectName: /^cert-manager-/,
    webhookName: /\.cert-manager\.io$/,
    serviceName: /^cert-manager-webhook/,
  },
  {
    id: 'vault',
    name: 'Vault Agent Injector',
    purpose: 'Injects an agent that fetches Vault secrets into Pods.',
    labels: appLabels(/^vault-agent-injector$/),
    objectName: /^vault-agent-injector|vault-secrets-webhook/,
    webhookName: /^vault\.hashicorp\.com$/,
    serviceName: /^vault-agent-injector/,
  },
  {
    id: 'consul',
    name: 'Consul',
    purpose: 'Injects the Consul proxy into Pods and validates Consul configuration.',
    labels: appLabels(/^consul$/),
    objectName: /^consul-/,
    webhookName: /\.consul\.hashicorp\.com$/,
  },
  {
    id: 'datadog',
    name: 'Datadog',
    purpose: 'Injects Datadog environment variables and libraries into Pods.',
    labels: appLabels(/^datadog/),
    objectName: /^datadog-/,
    webhookName: /datadog/,
    serviceName: /^datadog-.*admission/,
  },
  {
    id: 'opa',
    name: 'OPA',
    purpose: 'Queries Open Policy Agent, which loads rules from ConfigMaps or bundles.',
    labels: appLabels(/^(opa|kube-mgmt)$/),
    objectName: /^opa(-|$)/,
    webhookName: /openpolicyagent\.org$/,
    serviceName: /^opa$/,
  },
  {
    id: 'knative',
    name: 'Knative',
    purpose: 'Sets defaults for and validates Knative resources. Adds its webhook rules at startup.',
    labels: appLabels(/^knative/),
    webhookName: /\.knative\.dev$/,
  },
  {
    id: 'tekton',
    name: 'Tekton',
    purpose: 'Sets defaults for and validates Tekton resources.',
    labels: appLabels(/^tekton/),
    webhookName: /\.tekton\.dev$/,
  },
  {
    id: 'aws-load-balancer-controller',
    name: 'AWS Load Balancer Controller',
    purpose:
      'Adds readiness gates to Pods and a load balancer class to Services. Validates its custom resources.',
    labels: appLabels(/^aws-load-balancer-controller$/),
    objectName: /^aws-load-balancer-/,
    webhookName: /\.elbv2\.k8s\.aws$/,
    serviceName: /^aws-load-balancer-webhook-service$/,
  },
  {
    id: 'eks-pod-identity',
    name: 'EKS Pod Identity',
    purpose: 'Injects AWS IAM role credentials into Pods.',
    objectName: /^pod-identity-webhook$/,
    webhookName: /\.iam-for-pods\.amazonaws\.com$|^pod-identity-webhook/,
  },
  {
    id: 'azure-workload-identity',
    name: 'Azure Workload Identity',
    purpose: 'Injects Azure identity tokens into Pods.',
    labels: { 'azure-workload-identity.io/system': /./ },
    objectName: /^azure-wi-webhook/,
    webhookName: /azure-workload-identity\.io$/,
  },
  {
    id: 'prometheus-operator',
    name: 'Prometheus Operator',
    purpose: 'Validates PrometheusRule and AlertmanagerConfig objects.',
    labels: appLabels(/^(kube-prometheus-stack|prometheus-operator).*/),
    objectName: /prometheus-operator-admission|kube-prometheus-.*-admission/,
    webhookName:
      /prometheusrule.*\.monitoring\.coreos\.com$|^alertmanagerconfigs.*\.monitoring\.coreos\.com$/,
  },
  {
    id: 'ingress-nginx',
    name: 'Ingress NGINX',
    purpose: 'Validates Ingresses by generating an NGINX configuration from them.',
    labels: appLabels(/^ingress-nginx$/),
    objectName: /^ingress-nginx-admission/,
    webhookName: /\.nginx\.ingress\.kubernetes\.io$/,
  },
  {
    id: 'cluster-api',
    name: 'Cluster API',
    purpose: 'Sets defaults for and validates Cluster API resources.',
    labels: { 'cluster.x-k8s.io/provider': /./ },
    objectName: /^cap[a-z]+-(mutating|validating)-webhook-configuration$/,
    webhookName: /\.cluster\.x-k8s\.io$/,
  },
  {
    id: 'metallb',
    name: 'MetalLB',
    purpose: 'Validates its custom resources.',
    labels: appLabels(/^metallb/),
    objectName: /^metallb-webhook/,
    webhookName: /\.metallb\.io$/,
  },
  {
    id: 'external-secrets',
    name: 'External Secrets',
    purpose: 'Validates its custom resources.',
    labels: appLabels(/^external-secrets/),
    objectName: /^(externalsecret|secretstore)-validate$/,
    webhookName: /\.external-secrets\.io$/,
  },
  {
    id: 'keda',
    name: 'KEDA',
    purpose: 'Validates its custom resources.',
    labels: appLabels(/^keda-/),
    objectName: /^keda-admission/,
    webhookName: /\.keda\.sh$/,
  },
  {
    id: 'opentelemetry-operator',
    name: 'OpenTelemetry Operator',
    purpose: 'Injects collectors and instrumentation into Pods. Validates its custom resources.',
    labels: appLabels(/^opentelemetry-operator$/),
    objectName: /^opentelemetry-operator-/,
    webhookName: /opentelemetry|\.kb\.io$(?<=instrumentation\.kb\.io)/,
  },
  {
    id: 'dapr',
    name: 'Dapr',
    purpose: 'Injects the Dapr sidecar into Pods.',
    labels: appLabels(/^dapr/),
    objectName: /^dapr-sidecar-injector/,
    webhookName: /\.dapr\.io$/,
  },
  {
    id: 'longhorn',
    name: 'Longhorn',
    purpose: 'Sets defaults for and validates Longhorn resources.',
    labels: appLabels(/^longhorn/),
    objectName: /^longhorn-webhook/,
    webhookName: /\.longhorn\.io$/,
  },
  {
    id: 'crossplane',
    name: 'Crossplane',
    purpose: 'Validates Compositions and prevents deletion of resources that are in use.',
    labels: appLabels(/^crossplane$/),
    objectName: /^crossplane/,
    webhookName: /\.crossplane\.io$/,
  },
  {
    id: 'authorino',
    name: 'Authorino',
    purpose: 'Validates its custom resources.',
    labels: appLabels(/^authorino/),
    webhookName: /authorino|\.kuadrant\.io$/,
  },
  {
    id: 'kubeflow',
    name: 'Kubeflow',
    purpose: 'Sets Pod defaults in Kubeflow namespaces.',
    labels: appLabels(/^kubeflow|poddefaults/),
    webhookName: /\.kubeflow\.org$/,
  },
]
