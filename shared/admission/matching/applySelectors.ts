import type { LabelSelector } from '#shared/admission/model/selectors.ts'
import type { ClusterState, TraceRequest } from '#shared/apiserver/request/types.ts'
import type { Match, SelectorResult } from './result.ts'
import { matchNamespaceSelector, matchObjectSelector } from './selector.ts'

interface Selectors {
  readonly namespaceSelector: LabelSelector
  readonly objectSelector: LabelSelector
}

/**
 * Combines a rule match with the selectors. A mismatch takes precedence over an unknown result. Unlike
 * upstream, rules are checked first, which gives the same result with fewer reads.
 */
export function applySelectors(
  match: Match,
  { namespaceSelector, objectSelector }: Selectors,
  request: TraceRequest,
  cluster: ClusterState,
): Match {
  if (match.type === 'notMatched' || match.type === 'error') return match
  const objectResult = matchObjectSelector(objectSelector, request)
  if (objectResult.type === 'notMatched') return objectResult
  const namespaceResult = matchNamespaceSelector(namespaceSelector, request, cluster)
  if (namespaceResult.type === 'notMatched') return namespaceResult
  for (const result of [namespaceResult, objectResult]) if (result.type === 'unknown') return result
  if (match.type === 'unknown') return match
  for (const result of [namespaceResult, objectResult]) if (result.type === 'error') return result
  const dependsOnContent = [namespaceResult, objectResult].some(isContentDependent)
  return { ...match, dependsOnContent: match.dependsOnContent || dependsOnContent }
}

const isContentDependent = (result: SelectorResult): boolean =>
  result.type === 'passes' && result.dependsOnContent
