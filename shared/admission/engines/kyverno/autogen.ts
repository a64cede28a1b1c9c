/** Kyverno extends Pod rules to Pod controllers. Source: kyverno, pkg/autogen/v1 and pkg/cel/autogen. */
import {
  at,
  type Fields,
  fieldsOf,
  isMapping,
  isSet,
  type KubeObject,
  listAt,
  listOf,
  mapStrings,
  stringsOf,
  textAt,
} from '#shared/kube/index.ts'
import { getFilters, kindsOf, parseKind } from './match.ts'

export interface AutogenTarget {
  readonly group: string
  readonly kind: string
  readonly resource: string
}

const controller = (group: string, kind: string): AutogenTarget => ({
  group,
  kind,
  resource: `${kind.toLowerCase()}s`,
})

const controllers: readonly AutogenTarget[] = [
  ...['DaemonSet', 'Deployment', 'ReplicaSet', 'StatefulSet'].map(kind => controller('apps', kind)),
  ...['Job', 'CronJob'].map(kind => controller('batch', kind)),
]
const legacyControllers = [...controllers, controller('', 'ReplicationController')]

const getTemplatePath = ({ kind }: AutogenTarget): string =>
  kind === 'CronJob' ? 'spec.jobTemplate.spec.template' : 'spec.template'

const hasPod = (kinds: readonly string[]): boolean => kinds.some(kind => parseKind(kind).kind === 'Pod')

/** Only a bare kind starts autogen: `v1/Pod` and `Pod/exec` do not. */
const namesPodOrController = (rule: unknown): boolean =>
  [at(rule, 'match'), at(rule, 'exclude')]
    .flatMap(kindsOf)
    .some(name => name === 'Pod' || legacyControllers.some(({ kind }) => kind === name))

function preventsAutogen(rule: unknown): boolean {
  const mutations = [at(rule, 'mutate'), ...listAt(rule, 'mutate', 'foreach')]
  if (isSet(rule, 'generate') || mutations.some(item => textAt(item, 'patchesJson6902') !== '')) return true
  return [at(rule, 'match'), at(rule, 'exclude')].flatMap(getFilters).some(({ resources }) => {
    const { name, names, selector, annotations, kinds } = fieldsOf(resources)
    return (
      Boolean(name || selector || annotations) ||
      listOf(names).length > 0 ||
      (listOf(kinds).length > 1 && hasPod(stringsOf(kinds)))
    )
  })
}

/** The controllers that a legacy rule is extended to. One unsuitable rule turns autogen off for the whole policy. */
export function getLegacyAutogenTargets(policy: KubeObject, rule: Fields): readonly AutogenTarget[] {
  const excludedKinds = kindsOf(rule.exclude)
  if (!hasPod(kindsOf(rule.match)) || (excludedKinds.length > 0 && !hasPod(excludedKinds))) return []
  if (textAt(rule, 'name').startsWith('autogen-') || listAt(policy, 'spec', 'rules').some(preventsAutogen))
    return []
  if (!listAt(policy, 'spec', 'rules').some(namesPodOrController)) return []
  const controllerNames = at(policy, 'metadata', 'annotations', 'pod-policies.kyverno.io/autogen-controllers')
  if (typeof controllerNames !== 'string') return legacyControllers
  return legacyControllers.filter(({ kind }) => controllerNames.split(',').includes(kind))
}

export function rewriteLegacyRule(rule: Fields, target: AutogenTarget): Fields {
  const retarget = (block: unknown): unknown => {
    if (!isMapping(block)) return block
    const key = ['any', 'all'].find(name => listAt(block, name).length > 0)
    if (key !== undefined) return { [key]: listAt(block, key).map(retarget) }
    const resources = fieldsOf(block.resources)
    if (!hasPod(stringsOf(resources.kinds))) return block
    return { ...block, resources: { ...resources, kinds: [`${target.group}/v1/${target.kind}`] } }
  }
  const path = getTemplatePath(target)
  const references = isSet(rule, 'validate', 'cel')
    ? /(object|oldObject)\.(spec|metadata)/g
    : /(request\.(?:object|oldObject))\.(spec|metadata)/g
  const rewritten = fieldsOf(mapStrings(rule, text => text.replace(references, `$1.${path}.$2`)))
  const nest = (pattern: unknown): unknown =>
    path.split('.').reduceRight((inner, key) => ({ [key]: inner }), pattern)
  const { pattern, anyPattern } = fieldsOf(rewritten.validate)
  const validate = {
    ...fieldsOf(rewritten.validate),
    ...(isMapping(pattern) && { pattern: nest(pattern) }),
    ...(Array.isArray(anyPattern) && { anyPattern: anyPattern.map(nest) }),
  }
  const name = `autogen-${target.kind === 'CronJob' ? 'cronjob-' : ''}${textAt(rule, 'name')}`.slice(0, 63)
  return { ...rewritten, name, validate, match: retarget(rule.match), exclude: retarget(rule.exclude) }
}

