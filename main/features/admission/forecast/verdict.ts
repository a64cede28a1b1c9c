/** Reduces a trace to what is certain about it. */

import type { AdmissionAnswer, RequiredWebhook } from '#main/cluster/forecast/index.ts'
import { getStepCause } from '#shared/admission/trace/children.ts'
import { findUnknownMutators } from '#shared/admission/trace/possibleDenial.ts'
import type { ClusterState, TraceStep } from '#shared/apiserver/request/types.ts'
import { isNotInSnapshot } from '#shared/errors/index.ts'
import type { LinkedObject } from '#shared/kinds/index.ts'
import { getListError, itemsOf, toRef } from '#shared/kube/index.ts'
import { admissionGroup, admissionKindQuery } from '#shared/policy/audit/clusterState.ts'
import { isAssumedRequester, readsRequester } from '#shared/policy/audit/requester.ts'
import { findUnreadableMutators } from '#shared/policy/audit/webhookScope.ts'
import type { AssumedTrace } from './assumedTrace.ts'

export type Verdict = Pick<AdmissionAnswer, 'denial' | 'deniedBy' | 'gaps' | 'webhooks'>

export interface CheckedTrace extends AssumedTrace {
  /** The names of the `mutators` whose changes no stored object shows. */
  readonly unseen: readonly string[]
  /** For a request about a predicted Pod or its binding, the unseen mutators of its creation. */
  readonly unseenOnCreate?: readonly string[]
}

interface VerdictInput extends CheckedTrace {
  readonly cluster: ClusterState
  /** For example `the next Pod of Deployment shop/web`. */
  readonly subject: string
}

/** The group and kind of the object that a built-in plugin's step names. */
const pluginObjects: Readonly<Record<string, readonly [string, string]>> = {
  NamespaceLifecycle: ['', 'Namespace'],
  PodSecurity: ['', 'Namespace'],
  LimitRanger: ['', 'LimitRange'],
  ServiceAccount: ['', 'ServiceAccount'],
  Priority: ['scheduling.k8s.io', 'PriorityClass'],
  RuntimeClass: ['node.k8s.io', 'RuntimeClass'],
}

/** A predicted Pod has only placeholders for these. */
const runtimeFieldPattern = /\b(status|nodeName|creationTimestamp|deletionTimestamp|uid|target\.name)\b/

export function getVerdict(input: VerdictInput): Verdict {
  const { trace, cluster, request, subject } = input
  const steps = trace.steps.filter(
    ({ isNotReached, outcome }) => !isNotReached && outcome !== 'notMatched' && outcome !== 'skipped',
  )
  const denials = steps.flatMap((step, index) =>
    step.outcome === 'denied'
      ? {
          step,
          message: step.status?.message ?? step.reason,
          doubts: findDoubts(step, steps.slice(0, index), input),
        }
      : [],
  )
  const certain = denials.find(({ doubts }) => doubts.length === 0)
  return {
    denial: certain?.message ?? null,
    deniedBy: certain ? findDenyingObject(certain.step, steps, input) : null,
    gaps: [
      ...trace.gaps.map(({ message }) => message),
      ...input.gaps,
      ...steps
        .filter(isUndecidedPolicy)
        .map(({ kind, name, reason }) => `${kind} ${name} was not evaluated. ${reason}`),
      ...(certain ? [] : denials.slice(0, 1)).map(
        ({ doubts, message }) => `Depending on ${doubts.join(' and ')}, ${subject} may be denied: ${message}`,
      ),
      ...(trace.staleSince === undefined
        ? []
        : ['The connection was lost, so the objects may be out of date.']),
    ],
    webhooks: steps.flatMap((step): RequiredWebhook | readonly [] => {
      if (step.webhook === undefined || step.failurePolicy === 'Ignore') return []
      const configuration = toLinkedObject(cluster, admissionGroup, step.kind, request.namespace, step.name)
      return { configuration, name: step.webhook, isCertain: step.outcome !== 'unknown' }
    }),
  }
}

function isUndecidedPolicy({ phase, outcome, actions }: TraceStep): boolean {
  return outcome === 'unknown' && phase.endsWith('Policy') && actions?.includes('Deny') !== false
}

