import { assertNever } from '#shared/errors/index.ts'
import { itemsOf, type KubeObject, type ObjectQuery } from '#shared/kube/index.ts'
import { ExpressionCache } from '#shared/policy/findings/cache.ts'
import { toSerializable } from '#shared/policy/findings/expressions.ts'
import { matchesConditions } from '#shared/policy/findings/probeConditions.ts'
import { SampleEvaluator } from '#shared/policy/findings/sampleEvaluator.ts'
import type { ClusterStateStore } from '../trace/stateStore.ts'
import {
  type FindingJob,
  type FindingJobResults,
  maxSamplesPerKind,
  type SampleJob,
  type SampleRunResults,
  sampleQuery,
} from './messages.ts'

/** Time limit for evaluating one object. */
const objectTimeoutMs = 250
const totalTimeoutMs = 3000

const namespaceQuery: ObjectQuery = { group: '', version: 'v1', kind: 'Namespace', namespace: '', name: '' }
const expressionCache = new ExpressionCache()

/** Runs a findings job. Called in the worker. */
export function runFindingJob(
  job: FindingJob,
  getStore: () => ClusterStateStore,
): FindingJobResults[FindingJob['type']] {
  switch (job.type) {
    case 'compile':
      return toSerializable(expressionCache.compileExpressions(job.texts, job.minor))
    case 'matchConditions':
      return matchesConditions(expressionCache.compileExpressions(job.texts, job.minor), job.request)
    case 'evaluateSamples':
      return evaluateSamples(job, getStore())
    default:
      return assertNever(job)
  }
}

function evaluateSamples(job: SampleJob, store: ClusterStateStore): SampleRunResults {
  const { owner, matchers, params, samples } = job
  const compiled = expressionCache.compileExpressions(job.texts, job.minor)
  const getFieldRef = (field: string) => ({ ...owner, field: `${owner.field ?? ''}${field}` })
  const evaluator = new SampleEvaluator({ getFieldRef, compiled, matchers, params })
  const namespaces = new Map(itemsOf(store.objects(namespaceQuery)).map(item => [item.metadata.name, item]))
  const deadline = performance.now() + totalTimeoutMs
  for (const { info, namespace } of samples) {
    for (const object of itemsOf(store.objects(sampleQuery(info, namespace))).slice(0, maxSamplesPerKind)) {
      const start = performance.now()
      if (start > deadline) return { sampleRuns: evaluator.results, skippedCount: evaluator.skippedCount }
      const objectDeadline = start + objectTimeoutMs
      evaluator.add(
        { object, info, namespace: getNamespaceObject(object, namespaces) },
        () => performance.now() > objectDeadline,
      )
    }
  }
  return { sampleRuns: evaluator.results, skippedCount: evaluator.skippedCount }
}

function getNamespaceObject(
  object: KubeObject,
  namespaces: ReadonlyMap<string, KubeObject>,
): KubeObject | null {
  // For a Namespace, the API server passes the object itself as its namespace.
  if (object.kind === 'Namespace' && object.apiVersion === 'v1') return object
  return namespaces.get(object.metadata.namespace ?? '') ?? null
}
