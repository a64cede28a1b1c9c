/** Puts some of the sample's workloads under the management of Helm, Argo CD and Flux. */
import { gzipSync } from 'node:zlib'
import { printYaml } from '#shared/diff/index.ts'
import { type Fields, fieldsOf, type KubeObject, parseApiVersion } from '#shared/kube/index.ts'
import type { SampleBuilder } from './builder.ts'
import { base64 } from './certificates.ts'
import { dayMs, hourMs, makeObject, toTimestamp } from './objects.ts'
import { fraudWorkload } from './payments.ts'
import { cartWorkload } from './shop.ts'
import { getRolloutTime, makePodTemplate, selectorOf, type WorkloadOptions } from './workloads.ts'

const repository = 'https://git.lanternfish.example/platform/apps.git'
const commit = '9c41d7e0b25a8f36c1e4d09b7a52f8e3d6c0b1a4'
const storePasswords = ['not-a-real-old-password', 'not-a-real-password']

export function addApplications(builder: SampleBuilder): void {
  // The last revision of cart has 3 replicas and the live Deployment has 2, which is drift.
  addRelease(builder, cartWorkload, ['PodDisruptionBudget/cart', 'Secret/cart-store'], [2, 3])
  addRelease(builder, fraudWorkload, [], [1, 1])
  addArgoApplication(builder)
  addFluxKustomization(builder)
}

type TrackingMetadata = Pick<KubeObject['metadata'], 'labels' | 'annotations'>

/** Adds a tool's metadata to objects given as `Kind/name`, and makes the tool their field manager. */
function markManaged(
  builder: SampleBuilder,
  namespace: string,
  names: readonly string[],
  manager: string,
  getTracking: (object: KubeObject) => TrackingMetadata,
): readonly KubeObject[] {
  return builder.update(
    ({ kind, metadata }) => metadata.namespace === namespace && names.includes(`${kind}/${metadata.name}`),
    object => {
      const { metadata } = object
      const { labels, annotations } = getTracking(object)
      const managedFields = (metadata.managedFields ?? []).map(entry =>
        entry.manager === 'argocd-controller' ? { ...entry, manager } : entry,
      )
      return {
        ...object,
        metadata: {
          ...metadata,
          ...(labels && { labels: { ...metadata.labels, ...labels } }),
          ...(annotations && { annotations: { ...metadata.annotations, ...annotations } }),
          managedFields,
        },
      }
    },
  )
}

/** Adds a Helm release with one revision for each image tag of the workload. */
function addRelease(
  builder: SampleBuilder,
  workload: WorkloadOptions,
  extraObjects: readonly string[],
  replicaCounts: readonly number[],
): void {
  const { namespace, name, imageTags, image } = workload
  const names = [`Deployment/${name}`, `Service/${name}`, ...extraObjects]
  const objects = markManaged(builder, namespace, names, 'helm', () => ({
    labels: { 'app.kubernetes.io/managed-by': 'Helm', 'app.kubernetes.io/instance': name },
    annotations: { 'meta.helm.sh/release-name': name, 'meta.helm.sh/release-namespace': namespace },
  }))
  for (const [index, tag] of imageTags.entries()) {
    const version = index + 1
    const deployedAt = getRolloutTime(builder, workload, index)
    const status = version === imageTags.length ? 'deployed' : 'superseded'
    const password = storePasswords[index] ?? ''
    const replicas = replicaCounts[index] ?? 1
    const documents = objects.map(object => {
      const rendered = render(object, { workload, tag, replicas, password })
      return `---\n# Source: ${name}/templates/${object.kind.toLowerCase()}.yaml\n${printYaml(rendered)}`
    })
    const release = {
      name,
      namespace,
      version,
      info: {
        last_deployed: toTimestamp(deployedAt),
        status,
        description: index === 0 ? 'Install complete' : 'Upgrade complete',
        notes: `${name} is available at http://${name}.${namespace}.svc:8080.\n`,
      },
      chart: {
        metadata: { name, version: `1.${index}.0`, appVersion: tag },
        values: { image: { repository: image, tag: '' }, replicas: 1, service: { port: 8080 } },
      },
      config: { image: { tag }, replicas, ...(workload.container.secret && { store: { password } }) },
      manifest: documents.join(''),
    }
    addReleaseSecret(builder, release)
  }
}

interface Release extends Fields {
  readonly namespace: string
  readonly name: string
  readonly version: number
  readonly info: Fields & { readonly status: string; readonly last_deployed: string }
}

