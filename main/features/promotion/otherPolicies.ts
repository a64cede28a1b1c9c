/** Keeps a copied binding, exception or parameter from changing the target's other policies. */
import { formatObjectName } from '#main/features/writes/plan/request.ts'
import { toPortableManifest } from '#main/features/writes/text/portable.ts'
import { mayReadConfigMap } from '#shared/admission/engines/kyverno/context.ts'
import { findUnmetRequirement, readSelector } from '#shared/admission/model/selectors.ts'
import { at, fieldsOf, identityOf, isEqual, type KubeObject, listAt, textAt } from '#shared/kube/index.ts'
import { mayLookUp } from './lookups.ts'

export interface IsolatedPart {
  /** Null if the part is left out. */
  readonly object: KubeObject | null
  readonly notes: readonly string[]
}

/** Another policy in the target that can read parameters. */
export interface OtherPolicy {
  readonly policy: KubeObject
  readonly bindings: readonly KubeObject[]
}

export const leaveOut = (note: string): IsolatedPart => ({ object: null, notes: [note] })

/** @param existing the target's object with the same name */
export function isolateBinding(binding: KubeObject, existing: KubeObject | null): IsolatedPart {
  const other = textAt(existing, 'spec', 'policyName')
  if (existing === null || other === textAt(binding, 'spec', 'policyName'))
    return { object: binding, notes: [] }
  return leaveOut(
    `The binding ${binding.metadata.name} is left out, because the target uses that name for a binding of policy ${other}. Add it under another name.`,
  )
}

/** Keeps the source's entries for this policy, and the target's entries for other policies. */
export function isolateException(
  exception: KubeObject,
  existing: KubeObject | null,
  policy: KubeObject,
): IsolatedPart {
  const label = formatObjectName('exception', identityOf(exception))
  const { namespace, name } = identityOf(policy)
  const field = exception.apiVersion.startsWith('kyverno.io/') ? 'exceptions' : 'policyRefs'
  const isOwn = (entry: unknown): boolean =>
    field === 'exceptions'
      ? textAt(entry, 'policyName') === (namespace ? `${namespace}/${name}` : name)
      : textAt(entry, 'name') === name && textAt(entry, 'kind') === policy.kind
  const withEntries = (object: KubeObject, items: readonly unknown[]): KubeObject => ({
    ...object,
    spec: { ...fieldsOf(object.spec), [field]: items },
  })
  if (isEqual(exception.spec, existing?.spec)) return { object: exception, notes: [] }
  const entries = listAt(exception, 'spec', field)
  const kept = listAt(existing, 'spec', field).filter(entry => !isOwn(entry))
  if (
    existing !== null &&
    kept.length > 0 &&
    !isEqual(withEntries(existing, []).spec, withEntries(exception, []).spec)
  )
    return leaveOut(
      `The ${label} is left out, because the target’s different version also applies to other policies. Add it under another name.`,
    )
  return {
    object: withEntries(exception, [...entries.filter(isOwn), ...kept]),
    notes: entries.every(isOwn)
      ? []
      : [`The ${label} also names other policies. Only its entries for ${name} are copied.`],
  }
}

/** @param others null if the target's policies could not all be read */
export function isolateParameter(
  parameter: KubeObject,
  existing: KubeObject | null,
  others: readonly OtherPolicy[] | null,
  resource: string,
): IsolatedPart {
  const label = formatObjectName('parameter', identityOf(parameter))
  if (existing !== null && isEqual(toPortableManifest(existing), toPortableManifest(parameter)))
    return { object: parameter, notes: [] }
  if (others === null)
    return leaveOut(
      `The ${label} is left out, because the target has policies that could not be read and may use it.`,
    )
  const users = others.filter(
    other =>
      mayLookUp(other.policy, parameter, resource) ||
      [parameter, existing ?? parameter].some(item => readsParameter(other, item)),
  )
  if (users.length === 0) return { object: parameter, notes: [] }
  const names = users.map(({ policy }) => policy.metadata.name).join(', ')
  return leaveOut(
    `The ${label} is left out, because it may also change these policies in the target: ${names}.`,
  )
}

function readsParameter({ policy, bindings }: OtherPolicy, parameter: KubeObject): boolean {
  if (parameter.kind === 'ConfigMap' && mayReadConfigMap(policy, parameter)) return true
  const identity = identityOf(parameter)
  const references = [
    ...bindings.map(binding => ({
      paramKind: at(policy, 'spec', 'paramKind'),
      paramRef: at(binding, 'spec', 'paramRef'),
    })),
    ...listAt(policy, 'spec', 'rules').map(rule => fieldsOf(at(rule, 'validate', 'cel'))),
  ]
  return references.some(
    ({ paramKind, paramRef }) =>
      textAt(paramKind, 'kind') === parameter.kind &&
      (['name', 'namespace'] as const).every(key => ['', identity[key]].includes(textAt(paramRef, key))) &&
      findUnmetRequirement(readSelector(at(paramRef, 'selector')), identity.labels) === null,
  )
}
