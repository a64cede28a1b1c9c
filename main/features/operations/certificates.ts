import type { Consequence } from '#shared/ipc/index.ts'
import { at, listAt, textAt } from '#shared/kube/index.ts'
import { actionRequest, createConsequence, type Planner, planForTargets } from './requests.ts'
import { assertOperationSupported, operationError, type Target } from './targets.ts'

/** Adds an Approved or Denied condition to CertificateSigningRequests. */
export const planCsrReview: Planner<'approve' | 'deny'> = async (ctx, targets, review) => {
  const isApproval = review.type === 'approve'
  assertOperationSupported(
    ctx,
    review.type,
    `Only CertificateSigningRequests can be ${isApproval ? 'approved' : 'denied'}.`,
  )
  const now = new Date(ctx.clock.now()).toISOString().replace(/\.\d+Z$/, 'Z')
  const type = isApproval ? 'Approved' : 'Denied'
  const plan = planForTargets(ctx, targets, review.type, (target, name) => {
    const existingDecision = listAt(target.object, 'status', 'conditions').find(condition =>
      ['Approved', 'Denied'].includes(textAt(condition, 'type')),
    )
    if (existingDecision !== undefined)
      throw operationError(
        'AlreadyApprovedOrDenied',
        `${name} is already ${textAt(existingDecision, 'type').toLowerCase()} (${textAt(existingDecision, 'reason')}). The decision cannot be changed.`,
      )
    const condition = {
      ...{ type, status: 'True', lastUpdateTime: now },
      reason: review.reason || `Gatehouse${isApproval ? 'Approve' : 'Deny'}`,
      message: review.message || `This request was ${isApproval ? 'approved' : 'denied'} with Gatehouse.`,
    }
    const conditions = [...listAt(target.object, 'status', 'conditions'), condition]
    const object = { ...target.object, status: { ...(at(target.object, 'status') as object), conditions } }
    // Use PUT like kubectl, because approver roles grant `update` but not `patch`.
    return actionRequest(target, `${review.type} ${name}`, 'approval', object, {
      method: 'PUT',
      noUndoReason: 'The approval or denial of a CertificateSigningRequest cannot be undone.',
    })
  })
  return { ...plan, consequences: isApproval ? await Promise.all(targets.items.map(describeApproval)) : [] }
}

async function describeApproval(target: Target): Promise<Consequence> {
  const { parseRequestedIdentity } = await import('./signingRequest.ts')
  const { object } = target
  const groups = listAt(object, 'spec', 'groups').join(', ')
  const usages = listAt(object, 'spec', 'usages').join(', ')
  const identity = parseRequestedIdentity(textAt(object, 'spec', 'request'))
  const names = identity.join(', ') || 'unknown (the CSR cannot be parsed)'
  const isSuperuser = identity.includes('O=system:masters')
  const text = `${textAt(object, 'spec', 'username')}${groups === '' ? '' : ` (${groups})`} requests a certificate from signer ${textAt(object, 'spec', 'signerName')}. Key usages: ${usages}. Subject and SANs: ${names}.${isSuperuser ? ' The group system:masters has full access and bypasses RBAC.' : ''} The certificate cannot be revoked before it expires.`
  return createConsequence(isSuperuser ? 'danger' : 'warning', text, [target])
}
