import { getOrCreate } from '#shared/async/index.ts'
import { at, type Fields, type KubeObject, listAt, textAt } from '#shared/kube/index.ts'
import { type RoleRule, readRoleRules } from '#shared/rbac/roleRule.ts'
import { pluralize } from '#shared/text/index.ts'
import { toSet } from './part.ts'

const defaultsLabel = 'kubernetes.io/bootstrapping'
/** A rule with more combinations of group, resource and name than this is compared as it is written. */
const maxExpandedRules = 1000

/** The controller fills in the rules of an aggregated role from other roles, which are compared themselves. */
export function normalizeRole(role: KubeObject): Fields {
  if (!role.aggregationRule) return { rules: expandRules(readRoleRules(role.rules)) }
  return {
    aggregationRule: { clusterRoleSelectors: toSet(listAt(role, 'aggregationRule', 'clusterRoleSelectors')) },
  }
}

/** Returns one rule for each resource, so that the way in which rules are grouped does not matter. */
function expandRules(rules: readonly RoleRule[]): readonly Fields[] {
  const verbsByTarget = new Map<string, { target: Fields; verbs: Set<string> }>()
  for (const rule of rules)
    for (const target of listTargets(rule)) {
      const { verbs } = getOrCreate(verbsByTarget, JSON.stringify(target), () => ({
        target,
        verbs: new Set<string>(),
      }))
      for (const verb of rule.verbs) verbs.add(verb)
    }
  return [...verbsByTarget]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([, { target, verbs }]) => ({ ...target, verbs: verbs.has('*') ? ['*'] : [...verbs].sort() }))
}

function listTargets({ apiGroups, resources, resourceNames, nonResourceURLs }: RoleRule): readonly Fields[] {
  if (apiGroups.length * resources.length * Math.max(1, resourceNames.length) > maxExpandedRules)
    return [{ apiGroups: toSet(apiGroups), resources: toSet(resources), resourceNames: toSet(resourceNames) }]
  const names = resourceNames.length === 0 ? [{}] : resourceNames.map(name => ({ resourceNames: [name] }))
  return [
    ...nonResourceURLs.map(url => ({ nonResourceURLs: [url] })),
    ...apiGroups.flatMap(group =>
      resources.flatMap(resource =>
        names.map(name => ({ apiGroups: [group], resources: [resource], ...name })),
      ),
    ),
  ]
}

export function normalizeRoleBinding(binding: KubeObject): Fields {
  const subjects = listAt(binding, 'subjects').map(subject => ({
    kind: textAt(subject, 'kind'),
    name: textAt(subject, 'name'),
    ...(textAt(subject, 'kind') === 'ServiceAccount' && {
      namespace: textAt(subject, 'namespace') || textAt(binding, 'metadata', 'namespace'),
    }),
  }))
  // Only a RoleBinding can refer to either kind.
  const kind = binding.kind === 'RoleBinding' && { kind: textAt(binding, 'roleRef', 'kind') }
  return { roleRef: { ...kind, name: textAt(binding, 'roleRef', 'name') }, subjects: toSet(subjects) }
}

/**
 * Whether the API server created the object and nothing has edited its permissions. An edit moves the field to
 * another field manager than the one that set the labels. Null if there are no managedFields to check.
 */
export function isUneditedDefault(object: KubeObject): boolean | null {
  const { name, labels } = object.metadata
  if (at(labels, defaultsLabel) !== 'rbac-defaults') return false
  if (!/^(system:.+|cluster-admin|admin|edit|view)$/.test(name)) return false
  if (object.roleRef && textAt(object, 'roleRef', 'name') !== name) return false
  const managers = listAt(object, 'metadata', 'managedFields').map(entry => at(entry, 'fieldsV1'))
  if (managers.length === 0) return null
  const field = object.roleRef ? 'subjects' : object.aggregationRule ? 'aggregationRule' : 'rules'
  const [creator, ...others] = managers.filter(fields => at(fields, 'f:metadata', 'f:labels'))
  const owners = managers.filter(fields => at(fields, `f:${field}`))
  // A default role always has rules, but the default binding system:node has no subjects.
  return (
    others.length === 0 &&
    (owners.length > 0 ? owners.every(owner => owner === creator) : name === 'system:node')
  )
}

/** Describes permissions and subjects. Returns both objects without them, for describing the other fields. */
export function describeRbac(
  reference: Fields,
  object: Fields,
): { phrases: readonly string[]; rest: readonly [Fields, Fields] } {
  const listChanged = (
    list: (content: Fields) => readonly string[],
    added: string,
    noun: string,
  ): readonly string[] => {
    const [expected, actual] = [new Set(list(reference)), new Set(list(object))]
    const format = (prefix: string, items: readonly string[]): readonly string[] =>
      items.length === 0
        ? []
        : [`${prefix} ${items.length > 2 ? pluralize(items.length, noun) : items.join(' and ')}`]
    return [
      ...format(
        added,
        [...actual].filter(item => !expected.has(item)),
      ),
      ...format(
        'lacks',
        [...expected].filter(item => !actual.has(item)),
      ),
    ]
  }
  const toRest = (content: Fields): Fields => ({
    role: at(content, 'roleRef', 'name'),
    'roleRef.kind': at(content, 'roleRef', 'kind'),
    aggregationRule: content.aggregationRule,
  })
  return {
    phrases: [
      ...listChanged(listPermissions, 'also allows', 'permission'),
      ...listChanged(listSubjects, 'also binds', 'subject'),
    ],
    rest: [toRest(reference), toRest(object)],
  }
}

function listPermissions({ rules }: Fields): readonly string[] {
  return readRoleRules(rules).flatMap(({ verbs, apiGroups, resources, resourceNames, nonResourceURLs }) => {
    const resource = [resources.join(), apiGroups.join()].filter(Boolean).join('.')
    const target = [resource, ...resourceNames, ...nonResourceURLs].filter(Boolean).join('/')
    return verbs.map(verb => `${verb} ${target}`)
  })
}

export function listSubjects(binding: Fields): readonly string[] {
  return listAt(binding, 'subjects').map(
    subject =>
      `${textAt(subject, 'kind')} ${[textAt(subject, 'namespace'), textAt(subject, 'name')].filter(Boolean).join('/')}`,
  )
}
