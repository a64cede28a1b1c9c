/** Reads Kyverno CLI test files (`kyverno-test.yaml`). Source: kyverno, cmd/cli/kubectl-kyverno. */

import { evaluateEngines, readEngines } from '#shared/admission/engines/engine.ts'
import type { EnginePolicy, EngineResult, EngineState } from '#shared/admission/engines/model.ts'
import { allOperations } from '#shared/admission/model/rules.ts'
import type { Operation } from '#shared/apiserver/request/types.ts'
import {
  at,
  type Fields,
  fieldsOf,
  identityOf,
  isMapping,
  type KubeObject,
  listAt,
  listOf,
  stringsOf,
  textAt,
} from '#shared/kube/index.ts'
import {
  type CaseResult,
  failed,
  findFirstDifference,
  getEngineValidations,
  getFailedValidations,
  passed,
  type Suite,
  type SuiteNode,
  type SuiteSource,
  type TestCase,
  undetermined,
} from './suite.ts'
import { createTestCluster, createTestRequest, withDefaultNamespace } from './testCluster.ts'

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

interface SuiteContext {
  readonly source: SuiteSource
  readonly state: EngineState
  readonly policies: readonly KubeObject[]
  readonly resources: readonly KubeObject[]
  readonly values: Fields
  evaluate(resource: KubeObject, operation: Operation): readonly EngineResult[]
}

function readSuiteContext(root: SuiteNode, source: SuiteSource): SuiteContext {
  const loadAll = (key: string): readonly KubeObject[] => root.itemsAt(key).flatMap(file => file.load(source))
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
    ...listAt(values, 'namespaces').map(item => at(item, 'metadata')),
  ].map(metadata => root.get('variables').asObject({ apiVersion: 'v1', kind: 'Namespace', metadata }))
  const clusterObjects = [
    ...policies,
    ...['exceptions', 'paramResources', 'crds'].flatMap(loadAll),
    ...listAt(context, 'spec', 'resources').map(item => root.get('context').asObject(item)),
    ...namespaces,
  ]
  const loadedResources = loadAll('resources')
  const isClusterScoped = ({ kind }: KubeObject): boolean =>
    source.builtIns.resources.some(item => item.kind === kind && !item.namespaced)
  const resources = loadedResources.map(object =>
    isClusterScoped(object) ? object : withDefaultNamespace(object),
  )
  const cluster = createTestCluster(
    source,
    [...clusterObjects, ...resources.filter(({ kind }) => kind === 'Namespace')],
    resources,
  )
  const state = readEngines(cluster, true)
  const user = {
    username: textAt(userInfo, 'userInfo', 'username'),
    groups: stringsOf(at(userInfo, 'userInfo', 'groups')),
  }
  const sharedOptions = {
    enforcementPoint: 'test',
    images: new Map(
      listAt(context, 'spec', 'images').map(item => [textAt(item, 'image'), withImageDefaults(item)]),
    ),
    roles: { roles: stringsOf(userInfo.roles), clusterRoles: stringsOf(userInfo.clusterRoles) },
  } as const
  const evaluate = (resource: KubeObject, operation: Operation): readonly EngineResult[] => {
    const request = createTestRequest(cluster, resource, { operation, user })
    const options = {
      ...sharedOptions,
      values: (policy: string, rule: string) => ({
        ...getValues(values, policy, resource, rule),
        'request.operation': operation,
      }),
    }
    const mutations = evaluateEngines(state, request, cluster, {
      ...options,
      select: (_, { rule }) => rule.type === 'mutate',
    })
    const object = mutations.findLast(item => item.object !== undefined)?.object ?? request.object
    const otherResults = evaluateEngines(state, { ...request, object }, cluster, {
      ...options,
      select: (_, { rule }) => rule.type !== 'mutate',
    })
    const hasUnevaluatedMutation = mutations.some(({ outcome }) => outcome === 'notEvaluated')
    const reason = 'A mutation that Gatehouse does not evaluate may change the resource first.'
    return [
      ...mutations,
      ...otherResults.map(item =>
        hasUnevaluatedMutation ? { ...item, outcome: 'notEvaluated' as const, reason } : item,
      ),
    ]
  }
  return { source, state, policies, resources, values, evaluate }
}

