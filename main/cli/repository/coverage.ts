/** Accounts for the parts of the input that a check covered, and those that it did not. */

import { type Coverage, fromOmission, isBuildError, type NotChecked } from '#main/offline/repository/index.ts'
import { type KubeObject, toManifestRef } from '#shared/kube/index.ts'
import { type CheckReport, type CheckResult, formatResultObject } from '#shared/printing/results.ts'
import { pluralize } from '#shared/text/index.ts'
import { locateInput } from '../ci/positions.ts'
import type { InputObject } from '../input.ts'
import { oneLine } from '../terminal.ts'

export { type Coverage, fromOmission, type NotChecked }

const maxListed = 5

export function toNotChecked(input: InputObject, code: NotChecked['code'], reason: string): NotChecked {
  const object = { metadata: { name: '' }, ...input.object } as KubeObject
  return { code, object: toManifestRef(object), reason, position: locateInput(input) }
}

const isError = ({ code, isNote }: NotChecked): boolean => !isNote && isBuildError(code)

/** 2 if a part of the input is invalid. Otherwise a pass becomes 3 if anything was not checked. */
export function adjustExitCode(code: number, coverage: Coverage | undefined): number {
  if (coverage?.notChecked.some(isError)) return 2
  return code === 0 && listGaps(coverage).length > 0 ? 3 : code
}

function formatItem({ object, reason, position }: NotChecked): string {
  const location = position === undefined ? '' : `${position.file}:${position.line}: `
  return `${location}${object.apiVersion === '' && location !== '' ? '' : `${formatResultObject(object)}: `}${reason}`
}

export function listGaps(coverage: Coverage | undefined): readonly string[] {
  return coverage?.notChecked.filter(({ isNote }) => !isNote).map(formatItem) ?? []
}

/** Plain manifests that were all checked need no account. */
const isWorthReporting = (coverage: Coverage | undefined): coverage is Coverage =>
  coverage !== undefined &&
  (coverage.isRendered ||
    coverage.notChecked.length + coverage.skipped.length + coverage.assumptions.length > 0)

function summarize({ cluster, checkedCount, unchangedCount, notChecked, skipped }: Coverage): string {
  const parts = [
    `${pluralize(checkedCount, 'object')} checked`,
    unchangedCount !== undefined && `${unchangedCount} unchanged`,
    `${notChecked.length} not checked`,
    `${pluralize(skipped.length, 'file')} skipped`,
  ]
  return `${cluster === '' ? 'Input' : `Cluster ${cluster}`}: ${parts.filter(Boolean).join(', ')}`
}

function listNotes({ notChecked, skipped, unchangedCount }: Coverage): readonly string[] {
  const notes = notChecked.filter(({ isNote }) => isNote).map(formatItem)
  const shorten = (items: readonly string[]): readonly string[] =>
    items.length > maxListed
      ? [...items.slice(0, maxListed), `and ${items.length - maxListed} more (see -o json)`]
      : items
  // With --base, a skipped file is reported as not checked if it changes.
  const listed = skipped.filter(({ reason }) => unchangedCount === undefined || reason === 'hidden')
  const labels = {
    notManifest: 'Skipped, not a manifest',
    hidden: 'Skipped, a hidden folder',
    notDeployed: 'Skipped, not deployed to this cluster',
  }
  return [
    ...shorten(notes),
    ...[...Map.groupBy(listed, ({ reason }) => reason)].map(
      ([reason, files]) => `${labels[reason]}: ${shorten(files.map(({ file }) => file)).join(', ')}`,
    ),
  ]
}

/** Prints on standard error. */
export function printCoverage(coverage: Coverage | undefined): void {
  if (!isWorthReporting(coverage)) return
  const lines = [
    `${summarize(coverage)}.`,
    ...coverage.notChecked.flatMap(item =>
      item.isNote ? [] : `${isError(item) ? 'error' : 'not checked'}: ${formatItem(item)}`,
    ),
    ...listNotes(coverage).map(note => `note: ${note}`),
    ...coverage.assumptions.map(assumption => `assumption: ${assumption}`),
  ]
  console.error(lines.map(oneLine).join('\n'))
}

/** The `input` field of the JSON output. */
export function coverageToJson(coverage: Coverage | undefined): { readonly input?: object } {
  if (!isWorthReporting(coverage)) return {}
  const { cluster, checkedCount, unchangedCount, notChecked, skipped, assumptions } = coverage
  const items = notChecked.map(({ code, object, reason, position, isNote = false }) => ({
    code,
    object,
    reason,
    isNote,
    file: position?.file,
    line: position?.line,
  }))
  return {
    input: {
      cluster,
      checked: checkedCount,
      unchanged: unchangedCount,
      notChecked: items,
      skipped,
      assumptions,
    },
  }
}

export function addCoverage(report: CheckReport, coverage: Coverage | undefined): CheckReport {
  if (!isWorthReporting(coverage)) return report
  const results = coverage.notChecked
    .filter(({ isNote }) => !isNote)
    .map(
      (item): CheckResult => ({
        rule: item.code,
        level: isError(item) ? 'error' : 'warning',
        label: 'Not checked',
        message: item.reason,
        object: item.object,
        position: item.position,
      }),
    )
  return {
    summary: `${report.summary} · ${summarize(coverage)}`,
    results: [...report.results, ...results],
    gaps: [
      ...report.gaps,
      ...(results.length > 0
        ? [`${pluralize(results.length, 'part of the input was', 'parts of the input were')} not checked.`]
        : []),
    ],
    skipped: [...report.skipped, ...listNotes(coverage)],
    assumptions: [...report.assumptions, ...coverage.assumptions],
  }
}
