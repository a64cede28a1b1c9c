/** Warns if a copy would make the target's version of a policy allow more. */
import { formatObjectName } from '#main/features/writes/plan/request.ts'
import { toPortableManifest } from '#main/features/writes/text/portable.ts'
import { formatNameList } from '#shared/admission/model/format.ts'
import type { ClusterState } from '#shared/apiserver/request/types.ts'
import { isAppError, isCanceled } from '#shared/errors/index.ts'
import { constraintGroup } from '#shared/kinds/index.ts'
import { identityOf, isEqual, type KubeObject, parseApiVersion, textAt } from '#shared/kube/index.ts'
import { admissionGroup } from '#shared/policy/audit/clusterState.ts'
import { validationActionFields } from '#shared/policy/rollout/denyCopy.ts'
import { createConstraintFields } from '#shared/policy/rollout/gatekeeperFields.ts'
import { compareChecks } from '#shared/policy/rollout/guard.ts'
import { exceptionAnnotationPrefix, listAll, setField } from '#shared/policy/rollout/objects.ts'
import { hasRollout } from '#shared/policy/rollout/types.ts'
import type { PolicyPart } from './policyObjects.ts'
import { describeSpecChanges, findChangedFields, listEnforcedRules } from './specChanges.ts'

export interface CopiedObject {
  readonly role: PolicyPart['role'] | 'policy'
  /** The target's version, or null if it has none. */
  readonly before: KubeObject | null
  readonly after: KubeObject
}

export type StateReader = <T>(read: (cluster: ClusterState) => T) => Promise<T>

const maxListedNamespaces = 20

export function describeFailedComparison(reason: string): string {
  return `Could not check whether the draft allows requests that are denied now. ${reason} Check the diff before you apply it.`
}

/** @param policy the target's version */
export async function describeWeakening(
  policy: KubeObject,
  copies: readonly CopiedObject[],
  readState: StateReader,
): Promise<readonly string[]> {
  const changes = copies.filter(isChanged)
  if (changes.every(({ role, before }) => before === null && (role === 'binding' || role === 'constraint')))
    return []
  if (!hasRollout(policy.kind))
    return [describeFailedComparison(`Gatehouse cannot compare versions of the kind ${policy.kind}.`)]
  const attempt = (read: (cluster: ClusterState) => readonly string[]): Promise<readonly string[]> =>
    readState(cluster => (listDenying(policy, cluster).length === 0 ? [] : read(cluster))).catch(error =>
      isAppError(error) && !isCanceled(error)
        ? [describeFailedComparison(error.message)]
        : Promise.reject(error),
    )
  // The objects can be compared even if the namespaces cannot be listed.
  const notes = await Promise.all([
    attempt(cluster => describeLiftedNamespaces(policy, changes, cluster)),
    attempt(cluster => changes.flatMap(change => describeChange(change, cluster))),
  ])
  return [...new Set(notes.flat())]
}

function isChanged({ role, before, after }: CopiedObject): boolean {
  if (before === null) return true
  if (role !== 'parameter') return findChangedFields(before, after).length > 0
  const toContent = (object: KubeObject): unknown =>
    toPortableManifest(setField(object, ['metadata', 'annotations'], undefined))
  return !isEqual(toContent(before), toContent(after))
}

/** A policy whose bindings or constraints have the action counts as denying. */
function canDeny(object: KubeObject, cluster: ClusterState): boolean {
  const { group } = parseApiVersion(object.apiVersion)
  if (group === 'kyverno.io') return listEnforcedRules(object).length > 0
  const fields =
    group === constraintGroup ? createConstraintFields(cluster.servedApis) : validationActionFields
  return fields.isDenying(object)
}

/** The bindings or constraints that deny, or the policy itself if it has the action. */
function listDenying(policy: KubeObject, cluster: ClusterState): readonly KubeObject[] {
  const isDenying = (object: KubeObject): boolean => canDeny(object, cluster)
  if (policy.kind === 'ConstraintTemplate')
    return listAll(cluster, constraintGroup, textAt(policy, 'spec', 'crd', 'spec', 'names', 'kind')).filter(
      isDenying,
    )
  if (policy.kind === 'ValidatingAdmissionPolicy')
    return listAll(cluster, admissionGroup, `${policy.kind}Binding`).filter(
      binding => textAt(binding, 'spec', 'policyName') === policy.metadata.name && isDenying(binding),
    )
  return [policy].filter(isDenying)
}

function describeLiftedNamespaces(
  policy: KubeObject,
  changes: readonly CopiedObject[],
  cluster: ClusterState,
): readonly string[] {
  const { namespace, name } = identityOf(policy)
  const constraints =
    policy.kind === 'ConstraintTemplate'
      ? listDenying(policy, cluster).map(({ metadata }) => metadata.name)
      : [undefined]
  return constraints.flatMap(constraint => {
    const weakened = compareChecks(
      { kind: policy.kind, namespace, name, constraint },
      cluster,
      changes,
    ).filter(({ lifted }) => lifted.length > 0)
    // A remaining check may deny the same requests under another name.
    const groups = Map.groupBy(
      weakened,
      ({ lifted, denied }) =>
        `${denied.length === 0 ? 'would' : 'may'} stop denying ${formatNameList(lifted)}`,
    )
    return [...groups].map(([effect, items]) => {
      const names = items.map(item => item.namespace.name).sort()
      return `Policy ${name} ${effect} in these namespaces: ${formatNameList(names, maxListedNamespaces)}.`
    })
  })
}

function describeChange({ role, before, after }: CopiedObject, cluster: ClusterState): readonly string[] {
  const name = formatObjectName(role, identityOf(after))
  if (role === 'exception' || role === 'parameter')
    return [
      `The draft ${before === null ? 'adds' : 'changes'} the ${name}, which may allow requests that are denied now.`,
    ]
  const exceptions = Object.keys(after.metadata.annotations ?? {})
    .filter(
      key => key.startsWith(exceptionAnnotationPrefix) && before?.metadata.annotations?.[key] === undefined,
    )
    .map(key => `The draft adds the exception ${key.slice(exceptionAnnotationPrefix.length)} to the ${name}.`)
  if (before === null || !canDeny(before, cluster)) return exceptions
  return [
    ...(canDeny(after, cluster)
      ? []
      : [`The ${name} denies requests now, but its version in the draft does not.`]),
    ...describeSpecChanges(before, after),
    ...exceptions,
  ]
}
