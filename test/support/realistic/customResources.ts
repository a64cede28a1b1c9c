/** Custom resources with the statuses that their controllers would write, and the objects they manage. */
import type { KeyPair } from './conversion.ts'
import { realisticFixture } from './names.ts'

const gatewayApi = 'gateway.networking.k8s.io/v1'
const controllerName = 'example.com/gateway'
const commit = '4f1c9e2b7a6d3c8e5f0a1b2c3d4e5f6a7b8c9d0e'
const repository = 'https://git.example.com/platform/apps.git'
const parentRef = { group: 'gateway.networking.k8s.io', kind: 'Gateway', ...realisticFixture.gateway }

function conditions(...types: readonly string[]): readonly object[] {
  const lastTransitionTime = new Date().toISOString().replace(/\.\d+/, '')
  return types.map(type => ({
    type,
    status: 'True',
    reason: type,
    message: '',
    observedGeneration: 1,
    lastTransitionTime,
  }))
}

const ready = { observedGeneration: 1, conditions: conditions('Ready') }

const gitOps = [
  {
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'Application',
    metadata: realisticFixture.application,
    spec: {
      project: 'default',
      source: { repoURL: repository, path: 'search', targetRevision: 'main' },
      destination: { server: 'https://kubernetes.default.svc', namespace: 'search' },
      syncPolicy: { automated: { prune: true, selfHeal: true } },
    },
    status: {
      health: { status: 'Healthy' },
      sync: { status: 'Synced', revision: commit },
      operationState: { phase: 'Succeeded', message: 'successfully synced (all tasks run)' },
      resources: [
        {
          group: 'apps',
          version: 'v1',
          kind: 'Deployment',
          namespace: 'search',
          name: 'search',
          status: 'Synced',
        },
        { version: 'v1', kind: 'Service', namespace: 'search', name: 'search', status: 'Synced' },
      ],
    },
  },
  {
    apiVersion: 'source.toolkit.fluxcd.io/v1',
    kind: 'GitRepository',
    metadata: { namespace: 'flux-system', name: 'apps' },
    spec: { url: repository, interval: '1m', ref: { branch: 'main' } },
    status: { ...ready, artifact: { revision: `main@sha1:${commit}` } },
  },
  {
    apiVersion: 'kustomize.toolkit.fluxcd.io/v1',
    kind: 'Kustomization',
    metadata: realisticFixture.kustomization,
    spec: {
      interval: '10m',
      path: './blog',
      prune: true,
      sourceRef: { kind: 'GitRepository', name: 'apps' },
    },
    status: {
      ...ready,
      lastAppliedRevision: `main@sha1:${commit}`,
      inventory: {
        entries: [
          { id: 'blog_blog_apps_Deployment', v: 'v1' },
          { id: 'blog_blog__Service', v: 'v1' },
        ],
      },
    },
  },
]

const routing = [
  {
    apiVersion: gatewayApi,
    kind: 'GatewayClass',
    metadata: { name: 'public' },
    spec: { controllerName },
    status: { conditions: conditions('Accepted') },
  },
  {
    apiVersion: gatewayApi,
    kind: 'Gateway',
    metadata: realisticFixture.gateway,
    spec: {
      gatewayClassName: 'public',
      listeners: [
        {
          name: 'https',
          protocol: 'HTTPS',
          port: 443,
          hostname: 'shop.example.com',
          tls: { certificateRefs: [{ kind: 'Secret', name: realisticFixture.certificate.name }] },
          allowedRoutes: { namespaces: { from: 'All' } },
        },
      ],
    },
    status: {
      addresses: [{ type: 'IPAddress', value: '203.0.113.10' }],
      conditions: conditions('Accepted', 'Programmed'),
      listeners: [
        {
          name: 'https',
          attachedRoutes: 1,
          conditions: conditions('Accepted', 'Programmed', 'ResolvedRefs'),
        },
      ],
    },
  },
  {
    apiVersion: gatewayApi,
    kind: 'HTTPRoute',
    metadata: realisticFixture.route,
    spec: {
      parentRefs: [parentRef],
      hostnames: ['shop.example.com'],
      rules: [
        {
          matches: [{ path: { type: 'PathPrefix', value: '/' } }],
          backendRefs: [{ name: 'storefront', port: 80 }],
        },
      ],
    },
    status: { parents: [{ parentRef, controllerName, conditions: conditions('Accepted', 'ResolvedRefs') }] },
  },
  {
    apiVersion: 'cert-manager.io/v1',
    kind: 'Issuer',
    metadata: { namespace: realisticFixture.certificate.namespace, name: 'self-signed' },
    spec: { selfSigned: {} },
    status: ready,
  },
]

