import { pluralize } from '#shared/text/index.ts'
import { oneLine } from './terminal.ts'
import type { TestReport, TestResult } from './testSuites.ts'

type Totals = Record<TestResult['outcome'], number>

export function countOutcomes(results: readonly TestResult[]): Totals {
  const totals = { passed: 0, failed: 0, undetermined: 0 }
  for (const { outcome } of results) totals[outcome] += 1
  return totals
}

export function formatTestJson({ results, errors, untested }: TestReport): string {
  return JSON.stringify({ version: 1, summary: countOutcomes(results), results, errors, untested }, null, 2)
}

const outcomeLabels = { passed: 'PASS', failed: 'FAIL', undetermined: 'UNDETERMINED' } as const

/** Passed cases are listed only with `showAll`, or if they have a message. */
export function formatTestText({ results, errors, untested }: TestReport, showAll: boolean): string {
  const caseLines = results
    .filter(({ outcome, message }) => showAll || outcome !== 'passed' || message !== '')
    .flatMap(({ outcome, file, line, name, message }) => [
      `${outcomeLabels[outcome]} ${file}:${line} ${name}`,
      ...(message ? [`  ${message}`] : []),
    ])
  const untestedLines = untested.map(({ kind, policy, field }) => `  ${kind} ${policy} ${field}`)
  const { passed, failed, undetermined } = countOutcomes(results)
  const errorSuffix = errors.length > 0 ? `, ${pluralize(errors.length, 'suite')} not read` : ''
  return [
    caseLines,
    untestedLines.length > 0
      ? [`${pluralize(untestedLines.length, 'validation')} that no test made fail:`, ...untestedLines]
      : [],
    [`${passed} passed, ${failed} failed, ${undetermined} undetermined${errorSuffix}`],
  ]
    .filter(lines => lines.length > 0)
    .map(lines => lines.map(oneLine).join('\n'))
    .join('\n\n')
}

const quoteAttribute = (text: string): string =>
  `"${oneLine(text)
    .replace(/[<>&"]/g, character => `&#${character.charCodeAt(0)};`)
    .replace(/[\p{Cs}\uFFFE\uFFFF]/gu, '\uFFFD')}"`

/** Reports undetermined cases as errors, because CI systems do not fail on skipped cases. */
export function formatTestJunit({ results, errors }: TestReport): string {
  const allResults = [
    ...results,
    ...errors.map(error => ({ ...error, name: 'Read the suite', outcome: 'undetermined' as const })),
  ]
  const formatCounts = (cases: readonly TestResult[]): string => {
    const { failed, undetermined } = countOutcomes(cases)
    return `tests="${cases.length}" failures="${failed}" errors="${undetermined}"`
  }
  const formatCase = ({ file, line, name, outcome, message }: TestResult): string => {
    const openingTag = `    <testcase name=${quoteAttribute(name)} classname=${quoteAttribute(file)} file=${quoteAttribute(file)} line="${line}"`
    if (outcome === 'passed') return `${openingTag}/>`
    return `${openingTag}><${outcome === 'failed' ? 'failure' : 'error'} message=${quoteAttribute(message)}/></testcase>`
  }
  const suites = [...Map.groupBy(allResults, ({ file }) => file)].flatMap(([file, cases]) => [
    `  <testsuite name=${quoteAttribute(file)} ${formatCounts(cases)}>`,
    ...cases.map(formatCase),
    '  </testsuite>',
  ])
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites ${formatCounts(allResults)}>`,
    ...suites,
    '</testsuites>',
  ].join('\n')
}
