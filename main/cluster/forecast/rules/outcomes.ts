import {
  type Diagnosis,
  type Explanation,
  idOfObject,
  listProblems,
  type RuleContext,
} from '#main/cluster/diagnosis/index.ts'
import { type GraphResource, toLinkedObject } from '#main/cluster/model/index.ts'
import type { Steps } from '#shared/async/index.ts'
import type { Break, BreakStep, ClusterProblem } from '#shared/ipc/index.ts'
import type { Cause, Failure } from '#shared/kinds/index.ts'
import { pluralOf } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import type { ClusterSide } from './clusterSide.ts'
import { isControllerKind, labelOf } from './workloads.ts'

/** What is predicted for one object. The diagnosis groups outcomes by their root cause. */
export interface Outcome {
  readonly type:
    | 'rollout'
    | 'stall'
    | 'scaleDown'
    | 'replace'
    | 'run'
    | 'surge'
    | 'restart'
    | 'deploy'
    | 'finish'
    | 'endpoints'
    | 'route'
    | 'reference'
    | 'other'
  readonly resource: GraphResource
  /** A few words for the object's card, such as `2 endpoints → 0`. */
  readonly status: string
  explain(context: RuleContext): Explanation | null
}

export interface Comparison {
  readonly broken: readonly Outcome[]
  /** As they are before the change. */
  readonly repaired: readonly GraphResource[]
}

/** Causes that only a running Pod or a controller can show. A forecast neither predicts nor resolves them. */
export const observedCodes: ReadonlySet<string> = new Set([
  'image',
  'memory',
  'crash',
  'probe',
  'start',
  'pod',
  'status',
  'node',
  'retry',
  'finalizer',
  'endpoints',
])

/** The details of these causes only advise how to undo the change. */
const adviceCodes = new Set(['missing', 'key', 'scaledToZero'])

const maxFailureTitles = 4

/** In order of precedence. */
const titles: readonly (readonly [Outcome['type'], (subject: string, isPlural: boolean) => string])[] = [
  ['endpoints', subject => `${subject} would have no endpoints`],
  ['rollout', subject => `${subject} could not start new Pods`],
  ['stall', subject => `${subject} could not finish a rollout`],
  ['scaleDown', subject => `${subject} could not scale down`],
  [
    'replace',
    (subject, isPlural) =>
      isPlural ? `${subject} could not replace their Pods` : `${subject} could not replace its Pods`,
  ],
  ['run', subject => `${subject} could not run`],
  ['surge', subject => `${subject} could not finish a rolling update`],
  ['restart', subject => `${subject} could not restart`],
  ['deploy', subject => `${subject} could not be deployed again`],
  ['finish', subject => `${subject} could not complete`],
  ['route', subject => `Requests to ${subject} would fail`],
  ['reference', subject => `${subject} would have a broken reference`],
]
const stepOrder: readonly Outcome['type'][] = [
  'rollout',
  'stall',
  'scaleDown',
  'replace',
  'run',
  'surge',
  'restart',
  'deploy',
  'finish',
  'other',
  'endpoints',
  'route',
  'reference',
]
const failureStatuses: Readonly<Record<string, string>> = {
  webhook: 'Fails every call',
  conversion: 'Conversion fails',
  apiService: 'Unavailable',
}

/** Groups outcomes and failures into problems, each with the steps from its cause to its effect. */
export function* toBreaks(
  cluster: ClusterSide,
  when: Break['when'],
  outcomes: readonly Outcome[],
  failures: readonly Failure[] = [],
): Steps<readonly Break[]> {
  const outcomeById = new Map(outcomes.toReversed().map(outcome => [outcome.resource.id, outcome]))
  const diagnosis = cluster.diagnose(
    failures.map(failure => ({ ...failure, ...failure.predicted })),
    (resource, context) => {
      const outcome = outcomeById.get(resource.id)
      if (outcome !== undefined) return outcome.explain(context)
      // The next Pod has already answered for a workload.
      return isControllerKind(resource.kind) ? null : undefined
    },
  )
  const unique = [...outcomeById.values()].reverse()
  const { problems } = yield* listProblems(
    diagnosis,
    unique.map(({ resource }) => resource),
    true,
  )
  const byCause = Map.groupBy(unique, ({ resource }) => diagnosis.causeOf(resource)?.id)
  return problems.map(problem => {
    // The problem quotes the error of one member, which therefore comes first.
    const isQuoted = ({ resource }: Outcome): number =>
      Number(diagnosis.explain(resource)?.cause.detail === problem.detail)
    const members = (byCause.get(problem.id) ?? []).toSorted((a, b) => isQuoted(b) - isQuoted(a))
    const related = diagnosis.rootCauses.outages.get(problem.id)?.failures ?? []
    const [failure] = related
    const root = members
      .map(({ resource }) => diagnosis.explain(resource)?.cause)
      .find(cause => cause?.id === problem.id)
    const affected = [
      ...new Map(
        [...problem.affected, ...members.map(({ resource }) => toLinkedObject(resource))].map(item => [
          idOfObject(item),
          item,
        ]),
      ).values(),
    ]
    const steps = listSteps(problem, members, failure, diagnosis)
    return {
      ...problem,
      ...(failure === undefined
        ? describeEffect(problem, members)
        : describeFailures(problem, root, related)),
      chain: failure === undefined ? steps.map(({ object }) => object).reverse() : problem.chain,
      affected,
      affectedCount: affected.length,
      since: 0,
      when,
      origin: null,
      steps,
    }
  })
}

