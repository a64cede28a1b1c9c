/** Whether something other than the plan writes a backend's CA bundle. */

import type { Sources } from '#main/cluster/live/index.ts'
import { findCaInjector, getWebhookUrl, serviceOf, type Webhook } from '#shared/admission/model/webhooks.ts'
import { getWorkloadTemplate } from '#shared/admission/trace/workloadPod.ts'
import { at, isEqual, type KubeObject, listAt, textAt } from '#shared/kube/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'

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
  readonly planned: Sources
}

/** These field managers write once, so they do not restore a CA bundle. */
const oneTimeManagerPattern =
  /^(kubectl|gatehouse|helm|kustomize|argocd|terraform|before-first-apply)|certgen/i

/** Whether the plan's `caBundle` is only a placeholder, which a controller or an installation Job replaces. */
export function isBundleInjected(target: TlsTarget, context: TrustContext): boolean {
  return getInjection(target, context) !== 'none'
}

/** `possible` means that new Pods in the backend's namespace may write the bundle. */
export function getInjection(target: TlsTarget, context: TrustContext): 'certain' | 'possible' | 'none' {
  const before = findStored(target, context.current)
  if (before?.caBundle === target.caBundle) return 'none'
  if (findCaInjector(target.object) !== '')
    return lacksCertificate(target.object, context.planned) ? 'none' : 'certain'
  // An injector stops when its annotation is removed.
  if (before && findCaInjector(before.object) === '' && hasBundleController(before.object)) return 'certain'
  // If no existing workload has written the bundle so far, a restart will not make it do so.
  const knowsWriters = listAt(before?.object, 'metadata', 'managedFields').length > 0
  const mayWrite = (change: ObjectChange): boolean =>
    startsPods(change) && (change.before === null || !knowsWriters)
  return getChangesNear(target, context).some(mayWrite) ? 'possible' : 'none'
}

/** Whether cert-manager is told to inject the CA of a Certificate that does not exist. */
function lacksCertificate({ metadata }: KubeObject, sources: Sources): boolean {
  const reference = metadata.annotations?.['cert-manager.io/inject-ca-from']
  if (reference === undefined || sources.servedApis.mayLackCrds) return false
  const [namespace = '', name] = reference.split('/')
  if (namespace === '' || !name) return true
  const list = sources.readKind('cert-manager.io', 'Certificate', { namespace })
  if (list.state !== 'known') return list.state === 'notServed'
  return list.partialError === undefined && !list.items.some(item => item.metadata.name === name)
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

export function hasBundleController(object: KubeObject): boolean {
  return listAt(object, 'metadata', 'managedFields').some(entry => {
    const fields = JSON.stringify(at(entry, 'fieldsV1') ?? {})
    const manager = textAt(entry, 'manager')
    if (!fields.includes('"f:caBundle"') || oneTimeManagerPattern.test(manager)) return false
    // A manager that also wrote the address is the installer, unless the webhook registers itself.
    return !/"f:(service|url)"/.test(fields) || object.metadata.name.includes(manager)
  })
}

/** The changes in the namespace of the target's Service. */
export function getChangesNear(target: TlsTarget, { changes }: TrustContext): readonly ObjectChange[] {
  const namespace = serviceOf(target)?.namespace
  return changes.filter(
    ({ after }) => after !== null && (namespace === undefined || after.metadata.namespace === namespace),
  )
}

export function startsPods({ before, after }: ObjectChange): boolean {
  return !isEqual(getWorkloadTemplate(before), getWorkloadTemplate(after))
}