/** The controllers that a CEL policy is extended to. Custom controllers have an empty `kind`. */
export function getCelAutogenTargets(spec: Fields): readonly AutogenTarget[] {
  const match = fieldsOf(spec.matchConstraints)
  const [rule, ...otherRules] = listOf(match.resourceRules)
  const isOnly = (key: string, value: string): boolean =>
    listAt(rule, key).length === 1 && listAt(rule, key)[0] === value
  const restrictions = [
    otherRules,
    listOf(match.excludeResourceRules),
    listAt(rule, 'resourceNames'),
    listAt(match, 'objectSelector', 'matchExpressions'),
    Object.keys(fieldsOf(at(match, 'objectSelector', 'matchLabels'))),
  ]
  if (
    restrictions.some(list => list.length > 0) ||
    !isOnly('apiGroups', '') ||
    !isOnly('apiVersions', 'v1') ||
    !isOnly('resources', 'pods')
  )
    return []
  const controllerNames = at(spec, 'autogen', 'podControllers', 'controllers')
  if (!Array.isArray(controllerNames)) return controllers
  return stringsOf(controllerNames).map(name => {
    const [resource = '', , ...group] = name.split('.')
    return (
      controllers.find(item => item.resource === name) ?? {
        group: group.join('.') || '*',
        kind: '',
        resource,
      }
    )
  })
}

/** Before 1.19, Kyverno also moves `metadata.namespace` into the Pod template. */
export function rewriteValidatingSpec(spec: Fields, target: AutogenTarget, minor: number): Fields {
  const pattern =
    minor < 19
      ? /(object|oldObject)\.(spec|metadata)/g
      : /(object|oldObject)\.(spec|metadata)(?!\.namespace\b)/g
  return fieldsOf(mapStrings(spec, text => text.replace(pattern, `$1.${getTemplatePath(target)}.$2`)))
}

/** Kyverno rewrites only match conditions and apply configurations, not variables or JSON patches. */
export function rewriteMutatingSpec(spec: Fields, target: AutogenTarget): Fields {
  const path = getTemplatePath(target)
  const rewrite = (text: string): string =>
    text.replace(
      /\b(object|oldObject|Object)\.(spec|metadata\.labels|metadata\.annotations)/g,
      `$1.${path}.$2`,
    )
  const mutations = listOf(spec.mutations).map(mutation => ({
    ...fieldsOf(mutation),
    applyConfiguration: {
      expression: nestInPodTemplate(rewrite(textAt(mutation, 'applyConfiguration', 'expression')), path),
    },
  }))
  return { ...spec, mutations, matchConditions: mapStrings(spec.matchConditions, rewrite) }
}

/** Moves the fields of a leading `Object{…}` into the Pod template. */
function nestInPodTemplate(expression: string, path: string): string {
  const start = /^\s*Object\s*\{/.exec(expression)?.[0].length
  if (start === undefined) return expression
  const keys = path.split('.')
  const opening = keys.map((key, index) => `${key}: Object.${keys.slice(0, index + 1).join('.')}{`).join('')
  let depth = 1
  for (let end = start; end < expression.length; end += 1) {
    if (expression[end] === '{') depth += 1
    if (expression[end] === '}') depth -= 1
    if (depth === 0)
      return `Object{${opening}${expression.slice(start, end)}${'}'.repeat(keys.length)}${expression.slice(end)}`
  }
  return expression
}
