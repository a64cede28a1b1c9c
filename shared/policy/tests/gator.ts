/** The `suite.yaml` files of `gator verify`. Source: gatekeeper, pkg/gator/verify. */

import { evaluateEngines, readEngines } from '#shared/admission/engines/engine.ts'
import type { EngineResult } from '#shared/admission/engines/model.ts'
import { findUnknownField } from '#shared/admission/model/knownFields.ts'
import type { Operation, TraceRequest } from '#shared/apiserver/request/types.ts'
import { once } from '#shared/async/index.ts'
import { CelError, compilePattern } from '#shared/cel/index.ts'
import { at, isMapping, type KubeObject, objectOf, stringsOf, textAt } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import {
  type CaseResult,
  failed,
  getEngineValidations,
  getFailedValidations,
  getRegoQueries,
  passed,
  type Suite,
  type SuiteNode,
  type SuiteSource,
  type TestCase,
  undetermined,
} from './suite.ts'
import { createTestCluster, createTestRequest, type TestCluster } from './testCluster.ts'

export function readGatorSuite(root: SuiteNode, source: SuiteSource): Suite {
  const tests = root.rejectTypos('tests', 'skip').get('tests').requiredItems()
  const suites =
    root.get('skip').value === true
      ? []
      : tests.filter(test => test.get('skip').value !== true).map(test => readTest(test, source))
  return {
    cases: suites.flatMap(({ cases }) => cases),
    validations: suites.flatMap(({ validations }) => validations),
  }
}

function loadSingleObject(file: SuiteNode, source: SuiteSource): KubeObject {
  const [object, extra] = file.load(source)
  if (object === undefined || extra !== undefined)
    throw file.error('must name a file with exactly one object')
  return object
}

function readTest(test: SuiteNode, source: SuiteSource): Suite {
  test.rejectTypos('template', 'constraint', 'expansion', 'cases', 'invalid', 'skip')
  const name = test.get('name').text()
  if (test.get('invalid').value === true) {
    const run = (): CaseResult =>
      undetermined('Gatehouse does not validate constraints. Use gator verify for this test.')
    return { cases: [{ name, path: test.path, run }], validations: [] }
  }
  const expansion = test.get('expansion')
  const policies = [
    loadSingleObject(test.get('template'), source),
    loadSingleObject(test.get('constraint'), source),
    ...(expansion.text() ? expansion.load(source) : []),
  ]
  const engineState = readEngines(createTestCluster(source, policies, []), true)
  if (engineState.policies.length === 0) throw test.get('template').error('must name a ConstraintTemplate')
  if (engineState.policies.every(({ checks }) => checks.length === 0))
    throw test.get('constraint').error('must name a constraint of the template’s kind')
  const caseNodes = test
    .get('cases')
    .requiredItems()
    .filter(caseNode => caseNode.get('skip').value !== true)
  const parsedCases = caseNodes.map(caseNode => readCase(caseNode, policies, source))
  const matchesAnyCase = once(() =>
    parsedCases.some(({ evaluate }) =>
      evaluate(() => undefined).some(({ outcome }) => outcome !== 'notMatched'),
    ),
  )
  return {
    validations: getEngineValidations(engineState),
    cases: parsedCases.map(({ node, assertions, reviewError, evaluate }) => ({
      name: `${name}/${node.get('name').text()}`,
      path: node.path,
      run: rego => {
        if (reviewError !== undefined) return failed(reviewError)
        const results = evaluate(rego)
        return {
          ...checkAssertions(assertions, results, matchesAnyCase),
          failedValidations: getFailedValidations(results),
          queries: getRegoQueries(results),
        }
      },
    })),
  }
}

interface GatorCase {
  readonly node: SuiteNode
  readonly assertions: readonly Assertion[]
  readonly reviewError: string | undefined
  evaluate(rego: Parameters<TestCase['run']>[0]): readonly EngineResult[]
}

interface Assertion {
  readonly count: number | 'some'
  readonly pattern: string
  matches(message: string): boolean
}

const violationAliases = new Map<unknown, Assertion['count']>([
  [undefined, 'some'],
  [true, 'some'],
  ['yes', 'some'],
  [false, 0],
  ['no', 0],
])

function readAssertion(node: SuiteNode): Assertion {
  const violations = node.allowKeys('violations', 'message').get('violations')
  const { value } = violations
  const count =
    violationAliases.get(value) ??
    (typeof value === 'number' && Number.isInteger(value) && value >= 0 ? value : undefined)
  if (count === undefined) throw violations.error('must be yes, no or a number')
  const pattern = node.get('message').text()
  const compiled = compilePattern(pattern)
  if (compiled instanceof CelError)
    throw node.get('message').error(`is not a valid regular expression: ${compiled.message}`)
  return { count, pattern, matches: message => compiled.matcher(message).find() }
}

