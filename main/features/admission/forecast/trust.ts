/** Whether the API server still trusts a backend after a plan. The serving certificate itself is not read. */

import type { EntryFinding } from '#shared/admission/findings/types.ts'
import { findCaInjector, getWebhookUrl, serviceOf, type Webhook } from '#shared/admission/model/webhooks.ts'
import { getWorkloadTemplate } from '#shared/admission/trace/workloadPod.ts'
import { at, fieldsOf, isEqual, type KubeObject, listAt, textAt } from '#shared/kube/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'
import { readPem } from '../bundle.ts'

/** An admission webhook, a conversion webhook or an aggregated API server. */
export interface TlsTarget extends Pick<Webhook, 'client' | 'caBundle'> {
  /** The same before and after a plan. */
  readonly id: string
  /** The webhook configuration, CRD or APIService. */
  readonly object: KubeObject
}

export interface TrustContext {
  readonly current: ReadonlyMap<string, TlsTarget>
  readonly changes: readonly ObjectChange[]
  /** Milliseconds since the epoch. */
  readonly now: number
}

/** These field managers write once, so they do not restore a CA bundle. */
const oneTimeManagerPattern =
  /^(kubectl|gatehouse|helm|kustomize|argocd|terraform|before-first-apply)|certgen/i

const certificateKeyPattern = /crt|cer|pem|tls|p12|pfx|jks|keystore/i

/** Whether the plan's `caBundle` is only a placeholder, which a controller or an installation Job replaces. */
export function isBundleInjected(target: TlsTarget, context: TrustContext): boolean {
  const before = findStored(target, context.current)
  if (before?.caBundle === target.caBundle) return false
  if (findCaInjector(target.object) !== '') return true
  // An injector stops when its annotation is removed.
  if (before && findCaInjector(before.object) === '' && hasBundleController(before.object)) return true
  // If no existing workload has written the bundle so far, a restart will not make it do so.
  const knowsWriters = listAt(before?.object, 'metadata', 'managedFields').length > 0
  return getChangesNear(target, context).some(
    change => startsPods(change) && (change.before === null || !knowsWriters),
  )
}

/** The target before the plan. A renamed webhook is recognized by its address. */
export function findStored<Target extends TlsTarget>(
  target: TlsTarget,
  current: ReadonlyMap<string, Target>,
): Target | undefined {
  const { kind, metadata } = target.object
  const isRenamed = (other: Target): boolean =>
    other.object.kind === kind &&
    other.object.metadata.name === metadata.name &&
    getWebhookUrl(other) === getWebhookUrl(target)
  return current.get(target.id) ?? current.values().find(isRenamed)
}

function hasBundleController(object: KubeObject): boolean {
  return listAt(object, 'metadata', 'managedFields').some(entry => {
    const fields = JSON.stringify(at(entry, 'fieldsV1') ?? {})
    const manager = textAt(entry, 'manager')
    if (!fields.includes('"f:caBundle"') || oneTimeManagerPattern.test(manager)) return false
    // A manager that also wrote the address is the installer, unless the webhook registers itself.
    return !/"f:(service|url)"/.test(fields) || object.metadata.name.includes(manager)
  })
}

/** The changes in the namespace of the target's Service. */
function getChangesNear(target: TlsTarget, { changes }: TrustContext): readonly ObjectChange[] {
  const namespace = serviceOf(target)?.namespace
  return changes.filter(
    ({ after }) => after !== null && (namespace === undefined || after.metadata.namespace === namespace),
  )
}

function startsPods({ before, after }: ObjectChange): boolean {
  return !isEqual(getWorkloadTemplate(before), getWorkloadTemplate(after))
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

/** A renewed CA with the same key still verifies the certificates that it issued. */
function getValidKeys({ caBundle }: TlsTarget, now: number): readonly string[] {
  return readPem(Buffer.from(caBundle, 'base64').toString('latin1'))
    .filter(({ validTo }) => Date.parse(validTo) > now)
    .map(({ publicKey }) => publicKey.export({ type: 'spki', format: 'der' }).toString('base64'))
}

const hostOf = (target: TlsTarget): string => URL.parse(getWebhookUrl(target))?.hostname ?? ''

/** Finds a change of the CA or the Service name that the unchanged serving certificate does not fit. */
export function checkTrust(target: TlsTarget, context: TrustContext): EntryFinding | null {
  const { current, now } = context
  const before = findStored(target, current)
  if (before === undefined || before.object === target.object) return null
  const host = hostOf(target)
  const isSameHost = hostOf(before) === host
  // If both change, the target is another server, of which nothing is known.
  if (isSameHost === (before.caBundle === target.caBundle) || isBundleInjected(target, context)) return null
  if (getChangesNear(target, context).some(change => startsPods(change) || changesCertificate(change)))
    return null
  const keys = getValidKeys(target, now)
  if (keys.length === 0 || getValidKeys(before, now).length === 0) return null
  const isInUse = current
    .values()
    .some(other => hostOf(other) === host && getValidKeys(other, now).some(key => keys.includes(key)))
  if (isInUse) return null
  if (isSameHost)
    return {
      id: 'serving-certificate-untrusted',
      severity: 'high',
      label: 'another CA',
      title: 'Serving certificate is not trusted',
      failure: 'certificate signed by unknown authority',
      detail: `The new caBundle has none of the current CAs, and the serving certificate of ${host} does not change.`,
    }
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
