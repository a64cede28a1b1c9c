/** The results of a check, in a form that the SARIF, Markdown and GitHub writers share. */

export type ResultLevel = 'error' | 'warning' | 'note'

export interface ResultObject {
  readonly apiVersion: string
  readonly kind: string
  readonly namespace: string
  readonly name: string
  /** The failing field, such as `spec.containers[0].image`. */
  readonly field?: string | undefined
}

export interface FilePosition {
  /** Relative to the working folder, with forward slashes. */
  readonly file: string
  readonly line: number
  /** The file causes or generates the result, but the object itself is not at this position. */
  readonly isIndirect?: boolean
}

export interface ResultLocation {
  readonly object: ResultObject
  readonly position?: FilePosition | undefined
}

export interface CheckResult {
  readonly rule: { readonly id: string; readonly help?: RuleHelp }
  readonly level: ResultLevel
  /** A short status, such as `Denied` or `Unknown`. */
  readonly label: string
  readonly message: string
  /** Never empty. The first location is the one to change. */
  readonly locations: readonly ResultLocation[]
  /** Additional fields of the SARIF result. */
  readonly sarif?: object
}

interface RuleHelp {
  readonly title: string
  readonly description: string
  readonly fix: string
  readonly level: ResultLevel
}

export interface CheckReport {
  readonly summary: string
  readonly results: readonly CheckResult[]
  /** Why the results are incomplete. */
  readonly gaps: readonly string[]
  /** What else was not checked. Unlike gaps, these do not mark a SARIF run as unsuccessful. */
  readonly skipped: readonly string[]
  readonly assumptions: readonly string[]
}

/** For example `Deployment shop/web`. */
export function formatResultObject({ kind, namespace, name }: Omit<ResultObject, 'apiVersion'>): string {
  return `${kind} ${namespace && `${namespace}/`}${name}`.trim()
}

/** The summary with a count for each label, so that a shortened list hides no kind of result. */
export function summarizeResults({ summary, results, gaps, skipped }: CheckReport): string {
  const groups = Map.groupBy(sortByLevel(results), ({ label }) => label)
  const counts = [...groups].map(([label, members]) => `${label}: ${members.length}`)
  const caveats = [
    ...(gaps.length > 0 ? ['Incomplete'] : []),
    ...(skipped.length > 0 ? ['Some checks skipped'] : []),
  ]
  return [summary, ...counts, ...caveats].join(' · ')
}

const levels: readonly ResultLevel[] = ['error', 'warning', 'note']

export function sortByLevel(results: readonly CheckResult[]): readonly CheckResult[] {
  return results.toSorted((a, b) => levels.indexOf(a.level) - levels.indexOf(b.level))
}
