/** Whether the API server still trusts a backend after a plan. Only planned serving certificates are read. */

import { createPrivateKey, type X509Certificate } from 'node:crypto'
import type { EntryFinding } from '#shared/admission/findings/types.ts'
import { findCaInjector, getWebhookUrl } from '#shared/admission/model/webhooks.ts'
import { at, fieldsOf, isEqual, type KubeObject, stringOf } from '#shared/kube/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'
import { isTrusted, readPem } from '../bundle.ts'
import {
  findStored,
  getChangesNear,
  getInjection,
  hasBundleController,
  isBundleInjected,
  startsPods,
  type TlsTarget,
  type TrustContext,
} from './caInjection.ts'

const certificateKeyPattern = /crt|cer|pem|tls|p12|pfx|jks|keystore/i

/** Finds a change after which the serving certificate does not fit the CA bundle or the Service name. */
export function checkTrust(target: TlsTarget, context: TrustContext): EntryFinding | null {
  return (
    checkPlannedCertificate(target, context) ??
    (mayGetNewCertificate(target, context) ? null : checkCurrentCertificate(target, context))
  )
}

/** Returns a gap if the target needs a new serving certificate, and the plan may provide one that cannot be read. */
export function describeUnverifiedTrust(target: TlsTarget, context: TrustContext): string | null {
  const isInDoubt = checkCurrentCertificate(target, context) !== null || awaitsBundle(target, context)
  if (!isInDoubt || checkTrust(target, context) !== null) return null
  if (hasPlannedCertificate(target, context)) return null
  return `Could not check whether ${hostOf(target)} will serve a certificate that ${target.object.kind} ${target.object.metadata.name} trusts.`
}

/** Whether a working CA bundle is replaced, and only a guess says that new Pods write the right one. */
function awaitsBundle(target: TlsTarget, context: TrustContext): boolean {
  const stored = findStored(target, context.current)
  if (stored === undefined || getInjection(target, context) !== 'possible') return false
  const oldKeys = getValidKeys(stored, context)
  return oldKeys.length > 0 && !getValidKeys(target, context).some(key => oldKeys.includes(key))
}

function mayGetNewCertificate(target: TlsTarget, context: TrustContext): boolean {
  return getChangesNear(target, context).some(change => startsPods(change) || changesCertificate(change))
}

function changesCertificate({ before, after }: ObjectChange): boolean {
  const keys = Object.keys({ ...fieldsOf(after?.data), ...fieldsOf(after?.stringData) })
  const isCandidate =
    after?.kind === 'Certificate' ||
    (after?.kind === 'Secret' && keys.some(key => certificateKeyPattern.test(key)))
  return (
    isCandidate && ['data', 'stringData', 'spec'].some(field => !isEqual(at(before, field), at(after, field)))
  )
}

function decode(base64: string): string {
  return Buffer.from(base64, 'base64').toString('latin1')
}

function withoutExpired(
  certificates: readonly X509Certificate[],
  { planned }: TrustContext,
): readonly X509Certificate[] {
  return certificates.filter(({ validTo }) => Date.parse(validTo) > planned.now)
}

/** A renewed CA with the same key still verifies the certificates that it issued. */
function getValidKeys({ caBundle }: TlsTarget, context: TrustContext): readonly string[] {
  return withoutExpired(readPem(decode(caBundle)), context).map(({ publicKey }) =>
    publicKey.export({ type: 'spki', format: 'der' }).toString('base64'),
  )
}

const hostOf = (target: TlsTarget): string => URL.parse(getWebhookUrl(target))?.hostname ?? ''

/** The decoded values of a Secret, by key. */
function readValues(object: KubeObject | null): ReadonlyMap<string, string> {
  if (object?.kind !== 'Secret') return new Map()
  return new Map([
    ...Object.entries(fieldsOf(object.data)).map(([key, value]) => [key, decode(stringOf(value))] as const),
    ...Object.entries(fieldsOf(object.stringData)).map(([key, value]) => [key, stringOf(value)] as const),
  ])
}

function matchesKey(leaf: X509Certificate, pem: string): boolean {
  try {
    return leaf.checkPrivateKey(createPrivateKey(pem))
  } catch {
    return false // The key is malformed.
  }
}

/** The key under which a Secret has a serving certificate that the API server accepts for the target. */
function findCertificate(
  secret: KubeObject | null,
  target: TlsTarget,
  context: TrustContext,
): string | undefined {
  const values = readValues(secret)
  return values.keys().find(key => {
    const chain = readPem(values.get(key) ?? '')
    const [leaf] = withoutExpired(chain.slice(0, 1), context)
    const privateKey = key === 'tls.crt' ? values.get('tls.key') : undefined
    return (
      // Go ignores the common name.
      leaf?.checkHost(hostOf(target), { subject: 'never' }) !== undefined &&
      isTrusted(chain, readPem(decode(target.caBundle))) &&
      (privateKey === undefined || matchesKey(leaf, privateKey))
    )
  })
}

function hasPlannedCertificate(target: TlsTarget, context: TrustContext): boolean {
  return getChangesNear(target, context).some(({ after }) => findCertificate(after, target, context))
}

/** A Secret whose certificate fits the target today is taken to be the one that the backend serves. */
function checkPlannedCertificate(target: TlsTarget, context: TrustContext): EntryFinding | null {
  const stored = findStored(target, context.current)
  if (stored === undefined || findCaInjector(target.object) !== '' || hasBundleController(stored.object))
    return null
  // An empty value is a placeholder, which the backend or an installation Job fills.
  const replaced = getChangesNear(target, context).find(({ before, after }) => {
    const key = findCertificate(before, stored, context)
    return key !== undefined && readValues(after).get(key)
  })
  if (!replaced?.after || isBundleInjected(target, context) || hasPlannedCertificate(target, context))
    return null
  return createUntrustedFinding(
    `Secret ${replaced.after.metadata.name} would have no valid certificate and key for ${hostOf(target)} from a CA in caBundle. Calls fail once the Pods load it.`,
  )
}

function createUntrustedFinding(detail: string): EntryFinding {
  return {
    id: 'serving-certificate-untrusted',
    severity: 'high',
    label: 'another CA',
    title: 'Serving certificate is not trusted',
    failure: 'certificate signed by unknown authority',
    detail,
  }
}

/** Finds a change of the CA or the Service name that the current serving certificate does not fit. */
function checkCurrentCertificate(target: TlsTarget, context: TrustContext): EntryFinding | null {
  const { current } = context
  const before = findStored(target, current)
  if (before === undefined || before.object === target.object) return null
  const host = hostOf(target)
  const isSameHost = hostOf(before) === host
  // If both change, the target is another server, of which nothing is known.
  if (isSameHost === (before.caBundle === target.caBundle) || isBundleInjected(target, context)) return null
  const keys = getValidKeys(target, context)
  if (keys.length === 0 || getValidKeys(before, context).length === 0) return null
  const isInUse = current
    .values()
    .some(other => hostOf(other) === host && getValidKeys(other, context).some(key => keys.includes(key)))
  if (isInUse) return null
  if (isSameHost)
    return createUntrustedFinding(
      `The new caBundle has none of the current CAs, and the serving certificate of ${host} does not change.`,
    )
  if (target.client.type !== 'service') return null
  return {
    id: 'serving-certificate-name',
    severity: 'high',
    label: 'another name',
    title: 'Serving certificate has the wrong name',
    failure: 'the serving certificate has the wrong DNS name',
    detail: `The serving certificate is for ${hostOf(before)}, and no new certificate for ${host} is planned.`,
  }
}
