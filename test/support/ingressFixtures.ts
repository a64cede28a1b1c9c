/** An Ingress in `store` whose controller runs in `edge`. The Service's port 80 is the Pod's port `http`, 8080. */
export function object(apiVersion: string, id: string, spec?: object, labels = {}) {
  const [kind, ...path] = id.split('/')
  return { apiVersion, kind, metadata: { name: path.at(-1), namespace: path.at(-2), labels }, spec }
}

const networking = 'networking.k8s.io/v1'
const containers = [{ name: 'app', image: 'app:1', ports: [{ name: 'http', containerPort: 8080 }] }]

export const pod = (id: string, labels: object, spec = {}) =>
  object('v1', `Pod/${id}`, { containers, ...spec }, labels)
export const networkPolicy = (spec: object, id = 'store/web') =>
  object(networking, `NetworkPolicy/${id}`, { podSelector: {}, ...spec })
export const ingress = (name: string, ingressClassName = 'nginx', port: object = { number: 80 }) =>
  object(networking, `Ingress/store/${name}`, {
    ingressClassName,
    defaultBackend: { service: { name: 'web', port } },
  })
export const controllerLabels = { 'app.kubernetes.io/name': 'ingress-nginx' }
export const edgeNamespacePeers = [{ namespaceSelector: { matchLabels: { role: 'edge' } } }]

export const ingressFixtures = [
  object('v1', 'Namespace/store'),
  object('v1', 'Namespace/edge', undefined, { role: 'edge' }),
  object(networking, 'IngressClass/nginx', { controller: 'k8s.io/ingress-nginx' }),
  object('v1', 'Service/store/web', {
    selector: { app: 'web' },
    ports: [{ name: 'www', port: 80, targetPort: 'http' }],
  }),
  ingress('site'),
  pod('edge/proxy', controllerLabels),
  pod('store/web', { app: 'web' }),
]
