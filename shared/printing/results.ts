/** The results of a check, in a form that the SARIF, Markdown and GitHub writers share. */
import type { ManifestRef } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'

/** Most severe first. */
export const resultLevels = ['error', 'warning', 'note'] as const

export type ResultLevel = (typeof resultLevels)[number]

export interface ResultObject extends ManifestRef {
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

export interface CheckResult extends ResultLocation {
  readonly rule: string
  readonly ruleHelp?: Readonly<Record<'title' | 'description' | 'fix', string> & { level: ResultLevel }>
  readonly level: ResultLevel
  /** A short status, such as `Denied` or `Unknown`. */
  readonly label: string
  readonly message: string
  readonly related?: readonly ResultLocation[]
  /** Additional fields of the SARIF result. */
  readonly sarif?: object
}

export interface CheckReport {
  readonly summary: string
  readonly results: readonly CheckResult[]
  /** Why the results are incomplete. */
  readonly gaps: readonly string[]
  /** What else was not checked. Unlike gaps, these do not make the results incomplete. */
  readonly skipped: readonly string[]
  readonly assumptions: readonly string[]
}

/** For example `Deployment shop/web`. */
export function formatResultObject({ kind, namespace, name }: Omit<ResultObject, 'apiVersion'>): string {
  return `${kind} ${namespace && `${namespace}/`}${name}`.trim()
}

/** Puts errors first, and counts each label in the summary, so that a shortened list hides no kind of result. */
export function summarize(report: CheckReport): CheckReport {
  const results = resultLevels.flatMap(level => report.results.filter(result => result.level === level))
  const parts = [report.summary]
  const byLabel = Map.groupBy(results, ({ label }) => label)
  const counts = [...byLabel].map(([label, { length }]) => `${label}: ${length}`)
  if (results.length > 0) parts.push(`${pluralize(results.length, 'result')} (${counts.join(', ')})`)
  if (report.gaps.length > 0) parts.push('Incomplete')
  if (report.skipped.length > 0) parts.push('Some checks skipped')
  return { ...report, results, summary: parts.join(' · ') }
}

/** The objects of a folder, and the parts that could not be built. The positions have absolute paths. */
export interface BuiltManifests {
  readonly manifests: readonly { readonly text: string; readonly position: FilePosition }[]
  readonly notChecked: readonly {
    readonly object: ResultObject
    readonly reason: string
    readonly position: FilePosition
  }[]
}