const certificate = {
  apiVersion: 'cert-manager.io/v1',
  kind: 'Certificate',
  metadata: realisticFixture.certificate,
  spec: {
    secretName: realisticFixture.certificate.name,
    dnsNames: ['shop.example.com'],
    issuerRef: { kind: 'Issuer', name: 'self-signed' },
  },
  status: {
    conditions: conditions('Ready'),
    notAfter: new Date(Date.now() + 3650 * 86_400_000).toISOString(),
  },
}

const database = {
  apiVersion: 'db.example.com/v1',
  kind: 'Database',
  metadata: realisticFixture.database,
  spec: { engine: 'postgres', replicas: 2, highAvailability: true },
  status: { ...ready, phase: 'Running', replicas: 2, readyReplicas: 2 },
}

export const customResources: readonly object[] = [...gitOps, ...routing, certificate, database]

/** A workload and its Service. `metadataOf` adds the metadata of the tool that manages them. */
function workload(
  kind: 'Deployment' | 'StatefulSet',
  id: { readonly namespace: string; readonly name: string },
  metadataOf: (groupKind: string) => object,
  spec: object = {},
): readonly object[] {
  const labels = { 'app.kubernetes.io/name': id.name }
  const container = {
    name: id.name,
    image: `registry.example.com/${id.name}:1.8.2`,
    ports: [{ containerPort: 8080 }],
  }
  const template = { metadata: { labels }, spec: { containers: [container] } }
  return [
    {
      apiVersion: 'apps/v1',
      kind,
      metadata: { ...id, ...metadataOf(`apps/${kind}`) },
      spec: { replicas: 2, selector: { matchLabels: labels }, template, ...spec },
    },
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { ...id, ...metadataOf('/Service') },
      spec: { selector: labels, ports: [{ port: 80, targetPort: 8080 }] },
    },
  ]
}

/** @param uidOf returns the UID of the custom resource of a kind */
export function managedObjects(uidOf: (kind: string) => string, tls: KeyPair): readonly object[] {
  const ownedBy = ({ apiVersion, kind, metadata }: typeof certificate | typeof database): object => ({
    ownerReferences: [{ apiVersion, kind, name: metadata.name, uid: uidOf(kind), controller: true }],
  })
  const claim = {
    accessModes: ['ReadWriteOnce'],
    storageClassName: 'local',
    resources: { requests: { storage: '20Gi' } },
  }
  return [
    ...workload('Deployment', { namespace: 'search', name: 'search' }, groupKind => ({
      annotations: { 'argocd.argoproj.io/tracking-id': `search:${groupKind}:search/search` },
    })),
    ...workload('Deployment', { namespace: 'blog', name: 'blog' }, () => ({
      labels: {
        'kustomize.toolkit.fluxcd.io/name': realisticFixture.kustomization.name,
        'kustomize.toolkit.fluxcd.io/namespace': realisticFixture.kustomization.namespace,
      },
    })),
    ...workload('StatefulSet', realisticFixture.database, () => ownedBy(database), {
      serviceName: realisticFixture.database.name,
      podManagementPolicy: 'Parallel',
      volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claim }],
    }),
    {
      apiVersion: 'v1',
      kind: 'Secret',
      type: 'kubernetes.io/tls',
      metadata: { ...realisticFixture.certificate, ...ownedBy(certificate) },
      stringData: { 'tls.crt': tls.cert, 'tls.key': tls.key },
    },
  ]
}
