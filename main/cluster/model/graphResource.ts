import { mirrorAnnotation } from '#shared/apiserver/eviction/filters.ts'
import {
  type Application,
  detectApplication,
  type GroupKind,
  getSliceEndpoints,
  type Health,
  type HealthState,
  healthOf,
  isBuiltInGroup,
  kinds,
  type LinkedObject,
  mainOwner,
  ownersOf,
  podSpecOf,
  podTemplatePath,
  type Reference,
  referencesOf,
  selectorAt,
} from '#shared/kinds/index.ts'
import {
  apiVersionOf,
  at,
  isEqual,
  isPodReady,
  type KubeObject,
  listAt,
  type ObjectRef,
  parseApiVersion,
  printLabelSelector,
  type ResourceInfo,
  stringMapAt,
  textAt,
  timeAt,
} from '#shared/kube/index.ts'
import { hasWideAntiAffinity } from '#shared/scheduling/index.ts'
import { truncate } from '#shared/text/index.ts'
import { type Churn, detectChurn } from './churn.ts'
import { listConditionErrors } from './conditionErrors.ts'
import { type ContainerFault, detectContainerFaults } from './containerFaults.ts'
import { type DeliveryState, readDeliveryState } from './deliveryState.ts'
import { getDeployedRevision } from './deployedRevision.ts'
import { extractExcerpt } from './excerpt.ts'
import { extractNetworkSpec } from './networkSpec.ts'
import { extractFootprint } from './podFootprint.ts'
import { detectSymptom, type Symptom } from './symptoms.ts'

export type Labels = Readonly<Record<string, string>>

/** A kind with its `group/Kind` key. There is one instance for each kind. */
export interface Kind extends GroupKind {
  readonly key: string
}

export interface KindLookup {
  /** Returns the preferred version of a kind, or null if it is not served. */
  findKind(group: string, kind: string): ResourceInfo | null
}

/** A reference with the ID of its target. */
export interface Link extends Reference {
  readonly id: string
  readonly kind: Kind
  /** Empty unless the link is an owner reference. */
  readonly uid: string
}

/** The fields that decide whether a Pod can be evicted, and whether it is then replaced. */
interface PodState {
  readonly phase: string
  readonly isReady: boolean
  readonly isMirror: boolean
  readonly hasController: boolean
  /** The fields that schedulers and quotas count. */
  readonly spec: object
}

export interface GraphResource {
  /** `group/Kind|namespace/name`. */
  readonly id: string
  readonly kind: Kind
  readonly info: ResourceInfo
  readonly namespace: string
  readonly name: string
  readonly uid: string
  readonly created: number
  readonly labels: Labels
  /** The labels of a Pod or of a Pod template. Null for other kinds. */
  readonly podLabels: Labels | null
  /** The label selector of a built-in workload, or an empty string. */
  readonly selector: string
  /** Owners, with the controller first. For an Event, its `involvedObject`. */
  readonly owners: readonly Link[]
  readonly links: readonly Link[]
  readonly application: Application | null
  readonly health: Health
  readonly symptom: Symptom | null // A sign of failure, used to find the root cause.
  readonly churn: Churn | null
  /** Empty for healthy objects that are not being deleted. */
  readonly conditionErrors: readonly string[]
  /** Can be set for a healthy Pod, whose containers may be between restarts. */
  readonly containerFaults: readonly ContainerFault[]
  /** A Pod or Job that has ended, and so cannot back a Service. */
  readonly isFinished: boolean
  /** A revision, host name or size to show beside the name. */
  readonly detail: string
  /** What a Flux or Argo CD object last applied. */
  readonly revision?: string
  readonly delivery?: DeliveryState | undefined
  /** The ready endpoints of an EndpointSlice. A Pod has the same entry in its IPv4 and IPv6 slices. */
  readonly endpoints: readonly string[]
  /** Null for other kinds. */
  readonly pod: PodState | null
  readonly hasWideAntiAffinity: boolean
  readonly networkSpec: unknown
  /** Part of the object, for the kinds that the diagnosis compares. */
  readonly excerpt: KubeObject | null
  /** Kept only for the few kinds whose fields are read later. */
  readonly object: KubeObject | null
}

const knownKinds = new Map<string, Kind>()
const emptyList: readonly never[] = []
const noLabels: Labels = {}
const fullObjectKindPattern =
  /^(admissionregistration\.k8s\.io\/|storage\.k8s\.io\/StorageClass$|autoscaling\/)/

