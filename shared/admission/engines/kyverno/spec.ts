/** Reads the fields shared by Kyverno's legacy (kyverno.io) and CEL (policies.kyverno.io) policy kinds. */

import type { NamespaceCondition } from '#shared/admission/model/selectors.ts'
import { type KubeObject, textAt } from '#shared/kube/index.ts'
import { type Matcher, matchAll, noMatch } from '../matcher.ts'
import type { EngineResource } from '../model.ts'
import { toNameConditions } from '../outcomes.ts'

export const isLegacy = ({ ref }: EngineResource): boolean => ref.resource.group === 'kyverno.io'

export const failurePolicyOf = (object: KubeObject): string =>
  textAt(object, 'spec', 'webhookConfiguration', 'failurePolicy') ||
  textAt(object, 'spec', 'failurePolicy') ||
  'Fail'

const isNamespaced = ({ kind, ref }: EngineResource): boolean =>
  ref.namespace !== '' && /^(Namespaced|Policy$|CleanupPolicy$)/.test(kind)

export const getOwnNamespaceConditions = (policy: EngineResource): readonly NamespaceCondition[] =>
  toNameConditions('metadata.namespace', isNamespaced(policy) ? [policy.ref.namespace] : [])

/** A namespaced policy applies only to objects in its own namespace. */
export function createOwnNamespaceMatcher(policy: EngineResource): Matcher {
  if (!isNamespaced(policy)) return matchAll
  const { ref } = policy
  return ({ namespace, isNamespace }) =>
    namespace === ref.namespace && !isNamespace
      ? null
      : noMatch('metadata.namespace', `The policy applies only in namespace ${ref.namespace}.`)
}
