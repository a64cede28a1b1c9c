import type { FixOperation } from '#shared/admission/findings/types.ts'
import { fieldsOf, type KubeObject, listOf, stringOf, stringsOf } from '#shared/kube/index.ts'
import { pointer, setFieldOperation } from './change.ts'

/** Set on every namespace to the namespace's name. */
const nameLabel = 'kubernetes.io/metadata.name'

/** Returns JSON patch operations that add namespace exclusions to the namespaceSelector at `path`. */
export function addNamespaceExclusions(
  content: unknown,
  path: readonly (string | number)[],
  namespaces: readonly string[],
): readonly FixOperation[] {
  const selector = fieldsOf(valueAt(content, path))
  const expressions = listOf(selector.matchExpressions)
  const index = expressions.findIndex(item => {
    const { key, operator } = fieldsOf(item)
    return key === nameLabel && operator === 'NotIn'
  })
  if (index >= 0) {
    const values = stringsOf(fieldsOf(expressions[index]).values)
    const merged = [...new Set([...values, ...namespaces])]
    return [{ op: 'replace', path: pointer(...path, 'matchExpressions', index, 'values'), value: merged }]
  }
  const exclusion = { key: nameLabel, operator: 'NotIn', values: [...namespaces] }
  const value = { ...selector, matchExpressions: [...expressions, exclusion] }
  return [setFieldOperation(content, path, value)]
}

export function valueAt(content: unknown, path: readonly (string | number)[]): unknown {
  return path.reduce<unknown>(
    (value, step) => (Array.isArray(value) ? value[Number(step)] : fieldsOf(value)[String(step)]),
    content,
  )
}

/** Returns a patch that removes an operation, such as DELETE, from each rule at `path` that has others. */
export function removeOperation(
  content: unknown,
  path: readonly (string | number)[],
  operation: string,
): readonly FixOperation[] {
  return listOf(valueAt(content, path)).flatMap((rule, index) => {
    const operations = stringsOf(fieldsOf(rule).operations)
    if (!operations.includes(operation) || operations.length < 2) return []
    const value = operations.filter(item => item !== operation)
    return [{ op: 'replace', path: pointer(...path, index, 'operations'), value } as const]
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
