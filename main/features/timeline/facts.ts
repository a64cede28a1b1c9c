/** Reduces listed objects to the facts that `foldFacts` combines into changes. */

import {
  createdAt,
  describeUpdate,
  findCreation,
  isRoutineWrite,
  readWrites,
  type Write,
  withoutBookkeeping,
} from '#shared/changes/index.ts'
import type { TimelineChange } from '#shared/ipc/index.ts'
import { type LinkedObject, mainOwner } from '#shared/kinds/index.ts'
import * as kube from '#shared/kube/index.ts'
import { pluralize, truncate } from '#shared/text/index.ts'
import { readDeployedRevisions } from './deliveries.ts'
import { mapPage, type Page } from './objects.ts'
import { digestRevision, type RevisionDigest } from './rollouts.ts'

export interface Fact extends TimelineChange {
  /** The key of the Helm release that the object belongs to. */
  readonly release?: string
  /** Set if the write can have started a rollout. */
  readonly trigger?: 'creation' | 'restart' | 'template' | undefined
  /** Set for a rollout. Earlier rollouts are read too, to compare their templates. */
  readonly digest?: RevisionDigest | undefined
  /** A size that was set through the scale subresource, which records no time. */
  readonly replicas?: number
  /** An event that says only that a Pod was stopped, or one that gives a routine reason for that. */
  readonly podStop?: 'unexplained' | 'routine'
  /** An event about the size of a Deployment's ReplicaSet. */
  readonly step?: { readonly set: string; readonly from: number; readonly to: number }
}

interface ReadOptions {
  readonly info: kube.ResourceInfo
  readonly from: number
  /** The field manager of a control plane that runs as one program. */
  readonly controlPlane: string | undefined
}

const { at, listAt, numberAt, textAt, timeAt } = kube
/** Tools that people run. Their writes count even on objects that a controller owns. */
const interactivePattern = /^(kubectl|gatehouse|k9s|oc$)/
/** Events that report a change which leaves no trace in metadata. Most others report status. */
const eventChanges: Readonly<Record<string, Pick<Fact, 'type' | 'summary'>>> = {
  'Node RemovingNode': { type: 'deleted', summary: 'Removed from the cluster' },
  'Node Rebooted': { type: 'updated', summary: 'Rebooted' },
  'Node NodeSchedulable': { type: 'updated', summary: 'Uncordoned' },
  'Pod Evicted': { type: 'deleted', summary: 'Evicted' },
  'Pod Preempted': { type: 'deleted', summary: 'Preempted' },
}

export function readFacts(body: Uint8Array, options: ReadOptions): Page<Fact> {
  const read = options.info.group === '' && options.info.kind === 'Event' ? readEvent : readObject
  const isKept = ({ time, replicas, digest }: Fact): boolean =>
    time >= options.from || digest !== undefined || replicas !== undefined
  return mapPage(body, object => read(object, options).filter(isKept))
}

/** Reads an owner reference or an event's object. */
function toLink(reference: unknown, namespace: string): LinkedObject {
  const [kind, name] = [textAt(reference, 'kind'), textAt(reference, 'name')]
  const groupVersion = kube.parseApiVersion(textAt(reference, 'apiVersion') || 'v1')
  const ref = kube.toRef({ ...groupVersion, resource: kube.guessResourceName(kind) }, namespace, name)
  return { kind, namespace, name, ref }
}

function readObject(item: kube.KubeObject, options: ReadOptions): readonly Fact[] {
  const { namespace, name, labels } = kube.identityOf(item)
  const { kind } = options.info
  const object = { kind, namespace, name, ref: kube.toRef(options.info, namespace, name) }
  const [, release, revision] = /^sh\.helm\.release\.v1\.(.+)\.v(\d+)$/.exec(name) ?? []
  if (release !== undefined && labels.owner === 'helm') {
    // Helm writes its releases as `Helm`, and all other objects as `helm`.
    const manager = readWrites(item).at(-1)?.manager.toLowerCase() ?? ''
    const status = ['deployed', 'superseded', undefined].includes(labels.status) ? '' : ` (${labels.status})`
    const type = revision === '1' ? 'created' : 'updated'
    const link = { kind: 'HelmRelease', namespace, name: release, ref: null }
    const summary = `${type === 'created' ? 'Installed' : 'Deployed'} revision ${revision}${status}`
    return [{ time: createdAt(item), object: link, type, source: 'helm', manager, summary }]
  }
  const helm = (key: string): string => textAt(item, 'metadata', 'annotations', `meta.helm.sh/release-${key}`)
  const facts = [...readMetadata(item, object, options), ...readRollout(item, object)]
  return [
    ...facts.map(fact => ({ ...fact, release: `HelmRelease/${helm('namespace')}/${helm('name')}` })),
    ...readDeployedRevisions(item, object),
  ]
}

