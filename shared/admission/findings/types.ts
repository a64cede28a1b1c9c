import type { ObjectRef } from '#shared/kube/index.ts'
import type { FindingId, OptionalFindingId, ScanFindingId } from './ids.ts'

/**
 * `high`: requests are being denied or checks bypassed. `medium`: that could happen. `low`: a minor risk.
 * `info`: informational.
 */
export type FindingSeverity = 'high' | 'medium' | 'low' | 'info'

/** Most severe first. */
export const severities: readonly FindingSeverity[] = ['high', 'medium', 'low', 'info']

/** An object that a finding refers to. */
export interface FindingObject {
  readonly kind: string
  readonly ref: ObjectRef
  /** For example `webhooks[0].failurePolicy`. Absent if the finding is about the whole object. */
  readonly field?: string
}

/** A JSON Patch (RFC 6902) operation. */
export interface FixOperation {
  readonly op: 'add' | 'replace' | 'remove' | 'test'
  /** JSON pointer into the object. */
  readonly path: string
  readonly value?: unknown
}

/** A suggested change to one object. */
export interface FixDiff {
  readonly object: FindingObject
  /**
   * YAML excerpts for display. Do not apply them: unchanged list entries are omitted and long values are
   * truncated. `before` is empty for a new object.
   */
  readonly before: string
  readonly after: string
  /** The patch for the full object. A single `add` with an empty path creates the object. */
  readonly operations: readonly FixOperation[]
}

export interface Fix {
  /** Instructions, in one to three sentences. */
  readonly description: string
  /** Absent if the fix cannot be expressed as a change to one object. */
  readonly diff?: FixDiff
}

/** An error or risk in the admission configuration. */
export interface Finding {
  /** The check's stable ID, such as `service-missing`. Each has a section in `docs/reference/findings.md`. */
  readonly id: FindingId | OptionalFindingId | ScanFindingId
  /** Unique within a cluster and stable across runs. */
  readonly key: string
  readonly severity: FindingSeverity
  readonly title: string
  /** Never empty. The first object is the one to change. */
  readonly objects: readonly FindingObject[]
  /** Sentences with the observed values. Never empty. */
  readonly evidence: readonly string[]
  readonly impact: string
  readonly fix: Fix
  /** A documentation link, such as `docs/findings.md#service-missing`. */
  readonly docs: string
}

/** The short form of a finding, shown on an inventory entry (a webhook, policy or binding). */
export interface EntryFinding extends Pick<Finding, 'severity' | 'title'> {
  readonly id: FindingId | 'unchecked'
  /** A word or two, for a chip. */
  readonly label: string
  readonly detail: string
  /** Set if none of the entry's rules can match a request. */
  readonly matchesNothing?: true
  /** The reason, as a short phrase, if every call to the webhook will fail. */
  readonly failure?: string
}

/** Stable sort, most severe first. */
export function sortBySeverity<Item extends Pick<Finding, 'severity'>>(
  findings: readonly Item[],
): readonly Item[] {
  return findings.toSorted((a, b) => severities.indexOf(a.severity) - severities.indexOf(b.severity))
}

/** A group of findings with the same check, severity and title, represented by its first member. */
export interface FindingRow extends Finding {
  readonly members: readonly Finding[]
}

export function groupFindings(findings: readonly Finding[]): readonly FindingRow[] {
  const groups = Map.groupBy(findings, ({ id, severity, title }) => `${id} ${severity} ${title}`)
  return [...groups.values()].flatMap(members => members.slice(0, 1).map(first => ({ ...first, members })))
}

export function toneOfFinding({
  id,
  severity,
}: Pick<EntryFinding | Finding, 'id' | 'severity'>): 'bad' | 'warning' | 'unknown' {
  return id === 'unchecked' ? 'unknown' : severity === 'high' ? 'bad' : 'warning'
}
