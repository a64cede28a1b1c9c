/** The Flux rules follow `apply` in kustomize-controller 1.9 and `ApplyAll` in fluxcd/pkg/ssa. */

import { type MergeSchema, valueAt } from '#shared/diff/index.ts'
import { getAutomatedSync, toolFieldManagers } from '#shared/kinds/index.ts'
import {
  type FieldPath,
  findCondition,
  formatPath,
  type KubeObject,
  listAt,
  textAt,
} from '#shared/kube/index.ts'
import { createOriginLookup, listChangedFields } from './fields.ts'
import { createIgnoreLookup } from './ignoreRules.ts'
import { isInInventory, isSuspended, type Manager } from './manager.ts'
import { findMarkers, getSyncOptions } from './markers.ts'

export interface ManagedChange {
  /** With its `managedFields`. */
  readonly before: KubeObject
  /** Null for a deletion. */
  readonly after: KubeObject | null
  readonly fieldManager: string
  /** The write goes through the scale subresource. */
  readonly isScale?: boolean
  readonly schema: MergeSchema
}

/** Earliest first. `recovered` is the next successful run of a manager that is failing. */
const revertTimes = ['promptly', 'interval', 'recovered', 'resumed', 'nextSync', 'nextUpgrade'] as const
export type RevertTime = (typeof revertTimes)[number]

type Verdict =
  /** `isCertain` is false if the live object does not show what the source declares. */
  | { readonly outcome: 'reverted'; readonly when: RevertTime; readonly isCertain: boolean }
  | { readonly outcome: 'stays'; readonly reason: 'undeclared' | 'ignored' | 'optedOut' | 'notInSource' }
  | {
      readonly outcome: 'unknown'
      readonly reason: 'unreadable' | 'notFound' | 'notListed' | 'jqExpression' | 'noPreview'
    }

export type Revert = Verdict & {
  /** The changed fields that have this outcome. Empty for a deletion. */
  readonly fields: readonly string[]
  /** The other changed fields that keep their new values. */
  readonly keptFields: readonly string[]
}

const fluxApplyKey = 'kustomize.toolkit.fluxcd.io/ssa'
/** A Kustomization that fails in these ways has already applied its objects. */
const failuresAfterApply = ['HealthCheckFailed', 'HealthCheckCanceled', 'PruneFailed']

/**
 * Whether and when the manager undoes a change. If the fields differ, the earliest revert decides.
 * Returns null for the tool's own write, and for one that changes nothing that a manifest declares.
 */
export function predictRevert(change: ManagedChange, manager: Manager): Revert | null {
  const { before, after, fieldManager, schema } = change
  if (isToolWrite(fieldManager, manager)) return null
  const common = judgeObject(change, manager)
  if (after === null) {
    // The object is created again unless the source has the opt-out too.
    const isCertain = !isExcluded(before, manager)
    const verdict: Verdict = common ?? {
      outcome: 'reverted',
      when: getRevertTime(before, manager),
      isCertain,
    }
    return { ...verdict, fields: [], keptFields: [] }
  }
  const judgeField = createFieldJudge(change, after, manager)
  const results = listChangedFields(before, after, schema)
    .map(path => ({ path, verdict: common ?? judgeField(path) }))
    .sort((a, b) => rankOf(a.verdict) - rankOf(b.verdict))
  const leading = results[0]?.verdict
  if (leading === undefined) return null
  const { same = [], others = [] } = Object.groupBy(results, ({ verdict }) =>
    rankOf(verdict) === rankOf(leading) ? 'same' : 'others',
  )
  return {
    ...leading,
    fields: same.map(({ path }) => formatPath(path)),
    keptFields: others
      .filter(({ path, verdict }) => verdict.outcome === 'stays' && valueAt(after, path) !== undefined)
      .map(({ path }) => formatPath(path)),
  }
}

export function isToolWrite(fieldManager: string, { kind }: Pick<Manager, 'kind'>): boolean {
  return toolFieldManagers[kind].includes(fieldManager)
}

function rankOf(verdict: Verdict): number {
  if (verdict.outcome === 'reverted')
    return revertTimes.indexOf(verdict.when) * 2 + Number(!verdict.isCertain)
  const last = revertTimes.length * 2
  return verdict.outcome === 'unknown' ? last : last + 1 + Number(verdict.reason === 'undeclared')
}

