/** Compares one row of the matrix between the reference and another cluster. */
import { getOrCreate } from '#shared/async/index.ts'
import { compareScopes, type ScopeDifference } from './coverage.ts'
import { describeParts, hashText, hasMaskedValues } from './describe.ts'
import type { Part } from './part.ts'
import { namespaceKind, type Profile } from './profile.ts'
import { type RelatedRole, type Subject, subjectId } from './subject.ts'
import type { DriftState } from './types.ts'

export interface PartDifference {
  readonly summary: string
  readonly digest: string
  readonly reference: Part | null
  readonly part: Part | null
}

export interface Comparison {
  readonly state: DriftState
  readonly differences: readonly PartDifference[]
}

type Pair<Value> = readonly [reference: Value, other: Value]

const roles: readonly RelatedRole[] = [
  'binding',
  'constraint',
  'exception',
  'parameter',
  'namespace parameter',
]
const same: Comparison = { state: 'same', differences: [] }

const describeGap = (summary: string): PartDifference => ({
  summary,
  digest: '',
  reference: null,
  part: null,
})
const unknown = (gap: string): Comparison => ({ state: 'unknown', differences: [describeGap(gap)] })
const qualifiedName = ({ link }: Part): string => [link.namespace, link.name].filter(Boolean).join('/')

const pairs = new WeakMap<Profile, WeakMap<Profile, ClusterPair>>()

/** Reuses the results for a cluster that has not changed. */
export function getClusterPair(reference: Profile, profile: Profile, referenceName: string): ClusterPair {
  const byProfile = getOrCreate(pairs, reference, () => new WeakMap<Profile, ClusterPair>())
  if (byProfile.get(profile)?.referenceName !== referenceName) byProfile.delete(profile)
  return getOrCreate(byProfile, profile, () => new ClusterPair(reference, profile, referenceName))
}

class ClusterPair {
  readonly #results = new Map<string, Comparison>()
  readonly #profiles: Pair<Profile>
  readonly referenceName: string
  readonly #isSameRelease: boolean
  readonly #commonNamespaces: readonly string[]
  readonly #coverage = new Map<string, readonly ScopeDifference[] | null>()

  constructor(reference: Profile, profile: Profile, referenceName: string) {
    this.#profiles = [reference, profile]
    this.referenceName = referenceName
    this.#isSameRelease =
      /^v\d/.test(profile.serverVersion) && profile.serverVersion === reference.serverVersion
    this.#commonNamespaces = [...reference.namespaces.keys()]
      .filter(name => profile.namespaces.has(name))
      .sort()
  }

  /** @param example the row's object in any cluster */
  compare(id: string, example: Subject): Comparison {
    return getOrCreate(this.#results, id, () => this.#compareRow(id, example))
  }

  #compareRow(id: string, example: Subject): Comparison {
    const [expected, actual] = [this.#profiles[0].subjects.get(id), this.#profiles[1].subjects.get(id)]
    const kind = { group: example.part.link.ref?.resource.group ?? '', kind: example.part.link.kind }
    const gap = this.#findGap(side => ([expected, actual][side] ? '' : this.#profiles[side].getGap(kind)))
    if (gap !== '') return unknown(gap)
    if (expected !== undefined && actual !== undefined) return this.#compareSubjects([expected, actual])
    const subject = expected ?? actual
    if (subject === undefined || subject.hasNoEffect) return same
    const result = this.#toAbsence(expected?.part ?? null, actual?.part ?? null, '')
    return this.#ignoreDefaults([subject], { state: expected ? 'missing' : 'extra', differences: [result] })
  }

  /** Returns the first message, and names the reference if the message is about it. */
  #findGap(getGap: (side: 0 | 1) => string | undefined): string {
    const referenceGap = getGap(0)
    return getGap(1) || (referenceGap ? `${this.referenceName}: ${referenceGap}` : '')
  }

  #ignoreDefaults(subjects: readonly Subject[], comparison: Comparison): Comparison {
    if (this.#isSameRelease || subjects.some(({ isReleaseDefault = false }) => isReleaseDefault === false))
      return comparison
    return subjects.every(({ isReleaseDefault }) => isReleaseDefault)
      ? same
      : unknown('This default may differ by release or by an edit. Export it with --show-managed-fields.')
  }

