/** `kyverno-test.yaml`. Source: kyverno, cmd/cli/kubectl-kyverno. */

import { evaluateEngines, readEngines } from '#shared/admission/engines/engine.ts'
import type { EnginePolicy, EngineResult, EngineState } from '#shared/admission/engines/model.ts'
import { operations } from '#shared/admission/model/rules.ts'
import type { Operation } from '#shared/apiserver/request/types.ts'
import {
  at,
  type Fields,
  fieldsOf,
  identityOf,
  isMapping,
  type KubeObject,
  listAt,
  stringsOf,
  textAt,
} from '#shared/kube/index.ts'
import {
  type CaseResult,
  engineValidations,
  failed,
  failedValidations,
  firstDifference,
  type Node,
  passed,
  type Suite,
  type SuiteSource,
  type TestCase,
  undetermined,
} from './suite.ts'
import { inNamespace, testRequest, testWorld } from './world.ts'

/** The fields that Gatehouse reads. */
const testKeys = [
  'policies',
  'resources',
  'results',
  'checks',
  'values',
  'variables',
  'context',
  'userinfo',
  'exceptions',
  'paramResources',
  'crds',
]
const resultKeys = [
  'policy',
  'rule',
  'result',
  'status',
  'operation',
  'kind',
  'resources',
  'resource',
  'patchedResources',
  'patchedResource',
]

interface Setup {
  readonly source: SuiteSource
  readonly state: EngineState
  readonly policies: readonly KubeObject[]
  readonly resources: readonly KubeObject[]
  readonly values: Fields
  evaluate(resource: KubeObject, operation: Operation): readonly EngineResult[]
}

function readSetup(root: Node, source: SuiteSource): Setup {
  const loadAll = (key: string): readonly KubeObject[] =>
    root
      .get(key)
      .items()
      .flatMap(file => file.load(source))
  const loadOne = (key: string): Fields => {
    const file = root.get(key)
    return file.text() === '' ? {} : (source.load(file.text(), file.path)[0] ?? {})
  }
  root.get('policies').required()
  const policies = loadAll('policies')
  const values = root.get('values').isSet ? fieldsOf(root.get('values').value) : loadOne('variables')
  const [context, userInfo] = [loadOne('context'), loadOne('userinfo')]
  const namespaces = [
    ...listAt(values, 'namespaceSelector'),
    ...listAt(values, 'namespaces').map(each => at(each, 'metadata')),
  ].map(metadata => root.get('variables').asObject({ apiVersion: 'v1', kind: 'Namespace', metadata }))
  const stored = [
    ...policies,
    ...['exceptions', 'paramResources', 'crds'].flatMap(loadAll),
    ...listAt(context, 'spec', 'resources').map(each => root.get('context').asObject(each)),
    ...namespaces,
  ]
  const written = loadAll('resources')
  const isClusterScoped = ({ kind }: KubeObject): boolean =>
    source.builtIns.resources.some(each => each.kind === kind && !each.namespaced)
  const resources = written.map(object => (isClusterScoped(object) ? object : inNamespace(object)))
  const world = testWorld(
    source,
    [...stored, ...resources.filter(({ kind }) => kind === 'Namespace')],
    resources,
  )
  const state = readEngines(world, true)
  const user = {
    username: textAt(userInfo, 'userInfo', 'username'),
    groups: stringsOf(at(userInfo, 'userInfo', 'groups')),
  }
  const options = {
    point: 'test',
    images: new Map(listAt(context, 'spec', 'images').map(each => [textAt(each, 'image'), imageData(each)])),
    roles: { roles: stringsOf(userInfo.roles), clusterRoles: stringsOf(userInfo.clusterRoles) },
  } as const
  const evaluate = (resource: KubeObject, operation: Operation): readonly EngineResult[] => {
    const request = testRequest(world, resource, { operation, user })
    const mutations = evaluateEngines(state, request, world, {
      ...options,
      select: (_, { rule }) => rule.type === 'mutate',
    })
    const object = mutations.findLast(each => each.object !== undefined)?.object ?? request.object
    const others = evaluateEngines(state, { ...request, object }, world, {
      ...options,
      select: (_, { rule }) => rule.type !== 'mutate',
    })
    const isOpen = mutations.some(({ outcome }) => outcome === 'notEvaluated')
    const reason = 'A mutation that Gatehouse does not evaluate may change the resource first.'
    return [
      ...mutations,
      ...others.map(each => (isOpen ? { ...each, outcome: 'notEvaluated' as const, reason } : each)),
    ]
  }
  return { source, state, policies, resources, values, evaluate }
}