export function internKind({ group, kind }: GroupKind): Kind {
  const key = `${group}/${kind}`
  const interned = knownKinds.get(key) ?? { group, kind, key }
  // Owner references can name any kind, so the cache needs a limit.
  if (knownKinds.size < 10_000) knownKinds.set(key, interned)
  return interned
}

export const podKind = internKind(kinds.pod)
export const nodeKind = internKind(kinds.node)
export const namespaceKind = internKind(kinds.namespace)
export const eventKind = internKind(kinds.event)
export const endpointSliceKind = internKind(kinds.endpointSlice)
export const secretKind = internKind(kinds.secret)
export const pvcKind = internKind(kinds.volumeClaim)

export function idOf(kind: Kind, namespace: string, name: string): string {
  return `${kind.key}|${namespace}/${name}`
}

export function createLink(apis: KindLookup, reference: Reference, uid = ''): Link {
  const { relation, name, selector, isOptional, isReadAtStart = false } = reference
  const kind = internKind(reference.kind)
  const namespace = apis.findKind(kind.group, kind.kind)?.namespaced === false ? '' : reference.namespace
  return {
    id: idOf(kind, namespace, name),
    relation,
    kind,
    namespace,
    name,
    selector,
    isOptional,
    isReadAtStart,
    uid,
  }
}

/** A link to an object that is known by name only. */
export function linkByName(
  apis: KindLookup,
  kind: GroupKind,
  namespace: string,
  name: string,
  uid = '',
): Link {
  return createLink(apis, { relation: 'owns', kind, namespace, name, selector: null, isOptional: false }, uid)
}

export function refOf({ info: { group, version, resource }, namespace, name }: GraphResource): ObjectRef {
  return { resource: { group, version, resource }, namespace, name }
}

export function toLinkedObject(resource: GraphResource): LinkedObject {
  const { kind, namespace, name } = resource
  return { kind: kind.kind, namespace, name, ref: refOf(resource) }
}

/** Empty for a Pod that is not scheduled. */
export function nodeNameOf({ links }: GraphResource): string {
  return links.find(({ relation }) => relation === 'runs on')?.name ?? ''
}

export function isProblem(state: HealthState | null): boolean {
  return state === 'degraded' || state === 'progressing' || state === 'unknown'
}

export function isUnhealthy({ health, symptom }: GraphResource): boolean {
  return symptom !== null || isProblem(health.state)
}

/**
 * Reduces an object to the few fields that maps and diagnoses need.
 * @param previous the preceding result. Replicas arrive consecutively, so equal fields are shared to save
 * memory.
 */
export function toGraphResource(
  apis: KindLookup,
  info: ResourceInfo,
  received: KubeObject,
  previous: GraphResource | null = null,
): GraphResource | null {
  // PartialObjectMetadata and list items lack the real kind.
  const object = { ...received, apiVersion: apiVersionOf(info), kind: info.kind }
  const { namespace = '', name, uid = '' } = object.metadata
  const kind = internKind(info)
  const health = reuseIfEqual(healthOf(object), previous?.health)
  const symptom = detectSymptom(kind, object, health)
  if (kind === eventKind && symptom === null) return null
  const labels = reuseIfEqual(stringMapAt(object, 'metadata', 'labels') ?? noLabels, previous?.labels)
  const podLabels = kind === podKind ? labels : getTemplateLabels(kind, object)
  const revision = getDeployedRevision(kind.group, object)
  return {
    id: idOf(kind, namespace, name),
    kind,
    info,
    namespace,
    name,
    uid,
    created: timeAt(object, 'metadata', 'creationTimestamp'),
    labels,
    podLabels,
    selector:
      podLabels === null || kind === podKind || !isBuiltInGroup(kind.group)
        ? ''
        : printLabelSelector(selectorAt(object, 'spec', 'selector') ?? []),
    owners: reuseIfEqual(getOwnerLinks(apis, kind, object), previous?.owners),
    links: getReferenceLinks(apis, object, previous?.links ?? emptyList),
    application: reuseIfEqual(
      detectApplication(object) ??
        (podLabels && detectApplication({ ...object, metadata: { name, namespace, labels: podLabels } })),
      previous?.application,
    ),
    health,
    symptom,
    churn: detectChurn(kind, object),
    conditionErrors:
      symptom !== null || isProblem(health.state)
        ? reuseIfEqual(listConditionErrors(object), previous?.conditionErrors)
        : emptyList,
    containerFaults: kind === podKind ? detectContainerFaults(object, symptom?.since ?? 0) : emptyList,
    isFinished:
      /^(Succeeded|Failed)$/.test(textAt(object, 'status', 'phase')) ||
      (kind.key === 'batch/Job' && /^(healthy|degraded)$/.test(health.state ?? '')),
    revision,
    delivery: readDeliveryState(object, revision),
    detail: truncate(detailOf(kind, object), 100),
    endpoints:
      kind === endpointSliceKind
        ? getSliceEndpoints(object)
            .filter(({ isReady }) => isReady)
            .map(({ pod, addresses }) => pod?.name ?? addresses.join())
        : emptyList,
    pod: kind === podKind ? reuseIfEqual(getPodState(object), previous?.pod) : null,
    hasWideAntiAffinity: podLabels !== null && kind !== podKind && hasWideAntiAffinity(podSpecOf(object)),
    networkSpec: reuseIfEqual(extractNetworkSpec(kind, object), previous?.networkSpec),
    excerpt: extractExcerpt(kind.key, object),
    object: fullObjectKindPattern.test(kind.key) ? object : null,
  }
}

