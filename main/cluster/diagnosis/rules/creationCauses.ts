/** Explains why the API server rejects a workload's Pods. */

import {
  type GraphResource,
  linkByName,
  refOf,
  type Symptom,
  toLinkedObject,
} from '#main/cluster/model/index.ts'
import { formatNameList } from '#shared/admission/model/format.ts'
import { findDenials } from '#shared/admission/trace/denials.ts'
import { describeKnownError } from '#shared/admission/trace/knownErrors.ts'
import { type GroupKind, kinds } from '#shared/kinds/index.ts'
import { withAddedFields } from './addedFields.ts'
import { explainBlockedRequest, explainRetry, stripErrorPrefix } from './blockedRequests.ts'
import {
  createExplanation,
  type Explanation,
  explainMissing,
  type RuleContext,
  withReasons,
} from './causes.ts'
import { explainDefaultLimit } from './limitRanges.ts'
import { toAdmissionObjects } from './mutations.ts'
import { workloadOf } from './podCauses.ts'

/** Admission error patterns that capture the name of a missing object. */
const notFoundPatterns: readonly (readonly [RegExp, GroupKind])[] = [
  [/serviceaccount "([^"]+)" not found/, kinds.serviceAccount],
  [/no PriorityClass with name (\S+) was found/, { group: 'scheduling.k8s.io', kind: 'PriorityClass' }],
  [/RuntimeClass "([^"]+)" not found/, { group: 'node.k8s.io', kind: 'RuntimeClass' }],
]

export function explainCreateFailure(
  owner: GraphResource,
  symptom: Pick<Symptom, 'message' | 'since'>,
  context: RuleContext,
): Explanation {
  const { message, since } = symptom
  const request = { object: toLinkedObject(owner), description: 'new Pods', message, since }
  const blockedExplanation = explainBlockedRequest(request, context)
  if (blockedExplanation !== null) return withAddedFields(blockedExplanation, owner, symptom, context)
  for (const [pattern, kind] of notFoundPatterns) {
    const name = pattern.exec(message)?.[1]
    if (name === undefined) continue
    const link = linkByName(context.model, kind, owner.namespace, name)
    // A predicted error has no time, and is never out of date.
    return since > 0 && context.model.find(link).resources.length > 0
      ? explainRetry(request, `${kind.kind} ${name} was missing, and has since been created.`)
      : explainMissing(owner, link, since)
  }
  const workload = workloadOf(owner, context)
  const title = `${workload.kind.kind} ${workload.name} cannot create Pods`
  const fallback = createExplanation('create', workload, { title, detail: stripErrorPrefix(message), since })
  const known = describeKnownError(message)
  if (known !== '') return withReasons(fallback, known)
  const isLimitError = findDenials(message).some(({ attribution }) => attribution.kind === 'LimitRanger')
  return isLimitError
    ? withAddedFields(fallback, owner, symptom, context)
    : (explainDefaultLimit(context.model, owner.namespace, fallback.cause.detail, since) ??
        explainByTrace(owner, symptom, context) ??
        fallback)
}

/** Simulates admission to find the webhook or policy behind a timeout or validation error. */
function explainByTrace(
  owner: GraphResource,
  { message, since }: Pick<Symptom, 'message' | 'since'>,
  context: RuleContext,
): Explanation | null {
  const isTimeout = findDenials(message).some(({ attribution }) => attribution.failure?.type === 'timeout')
  if (!isTimeout && !message.includes(' is invalid: ')) return null
  const cacheKey = `${owner.id}|${owner.uid}|${since}`
  const trace = context.evidence.trace(cacheKey, { type: 'pod', ref: refOf(owner) })
  // If the Pod is invalid without any webhook, only a policy or the template can be the cause.
  const candidates = (trace?.matches ?? []).filter(({ kind, webhook }) => {
    if (isTimeout) return webhook !== ''
    return trace?.denial.includes(' is invalid: ') ? webhook === '' : kind.startsWith('Mutating')
  })
  const chain = toAdmissionObjects(candidates, context)
  if (chain[0] === undefined) return null
  const names = formatNameList([...new Set(candidates.map(({ name, webhook }) => webhook || name))])
  const title = isTimeout
    ? `New Pods time out in admission by ${names}`
    : `New Pods are invalid after mutation by ${names}`
  return {
    ...createExplanation('create', chain[0], { title, detail: stripErrorPrefix(message), since, key: title }),
    effect: 'blocked',
    chain,
    blockedId: owner.id,
    errorKeys: isTimeout ? candidates.map(({ webhook }) => `webhook|${webhook}`) : [],
  }
}
