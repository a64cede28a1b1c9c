/** The text, JSON and CI formats of `gatehouse plan`. */

import type { ApiClient } from '#main/cluster/api/index.ts'
import type { Break, Consequence, ImpactEffect, ImpactObject } from '#shared/ipc/index.ts'
import { countConcerns } from '#shared/ipc/index.ts'
import { apiVersionOf, formatPath } from '#shared/kube/index.ts'
import {
  type CheckReport,
  type CheckResult,
  type FilePosition,
  formatResultObject,
  type ResultObject,
} from '#shared/printing/results.ts'
import { pluralize } from '#shared/text/index.ts'
import { asIndirect } from '../ci/positions.ts'
import { breakLabels, formatForecast } from '../impact.ts'
import { objectReference } from '../objectReference.ts'
import { breakToJson, problemToJson } from '../problems.ts'
import { coverageToJson, listGaps } from '../repository/coverage.ts'
import { indentLines, oneLine } from '../terminal.ts'
import type { PlanResult, Rejection, Remark } from './forecast.ts'

function toReference({ kind, ref }: ImpactObject): ResultObject {
  return { apiVersion: apiVersionOf(ref.resource), kind, namespace: ref.namespace, name: ref.name }
}

/** One remark for each cause. A cause that names no object is attributed to the first planned one. */
function listEffects({ plan, impact }: PlanResult, section: ImpactEffect['section']): readonly Remark[] {
  const [firstPlanned] = plan.steps.flatMap(({ kind, ref, isUnchanged }) =>
    ref && !isUnchanged ? { kind, ref } : [],
  )
  return impact.effects
    .filter(effect => effect.section === section)
    .flatMap(({ id, headline, causes, origin }) =>
      (causes.length > 0 ? causes : [null]).flatMap(cause => {
        const object = origin ?? cause?.examples[0] ?? firstPlanned
        const reason = cause === null ? headline : `${headline}. ${cause.source}: ${cause.message}`
        return object === undefined ? [] : { object: toReference(object), code: id, reason }
      }),
    )
}

function listNotes(api: ApiClient, result: PlanResult): readonly Remark[] {
  return [
    ...result.impact.notes.map(({ object, code, title, detail }) => ({
      object: objectReference(api, object),
      code,
      reason: joinSentences(title, detail),
    })),
    ...listReverts(result).flatMap(({ text, refs, revert }) =>
      refs.map(item => ({
        object: toReference(item),
        code: revert === 'stays' ? 'managed' : 'revert',
        reason: text,
      })),
    ),
    ...result.remarks,
    ...listEffects(result, undefined),
    ...listEffects(result, 'resolves'),
  ]
}

const joinSentences = (title: string, detail: string): string =>
  detail === '' ? title : `${title}. ${detail}`

/** The direct effects that cannot be undone, such as lost data. */
const listDangers = ({ plan }: PlanResult): readonly Consequence[] =>
  plan.consequences.filter(({ severity }) => severity === 'danger')

const listReverts = ({ plan }: PlanResult): readonly Consequence[] =>
  plan.consequences.filter(({ revert }) => revert !== undefined)

export const listIncomplete = ({ incomplete, coverage }: PlanResult): readonly string[] => [
  ...incomplete,
  ...listGaps(coverage),
]

const formatPosition = (position: FilePosition | undefined): readonly string[] =>
  position === undefined ? [] : [`  File: ${position.file}:${position.line}`]

const positionToJson = (position: FilePosition | undefined): object => ({
  file: position?.file,
  line: position?.line,
})

const locateRejection = (
  { locate }: PlanResult,
  { object, field, position }: Rejection,
): FilePosition | undefined => position ?? locate({ ...object, field })

/** The changed line or, if the change removes an object, the first object of the chain that has a file. */
function locateBreak(api: ApiClient, { locate }: PlanResult, item: Break): FilePosition | undefined {
  return (
    locate(describeBreak(api, item).object) ??
    asIndirect(
      item.chain
        .values()
        .map(object => locate(objectReference(api, object)))
        .find(Boolean),
    )
  )
}

function summarize(result: PlanResult): string {
  const { impact, rejections, changeCount } = result
  const incomplete = listIncomplete(result)
  const concernCount = countConcerns(impact) + listDangers(result).length
  let verdict = 'nothing breaks'
  if (impact.breaks.length > 0) verdict = pluralize(impact.breaks.length, 'new problem')
  else if (rejections.length > 0) verdict = 'no other problems found'
  else if (incomplete.length > 0) verdict = 'no new problems found'
  else if (concernCount > 0) verdict = `${pluralize(concernCount, 'effect')} to review`
  return `Plan: ${pluralize(changeCount, 'change')}, ${rejections.length > 0 ? `${rejections.length} rejected, ` : ''}${verdict}`
}

