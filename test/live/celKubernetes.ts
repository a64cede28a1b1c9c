import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { CompiledExpression, Evaluation } from '#shared/cel/environment.ts'
import {
  EvaluationGroup,
  PolicyCompiler,
  type RequestAttributes,
  RuleCompiler,
  toNamespaceJson,
  toRequestJson,
} from '#shared/cel/kubernetes/index.ts'
import { CelError } from '#shared/cel/values/value.ts'
import type { AuthorizationQuery, AuthorizationResult } from '#shared/rbac/request.ts'
import { caseFolder } from './celCases.ts'
import { type CelResult, diffResults, evaluateLocally } from './celCompare.ts'
import { runOracle } from './oracleCache.ts'

/** An allow rule for the oracle's authorizer. An omitted field matches only the empty string. */
interface AllowRule {
  readonly verb: string
  readonly path?: string
  readonly group?: string
  readonly resource?: string
  readonly subresource?: string
  readonly namespace?: string
  readonly name?: string
}

/** An expression and its inputs. In a case file, `#! {…}` sets the inputs for the following lines. */
export interface KubernetesCase {
  readonly expr: string
  readonly version?: string
  /** The expression is not stored yet, so it cannot use features newer than `version`. */
  readonly new?: boolean
  /** The expression is a mutation: a JSON patch or an apply configuration. */
  readonly patch?: boolean
  /** Use a cluster-scoped request with all optional fields omitted. */
  readonly bare?: boolean
  readonly variables?: readonly { readonly name: string; readonly expression: string }[]
  readonly allow?: readonly AllowRule[]
  /** If set, this is a CRD validation rule, and `object` and `oldObject` are `self` and `oldSelf`. */
  readonly schema?: unknown
  /** `schema` is the root of the custom resource. */
  readonly root?: boolean
  readonly object?: unknown
  readonly oldObject?: unknown
}

export function readKubernetesCases(file: string): readonly KubernetesCase[] {
  let settings = {}
  const cases: KubernetesCase[] = []
  for (const line of readFileSync(join(caseFolder, `${file}.txt`), 'utf8').split('\n'))
    if (line.startsWith('#!')) settings = { ...settings, ...JSON.parse(line.slice(2)) }
    else if (line.trim() !== '' && !line.startsWith('#')) cases.push({ ...settings, expr: line })
  return cases
}

const object: unknown = JSON.parse(readFileSync(join(caseFolder, 'k8s-object.json'), 'utf8'))
/** A minor version high enough to enable every library. */
const latestMinor = 99
const params = { limit: 5 }

const kind = { group: 'apps', version: 'v1', kind: 'Deployment' }
const resource = { group: 'apps', version: 'v1', resource: 'deployments' }
const request: RequestAttributes = {
  kind,
  resource,
  requestKind: { ...kind, version: 'v1beta1' },
  requestResource: { ...resource, version: 'v1beta1' },
  subResource: 'scale',
  name: 'web',
  namespace: 'default',
  operation: 'UPDATE',
  user: {
    username: 'ada',
    uid: '7',
    groups: ['devs', 'ops'],
    extra: new Map([['scopes', ['a', 'b']]]),
  },
  dryRun: false,
  options: { kind: 'UpdateOptions', apiVersion: 'meta.k8s.io/v1', fieldManager: 'x' },
}
const minimalRequest: RequestAttributes = {
  ...request,
  subResource: '',
  name: '',
  namespace: '',
  operation: 'CREATE',
  user: { username: '', groups: [] },
  options: null,
}
const namespace = {
  metadata: {
    name: 'default',
    uid: 'u',
    labels: { a: 'b' },
    creationTimestamp: '2020-01-01T00:00:00Z',
    resourceVersion: '5',
    managedFields: [],
    finalizers: ['f'],
    generation: 3,
  },
  spec: { finalizers: ['kubernetes'] },
  status: {
    phase: 'Active',
    conditions: [{ type: 'X', status: 'True', lastTransitionTime: '2020-01-01T00:00:00Z' }],
  },
}

/** Evaluates the cases with the Go oracle and returns the results in order. */
export function evaluateCasesInOracle(
  binary: string,
  cases: readonly KubernetesCase[],
): readonly CelResult[] {
  const input = cases
    .map(testCase => JSON.stringify(testCase.schema === undefined ? toPolicyQuery(testCase) : testCase))
    .join('\n')
  return runOracle(binary, input)
    .trim()
    .split('\n')
    .map(line => JSON.parse(line) as CelResult)
}

