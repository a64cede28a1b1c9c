import type { Caveat } from '#renderer/components/view/CaveatChip.tsx'
import { getErrorCaveats } from '#renderer/components/view/errorCaveats.ts'
import { isNotInSnapshot } from '#shared/errors/index.ts'
import type { LoadStatus, Risks } from '#shared/ipc/index.ts'
import { listMissingPermissions, parseForbidden } from '#shared/rbac/forbidden.ts'

/** Everything that Overview could not check. Kinds with the same cause share a caveat. */
export function getOverviewCaveats(
  unreadable: LoadStatus['unreadable'],
  risks: Risks | null,
): readonly Caveat[] {
  const groups = Map.groupBy(unreadable, ({ error }) =>
    isNotInSnapshot(error) ? 'Not in the snapshot' : error.kind === 'denied' ? 'Forbidden' : error.message,
  )
  const kindCaveats = [...groups].map(([reason, group]): Caveat => {
    const permissions = listMissingPermissions(group.map(({ error }) => error.message))
    return {
      type: 'gap',
      text: `${reason.replace(/\.$/, '')}: ${[...new Set(group.map(({ kind }) => kind))].join(', ')}`,
      detail: permissions.length > 0 && `Ask your platform team for permission to ${permissions.join('; ')}.`,
    }
  })
  const { gaps = [], notPredicted = [] } = risks?.complete ? risks : {}
  // The risk check lacks the same permissions as the problem check.
  const riskGaps = gaps.filter(gap => !groups.has('Forbidden') || parseForbidden(gap) === null)
  const showsRisks = gaps.length > 0 || (risks?.risks.length ?? 0) > 0
  return [
    ...kindCaveats,
    ...getErrorCaveats(riskGaps).map(({ type, text }) => ({ type, text: `Risks: ${text}` })),
    ...(showsRisks && notPredicted.length > 0
      ? [{ type: 'assumption', text: `Never predicted: ${notPredicted.join(', ')}` } as const]
      : []),
  ]
}
