import type { FuzzKind } from './kinds.ts'
import type { Random } from './random.ts'

type Fields = Readonly<Record<string, unknown>>

/** The operations and kinds that generated rules should usually match. */
export interface RuleTarget {
  readonly operations: readonly string[]
  readonly kinds: readonly FuzzKind[]
}

const resourcesByGroup: readonly (readonly [string, readonly string[]])[] = [
  ['', ['configmaps', 'pods', 'services', 'namespaces', '*', 'pods/*', '*/status', '*/*', 'pods/status']],
  ['apps', ['deployments', 'deployments/scale', 'deployments/*', '*', '*/scale', '*/*', 'daemonsets']],
  ['autoscaling', ['horizontalpodautoscalers', '*']],
  ['fuzz.example.com', ['widgets', 'widgets/status', 'widgets/*', '*', '*/*']],
  ['rbac.authorization.k8s.io', ['clusterroles', '*']],
]

function resourcePatterns({ group, resource, subresources }: FuzzKind): readonly [string, readonly string[]] {
  // The resource is repeated so that it is picked more often.
  const basePatterns = [resource, resource, resource, '*', '*/*', `${resource}/*`]
  return [
    group,
    [
      ...basePatterns,
      ...subresources.flatMap(subresource => [`${resource}/${subresource}`, `*/${subresource}`]),
    ],
  ]
}

/** Generates a rule, biased toward the target kinds. */
function generateRule(random: Random, { operations, kinds }: RuleTarget): Fields {
  const [group, resources] = random.chance(0.75)
    ? resourcePatterns(random.pick(kinds))
    : random.pick(resourcesByGroup)
  const anyGroup = random.chance(0.12)
  const scope = random.pick(['', '', '*', 'Namespaced', 'Namespaced', 'Cluster'])
  return {
    apiGroups: anyGroup
      ? ['*']
      : [group, ...(random.chance(0.15) ? ['apps'].filter(other => other !== group) : [])],
    apiVersions: random.chance(0.3) ? ['*'] : [pickVersion(random, group)],
    operations: random.chance(0.3) ? ['*'] : [...random.sample(operations)],
    resources: collapseWildcard(
      random.sample(anyGroup ? ['configmaps', 'deployments', '*', '*/*'] : resources, 2),
    ),
    ...(scope === '' ? {} : { scope }),
  }
}

const pickVersion = (random: Random, group: string): string =>
  group === 'autoscaling' || group === 'fuzz.example.com'
    ? random.pick(['v1', 'v2'])
    : random.chance(0.95)
      ? 'v1'
      : 'v1beta1'

/** The API server rejects a wildcard combined with resources that it covers. */
function collapseWildcard(resources: readonly string[]): readonly string[] {
  const wildcard = resources.find(resource => resource.includes('*'))
  return wildcard === undefined ? resources : [wildcard]
}

export const generateRules = (random: Random, max: number, target: RuleTarget): readonly Fields[] =>
  random.times(1 + random.int(max), () => generateRule(random, target))

/** Like `generateRules`, but sometimes adds `resourceNames`. */
export const generateNamedRules = (random: Random, max: number, target: RuleTarget): readonly Fields[] =>
  generateRules(random, max, target).map(rule => ({
    ...rule,
    ...random.maybe(0.15, () => ({ resourceNames: [...random.sample(['stored', 'new-a', 'new-b', 'a'])] })),
  }))

function generateRequirement(random: Random): Fields {
  const [key, values] = random.pick([
    ['env', ['prod', 'test']],
    ['tier', ['web', 'db', '']],
    ['absent', ['x']],
  ] as const)
  const operator = random.pick(['In', 'NotIn', 'Exists', 'DoesNotExist'])
  return { key, operator, ...(operator.endsWith('In') ? { values: [...random.sample<string>(values)] } : {}) }
}

/** Selects the objects of one cell (a fuzz scenario). Adds extra requirements with the given probability. */
export function generateCellSelector(random: Random, cell: string, probability: number): Fields {
  return {
    matchLabels: { 'fuzz-cell': cell },
    ...random.maybe(probability, () => ({
      matchExpressions: random.times(1 + random.int(2), () => generateRequirement(random)),
    })),
  }
}

/** Generates a selector that is not tied to a cell. */
export const generateSelector = (random: Random): Fields =>
  random.chance(0.8)
    ? { matchExpressions: [generateRequirement(random)] }
    : { matchLabels: { tier: random.pick(['web', 'db']) } }

/**
 * Confines rules to a cell. Cluster-scoped objects match every namespace selector, so they need an object
 * selector too.
 */
export function confineToCell(random: Random, cell: string, rules: readonly Fields[]): Fields {
  const isNamespaced = rules.every(({ scope }) => scope === 'Namespaced')
  return {
    namespaceSelector: generateCellSelector(random, cell, 0.2),
    ...(isNamespaced
      ? random.maybe(0.25, () => ({ objectSelector: generateSelector(random) }))
      : { objectSelector: generateCellSelector(random, cell, 0.15) }),
    ...random.maybe(0.5, () => ({ matchPolicy: random.pick(['Exact', 'Equivalent']) })),
  }
}
