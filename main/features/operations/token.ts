import type { V1BoundObjectReference } from '@kubernetes/client-node'
import { tokenRequest } from '#main/cluster/session/index.ts'
import { nameOf } from '#main/features/writes/plan/place.ts'
import type { Operation } from '#shared/ipc/index.ts'
import { textAt } from '#shared/kube/index.ts'
import { requireOperation } from './kinds.ts'
import { consequence, forEachTarget, type PlannedOperation, titleOf } from './requests.ts'
import { refsOf } from './rollouts.ts'
import { refusal, type Setup, type Target, type Targets } from './targets.ts'

type Token = Extract<Operation, { readonly type: 'token' }>

/** Limits from kubernetes/pkg/apis/authentication/validation. */
const leastSeconds = 600
const mostSeconds = 2 ** 32

/**
 * Plans a TokenRequest for a ServiceAccount. Skips the dry run, because the API server would issue a token
 * anyway.
 */
export async function planToken(setup: Setup, targets: Targets, token: Token): Promise<PlannedOperation> {
  requireOperation(setup, 'token', 'Tokens can be created only for ServiceAccounts.')
  const { seconds, boundPod, audiences } = token
  if (seconds > 0 && (seconds < leastSeconds || seconds > mostSeconds))
    throw refusal(
      'Invalid',
      `The token duration must be between ${leastSeconds} seconds (10 minutes) and ${mostSeconds} seconds.`,
    )
  if (boundPod !== '' && refsOf(targets).length > 1)
    throw refusal('ManyTargets', 'To bind a token to a Pod, select a single ServiceAccount.')
  const pod = boundPod === '' ? null : await readPod(setup, targets.found[0], boundPod)
  const spec = {
    audiences: audiences.filter(audience => audience !== ''),
    ...(seconds > 0 ? { expirationSeconds: seconds } : {}),
    ...(pod === null ? {} : { boundObjectRef: pod }),
  }
  const found = await Promise.all(
    targets.found.map(async target => ({ ...target, request: await tokenRequest(target.ref, spec) })),
  )
  const requests = forEachTarget(
    setup,
    { ...targets, found },
    'create token for',
    ({ ref, kind, request }) => ({
      ...request,
      ref,
      kind,
      title: `create token for ${nameOf(kind, ref)}`,
      dryRun: 'none',
      keepsAnswer: true,
      isAlwaysSent: true,
      undo: 'none',
      noUndo: 'A token is valid until it expires, or until its ServiceAccount or bound Pod is deleted.',
    }),
  )
  const end =
    boundPod === ''
      ? 'To revoke the token, delete the ServiceAccount.'
      : `To revoke the token, delete Pod ${boundPod} or the ServiceAccount.`
  return {
    title: titleOf('Create token for', setup, refsOf(targets)),
    requests,
    consequences: [
      consequence(
        'warning',
        `The token grants all permissions of the ServiceAccount until it expires. ${end} The token is shown once and is not saved.`,
        targets.found,
      ),
    ],
  }
}

/** @throws AppError if the Pod uses a different ServiceAccount */
async function readPod(
  { api, signal }: Setup,
  account: Target | undefined,
  name: string,
): Promise<V1BoundObjectReference> {
  const pods = api.findKind('', 'Pod')
  if (pods === null || account === undefined) throw refusal('NoPod', 'The API server does not serve Pods.')
  const pod = await api.get({ resource: pods, namespace: account.ref.namespace, name }, signal)
  const runsAs = textAt(pod, 'spec', 'serviceAccountName') || 'default'
  if (runsAs !== account.ref.name)
    throw refusal(
      'OtherAccount',
      `Cannot bind a token for ${account.ref.name} to Pod ${name}, which uses ServiceAccount ${runsAs}.`,
    )
  return { kind: 'Pod', apiVersion: 'v1', name, uid: pod.metadata.uid ?? '' }
}
