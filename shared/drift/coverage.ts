import { getOrCreate } from '#shared/async/index.ts'
import type { Profile } from './profile.ts'
import type { Subject } from './subject.ts'

/** Namespaces in which a policy acts differently, with its actions in the reference and in the other cluster. */
export interface ScopeDifference {
  readonly namespaces: string[]
  readonly actions: readonly [string, string]
  /** True if the reference's own policy would also act differently on the other cluster's labels. */
  readonly isCausedByLabels: boolean
}

/** Returns null if a selector cannot be evaluated. */
export function compareScopes(
  [expected, actual]: readonly [Subject, Subject],
  [reference, profile]: readonly [Profile, Profile],
  commonNamespaces: readonly string[],
): readonly ScopeDifference[] | null {
  const [before, after, relabeled] = [
    getActions(expected, reference),
    getActions(actual, profile),
    getActions(expected, profile),
  ]
  if (before === null || after === null || relabeled === null) return null
  const differences = new Map<string, ScopeDifference>()
  for (const namespace of commonNamespaces) {
    const actions = [before(namespace), after(namespace)] as const
    if (actions[0] === actions[1]) continue
    const isCausedByLabels = relabeled(namespace) !== actions[0]
    const create = (): ScopeDifference => ({ namespaces: [], actions, isCausedByLabels })
    getOrCreate(differences, [...actions, isCausedByLabels].join(' '), create).namespaces.push(namespace)
  }
  return [...differences.values()]
}

/** Returns a function that gives the actions in a namespace, such as `Audit+Deny`. */
function getActions({ scopes = [] }: Subject, profile: Profile): ((namespace: string) => string) | null {
  const namespacesByAction = new Map<string, Set<string>>()
  for (const scope of scopes) {
    const namespaces = profile.resolveNamespaces(scope)
    if (namespaces === null) return null
    for (const action of scope.actions) {
      const covered = getOrCreate(namespacesByAction, action, () => new Set<string>())
      for (const namespace of namespaces) covered.add(namespace)
    }
  }
  const actions = [...namespacesByAction.keys()].sort()
  return namespace => actions.filter(action => namespacesByAction.get(action)?.has(namespace)).join('+')
}
