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
  const ports = [{ name: 'https', port: 443 }]
  await create(`${server}/api/v1/namespaces/default/services`, {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name },
    spec: { ports },
  })
  const ownerReferences = [
    { apiVersion: 'example.com/v1', kind: 'Operator', name, uid: name, controller: true },
  ]
  await create(`${server}/api/v1/namespaces/default/pods`, {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, ownerReferences },
    spec: { containers: [{ name, image: 'registry.example.com/hook:1' }] },
  })
  await create(`${server}/apis/discovery.k8s.io/v1/namespaces/default/endpointslices`, {
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: { name, labels: { 'kubernetes.io/service-name': name } },
    addressType: 'IPv4',
    endpoints: [{ addresses: ['192.0.2.1'], conditions: { ready: true }, targetRef: { kind: 'Pod', name } }],
    ports,
  })
  const url = `${server}/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations`
  const [healthy] = listAt(await (await fetch(`${url}/cert-manager-webhook`)).json(), 'webhooks')
  const clientConfig = {
    service: { namespace: 'default', name },
    caBundle: textAt(healthy, 'clientConfig', 'caBundle'),
  }
  await create(url, webhookConfiguration(name, createRule(['v1'], '', 'pods'), clientConfig))
}
