/** Finds fields that a newer version has added, or that are misspelled. */

import { isMapping } from '#shared/kube/index.ts'

/**
 * The known keys of each mapping, separated by spaces. A mapping is named by its path without list indexes, and
 * the root by an empty string. Mappings without an entry are not checked.
 */
export type KnownFields = Readonly<Record<string, string>>

/** Returns the path of the first unknown field in `value`, which is located at `path`. */
export function findUnknownField(
  value: unknown,
  path: string,
  known: KnownFields,
  entry = '',
): string | undefined {
  if (!Object.hasOwn(known, entry)) return undefined
  if (Array.isArray(value))
    return value.map((item, index) => findUnknownField(item, `${path}[${index}]`, known, entry)).find(Boolean)
  const keys = known[entry]?.split(' ') ?? []
  return Object.entries(isMapping(value) ? value : {})
    .map(([key, child]) =>
      keys.includes(key)
        ? findUnknownField(child, `${path}.${key}`, known, entry ? `${entry}.${key}` : key)
        : `${path}.${key}`,
    )
    .find(Boolean)
}

const ruleKeys = 'apiGroups apiVersions operations resourceNames resources scope'

const getMatchResourcesFields = (path: string): KnownFields => ({
  [path]: 'excludeResourceRules matchPolicy namespaceSelector objectSelector resourceRules',
  [`${path}.excludeResourceRules`]: ruleKeys,
  [`${path}.resourceRules`]: ruleKeys,
})

/** The spec of ValidatingAdmissionPolicy and MutatingAdmissionPolicy in Kubernetes 1.36. */
export const policyFields = {
  '': 'auditAnnotations failurePolicy matchConditions matchConstraints mutations paramKind reinvocationPolicy validations variables',
  ...getMatchResourcesFields('matchConstraints'),
  auditAnnotations: 'key valueExpression',
  matchConditions: 'expression name',
  mutations: 'applyConfiguration jsonPatch patchType',
  validations: 'expression message messageExpression reason',
  variables: 'expression name',
} satisfies KnownFields

export const bindingFields: KnownFields = {
  '': 'matchResources paramRef policyName validationActions',
  ...getMatchResourcesFields('matchResources'),
  paramRef: 'name namespace parameterNotFoundAction selector',
}