const withImageDefaults = (image: unknown): Fields => ({ manifest: {}, config: {}, ...fieldsOf(image) })

export function readKyvernoTest(root: SuiteNode, source: SuiteSource): Suite {
  const suite = readSuiteContext(root.rejectTypos(...testKeys), source)
  const results = root.get('results')
  const entries = root.itemsAt('checks').length > 0 ? results.items() : results.requiredItems()
  const cases = entries.flatMap(entry => readTestCases(entry.rejectTypos(...resultKeys), suite))
  const checks = root.itemsAt('checks').map(({ path }, index) => ({
    name: `checks[${index}]`,
    path,
    run: () => undetermined('Gatehouse does not evaluate assertion trees.'),
  }))
  return { cases: [...cases, ...checks], validations: getEngineValidations(suite.state) }
}

interface Expectation {
  readonly policy: string
  readonly rule: string
  readonly result: 'pass' | 'fail' | 'warn' | 'skip' | 'error'
  readonly operation: Operation | undefined
  readonly patchedResources: readonly KubeObject[] | null
}

function readTestCases(entry: SuiteNode, suite: SuiteContext): readonly TestCase[] {
  const patchedFile = [entry.get('patchedResources'), entry.get('patchedResource')].find(
    file => file.text() !== '',
  )
  const expectation: Expectation = {
    policy: entry.get('policy').required().text(),
    rule: entry.get('rule').text(),
    result: entry
      .get(entry.get('status').isSet ? 'status' : 'result')
      .oneOf(['pass', 'fail', 'warn', 'skip', 'error']),
    operation: entry.get('operation').isSet ? entry.get('operation').oneOf(allOperations) : undefined,
    patchedResources: patchedFile?.load(suite.source) ?? null,
  }
  const kind = entry.get('kind').text().split('/').at(-1) ?? ''
  const candidates = suite.resources.filter(item => kind === '' || item.kind === kind)
  const resourceNodes = [...entry.itemsAt('resources'), entry.get('resource')].filter(({ isSet }) => isSet)
  const targets =
    resourceNodes.length > 0
      ? resourceNodes.map(node => ({ name: node.text(), path: node.path }))
      : candidates.map(item => ({ name: identityOf(item).name, path: entry.path }))
  if (targets.length === 0) throw entry.error(`selects no resources`)
  return targets.map(({ name, path }) => ({
    name: `${[expectation.policy, expectation.rule].filter(Boolean).join('/')} ${kind}/${name}`,
    path,
    run: () => {
      const matches = candidates.filter(item => [identityOf(item).name, qualifiedName(item)].includes(name))
      // Like Kyverno, use the first of several resources with the same name.
      const results = [
        ...Map.groupBy(matches, item => `${item.kind}/${qualifiedName(item)}`).values(),
      ].flatMap(([first]) => (first === undefined ? [] : [checkExpectation(expectation, first, suite)]))
      const worst = ['failed', 'undetermined', 'passed'].flatMap(outcome =>
        results.filter(item => item.outcome === outcome),
      )[0]
      return worst ?? failed(`The resource files contain no ${kind || 'resource'} ${name}.`)
    },
  }))
}

const qualifiedName = (object: KubeObject): string =>
  `${identityOf(object).namespace}/${identityOf(object).name}`

/** The variables that a values file sets for all policies, for one resource and for one rule. */
function getValues(values: Fields, policyName: string, resource: KubeObject, ruleName = ''): Fields {
  const findByName = (parent: unknown, key: string, name: string): unknown =>
    listAt(parent, key).find(item => textAt(item, 'name') === name)
  const policy = findByName(values, 'policies', policyName)
  const rule = findByName(policy, 'rules', ruleName)
  // Like Kyverno, use the first of the `foreachValues` for all elements.
  const loopValues = Object.entries(fieldsOf(at(rule, 'foreachValues'))).map(([name, list]) => [
    name,
    listOf(list)[0],
  ])
  return {
    ...fieldsOf(values.globalValues),
    ...fieldsOf(at(findByName(policy, 'resources', identityOf(resource).name), 'values')),
    ...fieldsOf(at(rule, 'values')),
    ...Object.fromEntries(loopValues),
  }
}

