import type { V1BoundObjectReference } from '@kubernetes/client-node'
import { tokenRequest } from '#main/cluster/session/index.ts'
import { formatObjectName } from '#main/features/writes/plan/request.ts'
import { textAt } from '#shared/kube/index.ts'
import { createConsequence, type Planner, planForTargets } from './requests.ts'
import {
  assertOperationSupported,
  type OperationContext,
  operationError,
  refsOf,
  type Target,
} from './targets.ts'

/** Limits from kubernetes/pkg/apis/authentication/validation. */
const minExpirationSeconds = 600
const maxExpirationSeconds = 2 ** 32

/** Plans a TokenRequest. Skips the dry run, because the API server would issue a token anyway. */
export const planToken: Planner<'token'> = async (ctx, targets, operation) => {
  assertOperationSupported(ctx, 'token', 'Tokens can be created only for ServiceAccounts.')
  const { seconds, boundPod, audiences } = operation
  if (seconds > 0 && (seconds < minExpirationSeconds || seconds > maxExpirationSeconds))
    throw operationError(
      'Invalid',
      `The token duration must be between ${minExpirationSeconds} seconds (10 minutes) and ${maxExpirationSeconds} seconds.`,
    )
  if (boundPod !== '' && refsOf(targets).length > 1)
    throw operationError('MultipleTargets', 'To bind a token to a Pod, select a single ServiceAccount.')
  const podRef = boundPod === '' ? null : await getPodRef(ctx, targets.items[0], boundPod)
  const spec = {
    audiences: audiences.filter(audience => audience !== ''),
    ...(seconds > 0 ? { expirationSeconds: seconds } : {}),
    ...(podRef === null ? {} : { boundObjectRef: podRef }),
  }
  const items = await Promise.all(
    targets.items.map(async target => ({ ...target, request: await tokenRequest(target.ref, spec) })),
  )
  const plan = planForTargets(ctx, { ...targets, items }, 'create token for', ({ ref, kind, request }) => ({
    ...request,
    ref,
    kind,
    title: `create token for ${formatObjectName(kind, ref)}`,
    dryRun: 'none',
    keepResponse: true,
    isAlwaysSent: true,
    undo: 'none',
    noUndoReason: 'A token is valid until it expires, or until its ServiceAccount or bound Pod is deleted.',
  }))
  const revokeHint =
    boundPod === ''
      ? 'To revoke the token, delete the ServiceAccount.'
      : `To revoke the token, delete Pod ${boundPod} or the ServiceAccount.`
  const text = `The token grants all permissions of the ServiceAccount until it expires. ${revokeHint} The token is shown once and is not saved.`
  return { ...plan, consequences: [createConsequence('warning', text, targets.items)] }
}

/** @throws AppError if the Pod uses a different ServiceAccount */
async function getPodRef(
  { api, signal }: OperationContext,
  serviceAccount: Target | undefined,
  name: string,
): Promise<V1BoundObjectReference> {
  const podInfo = api.findKind('', 'Pod')
  if (podInfo === null || serviceAccount === undefined)
    throw operationError('NoPod', 'The API server does not serve Pods.')
  const pod = await api.get({ resource: podInfo, namespace: serviceAccount.ref.namespace, name }, signal)
  const podServiceAccount = textAt(pod, 'spec', 'serviceAccountName') || 'default'
  if (podServiceAccount !== serviceAccount.ref.name)
    throw operationError(
      'ServiceAccountMismatch',
      `Cannot bind a token for ${serviceAccount.ref.name} to Pod ${name}, which uses ServiceAccount ${podServiceAccount}.`,
    )
  return { kind: 'Pod', apiVersion: 'v1', name, uid: pod.metadata.uid ?? '' }
}
