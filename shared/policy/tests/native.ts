/** Reads PolicyTest files, Gatehouse's own test format. Each request runs through the admission chain. */

import { collectPendingQueries, readEngines } from '#shared/admission/engines/engine.ts'
import type { EngineState, RegoQuery } from '#shared/admission/engines/model.ts'
import {
  createStubWebhooks,
  isEngineConfiguration,
  isStubWebhook,
} from '#shared/admission/engines/stubWebhooks.ts'
import { PolicyCache } from '#shared/admission/evaluation/compiled.ts'
import { readPolicy } from '#shared/admission/model/policies.ts'
import { flattenSteps } from '#shared/admission/trace/children.ts'
import { traceRequest } from '#shared/admission/trace/traceRequest.ts'
import type { ClusterState, Trace, TraceRequest } from '#shared/apiserver/request/types.ts'
import { identityOf, isMapping, type KubeObject } from '#shared/kube/index.ts'
import {
  type CaseResult,
  failed,
  findFirstDifference,
  getEngineValidations,
  isFalse,
  passed,
  type Suite,
  type SuiteNode,
  type SuiteSource,
  type TestCase,
  undetermined,
  type Validation,
} from './suite.ts'
import { createTestCluster, createTestRequest, withDefaultNamespace } from './testCluster.ts'

export const nativeApiVersion = 'gatehouse/v1'
const vapKind = 'ValidatingAdmissionPolicy'

const loadObjects = (node: SuiteNode, source: SuiteSource): readonly KubeObject[] =>
  isMapping(node.value) ? [node.asObject(node.value)] : node.load(source)

function loadObject(node: SuiteNode, source: SuiteSource): KubeObject {
  const [object, extra] = loadObjects(node, source)
  if (object === undefined || extra !== undefined) throw node.error('must be exactly one object')
  return object
}

interface SuiteContext {
  readonly source: SuiteSource
  readonly objects: readonly KubeObject[]
  readonly engineState: EngineState
  readonly validations: readonly Validation[]
  readonly policyCache: PolicyCache
  readonly hasPolicies: boolean
}

export function readNativeSuite(root: SuiteNode, source: SuiteSource): Suite {
  root
    .allowKeys('apiVersion', 'kind', 'metadata', 'objects', 'tests')
    .get('apiVersion')
    .oneOf([nativeApiVersion])
  const suiteObjects = root.itemsAt('objects').flatMap(node => loadObjects(node, source))
  const engineState = readEngines(createTestCluster(source, suiteObjects, []), true)
  const vapValidations = suiteObjects
    .filter(({ kind }) => kind === vapKind)
    .map(readPolicy)
    .flatMap(({ name, validations }) =>
      validations.map(({ expression }, index) => ({
        kind: vapKind,
        policy: name,
        field: `spec.validations[${index}].expression`,
        expression,
      })),
    )
  const validations = [...vapValidations, ...getEngineValidations(engineState)]
  const hasPolicies =
    engineState.policies.length > 0 || suiteObjects.some(({ kind }) => kind.endsWith('AdmissionPolicy'))
  const suite = {
    source,
    engineState,
    validations,
    hasPolicies,
    objects: [
      ...suiteObjects.filter(object => !isEngineConfiguration(object)),
      ...createStubWebhooks(engineState.installations),
    ],
    policyCache: new PolicyCache(),
  }
  return {
    cases: root
      .get('tests')
      .requiredItems()
      .map(test => readCase(test, suite)),
    validations,
  }
}

interface Expectation {
  readonly verdict: 'allowed' | 'denied'
  readonly policy: string
  readonly matched: boolean | 'any' | undefined
  readonly message: string
  readonly warnings: readonly string[] | undefined
  readonly object: unknown
}

function readExpectation(node: SuiteNode): Expectation {
  node.required().allowKeys('verdict', 'policy', 'matched', 'message', 'warnings', 'object')
  const [matched, warnings, object] = [node.get('matched'), node.get('warnings'), node.get('object')]
  if (matched.isSet && typeof matched.value !== 'boolean' && matched.value !== 'any')
    throw matched.error('must be true, false or any')
  if (object.isSet && !isMapping(object.value)) throw object.error('must be a mapping')
  return {
    verdict: node.get('verdict').oneOf(['allowed', 'denied']),
    policy: node.get('policy').text(),
    matched: matched.value as Expectation['matched'],
    message: node.get('message').text(),
    warnings: warnings.isSet ? warnings.items().map(item => item.text()) : undefined,
    object: object.value,
  }
}

