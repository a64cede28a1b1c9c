/** Prints the plans of one or several clusters. */

import type { ApiClient } from '#main/cluster/api/index.ts'
import type { CheckReport } from '#shared/printing/results.ts'
import { type CiFormat, formatReport, isCiFormat } from '../ci/formats.ts'
import { printIncomplete } from '../incomplete.ts'
import { addCoverage, adjustExitCode, printCoverage } from '../repository/coverage.ts'
import { oneLine } from '../terminal.ts'
import type { PlanResult } from './forecast.ts'
import { formatPlanResult, listIncomplete, planResultToJson, toPlanReport } from './output.ts'

export interface PlanOutput {
  readonly api: ApiClient
  readonly result: PlanResult
}

const exitCodesBySeverity = [2, 1, 3, 0]

export function getExitCode(plans: readonly PlanOutput[]): number {
  const codes = plans.map(({ result: { impact, rejections, incomplete, coverage } }) =>
    adjustExitCode(
      impact.breaks.length + rejections.length > 0 ? 1 : incomplete.length > 0 ? 3 : 0,
      coverage,
    ),
  )
  return exitCodesBySeverity.find(code => codes.includes(code)) ?? 0
}

export function printPlans(
  plans: readonly PlanOutput[],
  format: 'text' | 'json' | CiFormat,
  isList: boolean,
): void {
  const label = ({ coverage }: PlanResult, text: string): string =>
    isList && coverage?.cluster ? `[${oneLine(coverage.cluster)}] ${text}` : text
  if (isCiFormat(format)) console.log(formatReport(joinReports(plans, label), format))
  else if (format === 'json') {
    const clusters = plans.map(({ api, result }) => planResultToJson(api, result))
    const incomplete = plans.flatMap(({ result }) => listIncomplete(result).map(text => label(result, text)))
    console.log(JSON.stringify(isList ? { version: 1, clusters, incomplete } : clusters[0], null, 2))
  }
  const rankOf = (plan: PlanOutput): number => exitCodesBySeverity.indexOf(getExitCode([plan]))
  for (const [index, { api, result }] of plans.toSorted((a, b) => rankOf(a) - rankOf(b)).entries()) {
    if (format === 'text')
      console.log(`${index > 0 ? '\n' : ''}${label(result, formatPlanResult(api, result))}`)
    printIncomplete(result.incomplete)
    printCoverage(result.coverage)
  }
}

function joinReports(
  plans: readonly PlanOutput[],
  label: (result: PlanResult, text: string) => string,
): CheckReport {
  const reports = plans.map(({ api, result }) => ({
    result,
    report: addCoverage(toPlanReport(api, result), result.coverage),
  }))
  const join = (field: 'gaps' | 'skipped'): readonly string[] =>
    reports.flatMap(({ result, report }) => report[field].map(text => label(result, text)))
  return {
    summary: reports.map(({ report }) => report.summary).join('; '),
    results: reports.flatMap(({ result, report }) =>
      report.results.map(item => ({ ...item, message: label(result, item.message) })),
    ),
    gaps: join('gaps'),
    skipped: join('skipped'),
    assumptions: [...new Set(reports.flatMap(({ report }) => report.assumptions))],
  }
}
