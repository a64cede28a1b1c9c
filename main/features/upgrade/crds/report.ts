import { isBreakingEffect, mergeVersions } from '#shared/apiserver/crd/grouping.ts'
import type { CrdChange } from '#shared/apiserver/crd/types.ts'
import type { CrdFindings, CrdReport, UpgradeVerdict } from '#shared/ipc/index.ts'
import { pluralize } from '#shared/text/index.ts'

export const pendingReport: CrdReport = {
  isDone: false,
  headline: 'Checking CRDs…',
  tone: 'unknown',
  incomplete: [],
  checked: 0,
  total: 0,
  newCrds: [],
  changes: [],
  objects: [],
  dependents: [],
  rejections: [],
}

/** Changes that can break a client without leaving a trace in the objects, so their use is unknown. */
const clientChangeTypes = /^(shortName|category|selectableField|name|subresource|conversion|unknown)/

export function toCrdReport(
  findings: CrdFindings,
  incomplete: readonly string[],
  areReadersChecked: boolean,
): CrdReport {
  const [tone, headline] = summarize(findings, incomplete.length === 0, areReadersChecked)
  const changes = findings.changes.toSorted((a, b) => Number(b.isBreaking) - Number(a.isBreaking))
  return { ...findings, changes, isDone: true, tone, headline, incomplete }
}

function summarize(
  findings: CrdFindings,
  isComplete: boolean,
  areReadersChecked: boolean,
): [UpgradeVerdict['tone'], string] {
  const { rejections, objects, dependents, newCrds, checked } = findings
  const changes = mergeVersions(findings.changes)
  const rejectedCount = new Set(rejections.map(({ crd }) => crd)).size
  const brokenCount = objects.filter(({ effects }) => effects.some(isBreakingEffect)).length
  const brokenDependents = dependents.filter(({ isBreaking }) => isBreaking)
  const breakingCount = changes.filter(({ isBreaking }) => isBreaking).length
  const breaking = pluralize(breakingCount, 'breaking change')
  const formatShare = (count: number): string =>
    `${count.toLocaleString('en-US')} of ${pluralize(checked, 'object')}`
  const rejection = `The API server would reject ${pluralize(rejectedCount, 'CRD')}`
  if (rejectedCount > 0)
    return ['bad', brokenCount > 0 ? `${rejection}. Breaks ${formatShare(brokenCount)}` : rejection]
  if (brokenCount > 0) return ['bad', `Breaks ${formatShare(brokenCount)}`]
  if (brokenDependents.length > 0) return ['bad', `Breaks ${pluralize(brokenDependents.length, 'dependent')}`]
  if (!isComplete) return ['unknown', breakingCount > 0 ? `${breaking}, impact unknown` : 'Impact unknown']
  if (dependents.length > 0)
    return ['warning', `${breaking}, ${pluralize(dependents.length, 'dependent')} to review`]
  if (objects.length > 0) return ['warning', `Changes default values in ${formatShare(objects.length)}`]
  const hasUnknownUse = ({ type }: Pick<CrdChange, 'type'>): boolean =>
    clientChangeTypes.test(type) ||
    (!areReadersChecked && (type === 'versionRemoved' || type === 'versionUnserved'))
  if (changes.some(change => change.isBreaking && hasUnknownUse(change)))
    return ['warning', `${breaking}, no objects affected. Check your clients.`]
  if (breakingCount > 0) return ['warning', `${breaking}, none in use`]
  if (changes.length > 0) return ['good', `${pluralize(changes.length, 'change')}, none breaking`]
  return ['good', newCrds.length > 0 ? `Adds ${pluralize(newCrds.length, 'CRD')}` : 'No API changes']
}
