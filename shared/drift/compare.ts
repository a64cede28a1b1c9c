/** Compares one row of the matrix between the reference and another cluster. */

import { getOrCreate } from '#shared/async/index.ts'
import { namespacedName } from '#shared/kube/index.ts'
import { compareCallOrder } from './callOrder.ts'
import { compareCoverage } from './coverage.ts'
import { describeAbsence, describeParts } from './describe.ts'
import { type ClusterPair, namespaceKind, type Profile } from './profile.ts'
import { compareRelated } from './related.ts'
import { type Pair, type PartDifference, relatedRoles, type Subject } from './subject.ts'
import type { DriftState } from './types.ts'
import { describeImages } from './workloads.ts'

export interface Comparison {
  readonly state: DriftState
  readonly differences: readonly PartDifference[]
}

/** @param example the row's object in any cluster */
type RowComparer = (id: string, example: Subject) => Comparison

const same: Comparison = { state: 'same', differences: [] }
const noParts = { digest: '', reference: null, part: null }
const unknown = (summary: string): Comparison => ({
  state: 'unknown',
  differences: [{ ...noParts, summary }],
})

const comparers = new WeakMap<Profile, WeakMap<Profile, Map<string, RowComparer>>>()

/** Results are kept until one of the clusters changes. */
export function getRowComparer(reference: Profile, profile: Profile, referenceName: string): RowComparer {
  const byProfile = getOrCreate(comparers, reference, () => new WeakMap())
  const byName = getOrCreate(byProfile, profile, () => new Map<string, RowComparer>())
  return getOrCreate(byName, referenceName, () => {
    const pair: ClusterPair = { profiles: [reference, profile], referenceName }
    const results = new Map<string, Comparison>()
    return (id, example) => getOrCreate(results, id, () => compareRow(pair, id, example))
  })
}

function compareRow(pair: ClusterPair, id: string, { part: { link } }: Subject): Comparison {
  const subjects = pair.profiles.map(profile => profile.subjects.get(id))
  const kind = { group: link.ref?.resource.group ?? '', kind: link.kind }
  const gap = findGap(pair, side => (subjects[side] ? '' : pair.profiles[side].getGap(kind, link.namespace)))
  if (gap !== '') return unknown(gap)
  const [expected, actual] = subjects
  if (expected !== undefined && actual !== undefined) return compareSubjects(pair, [expected, actual])
  const subject = expected ?? actual
  if (subject === undefined || subject.hasNoEffect) return same
  const absence = expected ? 'Missing' : `Not in ${pair.referenceName}`
  const summary = subject.effect ? `${absence} (${subject.effect})` : absence
  const differences = [{ ...describeAbsence(expected?.part ?? null, actual?.part ?? null, ''), summary }]
  return ignoreDefaults(pair, [subject], { state: expected ? 'missing' : 'extra', differences })
}

/** Returns the first message, and names the reference if the message is about it. */
function findGap({ referenceName }: ClusterPair, getGap: (side: 0 | 1) => string | undefined): string {
  const referenceGap = getGap(0)
  return getGap(1) || (referenceGap ? `${referenceName}: ${referenceGap}` : '')
}

function ignoreDefaults(
  { profiles }: ClusterPair,
  subjects: readonly Subject[],
  result: Comparison,
): Comparison {
  const { serverVersion } = profiles[0]
  const isSameRelease = /^v\d/.test(serverVersion) && serverVersion === profiles[1].serverVersion
  if (isSameRelease || subjects.some(({ isReleaseDefault = false }) => isReleaseDefault === false))
    return result
  if (subjects.every(({ isReleaseDefault }) => isReleaseDefault)) return same
  return unknown('A default role may differ by release or by an edit. Export it with --show-managed-fields.')
}

/** Equal templates do not prove equal versions while old Pods remain. */
function compareWorkloads(pair: ClusterPair, subjects: Pair<Subject>): Comparison {
  const [{ part: reference }, { part }] = subjects
  const rollout = findGap(pair, side =>
    subjects[side].workload?.status === 'rollingOut'
      ? `The rollout of ${part.link.kind} ${namespacedName(part.link)} has not finished.`
      : '',
  )
  const [difference] = describeParts(reference, part, pair.referenceName)
  if (difference === undefined) return rollout ? unknown(rollout) : same
  const summary = [describeImages(reference, part, pair.referenceName), rollout].filter(Boolean).join('. ')
  return { state: 'different', differences: [{ ...difference, summary }] }
}

function compareSubjects(pair: ClusterPair, subjects: Pair<Subject>): Comparison {
  if (subjects[0].workload) return compareWorkloads(pair, subjects)
  const error = findGap(pair, side => subjects[side].error)
  if (error !== '') return unknown(error)
  const [expected, actual] = subjects
  const differences = [
    ...describeParts(expected.part, actual.part, pair.referenceName),
    ...compareAggregation(pair, subjects),
    ...compareCallOrder(subjects, pair.referenceName),
  ]
  const gaps: string[] = []
  for (const role of relatedRoles) {
    const gap = findGap(pair, side => subjects[side].related?.[role]?.gap)
    gaps.push(gap)
    // With a gap, an object that seems to be absent may exist.
    differences.push(
      ...compareRelated(pair, subjects, role).filter(item => !gap || (item.part && item.reference)),
    )
  }
  if (expected.scopes?.length || actual.scopes?.length) {
    const gap = findGap(pair, side => subjects[side].scopeGap || pair.profiles[side].getGap(namespaceKind))
    const coverage = gap === '' ? compareCoverage(pair, subjects, differences.length > 0) : null
    if (coverage === null) gaps.push(gap || 'A namespaceSelector is invalid.')
    else differences.push(...coverage)
  }
  const gap = gaps.find(Boolean)
  if (differences.length === 0) return gap === undefined ? same : unknown(gap)
  if (gap !== undefined) differences.push({ ...noParts, summary: `Not fully compared: ${gap}` })
  return ignoreDefaults(pair, subjects, { state: 'different', differences })
}

/** A label that adds a ClusterRole to an aggregated role grants its permissions to more subjects. */
function compareAggregation({ profiles }: ClusterPair, subjects: Pair<Subject>): readonly PartDifference[] {
  const [expected, actual] = subjects.map(({ aggregation }) => aggregation)
  if (expected === undefined || actual === undefined) return []
  const phrases = [...new Set([...expected.roles, ...actual.roles])].flatMap(id => {
    const [reference, role] = profiles.map(profile => profile.subjects.get(id)?.part)
    const isIncluded = actual.roles.includes(id)
    // If the aggregated roles differ, their own row shows it.
    if (isIncluded === expected.roles.includes(id) || !role || reference?.json !== role.json) return []
    return `${isIncluded ? 'aggregated' : 'not aggregated'} into ${role.link.name}`
  })
  const summary = phrases.join(', ')
  return summary ? [{ summary, digest: summary, reference: expected.labels, part: actual.labels }] : []
}