function getPodState(pod: KubeObject): PodState {
  return {
    phase: textAt(pod, 'status', 'phase'),
    isReady: isPodReady(pod),
    isMirror: pod.metadata.annotations?.[mirrorAnnotation] !== undefined,
    hasController: mainOwner(pod)?.isController === true,
    spec: extractFootprint(pod),
  }
}

function getTemplateLabels(kind: Kind, object: KubeObject): Labels | null {
  if (at(podSpecOf(object), 'containers') === undefined) return null
  return stringMapAt(object, ...podTemplatePath(kind), 'metadata', 'labels')
}

function getOwnerLinks(apis: KindLookup, kind: Kind, object: KubeObject): readonly Link[] {
  const namespace = object.metadata.namespace ?? ''
  if (kind === eventKind) {
    const involved = at(object, 'involvedObject')
    const { group } = parseApiVersion(textAt(involved, 'apiVersion'))
    const target = { group, kind: textAt(involved, 'kind') }
    return [linkByName(apis, target, namespace, textAt(involved, 'name'), textAt(involved, 'uid'))]
  }
  const service =
    kind === endpointSliceKind ? textAt(object.metadata.labels, 'kubernetes.io/service-name') : ''
  if (service !== '') return [linkByName(apis, kinds.service, namespace, service)]
  // Ignore the Node owner of static Pods, so that they are not grouped under the Node.
  const owners = ownersOf(object).filter(owner => kind !== podKind || owner.kind.kind !== 'Node')
  if (owners.length === 0) return emptyList
  return owners
    .toSorted((a, b) => Number(b.isController) - Number(a.isController))
    .map(owner => linkByName(apis, owner.kind, namespace, owner.name, owner.uid))
}

function getReferenceLinks(apis: KindLookup, object: KubeObject, reusable: readonly Link[]): readonly Link[] {
  const links = new Map<string, Link>()
  for (const reference of referencesOf(object)) {
    const link = createLink(apis, reference)
    const earlier = links.get(link.id)
    const preferred = earlier?.isOptional === false ? earlier : link
    const isReadAtStart = link.isReadAtStart || earlier?.isReadAtStart
    links.set(link.id, isReadAtStart ? { ...preferred, isReadAtStart } : preferred)
  }
  return links.size === 0
    ? emptyList
    : [...links.values()].map((link, index) => reuseIfEqual(link, reusable[index]))
}

function reuseIfEqual<Value>(value: Value, existing: Value | undefined): Value {
  return existing !== undefined && isEqual(value, existing) ? existing : value
}

function detailOf(kind: Kind, object: KubeObject): string {
  const revision = textAt(object, 'metadata', 'annotations', 'deployment.kubernetes.io/revision')
  if (kind.kind === 'ReplicaSet' && revision !== '') return `revision ${revision}`
  if (kind === pvcKind) return textAt(object, 'spec', 'resources', 'requests', 'storage')
  if (kind.kind === 'CronJob') return textAt(object, 'spec', 'schedule')
  if (kind.kind === 'Ingress') return textAt(listAt(object, 'spec', 'rules')[0], 'host')
  return kind.kind.endsWith('Route') ? textAt({ host: listAt(object, 'spec', 'hostnames')[0] }, 'host') : ''
}

export function byId(a: GraphResource, b: GraphResource): number {
  return a.id < b.id ? -1 : 1
}
