import { useEffect, useMemo, useRef } from 'react'
import { saveSettings } from '#renderer/components/view/saveSettings.ts'
import { currentSettings, useContextList, useSessions, useSettings } from '#renderer/platform/live/index.ts'
import type { ContextEntry, SessionState } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { mergeOrder, moveItem, reconcileOrder } from './order.ts'

/** A context shown in the navigation rail, the vertical context switcher. */
export interface RailItem {
  readonly context: ContextId
  /** Null if the context is not open, such as one restored from the previous session. */
  readonly session: SessionState | null
  /** Null if the context is no longer in any kubeconfig. */
  readonly entry: ContextEntry | null
}

const emptyRail: readonly ContextId[] = []

/** Returns the rail's contexts in the user's order, including restored ones that are not open yet. */
export function useRailItems(): readonly RailItem[] {
  const savedOrder = useSettings()?.rail ?? emptyRail
  const sessions = useSessions()
  const list = useContextList()
  return useMemo(() => {
    const openSessions = (sessions ?? []).filter(({ phase }) => phase !== 'closed')
    return mergeOrder(
      savedOrder,
      openSessions.map(({ context }) => context),
    ).flatMap(context => {
      const session = openSessions.find(candidate => candidate.context === context) ?? null
      const listedEntry = list?.contexts.find(({ id }) => id === context) ?? null
      // An open context keeps its last entry after it is removed from the kubeconfig.
      const change = session?.entryChange
      const entry = listedEntry ?? (change?.type === 'gone' ? change.entry : null)
      return session === null && entry === null ? [] : [{ context, session, entry }]
    })
  }, [savedOrder, sessions, list])
}

/** Saves open contexts to the rail setting until they are closed, so that they survive a restart. */
export function usePersistRail(): void {
  const sessions = useSessions()
  const settings = useSettings()
  const previousOpenIds = useRef<ReadonlySet<ContextId>>(new Set())
  useEffect(() => {
    if (sessions === null || settings === null) return
    const openIds = sessions.filter(({ phase }) => phase !== 'closed').map(({ context }) => context)
    const next = reconcileOrder(settings.rail, previousOpenIds.current, openIds)
    previousOpenIds.current = new Set(openIds)
    if (next !== settings.rail) saveSettings({ rail: [...next] })
  }, [sessions, settings])
}

/** Moves a context to index `to` among the visible contexts. */
export function moveRailItem(visible: readonly ContextId[], context: ContextId, to: number): void {
  const from = visible.indexOf(context)
  const next = moveItem(visible, from, to)
  if (next === visible) return
  saveSettings({ rail: [...mergeOrder(next, currentSettings()?.rail ?? emptyRail)] })
}

export function removeFromRail(context: ContextId): void {
  const rail = currentSettings()?.rail ?? emptyRail
  if (rail.includes(context)) saveSettings({ rail: rail.filter(other => other !== context) })
}
