import type { LabelSelector } from '#shared/admission/model/selectors.ts'
import type { TraceRequest, World } from '#shared/apiserver/request/types.ts'
import type { Match, Passing } from './result.ts'
import { passesNamespaceSelector, passesObjectSelector } from './selector.ts'

interface Selectors {
  readonly namespaceSelector: LabelSelector
  readonly objectSelector: LabelSelector
}

/**
 * Combines a rule match with the selectors. A mismatch takes precedence over an unknown result. Unlike
 * upstream, rules are checked first, which gives the same result with fewer reads.
 */
export function decide(
  match: Match,
  { namespaceSelector, objectSelector }: Selectors,
  request: TraceRequest,
  world: World,
): Match {
  if (match.type === 'notMatched' || match.type === 'error') return match
  const byObject = passesObjectSelector(objectSelector, request)
  if (byObject.type === 'notMatched') return byObject
  const byNamespace = passesNamespaceSelector(namespaceSelector, request, world)
  if (byNamespace.type === 'notMatched') return byNamespace
  for (const passing of [byNamespace, byObject]) if (passing.type === 'unknown') return passing
  if (match.type === 'unknown') return match
  for (const passing of [byNamespace, byObject]) if (passing.type === 'error') return passing
  const dependsOnContent = [byNamespace, byObject].some(isByContent)
  return { ...match, dependsOnContent: match.dependsOnContent || dependsOnContent }
}

const isByContent = (passing: Passing): boolean => passing.type === 'passes' && passing.dependsOnContent
