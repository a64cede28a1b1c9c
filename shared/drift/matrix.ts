import type { Steps } from '#shared/async/index.ts'
import { apiVersionOf, type ContextId, compareNames, fieldsOf, type KubeObject } from '#shared/kube/index.ts'
import { hashText } from '#shared/text/index.ts'
import { assignApplications } from './applications.ts'
import { type Comparison, getRowComparer } from './compare.ts'
import { contentOf, type Part } from './part.ts'
import type { Profile } from './profile.ts'
import type { Subject } from './subject.ts'
import { driftCategories, hasDifference } from './table.ts'
import type { DriftCell, DriftItem, DriftMatrix, DriftSides } from './types.ts'

export interface Column {
  readonly context: ContextId
  readonly name: string
  readonly profile: Profile
  /** The fingerprints that the user marked as expected. */
  readonly expected: readonly string[]
}

export interface MatrixOptions {
  readonly includeSame: boolean
  /** If set, objects in other namespaces are skipped. */
  readonly namespace?: string | undefined
}

const sameCell: DriftCell = { state: 'same', differences: [], fingerprint: '', isExpected: false }

/** The first column is the reference. */
export function* buildMatrix(
  columns: readonly Column[],
  { includeSame, namespace }: MatrixOptions,
): Steps<DriftMatrix> {
  const [reference, ...others] = columns
  const rows = new Map<string, Subject>()
  for (const { profile } of columns) {
    for (const [id, subject] of profile.subjects) {
      const { link } = subject.part
      const owner = subject.category === 'podSecurity' ? link.name : link.namespace
      const isSelected = !namespace || owner === '' || owner === namespace
      if (isSelected && !subject.hasNoEffect && !rows.has(id)) rows.set(id, subject)
    }
    yield
  }
  const comparers = others.flatMap(({ profile, expected }) =>
    reference
      ? { compare: getRowComparer(reference.profile, profile, reference.name), expected: new Set(expected) }
      : [],
  )
  const pending = columns.flatMap(({ context, profile }) =>
    profile.isLoading ? { context, kinds: profile.loadingKinds } : [],
  )
  const isLoading = pending.length > 0
  const listed: DriftItem[] = []
  let sameCount = 0
  for (const [id, subject] of rows) {
    const cells: DriftCell[] = []
    for (const { compare, expected } of comparers) {
      cells.push(toCell(id, compare(id, subject), expected))
      yield
    }
    const isSame = cells.every(cell => cell === sameCell)
    if (isSame) sameCount++
    // While a cluster loads, every row has an unknown cell.
    const isListed = isLoading ? hasDifference(cells) : !isSame || includeSame
    // An application's version needs all of its workloads.
    if (subject.workload ? !isLoading : isListed)
      listed.push({ id, category: subject.category, object: subject.part.link, cells })
  }
  const order = Object.keys(driftCategories)
  const items = (yield* assignApplications(
    listed,
    columns.map(({ profile }) => profile),
  )).toSorted(
    (a, b) =>
      Number(hasDifference(b.cells)) - Number(hasDifference(a.cells)) ||
      order.indexOf(a.category) - order.indexOf(b.category) ||
      rankWorkload(a) - rankWorkload(b) ||
      compareApplications(a, b) ||
      compareNames(a.object.name, b.object.name) ||
      compareNames(a.id, b.id),
  )
  return { isLoading, pending, items, sameCount, incomplete: listGaps(columns, isLoading ? [] : items) }
}

/** Workloads are shown under the namespace and name of their application. */
function compareApplications(a: DriftItem, b: DriftItem): number {
  if (a.category !== 'application' || !a.application || !b.application) return 0
  return (
    compareNames(a.application.namespace, b.application.namespace) ||
    compareNames(a.application.name, b.application.name)
  )
}

/** Unfinished rollouts come first, and workloads that the user cannot read come last. */
function rankWorkload({ versions = [] }: DriftItem): number {
  if (versions.some(({ status }) => status === 'unknown')) return 2
  return versions.some(({ status }) => status === 'rollingOut') ? 0 : 1
}

/** What each cluster could not read, followed by any other reason for an unknown cell. */
function listGaps(columns: readonly Column[], items: readonly DriftItem[]): DriftMatrix['incomplete'] {
  const gaps = columns.flatMap(({ context, profile }) =>
    profile.isLoading ? [] : profile.gaps.map(message => ({ context, message })),
  )
  const otherGaps = columns.slice(1).flatMap(({ context }, index) => {
    const reasons = items.flatMap(({ cells }) =>
      cells[index]?.state === 'unknown' ? cells[index].differences : [],
    )
    return [...new Set(reasons.map(({ summary }) => summary))]
      .filter(summary => !gaps.some(({ message }) => summary.endsWith(message)))
      .map(message => ({ context, message }))
  })
  return [...gaps, ...otherGaps]
}

function toCell(id: string, { state, differences }: Comparison, expected: ReadonlySet<string>): DriftCell {
  if (state === 'same') return sameCell
  const toFingerprint = (digests: readonly string[]): string =>
    state === 'unknown' ? '' : hashText([id, ...digests.toSorted()].join('\n'))
  const released = toFingerprint(differences.map(({ digest, releasedDigest }) => releasedDigest ?? digest))
  const fingerprint = expected.has(released)
    ? released
    : toFingerprint(differences.map(({ digest }) => digest))
  return {
    state,
    differences: differences.map(({ summary, part, reference }) => ({
      summary,
      object: part?.link ?? null,
      reference: reference?.link ?? null,
    })),
    fingerprint,
    isExpected: fingerprint !== '' && expected.has(fingerprint),
  }
}

/** The compared fields of each object that differs in one cell. */
export function getSides(id: string, reference: Column, { profile }: Column): readonly DriftSides[] {
  const [expected, actual] = [reference.profile.subjects.get(id), profile.subjects.get(id)]
  const example = expected ?? actual
  if (example === undefined) return []
  const { state, differences } = getRowComparer(reference.profile, profile, reference.name)(id, example)
  const pairs =
    state === 'same' ? [{ reference: expected?.part ?? null, part: actual?.part ?? null }] : differences
  return pairs.map(({ reference, part }) => ({
    reference: reference && toObject(reference),
    object: part && toObject(part),
  }))
}

function toObject(part: Part): KubeObject {
  const { kind, namespace, name, ref } = part.link
  const content = contentOf(part)
  const metadata = { ...fieldsOf(content.metadata), name, ...(namespace && { namespace }) }
  return { ...content, apiVersion: ref === null ? '' : apiVersionOf(ref.resource), kind, metadata }
}
