import type { ApiRequest, Consent } from './types.ts'

/** The parts of a request that the user's consent covers. */
export type ConsentedRequest = Pick<ApiRequest, 'method' | 'path' | 'query' | 'contentType' | 'body'>

interface ConsentRecord {
  readonly serializedRequest: string
  /** The request that used this consent. Any other request is rejected. */
  usedBy: ApiRequest | null
}

const records = new WeakMap<Consent, ConsentRecord>()

/**
 * Records the user's approval of a write. Valid for a single, byte-identical request.
 * @param purpose a description, e.g. `create a debug Pod on node x`
 */
export function createConsent(request: ConsentedRequest, purpose: string): Consent {
  const consent = Object.freeze({ purpose })
  records.set(consent, { serializedRequest: serializeRequest(request), usedBy: null })
  return consent
}

/** Whether the user approved exactly this request. If so, binds the consent to it. */
export function tryUseConsent(request: ApiRequest): boolean {
  const record = request.consent === undefined ? undefined : records.get(request.consent)
  if (record === undefined || record.serializedRequest !== serializeRequest(request)) return false
  // The session resends the same request after a 401, a 429 or a redirect, none of which wrote anything.
  if (record.usedBy !== null && record.usedBy !== request) return false
  record.usedBy = request
  return true
}

function serializeRequest({ method, path, query = {}, contentType, body }: ConsentedRequest): string {
  const text = typeof body === 'object' ? Buffer.from(body).toString('base64') : body
  return JSON.stringify([method, path, Object.entries(query).sort(), contentType, typeof body, text])
}
