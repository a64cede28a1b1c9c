import { fieldsOf, type KubeObject, stringOf } from '#shared/kube/index.ts'

/** One key of a ConfigMap or Secret. */
export interface DataEntry {
  readonly key: string
  /** A `masked` value stays in the main process until it is revealed, and `text` describes its size. */
  readonly type: 'text' | 'binary' | 'masked'
  readonly text: string
}

/** The entries of a ConfigMap or Secret, sorted by key. Null for other kinds. */
export function getDataEntries(object: KubeObject): readonly DataEntry[] | null {
  const isSecret = object.apiVersion === 'v1' && object.kind === 'Secret'
  if (!isSecret && !(object.apiVersion === 'v1' && object.kind === 'ConfigMap')) return null
  const entries = [
    ...toEntries(object.data, isSecret ? 'masked' : 'text'),
    ...toEntries(object.binaryData, 'binary'),
    ...toEntries(object.stringData, isSecret ? 'masked' : 'text'),
  ]
  return entries.sort((a, b) => (a.key < b.key ? -1 : 1))
}

function toEntries(values: unknown, type: DataEntry['type']): readonly DataEntry[] {
  return Object.entries(fieldsOf(values)).map(([key, value]) => ({ key, type, text: stringOf(value) }))
}

/** Extracts the size from a mask such as `(12 bytes, fingerprint 3fa9c1)`. */
export function maskedSize(mask: string): string {
  return /^\((\d+ bytes?)/.exec(mask)?.[1] ?? mask
}
