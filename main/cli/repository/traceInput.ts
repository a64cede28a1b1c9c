/** How `trace` treats the objects of a repository. */

import { flattenSteps } from '#shared/admission/trace/children.ts'
import type { Trace } from '#shared/apiserver/request/types.ts'
import { textAt } from '#shared/kube/index.ts'
import type { InputObject } from '../input.ts'

/** The ServiceAccount that Flux impersonates, if the delivery names one. */
export function getDeployingUser({ deployer }: InputObject): string | undefined {
  const name = textAt(deployer?.delivery, 'spec', 'serviceAccountName')
  return name === '' ? undefined : `system:serviceaccount:${deployer?.delivery?.metadata.namespace}:${name}`
}

/** A Secret that was traced with placeholders is denied only by a step that does not read its values. */
export function withUnknownValues(trace: Trace, { unknown }: InputObject): Trace {
  if (unknown === undefined) return trace
  const isDenied =
    trace.verdict === 'denied' &&
    flattenSteps(trace.steps).some(
      ({ outcome, phase, expressions }) =>
        outcome === 'denied' &&
        !phase.endsWith('Webhook') &&
        !/\b(?:data|stringData|variables)\b/.test(JSON.stringify(expressions ?? [])),
    )
  if (isDenied) return trace
  return {
    ...trace,
    verdict: 'unknown',
    status: null,
    assumptions: [...trace.assumptions, `${unknown.message} The steps used placeholders.`],
  }
}
