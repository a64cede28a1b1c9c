import type { ApiClient } from '#main/cluster/api/index.ts'
import type { Break, ImpactCause, ImpactEffect, ImpactObject } from '#shared/ipc/index.ts'
import { type ManifestRef, parseApiVersion, toRef } from '#shared/kube/index.ts'
import { refOf } from '#shared/network/refs.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'

export const maxCauses = 50

export const createCause = (source: string, message: string): ImpactCause => ({
  source,
  message,
  count: 0,
  examples: [],
})

export function createEffect(
  id: string,
  severity: ImpactEffect['severity'],
  headline: string,
  causes: readonly ImpactCause[],
): ImpactEffect {
  return {
    id,
    severity,
    headline,
    count: causes.length,
    causes: causes.slice(0, maxCauses),
    omittedCauses: Math.max(0, causes.length - maxCauses),
  }
}

/** Returns undefined for a kind that is not served. */
export function toImpactObject(
  api: ApiClient,
  { apiVersion, kind, namespace, name }: ManifestRef,
): ImpactObject | undefined {
  const info = api.findKind(parseApiVersion(apiVersion).group, kind)
  return info === null ? undefined : { kind, ref: toRef(info, namespace, name) }
}

/** The first of the changed objects that a predictor evaluates. */
export function findEffectOrigin(
  api: ApiClient,
  [change]: readonly ObjectChange[],
): ImpactObject | undefined {
  const object = change?.after ?? change?.before
  return object ? toImpactObject(api, refOf(object)) : undefined
}

type BreakFields = Pick<
  Break,
  | 'id'
  | 'code'
  | 'when'
  | 'title'
  | 'detail'
  | 'suggestedFix'
  | 'responsibleObject'
  | 'affected'
  | 'origin'
  | 'steps'
>

export function createBreak(fields: BreakFields & Partial<Break>): Break {
  return {
    state: 'degraded',
    since: 0,
    affectedCount: fields.affected.length,
    podCount: 0,
    chain: fields.steps.map(({ object }) => object).reverse(),
    blocksRequests: false,
    namespaces: null,
    evidence: [],
    finding: '',
    ...fields,
    affected: fields.affected.slice(0, maxCauses),
  }
}
