import { formatObjectName } from '#main/features/writes/plan/request.ts'
import type { Consequence, Operation } from '#shared/ipc/index.ts'
import { at, listAt, textAt } from '#shared/kube/index.ts'
import { requireOperation } from './kinds.ts'
import { consequence, forEachTarget, formatTitle, type PlannedOperation, putRequest } from './requests.ts'
import { refsOf } from './rollouts.ts'
import { type OperationContext, operationError, type Target, type Targets } from './targets.ts'

type Review = Extract<Operation, { readonly type: 'approve' | 'deny' }>

/** Adds an Approved or Denied condition to CertificateSigningRequests. */
export async function planCsrReview(
  ctx: OperationContext,
  targets: Targets,
  review: Review,
): Promise<PlannedOperation> {
  const isApproval = review.type === 'approve'
  requireOperation(
    ctx,
    review.type,
    `Only CertificateSigningRequests can be ${isApproval ? 'approved' : 'denied'}.`,
  )
  const now = new Date(ctx.clock.now()).toISOString().replace(/\.\d+Z$/, 'Z')
  const type = isApproval ? 'Approved' : 'Denied'
  const requests = forEachTarget(ctx, targets, review.type, target => {
    const name = formatObjectName(target.kind, target.ref)
    const decision = listAt(target.object, 'status', 'conditions').find(condition =>
      ['Approved', 'Denied'].includes(textAt(condition, 'type')),
    )
    if (decision !== undefined)
      throw operationError(
        'Decided',
        `${name} is already ${textAt(decision, 'type').toLowerCase()} (${textAt(decision, 'reason')}). The decision cannot be changed.`,
      )
    const condition = {
      ...{ type, status: 'True', lastUpdateTime: now },
      reason: review.reason || `Gatehouse${isApproval ? 'Approve' : 'Deny'}`,
      message: review.message || `This request was ${isApproval ? 'approved' : 'denied'} with Gatehouse.`,
    }
    const conditions = [...listAt(target.object, 'status', 'conditions'), condition]
    const object = { ...target.object, status: { ...(at(target.object, 'status') as object), conditions } }
    // Use PUT like kubectl, because approver roles grant `update` but not `patch`.
    return putRequest(
      { ...target, object },
      `${review.type} ${name}`,
      'approval',
      'The approval or denial of a CertificateSigningRequest cannot be undone.',
    )
  })
  return {
    title: formatTitle(isApproval ? 'Approve' : 'Deny', ctx, refsOf(targets)),
    requests,
    consequences: isApproval ? await Promise.all(targets.found.map(approvalWarning)) : [],
  }
}

async function approvalWarning(target: Target): Promise<Consequence> {
  const { parseRequestedIdentity } = await import('./signingRequest.ts')
  const { object } = target
  const groups = listAt(object, 'spec', 'groups').join(', ')
  const usages = listAt(object, 'spec', 'usages').join(', ')
  const identity = parseRequestedIdentity(textAt(object, 'spec', 'request'))
  const names = identity.join(', ') || 'unknown (the CSR cannot be parsed)'
  const isMaster = identity.includes('O=system:masters')
  const text = `${textAt(object, 'spec', 'username')}${groups === '' ? '' : ` (${groups})`} requests a certificate from signer ${textAt(object, 'spec', 'signerName')}. Key usages: ${usages}. Subject and SANs: ${names}.${isMaster ? ' The group system:masters has full access and bypasses RBAC.' : ''} The certificate cannot be revoked before it expires.`
  return consequence(isMaster ? 'danger' : 'warning', text, [target])
}
