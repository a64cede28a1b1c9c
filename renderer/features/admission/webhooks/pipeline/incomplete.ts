import type { SourceLoadState } from '#shared/kube/index.ts'

export const unknownFooter = 'Unknown: this stage could not be fully read'

/** The footer of a stage that may lack cards. Undefined if its kinds are fully loaded. */
export function describeIncomplete(sources: readonly SourceLoadState[]): string | undefined {
  if (sources.some(({ state }) => state === 'unreadable')) return unknownFooter
  return sources.some(({ state }) => state === 'loading') ? 'Loading…' : undefined
}