const imageData = (image: unknown): Fields => ({ manifest: {}, config: {}, ...fieldsOf(image) })

export function readKyvernoTest(root: Node, source: SuiteSource): Suite {
  const setup = readSetup(root.rejectTypos(...testKeys), source)
  const results = root.get('results')
  const entries = root.get('checks').items().length > 0 ? results.items() : results.requiredItems()
  const cases = entries.flatMap(entry => readResult(entry.rejectTypos(...resultKeys), setup))
  const checks = root
    .get('checks')
    .items()
    .map(({ path }, index) => ({
      name: `checks[${index}]`,
      path,
      run: () => undetermined('Gatehouse does not evaluate assertion trees.'),
    }))
  return { cases: [...cases, ...checks], validations: engineValidations(setup.state) }
}

interface Expectation {
  readonly policy: string
  readonly rule: string
  readonly result: 'pass' | 'fail' | 'warn' | 'skip' | 'error'
  readonly operation: Operation | undefined
  readonly patched: readonly KubeObject[] | null
}

function readResult(entry: Node, setup: Setup): readonly TestCase[] {
  const patchedFile = [entry.get('patchedResources'), entry.get('patchedResource')].find(
    file => file.text() !== '',
  )
  const expectation: Expectation = {
    policy: entry.get('policy').required().text(),
    rule: entry.get('rule').text(),
    result: entry
      .get(entry.get('status').isSet ? 'status' : 'result')
      .choice(['pass', 'fail', 'warn', 'skip', 'error']),
    operation: entry.get('operation').isSet ? entry.get('operation').choice(operations) : undefined,
    patched: patchedFile?.load(setup.source) ?? null,
  }
  const kind = entry.get('kind').text().split('/').at(-1) ?? ''
  const ofKind = setup.resources.filter(each => kind === '' || each.kind === kind)
  const named = [...entry.get('resources').items(), entry.get('resource')].filter(({ isSet }) => isSet)
  const targets =
    named.length > 0
      ? named.map(node => ({ name: node.text(), path: node.path }))
      : ofKind.map(each => ({ name: identityOf(each).name, path: entry.path }))
  if (targets.length === 0) throw entry.error(`selects no resources`)
  return targets.map(({ name, path }) => ({
    name: `${[expectation.policy, expectation.rule].filter(Boolean).join('/')} ${kind}/${name}`,
    path,
    run: () => {
      const found = ofKind.filter(each => [identityOf(each).name, qualifiedName(each)].includes(name))
      // Like Kyverno, use the first of several resources with the same name.
      const results = [...Map.groupBy(found, each => `${each.kind}/${qualifiedName(each)}`).values()].flatMap(
        ([first]) => (first === undefined ? [] : [check(expectation, first, setup)]),
      )
      const worst = ['failed', 'undetermined', 'passed'].flatMap(outcome =>
        results.filter(each => each.outcome === outcome),
      )[0]
      return worst ?? failed(`The resource files contain no ${kind || 'resource'} ${name}.`)
    },
  }))
}

const qualifiedName = (object: KubeObject): string =>
  `${identityOf(object).namespace}/${identityOf(object).name}`

