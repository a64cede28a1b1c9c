import { createHmac, randomBytes } from 'node:crypto'
import { isMapping, type KubeObject, mapValues, type ObjectRef } from '#shared/kube/index.ts'

const lastAppliedKey = 'kubectl.kubernetes.io/last-applied-configuration'

/** Random for each process, so that fingerprints are comparable within a session but reveal no values. */
const fingerprintKey = randomBytes(32)

export function isSecret(ref: ObjectRef): boolean {
  return ref.resource.group === '' && ref.resource.resource === 'secrets'
}

/**
 * Replaces each Secret value with its size and a fingerprint, so that changes remain visible. Also hides the
 * last-applied annotation, which contains the values.
 */
export function maskSecret(object: KubeObject): KubeObject {
  const masked: Record<string, unknown> = { ...object }
  if (isMapping(object.data)) masked.data = maskValues(object.data, 'base64')
  if (isMapping(object.stringData)) masked.stringData = maskValues(object.stringData, 'utf8')
  const annotations: unknown = object.metadata?.annotations
  if (isMapping(annotations) && Object.hasOwn(annotations, lastAppliedKey))
    masked.metadata = {
      ...object.metadata,
      annotations: { ...annotations, [lastAppliedKey]: "(hidden: contains the Secret's values)" },
    }
  return masked as unknown as KubeObject
}

function maskValues(
  values: Readonly<Record<string, unknown>>,
  encoding: BufferEncoding,
): Record<string, string> {
  return mapValues(values, value => formatMask(Buffer.from(typeof value === 'string' ? value : '', encoding)))
}

function formatMask(bytes: Buffer): string {
  const size = bytes.length === 1 ? '1 byte' : `${bytes.length} bytes`
  const fingerprint = createHmac('sha256', fingerprintKey).update(bytes).digest('hex').slice(0, 6)
  return `(${size}, fingerprint ${fingerprint})`
}