export function formatPlanResult(api: ApiClient, result: PlanResult): string {
  const { impact, rejections, remarks } = result
  const incomplete = listIncomplete(result)
  const sections = [
    [`${summarize(result)}${incomplete.length > 0 ? ' (incomplete)' : ''}`],
    ...rejections.map(item => [
      `Rejected: ${formatResultObject(item.object)}`,
      ...indentLines(item.message),
      ...formatPosition(locateRejection(result, item)),
    ]),
    formatForecast(impact, item => formatPosition(locateBreak(api, result, item))),
    remarks.map(({ reason }) => `note: ${reason}`),
    [...listDangers(result), ...listReverts(result)].flatMap(({ severity, text, refs }) => [
      `${severity}: ${text}`,
      ...refs.map(item => `  ${formatResultObject(toReference(item))}`),
    ]),
    impact.notPredicted.length > 0 ? [`Not predicted: ${impact.notPredicted.join(', ')}`] : [],
  ]
  return sections.flatMap(lines => lines.map(oneLine).join('\n') || []).join('\n\n')
}

export function planResultToJson(api: ApiClient, result: PlanResult): object {
  const { impact, rejections } = result
  return {
    version: 1,
    summary: summarize(result),
    breaks: impact.breaks.map(item => ({
      ...breakToJson(api, item),
      ...positionToJson(locateBreak(api, result, item)),
    })),
    resolves: impact.resolves.map(problem => problemToJson(api, problem)),
    rejections: rejections.map(item => ({
      object: item.object,
      reason: item.message,
      field: item.field,
      ...positionToJson(locateRejection(result, item)),
    })),
    weakens: listEffects(result, 'weakens'),
    notes: listNotes(api, result),
    consequences: listDangers(result).map(({ text, refs }) => ({
      objects: refs.map(toReference),
      reason: text,
    })),
    notPredicted: impact.notPredicted,
    assumptions: impact.assumptions,
    incomplete: listIncomplete(result),
    ...coverageToJson(result.coverage),
  }
}

export function toPlanReport(api: ApiClient, result: PlanResult): CheckReport {
  const { plan, impact, rejections, incomplete, locate } = result
  // Code scanning needs a file for every result, also for an object that is not in the input.
  const firstApplied = plan.steps
    .values()
    .map(({ kind, ref }) => ref && locate(toReference({ kind, ref })))
    .find(Boolean)
  const toResult =
    (level: CheckResult['level'], label: string) =>
    ({ object, code, reason, position }: Remark & Pick<CheckResult, 'position'>): CheckResult => ({
      rule: code,
      level,
      label,
      message: reason,
      object,
      position: position ?? locate(object) ?? asIndirect(firstApplied ?? undefined),
    })
  const results = [
    ...rejections
      .map(({ object, field, message, position }) => ({
        position,
        object: { ...object, field },
        code: 'rejected',
        reason: message,
      }))
      .map(toResult('error', 'Rejected')),
    ...impact.breaks.map(item =>
      toResult(
        'error',
        breakLabels[item.when],
      )({ ...describeBreak(api, item), position: locateBreak(api, result, item) }),
    ),
    ...listEffects(result, 'weakens').map(toResult('warning', 'Weakens')),
    ...listNotes(api, result).map(toResult('note', 'Note')),
    ...impact.resolves
      .map(({ responsibleObject, title }) => ({
        object: objectReference(api, responsibleObject),
        code: 'resolved',
        reason: title,
      }))
      .map(toResult('note', 'Resolves')),
  ]
  const notPredicted =
    impact.notPredicted.length > 0 ? [`Not predicted: ${impact.notPredicted.join(', ')}.`] : []
  return {
    summary: summarize(result),
    results,
    gaps: incomplete,
    skipped: [],
    assumptions: [...notPredicted, ...impact.assumptions],
  }
}

function describeBreak(api: ApiClient, { origin, responsibleObject, code, title, detail }: Break): Remark {
  const field = formatPath(origin?.path ?? []) || undefined
  return {
    object: { ...objectReference(api, origin?.object ?? responsibleObject), field },
    code,
    reason: joinSentences(title, detail),
  }
}
