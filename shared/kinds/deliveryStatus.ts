/** Reads what Flux and Argo CD report about a delivery. */

import { at, isMapping, listAt, numberAt, stringOf, textAt } from '#shared/kube/index.ts'
import { getAutomatedSync } from './deliveries.ts'
import { conditionOf } from './healthRules.ts'
import type { GroupKind } from './lookup.ts'

export interface OutOfSyncObject extends GroupKind {
  readonly namespace: string
  readonly name: string
  readonly requiresPruning: boolean
}

export const requestedAtKey = 'reconcile.fluxcd.io/requestedAt'
const minSelfHeals = 5

/** Reduces a commit or digest to seven characters. */
export function shortenRevision(revision: string): string {
  return /([0-9a-f]{7})[0-9a-f]{33}/.exec(revision)?.[1] ?? revision.slice(0, 40)
}

/** Argo CD writes `revisions` for `spec.sources`, and `revision` for `spec.source`. */
export function getArgoRevisions(parent: unknown): readonly string[] {
  const revisions = listAt(parent, 'revisions').map(item => stringOf(item))
  return (revisions.length > 0 ? revisions : [textAt(parent, 'revision')]).filter(Boolean)
}

export function listOutOfSync(application: unknown): readonly OutOfSyncObject[] {
  return listAt(application, 'status', 'resources')
    .filter(item => textAt(item, 'status') === 'OutOfSync')
    .map(item => ({
      group: textAt(item, 'group'),
      kind: textAt(item, 'kind'),
      namespace: textAt(item, 'namespace'),
      name: textAt(item, 'name'),
      requiresPruning: at(item, 'requiresPruning') === true,
    }))
}

/** Whether an operation is requested or has not ended. */
export function isSyncRunning(application: unknown): boolean {
  return (
    isMapping(at(application, 'operation')) ||
    /^(Running|Terminating)$/.test(textAt(application, 'status', 'operationState', 'phase'))
  )
}

/** The phase stays Running between attempts. Returns 0 unless the latest attempt failed. */
export function countSyncRetries(application: unknown): number {
  const state = at(application, 'status', 'operationState')
  if (textAt(state, 'phase') !== 'Running') return 0
  const hasFailed = textAt(state, 'finishedAt') !== '' || /Retrying attempt #/.test(textAt(state, 'message'))
  return hasFailed ? (numberAt(state, 'retryCount') ?? 0) : 0
}

/** Whether the last sync was for another revision than the one that Argo CD compares with now. */
function hasNewRevision(application: unknown): boolean {
  const synced = getArgoRevisions(at(application, 'status', 'operationState', 'syncResult')).join()
  return synced !== '' && synced !== getArgoRevisions(at(application, 'status', 'sync')).join()
}

/** Hooks do not count toward the sync status, so an Application can be Synced after one has failed. */
export function hasSyncFailed(application: unknown): boolean {
  const state = at(application, 'status', 'operationState')
  if (!/^(Failed|Error)$/.test(textAt(state, 'phase'))) return false
  if (textAt(application, 'status', 'sync', 'status') !== 'Synced') return true
  const isFailedHook = (item: unknown): boolean =>
    textAt(item, 'hookType') !== '' && /^(Failed|Error)$/.test(textAt(item, 'hookPhase'))
  return !hasNewRevision(application) && listAt(state, 'syncResult', 'resources').some(isFailedHook)
}

/**
 * The number of self-heals of an Application that stays OutOfSync, or 0. Some versions never reset the count, so it
 * applies only while self-healing is on, and to the revision that was healed.
 */
export function countEndlessSyncs(application: unknown): number {
  const state = at(application, 'status', 'operationState')
  const count = numberAt(state, 'operation', 'sync', 'autoHealAttemptsCount') ?? 0
  const isEndless =
    count >= minSelfHeals &&
    textAt(application, 'status', 'sync', 'status') === 'OutOfSync' &&
    /^(Succeeded|Running)$/.test(textAt(state, 'phase')) &&
    countSyncRetries(application) === 0 &&
    getAutomatedSync(application)?.selfHeal === true &&
    !hasNewRevision(application) &&
    listOutOfSync(application).some(({ requiresPruning }) => !requiresPruning)
  return isEndless ? count : 0
}

/** After a rollback or uninstall, Ready describes that remediation. This returns the condition with the error. */
export function findRemediatedFailure(release: unknown): unknown {
  if (!/^(Rollback|Uninstall)Succeeded$/.test(conditionOf(release, 'Ready').reason)) return undefined
  return ['Released', 'TestSuccess']
    .map(type => conditionOf(release, type))
    .find(({ status }) => status === 'False')?.raw
}

/** The chart version of a HelmRelease's newest revision that did not fail. Flux lists the newest first. */
export function getDeployedChartVersion(release: unknown): string {
  const isDeployed = (entry: unknown): boolean => !/^(failed|pending|uninstall)/.test(textAt(entry, 'status'))
  return textAt(listAt(release, 'status', 'history').find(isDeployed), 'chartVersion')
}

/** Describes a request that the controller has not handled yet. Null if there is none. */
export function describePendingRequest(object: unknown): string | null {
  const annotations = at(object, 'metadata', 'annotations')
  if (textAt(object, 'kind') === 'Application') {
    // Argo CD removes the annotation after the refresh.
    if (textAt(annotations, 'argocd.argoproj.io/refresh') !== '')
      return 'Refresh pending: waiting for Argo CD.'
    const hasStarted = /^(Running|Terminating)$/.test(textAt(object, 'status', 'operationState', 'phase'))
    return isSyncRunning(object) && !hasStarted ? 'Sync pending: waiting for Argo CD.' : null
  }
  const token = textAt(annotations, requestedAtKey)
  if (token === '' || token === textAt(object, 'status', 'lastHandledReconcileAt')) return null
  return token === textAt(annotations, 'reconcile.fluxcd.io/resetAt')
    ? 'Retry pending: waiting for Flux.'
    : 'Reconcile pending: waiting for Flux.'
}