/** The object's creation, updates and pending deletion, without the routine work of controllers. */
function readMetadata(item: kube.KubeObject, object: LinkedObject, options: ReadOptions): readonly Fact[] {
  const { kind, namespace, name } = object
  const isOwned = mainOwner(item) !== null
  const isRoutine = (write: Write): boolean =>
    write.manager === options.controlPlane ||
    (kind === 'ConfigMap' && name === 'cluster-autoscaler-status') ||
    isRoutineWrite(write)
  const isListed = (write: Write): boolean =>
    interactivePattern.test(write.manager) || !(isOwned || isRoutine(write))
  const writes = readWrites(item)
  const creation = findCreation(item, writes)
  const facts: Fact[] = []
  const add = (time: number, type: Fact['type'], summary: string, fields: Partial<Fact>): void =>
    void facts.push({ time, object, type, summary, source: 'metadata', manager: '', ...fields })
  // The control plane creates ServiceAccounts without any fields, so they have no field manager.
  const isDefaultAccount = kind === 'ServiceAccount' && (name === 'default' || namespace === 'kube-system')
  const isCreationListed = creation
    ? isListed(creation)
    : !isOwned && kind !== 'Node' && (writes.length === 0 ? !isDefaultAccount : writes.some(isListed))
  if (isCreationListed || (kind === 'Node' && writes.some(({ manager }) => manager === 'kubelet')))
    add(createdAt(item), 'created', 'Created', { manager: creation?.manager ?? '', trigger: 'creation' })
  const replicas = numberAt(item, 'spec', 'replicas')
  const scaled = `Scaled to ${pluralize(replicas ?? 0, 'replica')}`
  // If no manager owns the field, scaling adds no entry, and only its event shows it.
  if (
    kind === 'Deployment' &&
    replicas !== null &&
    !writes.some(write => write.fields.includes('spec.replicas'))
  )
    add(0, 'updated', scaled, { replicas })
  for (const { manager, time, ...write } of writes.filter(other => other !== creation && isListed(other))) {
    const fields = withoutBookkeeping(write.fields)
    const trigger = fields.some(field => field.startsWith('spec.template')) ? 'template' : undefined
    if (time === 0 && replicas !== null && fields.join() === 'spec.replicas')
      add(0, 'updated', scaled, { manager, replicas })
    else if (fields.length === 1 && fields.join().endsWith('/restartedAt"]'))
      add(time, 'updated', 'Restarted', { manager, trigger: 'restart' })
    else if (fields.length > 0) add(time, 'updated', describeUpdate(fields), { manager, trigger })
  }
  // `deletionTimestamp` is the end of the grace period.
  const graceMs = 1000 * (numberAt(item, 'metadata', 'deletionGracePeriodSeconds') ?? 0)
  if (!isOwned)
    add(timeAt(item, 'metadata', 'deletionTimestamp') - graceMs, 'deleted', 'Deletion requested', {})
  return facts
}

/** The creation of a ReplicaSet or ControllerRevision is a rollout of its owner. */
function readRollout(item: kube.KubeObject, link: LinkedObject): readonly Fact[] {
  const [owner] = listAt(item, 'metadata', 'ownerReferences')
  if (owner === undefined || !['ReplicaSet', 'ControllerRevision'].includes(link.kind)) return []
  const containers = listAt(at(item, 'data') ?? item, 'spec', 'template', 'spec', 'containers')
  const images = containers.map(container => textAt(container, 'image')).join(', ')
  const summary = truncate(`Started a rollout with ${images || link.name}`, 300)
  const [time, object] = [createdAt(item), toLink(owner, link.namespace)]
  return [
    {
      time,
      object,
      type: 'updated',
      source: 'rollout',
      manager: '',
      summary,
      related: [link],
      digest: digestRevision(item),
    },
  ]
}

function readEvent(event: kube.KubeObject): readonly Fact[] {
  const object = toLink(event.involvedObject, textAt(event, 'involvedObject', 'namespace'))
  const time = timeAt(event, 'lastTimestamp') || timeAt(event, 'eventTime')
  const fact = { time, object, source: 'event', manager: '' } as const
  const [reason, message] = [`${object.kind} ${textAt(event, 'reason')}`, textAt(event, 'message')]
  // The Eviction API records no event. Its only trace is that the kubelet stops the containers.
  const stop = { ...fact, type: 'deleted', summary: 'Evicted or deleted' } as const
  const isSidecar = textAt(event, 'involvedObject', 'fieldPath').startsWith('spec.initContainers')
  if (reason === 'Pod Killing' && message.startsWith('Stopping container') && !isSidecar)
    return [{ ...stop, podStop: 'unexplained' }]
  if (['Pod SandboxChanged', 'Pod DeadlineExceeded'].includes(reason))
    return [{ ...stop, podStop: 'routine' }]
  const deletedPod = reason.endsWith(' SuccessfulDelete') && /deleted? pod:? (\S+)/i.exec(message)?.[1]
  if (deletedPod)
    return [
      { ...stop, object: toLink({ kind: 'Pod', name: deletedPod }, object.namespace), podStop: 'routine' },
    ]
  const change = eventChanges[reason]
  if (reason !== 'Deployment ScalingReplicaSet') return change ? [{ ...fact, ...change }] : []
  // Kubernetes 1.31 writes "to 3 from 2", and omits "from 0".
  const after = (word: string): string => message.split(` ${word} `)[1]?.split(' ')[0] ?? '0'
  const step = { set: after('set'), from: Number(after('from')), to: Number(after('to')) }
  return [{ ...fact, type: 'updated', summary: '', step }]
}