function resolveOperation({ values }: SuiteContext, policy: EnginePolicy, resource: KubeObject): Operation {
  // Only deprecated policy kinds support per-resource values.
  const configured = getValues(values, policy.isDeprecated ? policy.ref.name : '', resource)[
    'request.operation'
  ]
  return allOperations.find(item => item === configured) ?? 'CREATE'
}

function checkExpectation(expected: Expectation, resource: KubeObject, suite: SuiteContext): CaseResult {
  const isExpectedPolicy = (namespace: string, name: string): boolean =>
    [name, `${namespace || 'default'}/${name}`].includes(expected.policy)
  const policy = suite.state.policies.find(({ ref }) => isExpectedPolicy(ref.namespace, ref.name))
  if (policy === undefined) {
    const unsupportedPolicy = suite.policies.find(item =>
      isExpectedPolicy(identityOf(item).namespace, identityOf(item).name),
    )
    return unsupportedPolicy === undefined
      ? failed(`The policy files contain no policy ${expected.policy}.`)
      : undetermined(
          `Gatehouse does not run a ${unsupportedPolicy.kind} from a Kyverno test. Use a PolicyTest.`,
        )
  }
  const ruleNames = [expected.rule, expected.rule.replace(/^autogen-(cronjob-)?/, '')]
  const results = suite
    .evaluate(resource, expected.operation ?? resolveOperation(suite, policy, resource))
    .filter(
      ({ policy: resultPolicy, check: { rule } }) =>
        resultPolicy === policy &&
        (rule.name === '' || expected.rule === '' || ruleNames.includes(rule.name)),
    )
  const [first] = results
  if (first === undefined) return failed(`Policy ${expected.policy} has no rule ${expected.rule}.`)
  const matched = results.filter(({ outcome }) => outcome !== 'notMatched')
  if (matched.length === 0)
    return expected.result === 'skip'
      ? passed
      : failed(`Expected ${expected.result}, but the rule does not match: ${first.reason}`)
  const caseResults = matched.map(result => compareResult(expected, result, resource))
  const worst =
    caseResults.find(({ outcome }) => outcome === 'failed') ??
    caseResults.find(({ outcome }) => outcome !== 'passed') ??
    passed
  return { ...worst, failedValidations: getFailedValidations(matched) }
}

function compareResult(expected: Expectation, result: EngineResult, resource: KubeObject): CaseResult {
  if (result.outcome === 'notEvaluated') return undetermined(result.reason)
  const isUnscored =
    textAt(result.policy.object, 'metadata', 'annotations', 'policies.kyverno.io/scored') === 'false'
  const isExpected =
    result.outcome === expected.result ||
    (isUnscored && result.outcome === 'fail' && expected.result === 'warn')
  if (!isExpected) return failed(`Expected ${expected.result}, but got ${result.outcome}: ${result.reason}`)
  if (expected.patchedResources === null || result.check.rule.type !== 'mutate') return passed
  const { name } = identityOf(resource)
  const candidates = expected.patchedResources.filter(
    item => item.kind === resource.kind && identityOf(item).name === name,
  )
  const actual = withoutEmpty(withDefaultNamespace((result.object ?? resource) as KubeObject))
  const differences = candidates
    .map(item => withoutEmpty(withDefaultNamespace(item)))
    .map(item => findFirstDifference(item, actual) ?? findFirstDifference(actual, item))
  if (differences.length === 0) return failed(`patchedResources contains no ${resource.kind} ${name}.`)
  return differences.includes(null) ? passed : failed(`The patched resource differs at ${differences[0]}.`)
}

/** Kyverno ignores null and empty fields when it compares resources. */
function withoutEmpty(value: unknown): unknown {
  if (Array.isArray(value)) {
    const items = value.map(withoutEmpty).filter(item => item !== null)
    return items.length === 0 ? null : items
  }
  if (!isMapping(value)) return value ?? null
  const entries = Object.entries(value)
    .map(([key, item]) => [key, withoutEmpty(item)])
    .filter(([, item]) => item !== null)
  return entries.length === 0 ? null : Object.fromEntries(entries)
}
