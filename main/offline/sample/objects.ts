import { createHash } from 'node:crypto'
import { type KubeObject, type ObjectMeta, type OwnerReference, omitUndefined } from '#shared/kube/index.ts'
import { kinds, type SampleKindName } from './kinds.ts'

export const minuteMs = 60_000
export const hourMs = 60 * minuteMs
export const dayMs = 24 * hourMs

/** Formats epoch milliseconds as a Kubernetes timestamp. */
export function toTimestamp(epochMs: number): string {
  return new Date(epochMs).toISOString().replace(/\.\d+Z$/, 'Z')
}

export const toMicroTime = (epochMs: number): string => new Date(epochMs).toISOString().replace('Z', '000Z')

/** Returns a deterministic UID. */
export function stableUid(...parts: readonly string[]): string {
  const hex = createHash('sha256').update(parts.join('|')).digest('hex')
  const variant = ((Number.parseInt(hex.slice(16, 18), 16) & 0x3f) | 0x80).toString(16)
  return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-4${hex.slice(13, 16)}-${variant}${hex.slice(18, 20)}-${hex.slice(20, 32)}`
}

/** Letters that Kubernetes uses in generated names. */
const alphabet = 'bcdfghjklmnpqrstvwxz2456789'

/** Returns a deterministic suffix in the style of `generateName`. */
export function stableSuffix(length: number, ...parts: readonly string[]): string {
  const hash = createHash('sha256').update(parts.join('|')).digest()
  return [...hash.subarray(0, length)].map(byte => alphabet[byte % alphabet.length]).join('')
}

export interface ObjectFields {
  readonly labels?: Readonly<Record<string, string>>
  readonly annotations?: Readonly<Record<string, string>>
  readonly finalizers?: readonly string[]
  readonly owner?: KubeObject
  readonly generation?: number
  readonly [field: string]: unknown
}

/**
 * Creates a sample object. Labels, annotations, finalizers, owner and generation go into its metadata, and
 * all other fields at the top level.
 * @param created milliseconds since the epoch
 */
export function makeObject(
  kind: SampleKindName,
  namespace: string,
  name: string,
  created: number,
  { labels, annotations, owner, generation, finalizers, ...content }: ObjectFields = {},
): KubeObject {
  const metadata: ObjectMeta = {
    name,
    ...(namespace === '' ? {} : { namespace }),
    uid: stableUid(kind, namespace, name),
    ...(generation === undefined ? {} : { generation }),
    creationTimestamp: toTimestamp(created),
    ...omitUndefined({ labels, annotations, finalizers }),
    ...(owner === undefined ? {} : { ownerReferences: [ownerReference(owner)] }),
  }
  return { apiVersion: kinds[kind].apiVersion, kind, metadata, ...content }
}

export function ownerReference(owner: KubeObject): OwnerReference {
  return {
    apiVersion: owner.apiVersion,
    kind: owner.kind,
    name: owner.metadata.name,
    uid: owner.metadata.uid ?? '',
    controller: true,
    ...(owner.kind === 'Node' ? {} : { blockOwnerDeletion: true }),
  }
}

export function annotate(object: KubeObject, annotations: Readonly<Record<string, string>>): KubeObject {
  const { metadata } = object
  return { ...object, metadata: { ...metadata, annotations: { ...metadata.annotations, ...annotations } } }
}

/** Milliseconds since the last two runs of a schedule that fires `offsetMs` into each UTC period. */
export function getLastRunAges(now: number, periodMs: number, offsetMs: number): readonly number[] {
  const ageMs = (now - offsetMs) % periodMs
  return [ageMs, ageMs + periodMs]
}

/** A label selector with one requirement. */
export function selectorWith(key: string, operator: string, values?: readonly string[]): object {
  return { matchExpressions: [{ key, operator, ...(values && { values }) }] }
}
