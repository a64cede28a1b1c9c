import { assertNever } from '#shared/errors/index.ts'
import { itemsOf, type KubeObject, type WantedObjects } from '#shared/kube/index.ts'
import { ExpressionCache } from '#shared/policy/findings/cache.ts'
import { conditionsHold } from '#shared/policy/findings/called.ts'
import { seen } from '#shared/policy/findings/expressions.ts'
import { ExpressionTrial } from '#shared/policy/findings/trials.ts'
import type { ClusterStateStore } from '../trace/stateStore.ts'
import { allOfKind, type FindingAnswers, type FindingJob, objectsOfKind, type Tried } from './messages.ts'

/** Time limit for evaluating one object. */
const longest = 250
const longestInAll = 3000

const namespaces: WantedObjects = { group: '', version: 'v1', kind: 'Namespace', namespace: '', name: '' }
const expressions = new ExpressionCache()

/** Runs a findings job. Called in the worker. */
export function answerFinding(
  job: FindingJob,
  world: () => ClusterStateStore,
): FindingAnswers[FindingJob['type']] {
  switch (job.type) {
    case 'compile':
      return seen(expressions.ofTexts(job.texts, job.minor))
    case 'holds':
      return conditionsHold(expressions.ofTexts(job.texts, job.minor), job.probe)
    case 'try':
      return tried(job, world())
    default:
      return assertNever(job)
  }
}

function tried(job: Extract<FindingJob, { type: 'try' }>, world: ClusterStateStore): Tried {
  const { owner, matchers, params, samples } = job
  const compiled = expressions.ofTexts(job.texts, job.minor)
  const at = (field: string) => ({ ...owner, field: `${owner.field ?? ''}${field}` })
  const trial = new ExpressionTrial({ at, compiled, matchers, params })
  const spaces = new Map(itemsOf(world.objects(namespaces)).map(each => [each.metadata.name, each]))
  const until = performance.now() + longestInAll
  for (const { info, namespace } of samples) {
    for (const object of itemsOf(world.objects(allOfKind(info, namespace))).slice(0, objectsOfKind)) {
      const started = performance.now()
      if (started > until) return { trials: trial.results, leftAside: trial.leftAside }
      const tryUntil = started + longest
      trial.add({ object, info, namespace: namespaceOf(object, spaces) }, () => performance.now() > tryUntil)
    }
  }
  return { trials: trial.results, leftAside: trial.leftAside }
}

function namespaceOf(object: KubeObject, spaces: ReadonlyMap<string, KubeObject>): KubeObject | null {
  // For a Namespace, the API server passes the object itself as its namespace.
  if (object.kind === 'Namespace' && object.apiVersion === 'v1') return object
  return spaces.get(object.metadata.namespace ?? '') ?? null
}
