import type { ImpactCause, ImpactEffect } from '#shared/ipc/index.ts'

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
