import type { FixOperation } from '#shared/admission/findings/types.ts'
import { fieldsOf, type KubeObject, listOf, stringOf, stringsOf } from '#shared/kube/index.ts'
import { jsonPointer, setFieldOperation, valueAt } from './change.ts'

/** Set on every namespace to the namespace's name. */
const nameLabel = 'kubernetes.io/metadata.name'

/** Returns JSON patch operations that add namespace exclusions to the namespaceSelector at `path`. */
export function addNamespaceExclusions(
  object: unknown,
  path: readonly (string | number)[],
  namespaces: readonly string[],
): readonly FixOperation[] {
  const selector = fieldsOf(valueAt(object, path))
  const expressions = listOf(selector.matchExpressions)
  const index = expressions.findIndex(item => {
    const { key, operator } = fieldsOf(item)
    return key === nameLabel && operator === 'NotIn'
  })
  if (index >= 0) {
    const values = stringsOf(fieldsOf(expressions[index]).values)
    const merged = [...new Set([...values, ...namespaces])]
    return [{ op: 'replace', path: jsonPointer(...path, 'matchExpressions', index, 'values'), value: merged }]
  }
  const exclusion = { key: nameLabel, operator: 'NotIn', values: [...namespaces] }
  const value = { ...selector, matchExpressions: [...expressions, exclusion] }
  return [setFieldOperation(object, path, value)]
}

/** Returns a patch that removes an operation, such as DELETE, from each rule at `path` that has others. */
export function removeRuleOperation(
  object: unknown,
  path: readonly (string | number)[],
  operation: string,
): readonly FixOperation[] {
  return listOf(valueAt(object, path)).flatMap((rule, index) => {
    const operations = stringsOf(fieldsOf(rule).operations)
    if (!operations.includes(operation) || operations.length < 2) return []
    const value = operations.filter(item => item !== operation)
    return [{ op: 'replace', path: jsonPointer(...path, index, 'operations'), value } as const]
  })
}

/** Creates an initial binding for a policy. A validating binding only warns and audits. */
export function createInitialBinding(policy: KubeObject): KubeObject {
  const isMutating = policy.kind === 'MutatingAdmissionPolicy'
  const name = stringOf(fieldsOf(policy.metadata).name)
  return {
    apiVersion: stringOf(policy.apiVersion),
    kind: `${policy.kind}Binding`,
    metadata: { name: `${name}-binding` },
    spec: { policyName: name, ...(isMutating ? {} : { validationActions: ['Warn', 'Audit'] }) },
  } as unknown as KubeObject
}
