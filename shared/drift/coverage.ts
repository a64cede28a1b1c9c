import { getOrCreate } from '#shared/async/index.ts'
import type { Part } from './part.ts'
import type { ClusterPair, Profile } from './profile.ts'
import { type Pair, type PartDifference, type Subject, subjectId } from './subject.ts'

/**
 * Compares the actions in each namespace that both clusters have. Returns null if a selector cannot be evaluated.
 * @param isExplained a differing policy or binding is already reported, so only namespace labels are of interest
 */
export function compareCoverage(
  { profiles: [reference, profile], referenceName }: ClusterPair,
  [expected, actual]: Pair<Subject>,
  isExplained: boolean,
): readonly PartDifference[] | null {
  const [before, after] = [getActions(expected, reference), getActions(actual, profile)]
  const withOtherLabels = getActions(expected, profile)
  if (before === null || after === null || withOtherLabels === null) return null
  const cause = findDifferentSetting(expected, actual)
  if (expected.hasWebhook === !actual.hasWebhook && actual.hasWebhook !== undefined) {
    const summary = `no webhook runs it ${actual.hasWebhook ? `in ${referenceName}` : 'here'}`
    return isExplained ? [] : [{ summary, digest: summary, ...cause }]
  }
  const isCausedByLabels = (name: string): boolean => withOtherLabels.get(name) !== before.get(name)
  const changed = [...new Set([...before.keys(), ...after.keys()])]
    .filter(name => before.get(name) !== after.get(name) && (!isExplained || isCausedByLabels(name)))
    .filter(name => reference.namespaces.has(name) && profile.namespaces.has(name))
  const groups = Map.groupBy(changed.sort(), name =>
    [before.get(name), after.get(name), isCausedByLabels(name)].join(),
  )
  return [...groups].map(([key, [first = '', ...others]]) => {
    const where = `namespace ${first}${others.length > 0 ? ` and ${others.length} more` : ''}`
    const [was, is] = [before.get(first), after.get(first)]
    const summary =
      expected.category === 'webhook'
        ? `${(is ?? '').length > (was ?? '').length ? 'also called' : 'not called'} for ${where}`
        : `${where}: ${is ?? 'exempt'} here, ${was ?? 'exempt'} in ${referenceName}`
    const labels = {
      reference: reference.namespaces.get(first) ?? null,
      part: profile.namespaces.get(first) ?? null,
    }
    return { summary, digest: [key, first, ...others].join(), ...(isCausedByLabels(first) ? labels : cause) }
  })
}

/** The first engine configuration or webhook that differs, or else the policy itself. */
function findDifferentSetting(...subjects: Pair<Subject>): Record<'reference' | 'part', Part | null> {
  for (const id of subjects.flatMap(({ settings = [] }) => settings.map(subjectId))) {
    const [reference = null, part = null] = subjects.map(({ settings }) =>
      settings?.find(item => subjectId(item) === id),
    )
    if (reference?.json !== part?.json) return { reference, part }
  }
  return { reference: subjects[0].part, part: subjects[1].part }
}

/** The actions in each covered namespace, such as `Audit+Deny`. */
function getActions({ scopes = [] }: Subject, profile: Profile): ReadonlyMap<string, string> | null {
  return getOrCreate(profile.actionCache, JSON.stringify(scopes), () => {
    const actions = new Map<string, readonly string[]>()
    for (const scope of scopes) {
      const namespaces = profile.resolveNamespaces(scope)
      if (namespaces === null) return null
      for (const name of namespaces) actions.set(name, [...(actions.get(name) ?? []), ...scope.actions])
    }
    return new Map([...actions].map(([name, list]) => [name, [...new Set(list)].sort().join('+')]))
  })
}