const reviewFields = {
  '': 'apiVersion kind metadata request response',
  request:
    'dryRun kind name namespace object oldObject operation options requestKind requestResource requestSubResource resource subResource uid userInfo',
  'request.kind': 'group kind version',
  'request.resource': 'group resource version',
  'request.userInfo': 'extra groups uid username',
}

/** Why gator rejects the review, if it does. */
function findReviewError(review: KubeObject): string | undefined {
  const unknownField = findUnknownField(review, '', reviewFields)
  if (unknownField !== undefined) return `The AdmissionReview has the unknown field ${unknownField.slice(1)}.`
  const lacksOldObject =
    textAt(review, 'request', 'operation') === 'DELETE' && !isMapping(at(review, 'request', 'oldObject'))
  return lacksOldObject ? 'The AdmissionReview of a DELETE needs request.oldObject.' : undefined
}

function readCase(node: SuiteNode, policies: readonly KubeObject[], source: SuiteSource): GatorCase {
  node.rejectTypos('object', 'inventory', 'assertions', 'skip')
  const object = loadSingleObject(node.get('object'), source)
  const inventory = node.itemsAt('inventory').flatMap(file => file.load(source))
  const assertions = node.get('assertions').requiredItems().map(readAssertion)
  const isReview = object.kind === 'AdmissionReview' && object.apiVersion.startsWith('admission.k8s.io/')
  const review = isReview ? (object.request ?? {}) : null
  const requestObject =
    review === null
      ? object
      : node
          .get('object')
          .asObject(at(review, 'object') ?? at(review, 'oldObject'), 'names an AdmissionReview whose object')
  return {
    node,
    assertions,
    reviewError: isReview ? findReviewError(object) : undefined,
    evaluate: rego => {
      const cluster = createTestCluster(source, [...policies, ...inventory], [requestObject])
      const request =
        review === null
          ? createTestRequest(cluster, requestObject, {})
          : createReviewRequest(review, requestObject, cluster)
      return evaluateEngines(readEngines(cluster, true), request, cluster, {
        enforcementPoint: 'test',
        rego,
        isBareObject: review === null,
      })
    },
  }
}

function createReviewRequest(review: unknown, requestObject: KubeObject, cluster: TestCluster): TraceRequest {
  const base = createTestRequest(cluster, requestObject, {})
  const objectAt = (key: string): TraceRequest['object'] =>
    isMapping(at(review, key)) ? objectOf(at(review, key)) : null
  const operation = textAt(review, 'operation') as Operation
  return {
    ...base,
    operation,
    subresource: textAt(review, 'subResource'),
    namespace: textAt(review, 'namespace') || base.namespace,
    object: operation === 'DELETE' ? null : objectAt('object'),
    oldObject: objectAt('oldObject'),
    dryRun: at(review, 'dryRun') === true,
    user: {
      username: textAt(review, 'userInfo', 'username'),
      groups: stringsOf(at(review, 'userInfo', 'groups')),
    },
  }
}

function checkAssertions(
  assertions: readonly Assertion[],
  results: readonly EngineResult[],
  matchesAnyCase: () => boolean,
): CaseResult {
  const findByOutcome = (expected: EngineResult['outcome']): EngineResult | undefined =>
    results.find(({ outcome }) => outcome === expected)
  const unevaluated = findByOutcome('notEvaluated')
  if (unevaluated !== undefined) return undetermined(unevaluated.reason)
  const error = findByOutcome('error')
  if (error?.check.rule.language === 'rego') return failed(error.reason)
  const mismatch = findByOutcome('notMatched')
  const mismatchNote = mismatch === undefined ? '' : `The constraint does not match: ${mismatch.reason}`
  const messages = results.flatMap(({ outcome, messages = [] }) => (outcome === 'fail' ? messages : []))
  for (const { count, pattern, matches } of assertions) {
    const actual = messages.filter(matches).length
    if (count === 'some' ? actual > 0 : actual === count) continue
    const expected = `${count === 'some' ? 'a violation' : pluralize(count, 'violation')}${pattern === '' ? '' : ` matching ${JSON.stringify(pattern)}`}`
    return failed(`Expected ${expected}, but got ${actual}. ${mismatchNote || messages.join('; ')}`.trim())
  }
  // gator tests exemptions with `violations: no`, so fail only if the constraint matches no case.
  if (mismatch !== undefined && !matchesAnyCase())
    return failed(`The constraint matches no case of this test: ${mismatch.reason}`)
  return { ...passed, message: mismatchNote }
}
