/** What the dry run of a step, or its failure, says about the change. */
import { isPermissionDenial } from '#shared/apiserver/plugins/permissionDenial.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { Rejection } from '../types.ts'
import { parseRequestPath } from './request.ts'
import { getErrorField, type PlannedStep } from './step.ts'

/** A snapshot responds with 405. The others are failures of the login or of an overloaded server. */
const inconclusiveStatuses: readonly number[] = [401, 405, 408, 429, 502, 503, 504]
const rejectingErrorKinds: readonly AppErrorBody['kind'][] = ['invalid', 'conflict', 'gone']

export function isEviction({ request }: PlannedStep): boolean {
  return parseRequestPath(request)?.subresource === 'eviction'
}

/** Whether a PodDisruptionBudget denies or delays an eviction. */
export function isBlockedByPdb(planned: PlannedStep): boolean {
  const { problem } = planned.step
  if (problem === undefined || !isEviction(planned)) return false
  const isDenied = problem.status !== undefined && /disruption ?budget/i.test(problem.message)
  return isDenied || problem.reason === 'PdbUnsatisfiable'
}

/** Null if the step is accepted, or fails for a reason other than its content, such as the user's permissions. */
export function getRejection(planned: PlannedStep): Rejection | null {
  const { step, request, prediction } = planned
  if (prediction !== undefined) return prediction.type === 'rejected' ? prediction : null
  if (step.problem === undefined || isBlockedByPdb(planned)) return null
  const { kind, status, reason, message } = step.problem
  const isRejected =
    request.knownError === undefined
      ? status !== undefined && !inconclusiveStatuses.includes(status) && !isPermissionDenial(message)
      : rejectingErrorKinds.includes(kind)
  return isRejected ? { message, reason, field: getErrorField(step.problem) } : null
}

/** Whether the step creates, updates, scales or removes an object. */
export function writesObject({ step, request }: PlannedStep): boolean {
  if (step.method === 'GET' || step.isOwnershipOnly || request.isRewrite) return false
  const target = parseRequestPath(request)
  if (target === null) return request.knownError !== undefined
  return ['', 'scale', 'eviction'].includes(target.subresource)
}
