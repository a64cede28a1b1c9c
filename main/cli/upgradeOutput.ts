import type { ApiClient } from '#main/cluster/api/index.ts'
import { groupByEffect, mergeVersions } from '#shared/apiserver/crd/grouping.ts'
import type {
  AffectedObject,
  CrdReport,
  KubernetesReport,
  ReportedChange,
  UpgradeIssue,
} from '#shared/ipc/index.ts'
import { formatResultObject } from '#shared/printing/results.ts'
import { objectReference } from './objectReference.ts'

const formatIssue = ({ object, reason }: UpgradeIssue): string => `${formatResultObject(object)}: ${reason}`

const formatChange = ({ crd, version, path, description }: ReportedChange): string =>
  `${[crd, version, path].filter(Boolean).join(' ')}: ${description}`

const formatObject = ({ object, effects }: AffectedObject): string =>
  `${formatResultObject(object)}: ${effects.map(({ path, message }) => (path === '' ? message : `${path}: ${message}`)).join('; ')}`

function formatSection(
  title: string,
  lines: readonly string[],
  maxLines: number = lines.length,
): readonly string[] {
  if (lines.length === 0) return []
  const more =
    lines.length > maxLines ? [`and ${lines.length - maxLines} more (see check-upgrade -o json)`] : []
  return [
    '',
    `${title} (${lines.length})`,
    ...[...lines.slice(0, maxLines), ...more].map(line => `  ${line}`),
  ]
}

function splitBreaking<Item extends { readonly isBreaking: boolean }, Result>(
  items: readonly Item[],
  convert: (item: Item) => Result,
): [breaking: readonly Result[], others: readonly Result[]] {
  return [
    items.filter(item => item.isBreaking).map(convert),
    items.filter(item => !item.isBreaking).map(convert),
  ]
}

/** The lines below the headline, with at most `maxLines` in each section. */
export function formatCrdDetails(report: CrdReport, maxLines: number): readonly string[] {
  const [broken, warnings] = splitBreaking(report.dependents, formatIssue)
  const [breaking, compatible] = splitBreaking(mergeVersions(report.changes), formatChange)
  const section = (title: string, lines: readonly string[]): readonly string[] =>
    formatSection(title, lines, maxLines)
  return [
    ...section(
      'Rejected by the API server',
      report.rejections.map(({ crd, message, advice }) => `${crd}: ${message}${advice && `. ${advice}`}`),
    ),
    ...groupByEffect(report.objects).flatMap(({ title, items }) => section(title, items.map(formatObject))),
    ...section('Dependents that break', broken),
    ...section('Dependents to review', warnings),
    ...section('Breaking changes', breaking),
    ...section('Other changes', compatible),
    ...section('New CRDs', report.newCrds),
  ]
}

export function formatKubernetesDetails({ issues }: KubernetesReport): readonly string[] {
  const [blockers, warnings] = splitBreaking(issues, formatIssue)
  return [...formatSection('Blockers', blockers), ...formatSection('Warnings', warnings)]
}

export function crdReportToJson(api: ApiClient, report: CrdReport): object {
  const { checked, newCrds, changes, rejections } = report
  const objects = report.objects.map(({ object, effects }) => ({
    object: objectReference(api, object),
    effects: [...new Set(effects.map(({ effect }) => effect))],
    paths: [...new Set(effects.map(({ path }) => path).filter(Boolean))],
    details: effects,
  }))
  const dependents = report.dependents.map(issue => ({
    ...issue,
    object: objectReference(api, issue.object),
  }))
  return { checked, newCrds, changes, objects, dependents, rejections }
}

export function kubernetesReportToJson(api: ApiClient, { from, to, issues }: KubernetesReport): object {
  const [blockers, warnings] = splitBreaking(issues, ({ code, object, reason }) => ({
    code,
    object: objectReference(api, object),
    reason,
  }))
  return { from: from === null ? null : `1.${from}`, to: `1.${to}`, blockers, warnings }
}