  #compareSubjects(subjects: Pair<Subject>): Comparison {
    const error = this.#findGap(side => subjects[side].error)
    if (error !== '') return unknown(error)
    const [expected, actual] = subjects
    const own = [...this.#compareParts(expected.part, actual.part, ''), ...this.#compareAggregation(subjects)]
    const gaps: string[] = []
    const related = roles.flatMap(role => {
      const gap = this.#findGap(side => subjects[side].related?.[role]?.gap)
      if (gap !== '') gaps.push(gap)
      return this.#compareRelated(subjects, role).filter(
        ({ part, reference }) => gap === '' || (part && reference),
      )
    })
    const differences = [...own, ...related]
    if (expected.scopes?.length || actual.scopes?.length) {
      const gap = this.#findGap(side => subjects[side].scopeGap || this.#profiles[side].getGap(namespaceKind))
      const coverage = gap === '' ? this.#compareCoverage(subjects, differences.length > 0) : []
      if (gap !== '' || coverage === null) gaps.push(gap || 'A namespaceSelector is invalid.')
      differences.push(...(coverage ?? []))
    }
    const [gap] = gaps
    if (differences.length === 0) return gap === undefined ? same : unknown(gap)
    if (gap !== undefined) differences.push(describeGap(`Not fully compared: ${gap}`))
    return this.#ignoreDefaults(subjects, { state: 'different', differences })
  }

  #compareParts(reference: Part, part: Part, label: string): readonly PartDifference[] {
    if (reference.json === part.json) return []
    const { summary, digest } = describeParts(reference, part, this.referenceName)
    return [{ summary: label === '' ? summary : `${label}: ${summary}`, digest, reference, part }]
  }

  #toAbsence(reference: Part | null, part: Part | null, label: string): PartDifference {
    const [missing, extra] =
      label === '' ? ['Missing', `Not in ${this.referenceName}`] : [`lacks ${label}`, `extra ${label}`]
    const digest = part === null || hasMaskedValues(part) ? '' : hashText(part.json)
    return {
      summary: part === null ? missing : extra,
      digest: `${label} ${part === null} ${digest}`,
      reference,
      part,
    }
  }

  #compareRelated(subjects: Pair<Subject>, role: RelatedRole): readonly PartDifference[] {
    const [expected, actual] = subjects.map(({ related }) => [...(related?.[role]?.parts ?? [])]) as [
      Part[],
      Part[],
    ]
    if (expected.length + actual.length === 0) return []
    const isOnlyOne = expected.length === 1 && actual.length === 1
    const isParameter = role.endsWith('parameter')
    const toLabel = (part: Part): string => `${isParameter ? 'parameter' : role} ${qualifiedName(part)}`
    const differences: PartDifference[] = []
    const pairUp = (matches: (reference: Part, part: Part) => boolean): void => {
      for (const part of [...actual]) {
        const index = expected.findIndex(reference => matches(reference, part))
        const [reference] = index < 0 ? [] : expected.splice(index, 1)
        if (reference === undefined) continue
        actual.splice(actual.indexOf(part), 1)
        differences.push(
          ...this.#compareParts(
            reference,
            part,
            isOnlyOne && !isParameter && role !== 'exception' ? '' : toLabel(part),
          ),
        )
      }
    }
    // The name of a binding or exception has no effect.
    if (!isParameter) pairUp((reference, part) => reference.json === part.json)
    pairUp((reference, part) => subjectId(reference) === subjectId(part))
    if (isOnlyOne && role !== 'namespace parameter') pairUp(() => true)
    differences.push(
      ...expected.map(reference => this.#toAbsence(reference, null, toLabel(reference))),
      ...actual.map(part => this.#toAbsence(null, part, toLabel(part))),
    )
    if (role !== 'namespace parameter') return differences
    return differences.filter(({ part, reference }) => {
      const namespace = (part ?? reference)?.link.namespace ?? ''
      const isCovered = (side: 0 | 1): boolean =>
        subjects[side].scopes?.some(
          scope => this.#profiles[side].resolveNamespaces(scope)?.includes(namespace) ?? true,
        ) ?? true
      return isCovered(0) && isCovered(1)
    })
  }

  /** A label that adds a ClusterRole to an aggregated role grants its permissions to more subjects. */
  #compareAggregation([
    { aggregation: expected },
    { aggregation: actual },
  ]: Pair<Subject>): readonly PartDifference[] {
    if (expected === undefined || actual === undefined) return []
    const listChanged = (
      prefix: string,
      ids: readonly string[],
      others: readonly string[],
    ): readonly string[] =>
      [...new Set(ids)].flatMap(id => {
        const [reference, role] = this.#profiles.map(({ subjects }) => subjects.get(id)?.part)
        // If the aggregated roles differ, their own row shows it.
        return others.includes(id) || role === undefined || reference?.json !== role.json
          ? []
          : `${prefix} ${role.link.name}`
      })
    const summary = [
      ...listChanged('aggregated into', actual.roles, expected.roles),
      ...listChanged('not aggregated into', expected.roles, actual.roles),
    ].join(', ')
    return summary === ''
      ? []
      : [{ summary, digest: summary, reference: expected.labels, part: actual.labels }]
  }

  /** Compares the namespaces that both clusters have. Returns null if a selector cannot be evaluated. */
  #compareCoverage(subjects: Pair<Subject>, hasOtherDifferences: boolean): readonly PartDifference[] | null {
    const key = JSON.stringify(subjects.map(({ scopes }) => scopes))
    const found = getOrCreate(this.#coverage, key, () =>
      compareScopes(subjects, this.#profiles, this.#commonNamespaces),
    )
    if (found === null) return null
    return found.flatMap(({ namespaces, actions: [before, after], isCausedByLabels }) => {
      const [first = ''] = namespaces
      const [expected, actual] = subjects.map(
        ({ settings = [] }) => new Map(settings.map(part => [subjectId(part), part])),
      )
      const id = [...(expected?.keys() ?? []), ...(actual?.keys() ?? [])].find(
        id => expected?.get(id)?.json !== actual?.get(id)?.json,
      )
      const [reference = null, part = null] = isCausedByLabels
        ? this.#profiles.map(profile => profile.namespaces.get(first))
        : [expected?.get(id ?? ''), actual?.get(id ?? '')]
      // A changed binding already has its own difference.
      if (!isCausedByLabels && (hasOtherDifferences || id === undefined)) return []
      const where = namespaces.length > 1 ? `${first} and ${namespaces.length - 1} more` : first
      const summary =
        subjects[0].category === 'webhook'
          ? `${after.length > before.length ? 'also called' : 'not called'} for namespace ${where}`
          : `namespace ${where}: ${after || 'exempt'} here, ${before || 'exempt'} in ${this.referenceName}`
      return { summary, digest: [before, after, ...namespaces].join(' '), reference, part }
    })
  }
}