function operationOf({ values }: Setup, policy: EnginePolicy, resource: KubeObject): Operation {
  const named = (list: readonly unknown[], name: string): unknown =>
    list.find(each => textAt(each, 'name') === name)
  // Only legacy policy kinds support per-resource values.
  const resources = policy.isDeprecated
    ? listAt(named(listAt(values, 'policies'), policy.ref.name), 'resources')
    : []
  const chosen =
    at(named(resources, identityOf(resource).name), 'values', 'request.operation') ??
    at(values, 'globalValues', 'request.operation')
  return operations.find(each => each === chosen) ?? 'CREATE'
}

function check(expected: Expectation, resource: KubeObject, setup: Setup): CaseResult {
  const isNamed = (namespace: string, name: string): boolean =>
    [name, `${namespace || 'default'}/${name}`].includes(expected.policy)
  const policy = setup.state.policies.find(({ ref }) => isNamed(ref.namespace, ref.name))
  if (policy === undefined) {
    const other = setup.policies.find(each => isNamed(identityOf(each).namespace, identityOf(each).name))
    return other === undefined
      ? failed(`The policy files contain no policy ${expected.policy}.`)
      : undetermined(`Gatehouse does not run a ${other.kind} from a Kyverno test. Use a PolicyTest.`)
  }
  const ruleNames = [expected.rule, expected.rule.replace(/^autogen-(cronjob-)?/, '')]
  const results = setup
    .evaluate(resource, expected.operation ?? operationOf(setup, policy, resource))
    .filter(
      ({ policy: own, check: { rule } }) =>
        own === policy && (rule.name === '' || expected.rule === '' || ruleNames.includes(rule.name)),
    )
  const [first] = results
  if (first === undefined) return failed(`Policy ${expected.policy} has no rule ${expected.rule}.`)
  const matched = results.filter(({ outcome }) => outcome !== 'notMatched')
  if (matched.length === 0)
    return expected.result === 'skip'
      ? passed
      : failed(`Expected ${expected.result}, but the rule does not match: ${first.reason}`)
  const verdicts = matched.map(result => compare(expected, result, resource))
  const verdict =
    verdicts.find(({ outcome }) => outcome === 'failed') ??
    verdicts.find(({ outcome }) => outcome !== 'passed') ??
    passed
  return { ...verdict, failed: failedValidations(matched) }
}

function compare(expected: Expectation, result: EngineResult, resource: KubeObject): CaseResult {
  if (result.outcome === 'notEvaluated') return undetermined(result.reason)
  const isUnscored =
    textAt(result.policy.object, 'metadata', 'annotations', 'policies.kyverno.io/scored') === 'false'
  const isExpected =
    result.outcome === expected.result ||
    (isUnscored && result.outcome === 'fail' && expected.result === 'warn')
  if (!isExpected) return failed(`Expected ${expected.result}, but got ${result.outcome}: ${result.reason}`)
  if (expected.patched === null || result.check.rule.type !== 'mutate') return passed
  const { name } = identityOf(resource)
  const candidates = expected.patched.filter(
    each => each.kind === resource.kind && identityOf(each).name === name,
  )
  const actual = withoutEmpty(inNamespace((result.object ?? resource) as KubeObject))
  const differences = candidates
    .map(each => withoutEmpty(inNamespace(each)))
    .map(each => firstDifference(each, actual) ?? firstDifference(actual, each))
  if (differences.length === 0) return failed(`patchedResources contains no ${resource.kind} ${name}.`)
  return differences.includes(null) ? passed : failed(`The patched resource differs at ${differences[0]}.`)
}

/** Kyverno ignores null and empty fields when it compares resources. */
function withoutEmpty(value: unknown): unknown {
  if (Array.isArray(value)) {
    const items = value.map(withoutEmpty).filter(each => each !== null)
    return items.length === 0 ? null : items
  }
  if (!isMapping(value)) return value ?? null
  const entries = Object.entries(value)
    .map(([key, each]) => [key, withoutEmpty(each)])
    .filter(([, each]) => each !== null)
  return entries.length === 0 ? null : Object.fromEntries(entries)
}
