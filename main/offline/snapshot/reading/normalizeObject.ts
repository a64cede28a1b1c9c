import { hash } from 'node:crypto'
import { type Fields, fieldsOf, type KubeObject } from '#shared/kube/index.ts'

/** Drops metadata fields of the wrong type and fills in the UID and resource version. */
export function normalizeObject(
  value: Fields,
  apiVersion: string,
  kind: string,
  name: string,
  namespace: string,
): KubeObject {
  const { apiVersion: _version, kind: _kind, metadata: rawMetadata, ...rest } = value
  const metadata: Record<string, unknown> = { ...fieldsOf(rawMetadata), name }
  if (namespace === '') delete metadata.namespace
  else metadata.namespace = namespace
  for (const field of stringFields)
    if (field in metadata && typeof metadata[field] !== 'string') delete metadata[field]
  for (const field of listFields)
    if (field in metadata && !Array.isArray(metadata[field])) delete metadata[field]
  for (const field of ['labels', 'annotations']) normalizeStringMap(metadata, field)
  if (typeof metadata.generation !== 'number') delete metadata.generation
  metadata.uid ??= generateUid(`${apiVersion}/${kind}/${namespace}/${name}`)
  if (!/^\d{1,15}$/.test(String(metadata.resourceVersion))) metadata.resourceVersion = '1'
  return Object.assign(rest, { apiVersion, kind, metadata: metadata as unknown as KubeObject['metadata'] })
}

const stringFields = [
  'uid',
  'resourceVersion',
  'creationTimestamp',
  'deletionTimestamp',
  'generateName',
  'selfLink',
]
const listFields = ['ownerReferences', 'finalizers', 'managedFields']

function normalizeStringMap(metadata: Record<string, unknown>, field: string): void {
  const value = metadata[field]
  if (value === undefined) return
  if (typeof value !== 'object' || value === null || Array.isArray(value)) {
    delete metadata[field]
    return
  }
  if (Object.values(value).every(item => typeof item === 'string')) return
  metadata[field] = Object.fromEntries(
    Object.entries(value).map(([key, item]) => [
      key,
      typeof item === 'object' ? JSON.stringify(item) : String(item),
    ]),
  )
}

/** Deterministic, so an object keeps its UID when the snapshot is reloaded. */
function generateUid(identity: string): string {
  const hex = hash('sha256', identity)
  return [
    hex.slice(0, 8),
    hex.slice(8, 12),
    `8${hex.slice(13, 16)}`,
    `a${hex.slice(17, 20)}`,
    hex.slice(20, 32),
  ].join('-')
}