const toPolicyQuery = (testCase: KubernetesCase): unknown => ({
  object,
  params,
  request: toRequestJson(testCase.bare === true ? minimalRequest : request),
  ...(testCase.bare === true ? {} : { namespaceObject: toNamespaceJson(namespace) }),
  ...testCase,
})

export const evaluateCase = (testCase: KubernetesCase): CelResult =>
  testCase.schema === undefined ? evaluatePolicyCase(testCase) : evaluateRuleCase(testCase)

function evaluatePolicyCase(testCase: KubernetesCase): CelResult {
  const minor = testCase.new === true ? Number(testCase.version?.split('.')[1]) : latestMinor
  const policy = new PolicyCompiler({ minor, hasParams: true })
  for (const { name, expression } of testCase.variables ?? []) policy.addVariable(name, expression)
  return evaluateLocally(compileCase(policy, testCase), compiled => {
    const group = new EvaluationGroup({
      variables: policy.variables,
      budget: Number.POSITIVE_INFINITY,
      input: {
        object,
        oldObject: null,
        params,
        request: testCase.bare === true ? minimalRequest : request,
        namespaceObject: testCase.bare === true ? null : namespace,
        authorize: query => authorize(query, testCase.allow ?? []),
      },
    })
    const outcome = group.evaluate(compiled)
    if (outcome.kind === 'value') return { result: outcome.value, cost: outcome.cost, trace: outcome.trace }
    if (outcome.kind !== 'error') throw new Error(`${testCase.expr}: ${outcome.kind}`)
    const message = outcome.message.replace(`expression '${testCase.expr}' resulted in error: `, '')
    return { result: new CelError(message), cost: outcome.cost, trace: outcome.trace }
  })
}

/** Compiles a patch as a JSON patch first, and falls back to an apply configuration. */
function compileCase(policy: PolicyCompiler, testCase: KubernetesCase): CompiledExpression {
  const compiled = policy.compile(testCase.patch === true ? 'jsonPatch' : 'variable', testCase.expr)
  return compiled.message.startsWith('must evaluate to list')
    ? policy.compile('applyConfiguration', testCase.expr)
    : compiled
}

function evaluateRuleCase(testCase: KubernetesCase): CelResult {
  const rules = new RuleCompiler({
    minor: latestMinor,
    schema: testCase.schema,
    isRoot: testCase.root === true,
    hasOptionalOldSelf: false,
  })
  const rule = rules.compileRule(testCase.expr)
  if (rule === null) return { issues: 'not exposed', cost: 0 }
  const evaluate = (): Evaluation =>
    rules.evaluate(rule, { self: testCase.object, oldSelf: testCase.oldObject ?? null })
  return evaluateLocally(rule.compiled, evaluate)
}

const resourceFields = ['group', 'resource', 'subresource', 'namespace', 'name'] as const

function authorize(query: AuthorizationQuery, allow: readonly AllowRule[]): AuthorizationResult {
  const isAllowed = allow.some(rule => {
    if (rule.verb !== query.verb) return false
    if (query.kind === 'path') return (rule.path ?? '') === query.path
    return resourceFields.every(part => (rule[part] ?? '') === query.resource[part])
  })
  // The reasons must match those of the Go oracle.
  return isAllowed
    ? { decision: 'allow', reason: 'it is on the list' }
    : { decision: 'noOpinion', reason: 'it is not on the list' }
}

/** Types whose text cannot be compared, because the oracle prints Go pointer addresses. */
const unprintableTypes = /authorization|NamedFormat|^Object|JSONPatch|kubernetes\.variables/

function stripOpaqueText(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(stripOpaqueText)
  if (typeof value !== 'object' || value === null) return value
  const fields = Object.entries(value)
  const opaque = fields.find(([name]) => name === 'opaque')?.[1]
  const stripped = typeof opaque === 'string' && unprintableTypes.test(opaque) ? { opaque } : null
  return stripped ?? Object.fromEntries(fields.map(([name, part]) => [name, stripOpaqueText(part)]))
}

export const diffKubernetesResults = (expected: CelResult, actual: CelResult): readonly string[] =>
  diffResults(
    { ...expected, value: stripOpaqueText(expected.value) },
    { ...actual, value: stripOpaqueText(actual.value) },
  )
