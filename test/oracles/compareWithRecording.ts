/** Compares Gatehouse's traces with the recorded responses of a real controller. */
import { mergeDryRun } from '#main/features/admission/trace/mergeDryRun.ts'
import { getBuiltInResources, getBuiltInSchema } from '#main/offline/simulator/catalog/builtIn.ts'
import type { Opa } from '#main/platform/opa/opa.ts'
import { collectPendingQueries } from '#shared/admission/engines/engine.ts'
import type { RegoQuery } from '#shared/admission/engines/model.ts'
import { PolicyCache } from '#shared/admission/evaluation/compiled.ts'
import { flattenSteps, getStepCause } from '#shared/admission/trace/children.ts'
import { traceRequest } from '#shared/admission/trace/traceRequest.ts'
import type { Trace, TraceStep } from '#shared/apiserver/request/types.ts'
import { isEqual, stringMapAt } from '#shared/kube/index.ts'
import { createTestCluster, createTestRequest, type TestCluster } from '#shared/policy/tests/testCluster.ts'
import type { OracleRecording, OracleResponse } from './record.ts'
import type { Scenario } from './scenarios.ts'

export interface Comparison {
  /** How many requests have each predicted verdict. */
  readonly verdicts: Readonly<Record<string, number>>
  /** How many denials and warnings were attributed to a rule. */
  readonly attributed: number
  readonly differences: readonly string[]
}

/** The schemas of Scale and Eviction are in the documents of other API groups, so these objects are not validated. */
const withSubresourceSchemas = (cluster: TestCluster): TestCluster => ({
  ...cluster,
  schema: kind =>
    kind.kind === 'Scale' || kind.kind === 'Eviction'
      ? {
          state: 'known',
          root: 'any',
          schemas: { any: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } },
        }
      : cluster.schema(kind),
})

async function predict(
  scenario: Scenario,
  { seed, objects }: OracleRecording,
  opa: Opa,
): Promise<readonly Trace[]> {
  const builtIns = { resources: getBuiltInResources(), schema: getBuiltInSchema }
  const configMaps = scenario.storedObjects.filter(({ kind }) => kind === 'ConfigMap')
  const cluster = withSubresourceSchemas(
    createTestCluster({ builtIns, now: 0, load: () => [] }, [...objects, ...configMaps], []),
  )
  const requests = scenario.getRequests(seed).map(({ object, subresource, ...parts }) => {
    const request = createTestRequest(cluster, object, parts)
    if (subresource !== undefined) {
      const { resource, namespace, name } = createTestRequest(cluster, subresource.parent, {})
      return { ...request, resource, namespace, name, subresource: subresource.name }
    }
    return object.kind === 'Namespace' ? { ...request, namespace: request.name } : request
  })
  const options = { policyCache: new PolicyCache(), authorize: () => undefined }
  const queries: RegoQuery[] = []
  for (const request of requests)
    traceRequest(request, cluster, {
      ...options,
      engines: { rego: collectPendingQueries(() => undefined, queries) },
    })
  const results = await opa.evaluate(queries)
  return requests.map(request =>
    traceRequest(request, cluster, { ...options, engines: { rego: ({ key }) => results.get(key) } }),
  )
}

const nameOf = ({ origin }: TraceStep): string => origin?.constraint?.name ?? origin?.name ?? ''

/** Ignores the order of messages and Pod Security controls, and the wrapping and quoting of Kyverno's YAML. */
const normalizeMessage = (text: string): string =>
  text
    .replaceAll(/['"]/g, '')
    .split(/;?\s+|(?<=\]\))/)
    .filter(Boolean)
    .sort()
    .join(' ')

