import { pluralize } from '#shared/text/index.ts'
import type { ComparisonResults, Decision } from './policyComparison.ts'

export interface PolicyComparison extends ComparisonResults {
  readonly verdict: 'same' | 'different' | 'unknown'
  /** Why the comparison is incomplete. */
  readonly gaps: readonly string[]
}

/** The verdict is `same` only if an object matches both policies, and every result is known. */
export function judgeComparison(results: ComparisonResults, auditGaps: readonly string[]): PolicyComparison {
  const { policies, totals } = results
  const unmatched = policies.filter(({ kinds }) => kinds.length === 0)
  const ambiguous = policies.filter(({ name, kinds }) => !name.includes('/') && kinds.length > 1)
  const gaps = [
    ...auditGaps,
    ...unmatched.map(({ name }) => `${name} matches no existing object.`),
    ...ambiguous.map(({ name, kinds }) => `${name} names a ${kinds.join(' and a ')}. Use KIND/NAME.`),
    ...(totals.unknown > 0 ? [`The result is unknown for ${pluralize(totals.unknown, 'object')}.`] : []),
  ]
  if (gaps.length === 0 && totals.pass + totals.fail + totals.different === 0)
    gaps.push('No existing object matches both policies.')
  // A policy that could not be read matches nothing, which would look like a difference.
  const isReliable = ambiguous.length === 0 && (unmatched.length === 0 || auditGaps.length === 0)
  const verdict = totals.different > 0 && isReliable ? 'different' : gaps.length > 0 ? 'unknown' : 'same'
  return { verdict, ...results, gaps }
}

export function formatDecision({ result, message }: Decision): string {
  const labels = { notMatched: 'no match', failOnUpdate: 'fail on update only' }
  const label = result === 'notMatched' || result === 'failOnUpdate' ? labels[result] : result
  return message ? `${label}: ${message}` : label
}

/** The headline, then the agreements and the notes that do not affect the verdict. */
export function describeComparison(comparison: PolicyComparison): readonly string[] {
  const { pass, passOne, fail, different, unknown } = comparison.totals
  const headlines = {
    same: `The policies agree on ${pluralize(pass + passOne + fail, 'existing object')}`,
    different: `The policies differ on ${pluralize(different, 'object')}`,
    unknown: 'Unknown: the comparison is incomplete',
  }
  const omittedCount = different + unknown - comparison.objects.length
  return [
    headlines[comparison.verdict],
    `Pass both: ${pass}. Fail both: ${fail}. Pass one and do not match the other: ${passOne}.`,
    ...comparison.actionDifferences.map(
      ({ actions: [first, second], objects }) =>
        `The actions differ for ${pluralize(objects, 'object')}: ${first} in the first policy, ${second} in the second.`,
    ),
    ...(comparison.verdict === 'same' && fail === 0
      ? ['No object fails either policy, so the comparison does not show that both reject the same objects.']
      : []),
    ...(omittedCount > 0 ? [`Not listed: ${pluralize(omittedCount, 'more object')}.`] : []),
  ]
}
