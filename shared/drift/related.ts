import { describeAbsence, describeParts } from './describe.ts'
import type { Part } from './part.ts'
import type { ClusterPair } from './profile.ts'
import { type Pair, type PartDifference, type RelatedRole, type Subject, subjectId } from './subject.ts'

/** Compares a policy's bindings, constraints, exceptions or parameters. */
export function compareRelated(
  pair: ClusterPair,
  subjects: Pair<Subject>,
  role: RelatedRole,
): readonly PartDifference[] {
  const isCovered = (side: 0 | 1, namespace: string): boolean =>
    (subjects[side].scopes ?? []).some(scope =>
      pair.profiles[side].resolveNamespaces(scope)?.includes(namespace),
    )
  const isUsed = ({ link }: Part): boolean =>
    role !== 'namespace parameter' || (isCovered(0, link.namespace) && isCovered(1, link.namespace))
  const expected = new Set(subjects[0].related?.[role]?.parts.filter(isUsed))
  const actual = new Set(subjects[1].related?.[role]?.parts.filter(isUsed))
  const isOnlyOne = expected.size === 1 && actual.size === 1
  const noun = role === 'namespace parameter' ? 'parameter' : role
  const toLabel = ({ link }: Part): string => `${noun} ${link.namespace && `${link.namespace}/`}${link.name}`
  const differences: PartDifference[] = []
  const pairBy = (getKey: (part: Part) => string): void => {
    const candidates = Map.groupBy(expected, getKey)
    for (const part of actual) {
      const reference = candidates.get(getKey(part))?.pop()
      if (reference === undefined) continue
      expected.delete(reference)
      actual.delete(part)
      const prefix = isOnlyOne && (role === 'binding' || role === 'constraint') ? '' : `${toLabel(part)}: `
      for (const difference of describeParts(reference, part, pair.referenceName))
        differences.push({ ...difference, summary: prefix + difference.summary })
    }
  }
  // The name of a binding or exception has no effect.
  if (noun !== 'parameter') pairBy(({ json }) => json)
  pairBy(subjectId)
  if (isOnlyOne && role !== 'namespace parameter') pairBy(() => '')
  return [
    ...differences,
    ...[...expected].map(reference => describeAbsence(reference, null, `lacks ${toLabel(reference)}`)),
    ...[...actual].map(part => describeAbsence(null, part, `extra ${toLabel(part)}`)),
  ]
}