function verdictDifferences(trace: Trace, response: OracleResponse): readonly string[] {
  const { code, message = '', labels = {} } = response
  const unevaluatedRules = trace.steps
    .flatMap(({ children = [] }) => children)
    .filter(({ outcome }) => outcome === 'unknown')
  // These fixture rules use engine features that Gatehouse does not evaluate.
  if (unevaluatedRules.some(rule => !/^always-.*(mutate|annotate)$/.test(rule.name)))
    return [`not evaluated: ${unevaluatedRules[0]?.reason}`]
  if (trace.verdict === 'unknown' && unevaluatedRules.length === 0)
    return [`unknown: ${trace.steps.find(({ certainty }) => certainty === 'unknown')?.reason}`]
  const denials = trace.steps.flatMap(({ status, isNotReached }) => (status && !isNotReached ? status : []))
  if (code < 400) {
    if (denials.length > 0) return [`allowed, but predicted ${denials[0]?.message}`]
    const predictedLabels = stringMapAt(trace.objects.at(-1), 'metadata', 'labels') ?? {}
    return trace.objects[0] === null || isEqual(predictedLabels, labels)
      ? []
      : [`labels ${JSON.stringify(predictedLabels)}`]
  }
  const isPredicted = denials.some(
    status => status.code === code && normalizeMessage(status.message) === normalizeMessage(message),
  )
  return isPredicted || unevaluatedRules.some(({ name }) => message.includes(name))
    ? []
    : [`denied with ${code} ${message}, but predicted ${JSON.stringify(denials)}`]
}

/** Rules whose names start with `always-` appear in the response whenever they match. */
function matchDifferences(trace: Trace, response: OracleResponse): readonly string[] {
  const text = JSON.stringify(response)
  const matchedRules = trace.steps
    .flatMap(({ children = [] }) => children)
    .filter(rule => nameOf(rule).startsWith('always-') && rule.outcome !== 'notMatched')
  // A denial hides mutations, and the denials of other webhooks.
  const expected = matchedRules.filter(
    ({ actions = [] }) =>
      response.code < 400 || !actions.some(action => action === 'Mutate' || action === 'Deny'),
  )
  return [
    ...expected.filter(rule => !text.includes(nameOf(rule))).map(rule => `${nameOf(rule)} did not match`),
    ...(text.match(/always-[a-z-]+/g) ?? [])
      .filter(name => !matchedRules.some(rule => nameOf(rule) === name))
      .map(name => `${name} matched`),
  ]
}

function warningDifferences(trace: Trace, { warnings = [] }: OracleResponse): readonly string[] {
  const comparableWarnings = warnings.toSorted()
  return isEqual(comparableWarnings, trace.warnings.toSorted())
    ? []
    : [`warnings ${JSON.stringify(comparableWarnings)}, but predicted ${JSON.stringify(trace.warnings)}`]
}

/** Merges the response into the trace, as a dry run does. Each denial and warning must map to a rule. */
function attributeToRules(trace: Trace, { code, message = '', warnings = [] }: OracleResponse) {
  const response = {
    allowed: code < 400,
    code,
    reason: '',
    message,
    warnings,
    object: null,
    durationMs: 0,
  }
  const observed = mergeDryRun(trace, response)
  const { steps } = observed.trace
  const denyingStep = steps.find(({ outcome, certainty }) => outcome === 'denied' && certainty === 'observed')
  const warningSteps = flattenSteps(steps).filter(
    ({ outcome, certainty }) => outcome === 'warned' && certainty === 'observed',
  )
  const mentions = (text: string, rule: TraceStep): boolean =>
    rule.origin !== undefined && text.includes(nameOf(rule))
  const missing = [
    ...(code < 400 || (denyingStep && mentions(message, getStepCause(denyingStep))) ? [] : [message]),
    ...warnings.filter(warning => !warningSteps.some(rule => mentions(warning, rule))),
  ]
  return {
    count: warnings.length + Number(code >= 400) - missing.length,
    differences: [...observed.differences, ...missing.map(text => `not attributed: ${text}`)],
  }
}

export async function compareWithRecording(
  scenario: Scenario,
  recording: OracleRecording,
  opa: Opa,
): Promise<Comparison> {
  const traces = await predict(scenario, recording, opa)
  const verdicts: Record<string, number> = {}
  let attributed = 0
  const differences = traces.flatMap((trace, index) => {
    const response = recording.responses[index] ?? { code: 500, message: 'The recording has no response.' }
    const attribution = attributeToRules(trace, response)
    verdicts[trace.verdict] = (verdicts[trace.verdict] ?? 0) + 1
    attributed += attribution.count
    return [
      ...verdictDifferences(trace, response),
      ...matchDifferences(trace, response),
      ...warningDifferences(trace, response),
      ...attribution.differences,
    ].map(text => `request ${index}: ${text}`)
  })
  return { verdicts, attributed, differences }
}