/** Returns null if the verdict depends on the field. */
function judgeObject({ before, after }: ManagedChange, manager: Manager): Verdict | null {
  if (manager.kind === 'release') return null
  if (after !== null && (isExcluded(after, manager) || isCreatedOnce(before, manager)))
    return { outcome: 'stays', reason: 'optedOut' }
  if (manager.object === null)
    return { outcome: 'unknown', reason: manager.isUnreadable ? 'unreadable' : 'notFound' }
  // A failed run can apply objects without recording them.
  if (isFailing(manager) || isInInventory(manager, before) !== false) return null
  return manager.kind === 'Kustomization'
    ? { outcome: 'stays', reason: 'notInSource' }
    : { outcome: 'unknown', reason: 'notListed' }
}

function createFieldJudge(
  { before, fieldManager, isScale }: ManagedChange,
  after: KubeObject,
  manager: Manager,
): (path: FieldPath) => Verdict {
  const originOf = createOriginLookup(before, manager.kind)
  const checkIgnored = createIgnoreLookup(manager, before, after, fieldManager)
  const when = getRevertTime(before, manager)
  // Flux takes over the fields of kubectl's managers, so its next apply removes those that the source lacks.
  const isTakenOver =
    manager.kind === 'Kustomization' &&
    fieldManager.startsWith('kubectl') &&
    !isScale &&
    findMarkers(after, fluxApplyKey, 'merge').length === 0
  const syncOptions = listAt(manager.object, 'spec', 'syncPolicy', 'syncOptions')
  const objectOptions = getSyncOptions(before)
  const isReplaced =
    manager.kind === 'Application' && [...syncOptions, ...objectOptions].includes('Replace=true')
  return path => {
    const { isDeclared } = originOf(path)
    const isSet = valueAt(after, path) !== undefined
    if (isDeclared === false) {
      if (isSet && (isTakenOver || isReplaced))
        return { outcome: 'reverted', when: isReplaced ? 'nextSync' : when, isCertain: true }
      return { outcome: 'stays', reason: 'undeclared' }
    }
    const isCertain = isDeclared === true && !isExcluded(before, manager)
    const isIgnored = checkIgnored(path)
    if (isIgnored === null) return { outcome: 'unknown', reason: 'jqExpression' }
    if (!isIgnored) return { outcome: 'reverted', when, isCertain }
    if (manager.kind === 'Kustomization' || syncOptions.includes('RespectIgnoreDifferences=true'))
      return { outcome: 'stays', reason: 'ignored' }
    return {
      outcome: 'reverted',
      when: manager.kind === 'Application' ? 'nextSync' : 'nextUpgrade',
      isCertain,
    }
  }
}

function getRevertTime(object: KubeObject, manager: Manager): RevertTime {
  const { kind, object: delivery } = manager
  const correctsDrift =
    textAt(delivery, 'spec', 'driftDetection', 'mode') === 'enabled' &&
    findMarkers(object, 'helm.toolkit.fluxcd.io/driftDetection', 'disabled').length === 0
  if (kind === 'release' || (kind === 'HelmRelease' && !correctsDrift)) return 'nextUpgrade'
  if (kind === 'Application' && getAutomatedSync(delivery)?.selfHeal !== true) return 'nextSync'
  if (isSuspended(manager)) return 'resumed'
  if (isFailing(manager)) return 'recovered'
  return kind === 'Application' ? 'promptly' : 'interval'
}

function isFailing({ kind, object }: Manager): boolean {
  if (kind === 'Application')
    return (
      ['Failed', 'Error'].includes(textAt(object, 'status', 'operationState', 'phase')) ||
      ['ComparisonError', 'InvalidSpecError'].some(type => findCondition(object, type))
    )
  const ready = findCondition(object, 'Ready')
  return textAt(ready, 'status') === 'False' && !failuresAfterApply.includes(textAt(ready, 'reason'))
}

function isExcluded(object: KubeObject, { kind }: Manager): boolean {
  const markers = [
    ...findMarkers(object, 'kustomize.toolkit.fluxcd.io/reconcile', 'disabled'),
    ...findMarkers(object, fluxApplyKey, 'ignore'),
  ]
  return kind === 'Kustomization' && markers.length > 0
}

/** Flux reads `IfNotPresent` only from the source. */
function isCreatedOnce(object: KubeObject, { kind }: Manager): boolean {
  return (
    kind === 'Kustomization' &&
    findMarkers(object, fluxApplyKey, 'ifnotpresent').some(
      path => !createOriginLookup(object, kind)(path).isEdited,
    )
  )
}
