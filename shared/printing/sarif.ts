import {
  type CheckReport,
  type CheckResult,
  formatResultObject,
  type ResultLocation,
  summarize,
} from './results.ts'

/** GitHub rejects a run with more results. */
const maxResults = 25_000

/** Formats a report as a SARIF (Static Analysis Results Interchange Format) 2.1.0 log. */
export function formatSarif(report: CheckReport, toolVersion: string): string {
  const { results, gaps, skipped, assumptions } = limitResults(report)
  const rules = [...new Map(results.map(result => [result.rule, result])).values()]
  const ruleIndexes = new Map(rules.map(({ rule }, index) => [rule, index]))
  const toNotifications = (level: 'warning' | 'note', texts: readonly string[]): readonly object[] =>
    texts.map(text => ({ level, message: toMessage(text) }))
  const run = {
    tool: { driver: { name: 'Gatehouse', version: toolVersion, rules: rules.map(toRule) } },
    invocations: [
      {
        // GitHub rejects the upload of an unsuccessful run, so gaps are only notifications.
        executionSuccessful: true,
        toolExecutionNotifications: [
          ...toNotifications('warning', gaps),
          ...toNotifications('note', [...assumptions, ...skipped]),
        ],
      },
    ],
    results: results.map(result => toResult(result, ruleIndexes.get(result.rule))),
  }
  const log = { $schema: 'https://json.schemastore.org/sarif-2.1.0.json', version: '2.1.0', runs: [run] }
  return `${JSON.stringify(log, null, 2)}\n`
}

function limitResults(report: CheckReport): CheckReport {
  if (report.results.length <= maxResults) return report
  const gap = `Only the ${maxResults.toLocaleString('en')} most severe of ${report.results.length.toLocaleString('en')} results are listed. Use JSON output for the others.`
  return { ...report, results: summarize(report).results.slice(0, maxResults), gaps: [...report.gaps, gap] }
}

/** GitHub requires all three texts, also for a rule that is only a name, such as a policy. */
function toRule({ rule: id, ruleHelp: help }: CheckResult): object {
  return {
    id,
    name: id,
    shortDescription: { text: help?.title ?? id },
    fullDescription: toMessage(help?.description ?? `Gatehouse results for ${id}.`),
    help: { text: help?.fix ?? 'The message of each result states the cause.' },
    defaultConfiguration: help && { level: help.level },
  }
}

function toResult(result: CheckResult, ruleIndex: number | undefined): object {
  const { rule, level, message, object, position, related = [], sarif } = result
  // GitHub does not show logical locations, so nothing else would identify the object.
  const text = position?.isIndirect ? `${formatResultObject(object)}: ${message}` : message
  const locations = [result, ...related].map(toLocation)
  return { ruleId: rule, ruleIndex, level, message: toMessage(text), locations, ...sarif }
}

/** GitHub rejects a location without a file, so an object that has none gets a virtual path. */
function toLocation({ object, position }: ResultLocation): object {
  const { apiVersion, kind, namespace, name, field } = object
  const path = [apiVersion, kind, namespace, name].filter(Boolean).join('/')
  const { file, line } = position ?? { file: `kubernetes-objects/${path}`, line: 1 }
  const uri = file.toWellFormed().split('/').map(encodeURIComponent).join('/')
  return {
    physicalLocation: { artifactLocation: { uri }, region: { startLine: line } },
    logicalLocations: [{ name, fullyQualifiedName: field ? `${path}/${field}` : path, kind: 'resource' }],
  }
}

/** Escapes `[text](url)`, which viewers render as a link (section 3.11.6). Messages contain cluster data. */
function toMessage(text: string): object {
  return { text: text.replaceAll('](', '\\](') }
}
