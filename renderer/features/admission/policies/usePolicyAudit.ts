/** Keeps the Policies view's audit current while the view is shown. */

import { useEffect, useMemo } from 'react'
import { useLatest } from '#renderer/components/ui/index.ts'
import { useStream, withClusterScope } from '#renderer/platform/live/index.ts'
import type { AuditRequest } from '#shared/ipc/index.ts'
import { type ContextId, isLoading } from '#shared/kube/index.ts'
import { backgroundLimits } from '#shared/policy/audit/background.ts'
import { podSecurityKind } from '#shared/policy/audit/types.ts'
import type { PolicyCatalog } from '#shared/policy/catalog/types.ts'
import { type AuditRun, cancelAudit, getPoliciesRunKey, startAudit, useAuditRun } from '../audit/runs.ts'
import { type Fingerprints, getFingerprints } from './fingerprints.ts'
import type { PolicyListing } from './policyListings.ts'
import { canAudit, type PolicyResults } from './violations.ts'

/** Lets the table paint first. */
const startDelayMs = 200
/** Opening the view again repeats an audit that is older than this. */
const maxAgeMs = 300_000
/** After a policy changes, the next audit waits this many times as long as the last one took. */
const pauseFactor = 5
const minPauseMs = 5000

const auditedFingerprints = new WeakMap<AuditRequest, Fingerprints>()

export interface PolicyAudit {
  readonly run: AuditRun | null
  readonly results: PolicyResults
  readonly isRunning: boolean
  /** Starts an audit without the limits of the background. */
  readonly start: () => void
  readonly cancel: () => void
}

/** The audit covers the whole cluster. `namespaces` narrows only the counts, and is empty for all. */
export function usePolicyAudit(
  context: ContextId,
  catalog: PolicyCatalog,
  listings: readonly PolicyListing[],
  namespaces: readonly string[],
): PolicyAudit {
  const key = getPoliciesRunKey(context)
  const run = useAuditRun(key)
  const summary = useStream('violations.summary', {
    context,
    namespaces: withClusterScope(namespaces),
    ...getRunScope(run),
  }).value
  const fingerprints = useMemo(
    () => getFingerprints(listings, catalog.namespaces),
    [listings, catalog.namespaces],
  )
  const audited = run && auditedFingerprints.get(run.request)
  const auditedIds = useMemo(
    () => new Set([...fingerprints].flatMap(([id, text]) => (audited?.get(id) === text ? [id] : []))),
    [fingerprints, audited],
  )
  const start = (isBackground: boolean): void => {
    const request: AuditRequest = {
      context,
      ...(isBackground && { isBackground }),
      ...(catalog.policies.some(({ kind }) => kind === podSecurityKind) && { includesPodSecurity: true }),
    }
    auditedFingerprints.set(request, fingerprints)
    startAudit(key, request)
  }
  const isReady =
    !isLoading(catalog.sources) && listings.some(item => !item.isUnused && canAudit(item.policy))
  const isRunning = run !== null && run.error === null && run.endedAt === null
  const isLarge =
    (run?.view?.total ?? 0) > backgroundLimits.objects || run?.view?.error?.reason === 'LimitExceeded'
  const isDue = isReady && (run === null || (!isRunning && !isLarge && auditedIds.size < fingerprints.size))
  const latest = useLatest({ run, isLarge, start })
  useEffect(() => {
    if (!isDue) return
    const timer = setTimeout(() => latest.current.start(true), getDelayMs(latest.current.run))
    return () => clearTimeout(timer)
  }, [isDue])
  useEffect(() => {
    const { run, isLarge, start } = latest.current
    const isOld = !isLarge && run?.endedAt != null && Date.now() - run.endedAt > maxAgeMs
    if (isReady && (isOld || run?.error)) start(true)
  }, [isReady])
  const finished = run?.error === null && run.view?.state === 'done' ? run.view : null
  const audit = summary?.run === finished?.runId ? finished : null
  const isAuditing = isDue || isRunning || audit !== finished
  const results = useMemo(
    () => ({ summary, audit, auditedIds, isAuditing, isSnapshot: catalog.isPartial === true }),
    [summary, audit, auditedIds, isAuditing, catalog.isPartial],
  )
  return { run, results, isRunning, start: () => start(false), cancel: () => cancelAudit(key) }
}

/** Selects this view's audit, since one that the user runs in Violations can cover fewer policies. */
export function getRunScope(run: AuditRun | null): { readonly run?: string } {
  return run?.view ? { run: run.view.runId } : {}
}

function getDelayMs(previous: AuditRun | null): number {
  const pauseMs = Math.max(minPauseMs, pauseFactor * (previous?.view?.durationMs ?? 0))
  return Math.max(startDelayMs, (previous?.endedAt ?? 0) + pauseMs - Date.now())
}
