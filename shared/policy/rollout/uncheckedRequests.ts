import { exactOrWildcard } from '#shared/admission/model/rules.ts'
import { describeSkippedRequests } from '../audit/scope.ts'
import type { Rollout } from './types.ts'
import { requestObjects } from './workload.ts'

/** How CEL, Rego and Kyverno's rules refer to the user of a request. */
const userPattern =
  /\buserInfo\b|\bauthorizer\b|"(subjects|roles|clusterRoles)":\[|request\.(roles|clusterRoles)|\{\{ ?serviceAccountName/

/** Describes the requests that the policy can deny, and that an audit of existing objects does not simulate. */
export function describeUncheckedRequests({ spec = {}, rules }: Rollout): readonly string[] {
  // In JSON, an escaped line break would join the next word.
  const text = JSON.stringify(spec)
    .replace(/\\[nrt]/g, ' ')
    .replaceAll(requestObjects, '')
  const gaps = [...describeSkippedRequests(rules)]
  if (/\boldObject\b/.test(text) && rules.some(({ operations }) => exactOrWildcard(operations, 'UPDATE')))
    gaps.push('The policy reads oldObject, and this check simulates only updates that change nothing.')
  if (userPattern.test(text))
    gaps.push('The policy depends on the user, and this check runs as an administrator.')
  return gaps
}
