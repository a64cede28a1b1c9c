import { listAt, textAt } from '#shared/kube/index.ts'
import { createRule, webhookConfiguration } from '../upgradeObjects.ts'

async function create(url: string, object: object): Promise<void> {
  const headers = { 'content-type': 'application/json' }
  const response = await fetch(url, { method: 'POST', headers, body: JSON.stringify(object) })
  if (!response.ok) throw new Error(await response.text())
}

/** Adds a webhook to the sample cluster. Only its EndpointSlice shows that it has one replica, and blocks a drain. */
export async function addSelfBlockingWebhook(server: string): Promise<void> {
  const name = 'own-pods'
  const namespace = 'cert-manager'
  const ports = [{ name: 'https', port: 443 }]
  await create(`${server}/api/v1/namespaces/${namespace}/services`, {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name },
    spec: { ports },
  })
  const [pod] = listAt(await (await fetch(`${server}/api/v1/namespaces/${namespace}/pods`)).json(), 'items')
  const targetRef = { kind: 'Pod', name: textAt(pod, 'metadata', 'name') }
  await create(`${server}/apis/discovery.k8s.io/v1/namespaces/${namespace}/endpointslices`, {
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: { name, labels: { 'kubernetes.io/service-name': name } },
    addressType: 'IPv4',
    endpoints: [{ addresses: ['192.0.2.1'], conditions: { ready: true }, targetRef }],
    ports,
  })
  const url = `${server}/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations`
  const [healthy] = listAt(await (await fetch(`${url}/cert-manager-webhook`)).json(), 'webhooks')
  const clientConfig = {
    service: { namespace, name },
    caBundle: textAt(healthy, 'clientConfig', 'caBundle'),
  }
  await create(url, webhookConfiguration(name, createRule(['v1'], '', 'pods'), clientConfig))
}
