import type { Dice } from './dice.ts'
import type { FuzzKind } from './kinds.ts'

type Fields = Readonly<Record<string, unknown>>

/** The operations and kinds that generated rules should usually match. */
export interface Aim {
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

function aimed({ group, resource, parts }: FuzzKind): readonly [string, readonly string[]] {
  const main = [resource, resource, resource, '*', '*/*', `${resource}/*`]
  return [group, [...main, ...parts.flatMap(part => [`${resource}/${part}`, `*/${part}`])]]
}

/** Generates a rule, biased toward the target kinds. */
function ruleOf(dice: Dice, { operations, kinds }: Aim): Fields {
  const [group, resources] = dice.chance(0.75) ? aimed(dice.pick(kinds)) : dice.pick(resourcesByGroup)
  const anyGroup = dice.chance(0.12)
  const scope = dice.pick(['', '', '*', 'Namespaced', 'Namespaced', 'Cluster'])
  return {
    apiGroups: anyGroup
      ? ['*']
      : [group, ...(dice.chance(0.15) ? ['apps'].filter(other => other !== group) : [])],
    apiVersions: dice.chance(0.3) ? ['*'] : [versionOf(dice, group)],
    operations: dice.chance(0.3) ? ['*'] : [...dice.some(operations)],
    resources: usable(dice.some(anyGroup ? ['configmaps', 'deployments', '*', '*/*'] : resources, 2)),
    ...(scope === '' ? {} : { scope }),
  }
}

const versionOf = (dice: Dice, group: string): string =>
  group === 'autoscaling' || group === 'fuzz.example.com'
    ? dice.pick(['v1', 'v2'])
    : dice.chance(0.95)
      ? 'v1'
      : 'v1beta1'

/** The API server rejects a wildcard combined with resources that it covers. */
function usable(resources: readonly string[]): readonly string[] {
  const wildcard = resources.find(each => each.includes('*'))
  return wildcard === undefined ? resources : [wildcard]
}

export const rulesOf = (dice: Dice, most: number, aim: Aim): readonly Fields[] =>
  dice.times(1 + dice.below(most), () => ruleOf(dice, aim))

/** Like `generateRules`, but sometimes adds `resourceNames`. */
export const namedRulesOf = (dice: Dice, most: number, aim: Aim): readonly Fields[] =>
  rulesOf(dice, most, aim).map(rule => ({
    ...rule,
    ...dice.perhaps(0.15, () => ({ resourceNames: [...dice.some(['stored', 'new-a', 'new-b', 'a'])] })),
  }))

function requirement(dice: Dice): Fields {
  const [key, values] = dice.pick([
    ['env', ['prod', 'test']],
    ['tier', ['web', 'db', '']],
    ['absent', ['x']],
  ] as const)
  const operator = dice.pick(['In', 'NotIn', 'Exists', 'DoesNotExist'])
  return { key, operator, ...(operator.endsWith('In') ? { values: [...dice.some<string>(values)] } : {}) }
}

/** Selects the cell's label, with extra requirements at the given probability. */
export function selectorOf(dice: Dice, cell: string, probability: number): Fields {
  return {
    matchLabels: { 'fuzz-cell': cell },
    ...dice.perhaps(probability, () => ({
      matchExpressions: dice.times(1 + dice.below(2), () => requirement(dice)),
    })),
  }
}

/** Generates a selector that is not tied to a cell. */
export const freeSelectorOf = (dice: Dice): Fields =>
  dice.chance(0.8)
    ? { matchExpressions: [requirement(dice)] }
    : { matchLabels: { tier: dice.pick(['web', 'db']) } }

/**
 * Confines rules to a cell. Cluster-scoped objects match every namespace selector, so they need an object
 * selector too.
 */
export function narrowed(dice: Dice, cell: string, rules: readonly Fields[]): Fields {
  const isNamespaced = rules.every(({ scope }) => scope === 'Namespaced')
  return {
    namespaceSelector: selectorOf(dice, cell, 0.2),
    ...(isNamespaced
      ? dice.perhaps(0.25, () => ({ objectSelector: freeSelectorOf(dice) }))
      : { objectSelector: selectorOf(dice, cell, 0.15) }),
    ...dice.perhaps(0.5, () => ({ matchPolicy: dice.pick(['Exact', 'Equivalent']) })),
  }
}