function describeCause({ title, detail, code }: Pick<Cause, 'title' | 'detail' | 'code'>): string {
  return adviceCodes.has(code) ? `${title}.` : `${title}.\n${detail}`.trim()
}

/** With a known root cause, the evidence and the fix of a failure only describe its symptom. */
function describeFailures(
  problem: ClusterProblem,
  root: Cause | undefined,
  failures: readonly Failure[],
): Partial<ClusterProblem> {
  const others = [...new Set(failures.map(({ title }) => title))]
    .slice(1, maxFailureTitles)
    .map(title => `${title}.`)
  if (root === undefined) return { detail: [problem.detail, ...others].join('\n') }
  return { detail: [describeCause(root), ...others].join('\n'), evidence: [], suggestedFix: '' }
}

/** A forecast leads with the effect, because the user already knows what they changed. */
function describeEffect(
  { title, detail, code }: ClusterProblem,
  outcomes: readonly Outcome[],
): Pick<Break, 'title' | 'detail'> {
  for (const [type, format] of titles) {
    const resources = outcomes
      .filter(outcome => outcome.type === type || (type === 'replace' && outcome.type === 'run'))
      .map(({ resource }) => resource)
    const [first] = resources
    if (first === undefined || !outcomes.some(outcome => outcome.type === type)) continue
    const noun = resources.every(({ kind }) => kind === first.kind) ? first.kind.kind : 'workload'
    const namespaces = new Set(resources.map(({ namespace }) => namespace))
    const subject =
      resources.length === 1
        ? `${labelOf(first)}${first.namespace && ` in ${first.namespace}`}`
        : `${pluralize(resources.length, noun, pluralOf({ kind: noun }))} in ${namespaces.size === 1 ? first.namespace : pluralize(namespaces.size, 'namespace')}`
    return {
      title: format(subject, resources.length > 1),
      detail: describeCause({ title, detail, code }),
    }
  }
  return { title, detail }
}

/** One object stands for each type of outcome. `affected` has the others. */
function listSteps(
  { responsibleObject, code, chain }: ClusterProblem,
  outcomes: readonly Outcome[],
  failure: Failure | undefined,
  diagnosis: Diagnosis,
): readonly BreakStep[] {
  const steps: BreakStep[] = []
  // Each step is chosen among the causes of the next, so that two failures with one root cause are not mixed.
  let causeIds = failure === undefined ? [] : chain.map(idOfObject)
  for (const type of stepOrder.toReversed()) {
    const members = outcomes.filter(outcome => outcome.type === type)
    const outcome =
      causeIds.flatMap(id => members.find(({ resource }) => resource.id === id) ?? [])[0] ?? members[0]
    if (outcome === undefined) continue
    const { resource, status } = outcome
    steps.unshift({ object: toLinkedObject(resource), status })
    causeIds = [
      ...(diagnosis.explain(resource)?.chain ?? []).map(idOfObject),
      ...resource.links.map(({ id }) => id),
      resource.id,
      ...causeIds,
    ]
  }
  if (failure !== undefined)
    steps.push({
      object: failure.responsibleObject,
      status: failureStatuses[failure.code] ?? 'Cannot be evaluated',
    })
  const responsibleId = idOfObject(responsibleObject)
  const isShown = steps.some(({ object }) => idOfObject(object) === responsibleId)
  // If several workloads fail for one reason, each is as much the cause as the one that is shown.
  if (isShown || outcomes.some(({ resource }) => resource.id === responsibleId)) return steps
  return [
    {
      object: responsibleObject,
      status: causeStatuses[code] ?? (responsibleObject.ref === null ? 'Not found' : 'Cause'),
    },
    ...steps,
  ]
}

const causeStatuses: Readonly<Record<string, string>> = {
  key: 'Key not found',
  quota: 'Denies requests',
  limitRange: 'Denies new Pods',
  podSecurity: 'Denies new Pods',
  policy: 'Denies requests',
  scaledToZero: 'Scaled to 0',
  networkPolicy: 'Blocks traffic',
  volume: 'Unavailable',
  mutationLoop: 'Causes a loop',
  stopped: 'No ready Pod',
  webhook: 'Blocks new Pods',
  finalizer: 'No ready Pod',
  unreadyPod: 'Not ready',
  ambiguousSelector: 'Not scaled',
  webhookRecovery: 'Blocks new Pods while down',
}
