import { exactOrWildcard } from '#shared/admission/model/rules.ts'
import { at, fieldsOf, stringsOf, textAt } from '#shared/kube/index.ts'

/** The rule's resource patterns that match Namespaces, without a wildcard for the resource. */
function getNamespaceResources(rule: unknown): readonly string[] {
  if (textAt(rule, 'scope') === 'Namespaced' || !exactOrWildcard(stringsOf(at(rule, 'apiGroups')), ''))
    return []
  const patterns = stringsOf(at(rule, 'resources')).map(pattern => pattern.replace(/^\*/, 'namespaces'))
  return [...new Set(patterns.filter(isNamespacePattern))]
}

const isNamespacePattern = (pattern: string): boolean => pattern.split('/')[0] === 'namespaces'

export const matchesNamespaces = (rule: unknown): boolean => getNamespaceResources(rule).length > 0

/** Narrows `resourceRules` to what a namespace selector filters: namespaced objects, and Namespaces themselves. */
export function narrowToNamespaces(rules: readonly unknown[]): readonly object[] {
  return rules.map(fieldsOf).flatMap(rule => {
    const isNamespaced = rule.scope !== 'Cluster' && !stringsOf(rule.resources).every(isNamespacePattern)
    const resources = getNamespaceResources(rule)
    return [
      ...(isNamespaced ? [{ ...rule, scope: 'Namespaced' }] : []),
      ...(resources.length > 0 ? [{ ...rule, apiGroups: [''], resources, scope: 'Cluster' }] : []),
    ]
  })
}
