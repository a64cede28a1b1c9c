import { withoutCredentials } from '#shared/gitops/index.ts'
import {
  deliveryKindOf,
  type FluxReference,
  getArgoSources,
  getAutomatedSync,
  getFluxSource,
  isRemoteDelivery,
} from '#shared/kinds/index.ts'
import {
  at,
  fieldsOf,
  type KubeObject,
  listAt,
  stringMapAt,
  textAt,
  toManifestRef,
} from '#shared/kube/index.ts'
import { formatResultObject } from '#shared/printing/results.ts'
import type { Build } from './build.ts'
import type { KnownObjects, Sources } from './sources.ts'
import type { BuiltObject, Deployer } from './types.ts'

/** What the build of a delivery can use. */
export interface DeliveryContext {
  readonly build: Build
  readonly sources: Sources
  readonly known: KnownObjects
  /** Reads a ConfigMap or Secret from the repository, or else from the cluster. */
  readData(reference: FluxReference): Promise<BuiltObject | 'absent' | 'unknown'>
}

/** The paths that a delivery reads in its sources. */
export function listDeliveryPaths(object: KubeObject): readonly string[] {
  switch (deliveryKindOf(object)) {
    case 'Kustomization':
      return getFluxSource(object)?.kind === 'ExternalArtifact' ? [] : [textAt(object, 'spec', 'path')]
    case 'HelmRelease':
      return getFluxSource(object)?.kind === 'GitRepository'
        ? [textAt(object, 'spec', 'chart', 'spec', 'chart')]
        : []
    case 'Application':
      return getArgoSources(object).flatMap(source => textAt(source, 'path') || [])
    default:
      return []
  }
}

export interface DataReference extends FluxReference {
  readonly isOptional: boolean
  readonly entry: unknown
}

/** The ConfigMaps and Secrets that supply a delivery's variables or values. */
export function listDataReferences(object: KubeObject): readonly DataReference[] {
  return [
    ...listAt(object, 'spec', 'postBuild', 'substituteFrom'),
    ...listAt(object, 'spec', 'valuesFrom'),
  ].map(entry => ({
    kind: textAt(entry, 'kind'),
    namespace: object.metadata.namespace ?? '',
    name: textAt(entry, 'name'),
    isOptional: at(entry, 'optional') === true,
    entry,
  }))
}

export function createDeployer(delivery: KubeObject, parent: Deployer | null): Deployer {
  const id = formatResultObject(toManifestRef(delivery))
  const { kind, spec } = delivery
  const target =
    textAt(spec, 'kubeConfig', 'secretRef', 'name') ||
    textAt(spec, 'kubeConfig', 'configMapRef', 'name') ||
    textAt(spec, 'destination', 'name') ||
    withoutCredentials(textAt(spec, 'destination', 'server'))
  return {
    id,
    delivery,
    parentId: parent?.id ?? null,
    entry: parent?.entry ?? '.',
    destination: (isRemoteDelivery(delivery) && target) || (parent?.destination ?? ''),
    prunes:
      kind === 'HelmRelease' || at(spec, 'prune') === true || getAutomatedSync(delivery)?.prune === true,
  }
}

/** The namespace of the objects that name none. A Kustomization has no default. */
export function getDefaultNamespace({ kind, spec, metadata }: KubeObject): string {
  if (kind === 'HelmRelease') return textAt(spec, 'targetNamespace') || (metadata.namespace ?? '')
  return textAt(spec, 'destination', 'namespace')
}

/** Adds `commonMetadata`, and the labels with which Flux marks its objects. */
export function withFluxMetadata(
  built: BuiltObject,
  { apiVersion, metadata, spec }: KubeObject,
): BuiltObject {
  const [group] = apiVersion.split('/')
  const own = built.object.metadata
  const owner = { [`${group}/name`]: metadata.name, [`${group}/namespace`]: metadata.namespace ?? '' }
  const labels = { ...own.labels, ...owner, ...stringMapAt(spec, 'commonMetadata', 'labels') }
  const common = stringMapAt(spec, 'commonMetadata', 'annotations')
  const annotations = common && { annotations: { ...own.annotations, ...common } }
  return { ...built, object: { ...built.object, metadata: { ...own, labels, ...annotations } } }
}

/** The Namespace that a delivery creates if it is missing. */
export function getCreatedNamespace(delivery: KubeObject): KubeObject | null {
  const { spec } = delivery
  const name = getDefaultNamespace(delivery)
  const isCreated =
    at(spec, 'install', 'createNamespace') === true ||
    listAt(spec, 'syncPolicy', 'syncOptions').includes('CreateNamespace=true')
  if (!isCreated || name === '') return null
  const labels = stringMapAt(spec, 'syncPolicy', 'managedNamespaceMetadata', 'labels')
  return { apiVersion: 'v1', kind: 'Namespace', metadata: { name, ...(labels && { labels }) } }
}

/** The fixed beginnings of the paths in a generator, such as `apps/` for `apps/*` or `apps/{{name}}`. */
export function listPathPrefixes(value: unknown, isPath = false): readonly string[] {
  if (Array.isArray(value)) return value.flatMap(item => listPathPrefixes(item, isPath))
  if (typeof value !== 'string')
    return Object.entries(fieldsOf(value)).flatMap(([key, item]) =>
      listPathPrefixes(item, key === 'path' || key === 'valueFiles'),
    )
  // A template that starts with a parameter gets its paths from the generators.
  return isPath && !value.startsWith('{{')
    ? [value.replace(/^(?:\$\w+|\.)(?:\/|$)/, '').replace(/[*?[{<].*/s, '')]
    : []
}
