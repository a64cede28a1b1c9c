import { useEffect, useMemo, useRef } from 'react'
import { announceError } from '#renderer/components/ui/index.ts'
import {
  changeSettings,
  currentSettings,
  useContextList,
  useSessions,
  useSettings,
} from '#renderer/platform/live/index.ts'
import type { ContextEntry, SessionState } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { afterChange, keptOrder, moved } from './order.ts'

/** A context shown in the rail. */
export interface RailPlace {
  readonly context: ContextId
  /** Null if the context is not open, such as one restored from the previous session. */
  readonly session: SessionState | null
  /** Null if the context is no longer in any kubeconfig. */
  readonly entry: ContextEntry | null
}

const none: readonly ContextId[] = []

/** Returns the rail's contexts in the user's order, including restored ones that are not open yet. */
export function useRail(): readonly RailPlace[] {
  const kept = useSettings()?.rail ?? none
  const sessions = useSessions()
  const list = useContextList()
  return useMemo(() => {
    const open = (sessions ?? []).filter(({ phase }) => phase !== 'closed')
    return keptOrder(
      kept,
      open.map(({ context }) => context),
    ).flatMap(context => {
      const session = open.find(one => one.context === context) ?? null
      const listed = list?.contexts.find(({ id }) => id === context) ?? null
      // An open context keeps its last entry after it is removed from the kubeconfig.
      const change = session?.entryChange
      const entry = listed ?? (change?.type === 'gone' ? change.entry : null)
      return session === null && entry === null ? [] : [{ context, session, entry }]
    })
  }, [kept, sessions, list])
}

/** Saves open contexts to the rail setting until they are closed, so that they survive a restart. */
export function useRailKeeping(): void {
  const sessions = useSessions()
  const settings = useSettings()
  const before = useRef<ReadonlySet<ContextId>>(new Set())
  useEffect(() => {
    if (sessions === null || settings === null) return
    const open = sessions.filter(({ phase }) => phase !== 'closed').map(({ context }) => context)
    const next = afterChange(settings.rail, before.current, open)
    before.current = new Set(open)
    if (next !== settings.rail) keep(next)
  }, [sessions, settings])
}

/** Moves a context to index `to` among the visible contexts. */
export function moveOnRail(shown: readonly ContextId[], context: ContextId, to: number): void {
  const from = shown.indexOf(context)
  const next = moved(shown, from, to)
  if (next === shown) return
  keep(keptOrder(next, currentSettings()?.rail ?? none))
}

export function leaveRail(context: ContextId): void {
  const rail = currentSettings()?.rail ?? none
  if (rail.includes(context)) keep(rail.filter(other => other !== context))
}

function keep(rail: readonly ContextId[]): void {
  changeSettings({ rail: [...rail] }).catch(announceError)
}