/** What could avert a denial. A trace's own certainty is too strict: any unreadable kind makes it unknown. */
function findDoubts(
  step: TraceStep,
  earlier: readonly TraceStep[],
  { request, cluster, unseen, unseenOnCreate }: VerdictInput,
): readonly string[] {
  const { phase, kind, field, expressions = [] } = step
  const checksRequester = expressions.some(item => item.field === field && readsRequester(item.source))
  if (checksRequester && isAssumedRequester(request.user)) return ['who makes the request']
  const sources = expressions.map(({ source }) => source).join('\n')
  // A trace does not say which fields a rule of Kyverno or Gatekeeper reads.
  const mayReadState = getStepCause(step).origin !== undefined || runtimeFieldPattern.test(sources)
  if (unseenOnCreate !== undefined && mayReadState) return ['the state of the Pod']
  if (unseenOnCreate?.length && /\b(object|oldObject|variables)\b/.test(sources)) return unseenOnCreate
  if (phase === 'validatingPolicy' && !/\b(object|variables)\b/.test(sources)) return []
  const mutators = [
    ...findUnknownMutators(earlier),
    ...unseen.filter(name => earlier.some(({ webhook }) => webhook === name)),
  ]
  if (phase === 'schema' || (phase === 'builtIn' && kind !== 'PodSecurity')) return mutators
  const unreadableKind = findUnreadableMutators(cluster)
  // A snapshot cannot tell an empty list from one that was not exported.
  const isForbidden =
    unreadableKind && !isNotInSnapshot(getListError(cluster.objects(admissionKindQuery(unreadableKind))))
  const unknownPlugins = earlier
    .filter(item => item.outcome === 'unknown' && pluginFields[item.kind]?.test(`${sources} ${step.reason}`))
    .map(item => `the ${item.kind} plugin`)
  return [...new Set([...mutators, ...(isForbidden ? [`${unreadableKind} objects`] : []), ...unknownPlugins])]
}

/** What each built-in plugin adds to a Pod. */
const pluginFields: Readonly<Record<string, RegExp>> = {
  LimitRanger: /resources|limits|requests/,
  ServiceAccount: /imagePullSecrets/,
  Priority: /priority/i,
  RuntimeClass: /overhead|nodeSelector|tolerations/,
}

function findDenyingObject(
  step: TraceStep,
  steps: readonly TraceStep[],
  { cluster, request }: VerdictInput,
): LinkedObject | null {
  // A default limit below the container's own request makes the Pod invalid.
  const cause =
    step.phase === 'schema' && step.field?.includes('.resources')
      ? steps.find(({ kind, outcome }) => kind === 'LimitRanger' && outcome === 'mutated')
      : step
  return cause ? getStepObject(cause, cluster, request.namespace) : null
}

/** The policy, constraint, configuration or other object behind a step. */
export function getStepObject(
  step: TraceStep,
  cluster: ClusterState,
  namespace: string,
): LinkedObject | null {
  const { origin } =
    step.children?.find(({ outcome }) => outcome === 'mutated' && step.outcome === outcome) ??
    getStepCause(step)
  if (origin !== undefined) {
    const { kind, name } = origin.constraint ?? origin
    const info = cluster.servedApis.resources.find(
      item => item.kind === kind && item.group.includes(origin.engine),
    )
    return toLinkedObject(cluster, info?.group ?? '', kind, origin.namespace, name)
  }
  if (step.name === '') return null
  const [group, kind] = pluginObjects[step.kind] ?? [admissionGroup, step.kind]
  const object = toLinkedObject(cluster, group, kind, namespace, step.name.replace(/^.*\//, ''))
  if (step.phase !== 'builtIn') return object
  const list = cluster.objects({ group, version: 'v1', kind, namespace: object.namespace, name: object.name })
  return itemsOf(list).length > 0 ? object : { ...object, group, ref: null }
}

function toLinkedObject(
  { servedApis }: ClusterState,
  group: string,
  kind: string,
  requestNamespace: string,
  name: string,
): LinkedObject {
  const versions = servedApis.resources.filter(info => info.kind === kind && info.group === group)
  const info = versions.find(({ preferred }) => preferred) ?? versions[0]
  const namespace = info?.namespaced ? requestNamespace : ''
  return { kind, namespace, name, ...(info ? { ref: toRef(info, namespace, name) } : { ref: null, group }) }
}
