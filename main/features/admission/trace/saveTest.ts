import type { ApiClient } from '#main/cluster/api/index.ts'
import { readEngines } from '#shared/admission/engines/engine.ts'
import { flattenSteps, getStepCause } from '#shared/admission/trace/children.ts'
import type { Trace, TraceStep } from '#shared/apiserver/request/types.ts'
import { AppError, appError } from '#shared/errors/index.ts'
import type { TraceQuery } from '#shared/ipc/index.ts'
import { identityOf, itemsOf, type KubeObject } from '#shared/kube/index.ts'
import { formatPolicyTest } from '#shared/policy/tests/save.ts'
import { objectQueryKey } from './keys.ts'
import { containsCredential } from './mask.ts'
import { requireTrace, runOnce, type TraceCall } from './runTrace.ts'
import type { LoadedObjects, TraceResult } from './traceSession.ts'

const createSaveError = (reason: string): AppError => appError('invalid', `Cannot save the test. ${reason}`)

const isInvolved = ({ outcome, isNotReached }: TraceStep): boolean =>
  outcome !== 'notMatched' && !isNotReached

const isKyverno = (deployment: KubeObject): boolean => identityOf(deployment).name.includes('kyverno')

/** The step that denies the request. @throws AppError if a test could not reproduce the verdict */
function findDenial({ verdict, steps, gaps }: Trace): TraceStep | undefined {
  const involvedSteps = flattenSteps(steps).filter(isInvolved)
  const denial = involvedSteps.find(
    ({ outcome, certainty }) => outcome === 'denied' && certainty !== 'unknown',
  )
  const unknownStep = involvedSteps.find(
    ({ outcome, phase }) => outcome === 'unknown' && (denial === undefined || phase === 'mutatingPolicy'),
  )
  if (unknownStep !== undefined)
    throw createSaveError(
      `The result of ${unknownStep.name || unknownStep.kind} cannot be computed without a cluster.`,
    )
  if (verdict !== 'allowed' && verdict !== 'denied')
    throw createSaveError(gaps[0]?.message ?? 'The verdict is unknown.')
  const cause = denial && getStepCause(denial)
  if (cause !== undefined && (cause.phase === 'authorization' || cause.webhook !== undefined))
    throw createSaveError(`Policy tests do not cover authorization or webhook calls. ${cause.reason}`)
  return cause
}

/** The policies that take part in the request, and the other objects that the trace read. */
function collectObjects(
  { trace }: TraceResult,
  loaded: readonly LoadedObjects[],
  api: ApiClient,
): readonly KubeObject[] {
  const byKey = new Map(loaded.map(({ query, list }) => [objectQueryKey(query), list]))
  const { policies } = readEngines({
    servedApis: { resources: api.discovery.get().resources, failedGroups: new Set() },
    objects: query => byKey.get(objectQueryKey(query)) ?? { state: 'loading' },
  })
  const involvedKeys = new Set<string>()
  for (const { kind, name, binding, origin } of flattenSteps(trace.steps).filter(isInvolved)) {
    if (kind.endsWith('WebhookConfiguration')) continue
    // A generated native policy is replaced by its source.
    if (origin === undefined) involvedKeys.add(`${kind}//${name}`).add(`${kind}Binding//${binding}`)
    else
      involvedKeys
        .add(`${origin.kind}/${origin.namespace}/${origin.name}`)
        .add(`${origin.constraint?.kind}//${origin.constraint?.name}`)
  }
  for (const { kind, ref, exceptions } of policies)
    if (involvedKeys.has(`${kind}/${ref.namespace}/${ref.name}`))
      for (const exception of exceptions.filter(({ isEnabled }) => isEnabled !== false))
        involvedKeys.add(`${exception.kind}/${exception.ref.namespace}/${exception.ref.name}`)
  const objects = loaded.flatMap(({ query: { group, kind }, list }) => {
    // Omit RBAC objects and Kyverno's Deployment, which the trace reads but tests do not need.
    if (group === 'rbac.authorization.k8s.io' || (kind === 'Deployment' && itemsOf(list).some(isKyverno)))
      return []
    const isPolicy =
      /^(admissionregistration\.k8s\.io|(policies\.)?kyverno\.io|(?!config|syncset)\w+\.gatekeeper\.sh)$/.test(
        group,
      )
    return itemsOf(list)
      .map(object => [`${kind}/${identityOf(object).namespace}/${identityOf(object).name}`, object] as const)
      .filter(([key]) => !isPolicy || involvedKeys.has(key))
  })
  return [...new Map(objects).values()]
}

/** A custom resource needs its CRD. Built-in kinds have none. */
async function fetchCrd(
  { info }: TraceResult,
  api: ApiClient,
  signal: AbortSignal,
): Promise<readonly KubeObject[]> {
  if (!info.group.includes('.')) return []
  const resource = { group: 'apiextensions.k8s.io', version: 'v1', resource: 'customresourcedefinitions' }
  try {
    return [await api.get({ resource, namespace: '', name: `${info.resource}.${info.group}` }, signal)]
  } catch (error) {
    if (error instanceof AppError && (error.body.kind === 'gone' || info.group.endsWith('.k8s.io'))) return []
    throw error
  }
}

/**
 * Builds the test file for a request. Assumes that webhooks other than Kyverno's and Gatekeeper's allow it.
 * @throws AppError
 */
export async function buildPolicyTest(call: TraceCall, query: TraceQuery) {
  const { api, signal } = call
  const testQuery = { ...query, assumeWebhooks: 'allow' } as const
  const { state, secrets, loaded } = await runOnce(call, testQuery, { dryRun: false })
  const result = requireTrace(state)
  const { request, trace } = result
  if (request.kind.group === 'authentication.k8s.io' && containsCredential(request.object))
    throw createSaveError('The object contains a token.')
  if (trace.pods?.verdict === 'denied')
    throw createSaveError(
      'It would pass although the workload’s Pods are denied. Trace a Pod and save that instead.',
    )
  const denial = findDenial(trace)
  const isPolicy = (step: TraceStep): boolean => step.phase.endsWith('Policy')
  const primaryStep =
    denial ?? flattenSteps(trace.steps).find(step => isPolicy(step) && step.outcome === 'passed')
  const name = primaryStep?.origin?.constraint?.name ?? primaryStep?.origin?.name ?? primaryStep?.name
  const [message = ''] = denial !== undefined && isPolicy(denial) ? denial.reason.split('\n') : []
  const hasSecrets = secrets.length > 0 || request.kind.kind === 'Secret'
  const text = formatPolicyTest({
    request,
    objects: [...(await fetchCrd(result, api, signal)), ...collectObjects(result, loaded, api)],
    verdict: denial === undefined ? 'allowed' : 'denied',
    ...(primaryStep !== undefined &&
      primaryStep.phase !== 'schema' && { policy: isPolicy(primaryStep) ? (name ?? '') : primaryStep.kind }),
    ...(message !== '' && !hasSecrets && trace.status?.message.includes(message) && { message }),
  })
  if (text === null) throw createSaveError('Policy tests need an object, and do not cover subresources.')
  const baseName = `${request.kind.kind}-${request.name || 'new'}`
    .toLowerCase()
    .replace(/[^\w.-]+/g, '-')
    .slice(0, 100)
  return { name: `${baseName}-test.yaml`, text }
}
