/** Products, by the names that they give their webhooks. */
const products: readonly (readonly [name: string, pattern: RegExp])[] = [
  ['AWS Load Balancer Controller', /\.elbv2\.k8s\.aws$/],
  ['cert-manager', /^webhook\.cert-manager\.io$/],
  ['CloudNativePG', /\.cnpg\.io$/],
  ['Cluster API', /\.cluster\.x-k8s\.io$/],
  ['External Secrets', /\.external-secrets\.io$/],
  ['Gatekeeper', /\.gatekeeper\.sh$/],
  ['ingress-nginx', /^validate\.nginx\.ingress\.kubernetes\.io$/],
  ['Istio', /\.istio\.io$/],
  ['KEDA', /^v(scaled(object|job)|s(cluster)?triggerauthentication|(cluster)?cloudeventsource)\.kb\.io$/],
  ['Knative', /\.knative\.dev$/],
  ['Kyverno', /\.kyverno\.svc(-[\w.-]+)?$/],
  ['Linkerd', /\.linkerd\.io$/],
  ['MetalLB', /\.metallb\.io$/],
  ['Prometheus Operator', /\.monitoring\.coreos\.com$/],
  ['Vault', /^vault\.hashicorp\.com$/],
]

/** Undefined unless every webhook of a configuration belongs to the same product. */
export function findProduct(webhookNames: readonly string[]): string | undefined {
  return products.find(([, pattern]) => webhookNames.every(name => pattern.test(name)))?.[0]
}