function readCase(test: SuiteNode, suite: SuiteContext): TestCase {
  test.allowKeys('name', 'operation', 'object', 'oldObject', 'user', 'assumeWebhooks', 'expect')
  const { source, engineState, policyCache } = suite
  const object = loadObject(test.get('object'), source)
  const oldObject = test.get('oldObject').isSet ? loadObject(test.get('oldObject'), source) : undefined
  const operation = test
    .get('operation')
    .oneOf(['CREATE', 'UPDATE', 'DELETE'], oldObject === undefined ? 'CREATE' : 'UPDATE')
  if ((operation === 'UPDATE') !== (oldObject !== undefined))
    throw test.get('oldObject').error('must be set for UPDATE, and only then')
  const userNode = test.get('user').allowKeys('username', 'groups')
  const user = userNode.isSet
    ? {
        username: userNode.get('username').required().text(),
        groups: userNode.itemsAt('groups').map(item => item.text()),
      }
    : { username: 'admin', groups: ['system:masters', 'system:authenticated'] }
  const assumeWebhooksAllow = test.get('assumeWebhooks').oneOf(['allow', 'unknown'], 'unknown') === 'allow'
  const expectation = readExpectation(test.get('expect'))
  return {
    name: test.get('name').required().text(),
    path: test.path,
    run: rego => {
      const baseCluster = createTestCluster(source, suite.objects, [object])
      const applyNamespace = baseCluster.resourceOf(object).namespaced
        ? withDefaultNamespace
        : (item: KubeObject) => item
      const baseRequest = createTestRequest(baseCluster, applyNamespace(object), {
        operation,
        user,
        oldObject: oldObject && applyNamespace(oldObject),
      })
      const request: TraceRequest =
        object.kind === 'Namespace' ? { ...baseRequest, namespace: identityOf(object).name } : baseRequest
      const cluster: ClusterState = {
        ...baseCluster,
        webhookResponse: ({ configuration }) =>
          assumeWebhooksAllow && !isStubWebhook(configuration) ? { type: 'responded', allowed: true } : null,
      }
      const queries: RegoQuery[] = []
      const engines = { offlineState: engineState, rego: collectPendingQueries(rego, queries) }
      const trace = traceRequest(request, cluster, { policyCache, engines, authorize: () => undefined })
      const steps = flattenSteps(trace.steps)
      const failedValidations = suite.validations.filter(({ kind, policy, field }) =>
        steps.some(
          step =>
            step.kind === kind &&
            step.name === policy &&
            step.expressions?.some(item => item.field === field && isFalse(item)),
        ),
      )
      return { ...checkExpectation(expectation, trace, suite.hasPolicies), failedValidations, queries }
    },
  }
}

/** A policy, webhook or plugin that appears in the trace. */
interface StepSummary {
  /** The policy, binding and plugin names that an expectation can refer to. */
  readonly names: readonly (string | undefined)[]
  readonly isPolicy: boolean
  readonly isMatched: boolean
  readonly denies: boolean
  readonly reason: string
}

function summarizeSteps({ steps }: Trace): readonly StepSummary[] {
  return flattenSteps(steps)
    .filter(({ webhook, name }) => webhook === undefined || !isStubWebhook(name))
    .map(({ phase, kind, name, binding, outcome, reason }) => ({
      names: [name, binding, phase === 'builtIn' ? kind : undefined],
      isPolicy: phase.endsWith('Policy'),
      isMatched: outcome !== 'notMatched' && outcome !== 'skipped',
      denies: outcome === 'denied',
      reason,
    }))
}

function checkExpectation(expected: Expectation, trace: Trace, hasPolicies: boolean): CaseResult {
  const { verdict, status, steps, warnings } = trace
  const unknownReason = steps
    .flatMap(({ children = [] }) => children)
    .find(({ outcome }) => outcome === 'unknown')?.reason
  if (verdict === 'unknown' || verdict === 'incomplete') {
    const step = steps.find(({ outcome }) => outcome === 'unknown' || outcome === 'called')
    const webhookReason =
      step?.webhook && `The response of webhook ${step.webhook} is unknown. Set assumeWebhooks: allow.`
    return undetermined(
      unknownReason ?? webhookReason ?? step?.reason ?? trace.gaps[0]?.message ?? 'The verdict is unknown.',
    )
  }
  const summaries = summarizeSteps(trace)
  const targets = summaries.filter(({ names, isPolicy }) =>
    expected.policy === '' ? isPolicy : names.includes(expected.policy),
  )
  const isMatched = targets.some(item => item.isMatched)
  const cause = status?.message ?? (isMatched ? '' : (targets[0]?.reason ?? ''))
  if (verdict !== expected.verdict)
    return failed(`Expected ${expected.verdict}, but the request is ${verdict}. ${cause}`.trim())
  if (verdict === 'allowed' && unknownReason !== undefined) return undetermined(unknownReason)
  if (expected.policy !== '' && targets.length === 0)
    return failed(`${expected.policy} has no part in the request. ${cause}`.trim())
  const mustMatch = expected.matched ?? (expected.policy !== '' || hasPolicies ? true : undefined)
  if (mustMatch === false && isMatched)
    return failed(`Expected no match, but ${expected.policy || 'a policy'} matches.`)
  if (mustMatch === true && verdict === 'denied' && !targets.some(({ denies }) => denies))
    return failed(`The request is denied, but not by ${expected.policy || 'a policy'}: ${cause}`)
  if (mustMatch === true && !isMatched)
    return failed(`No policy was evaluated. ${cause} If that is intended, set expect.matched to false.`)
  if (!(status?.message ?? '').includes(expected.message))
    return failed(
      `Expected a message containing ${JSON.stringify(expected.message)}, but got: ${status?.message ?? 'none'}`,
    )
  const missingWarning = expected.warnings?.find(text => !warnings.some(warning => warning.includes(text)))
  if (missingWarning !== undefined)
    return failed(
      `Expected a warning containing ${JSON.stringify(missingWarning)}, but got: ${warnings.join('; ') || 'none'}`,
    )
  if (expected.warnings?.length === 0 && warnings.length > 0)
    return failed(`Expected no warnings, but got: ${warnings.join('; ')}`)
  const difference =
    expected.object === undefined ? null : findFirstDifference(expected.object, trace.objects.at(-1) ?? {})
  return difference === null ? passed : failed(`The admitted object differs at ${difference}.`)
}
