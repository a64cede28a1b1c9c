import type { PlanStep } from './writes.ts'

/** The impact of a CRD update is always shown, even if its dry run failed, because it can destroy data. */
export function isCrdUpdate({ kind, method, live, isUnchanged }: PlanStep): boolean {
  return kind === 'CustomResourceDefinition' && method !== 'DELETE' && live !== null && !isUnchanged
}