export function addReleaseSecret(builder: SampleBuilder, release: Release): void {
  const { namespace, name, version, info } = release
  const deployedAt = Date.parse(info.last_deployed)
  const secret = makeObject('Secret', namespace, `sh.helm.release.v1.${name}.v${version}`, deployedAt, {
    type: 'helm.sh/release.v1',
    labels: { owner: 'helm', name, status: info.status, version: String(version) },
    data: { release: base64(gzipSync(JSON.stringify(release)).toString('base64')) },
  })
  builder.apply(secret, { manager: 'helm' })
}

interface ChartValues {
  readonly workload: WorkloadOptions
  readonly tag: string
  readonly replicas: number
  readonly password: string
}

/** Renders a live object as the chart would for one revision. */
function render(object: KubeObject, { workload, tag, replicas, password }: ChartValues): object {
  const { apiVersion, kind, metadata, spec, data } = object
  const base = { apiVersion, kind, metadata: { name: metadata.name, labels: metadata.labels } }
  const selector = selectorOf(workload)
  if (kind === 'Secret') return { ...base, data: { ...fieldsOf(data), STORE_PASSWORD: base64(password) } }
  if (kind === 'Service') return { ...base, spec: { selector, ports: fieldsOf(spec).ports } }
  if (kind !== 'Deployment') return { ...base, spec }
  const template = makePodTemplate(workload, tag)
  return { ...base, spec: { replicas, selector: { matchLabels: selector }, template } }
}

function addArgoApplication(builder: SampleBuilder): void {
  const [namespace, name] = ['payments', 'gateway']
  const names = ['Deployment/gateway', 'Service/gateway', 'Ingress/gateway', 'Certificate/gateway-tls']
  const objects = markManaged(
    builder,
    namespace,
    names,
    'argocd-controller',
    ({ apiVersion, kind, metadata }) => ({
      annotations: {
        'argocd.argoproj.io/tracking-id': `${name}:${parseApiVersion(apiVersion).group}/${kind}:${namespace}/${metadata.name}`,
      },
    }),
  )
  const createdAt = builder.ago(300 * dayMs)
  const application = makeObject('Application', 'platform', name, createdAt, {
    generation: 1,
    spec: {
      project: 'default',
      source: { repoURL: repository, path: 'payments/gateway', targetRevision: 'main' },
      destination: { server: 'https://kubernetes.default.svc', namespace },
      syncPolicy: { automated: { prune: true } },
    },
    status: {
      health: { status: 'Healthy' },
      sync: { status: 'Synced', revision: commit },
      resources: objects.map(({ apiVersion, kind, metadata }) => ({
        ...parseApiVersion(apiVersion),
        kind,
        namespace,
        name: metadata.name,
        status: 'Synced',
      })),
    },
  })
  builder.apply(application, { controller: 'argocd-application-controller' })
}

function addFluxKustomization(builder: SampleBuilder): void {
  const [namespace, name] = ['shop', 'search']
  const names = ['StatefulSet/search', 'Service/search', 'NetworkPolicy/search-from-catalog']
  const objects = markManaged(builder, namespace, names, 'kustomize-controller', () => ({
    labels: { 'kustomize.toolkit.fluxcd.io/name': name, 'kustomize.toolkit.fluxcd.io/namespace': 'platform' },
  }))
  const entries = objects.map(({ apiVersion, kind, metadata }) => {
    const { group, version } = parseApiVersion(apiVersion)
    return { id: `${namespace}_${metadata.name}_${group}_${kind}`, v: version }
  })
  const revision = `main@sha1:${commit}`
  const ready = {
    type: 'Ready',
    status: 'True',
    reason: 'ReconciliationSucceeded',
    message: `Applied revision: ${revision}`,
    lastTransitionTime: toTimestamp(builder.ago(2 * hourMs)),
  }
  const createdAt = builder.ago(120 * dayMs)
  const kustomization = makeObject('Kustomization', 'platform', name, createdAt, {
    generation: 1,
    spec: {
      interval: '10m',
      path: './shop/search',
      prune: true,
      sourceRef: { kind: 'GitRepository', name: 'apps' },
    },
    status: {
      observedGeneration: 1,
      conditions: [ready],
      lastAppliedRevision: revision,
      inventory: { entries },
    },
  })
  builder.apply(kustomization, { manager: 'kustomize-controller', controller: 'gotk-kustomize-controller' })
}
