import { type ReactNode, useEffect, useState } from 'react'
import { create } from 'zustand'
import { useSessions, useStream, ViewActiveContext } from '#renderer/platform/live/index.ts'
import type { ClusterProblems } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'

const useReportStore = create<ReadonlyMap<ContextId, ClusterProblems | null>>()(() => new Map())
const useLargeStore = create<ReadonlyMap<ContextId, boolean>>()(() => new Map())
/** The contexts that have an Overview page open. A context is listed once per open page. */
const useForegroundStore = create<readonly ContextId[]>()(() => [])

/** Background checks start this long after connecting, so that the first view loads first. */
const backgroundDelayMs = 2000
const emptyReport = {
  problems: [],
  total: 0,
  riskCount: 0,
  isPaused: false,
  complete: true,
  staleSince: null,
}

/** The problems of a context. Null while they are not being checked. */
export function useProblems(context: ContextId): ClusterProblems | null {
  return useReportStore(state => state.get(context) ?? null)
}

/** Whether the cluster has too many Pods to be checked in the background. */
export function useIsLargeCluster(context: ContextId): boolean {
  return useLargeStore(state => state.get(context) === true)
}

/** While enabled, checks the context for problems immediately, even if the cluster is very large. */
export function useForegroundProblems(context: ContextId, isEnabled: boolean): void {
  useEffect(() => {
    if (!isEnabled) return
    useForegroundStore.setState(contexts => [...contexts, context], true)
    return () =>
      useForegroundStore.setState(contexts => contexts.toSpliced(contexts.indexOf(context), 1), true)
  }, [context, isEnabled])
}

/** Owns one subscription per open context, shared by Overview and the badges. Renders nothing. */
export function ProblemWatchers(): ReactNode {
  const foreground = useForegroundStore()
  return useSessions()?.map(({ context, phase }) => (
    <ViewActiveContext key={context} value={foreground.includes(context)}>
      {phase !== 'closed' && (
        <Watcher context={context} isReady={phase === 'ready'} isForeground={foreground.includes(context)} />
      )}
    </ViewActiveContext>
  ))
}

interface WatcherProps {
  readonly context: ContextId
  readonly isReady: boolean
  readonly isForeground: boolean
}

function Watcher({ context, isReady, isForeground }: WatcherProps): null {
  const [isStarted, setIsStarted] = useState(false)
  useEffect(() => {
    if (!isReady) return
    const timer = setTimeout(() => setIsStarted(true), isForeground ? 0 : backgroundDelayMs)
    return () => clearTimeout(timer)
  }, [isReady, isForeground])
  // Background checks pause on very large clusters, so Overview then opens a foreground stream.
  const background = useStream(
    'graph.problems',
    isStarted || isForeground ? { context, isBackground: true } : null,
  )
  const isPaused = background.value?.isPaused
  useEffect(
    () => useLargeStore.setState(state => new Map(state).set(context, isPaused === true), true),
    [context, isPaused],
  )
  const foreground = useStream(
    'graph.problems',
    isPaused && isForeground ? { context, isBackground: false } : null,
  )
  const { value, error } = isPaused && (foreground.value ?? foreground.error) ? foreground : background
  useEffect(() => {
    if (error !== null) publish(context, { ...emptyReport, unreadable: [{ kind: 'Cluster', error }] })
    else if (isForeground && value?.isPaused) publish(context, { ...value, complete: false, unreadable: [] })
    else publish(context, value)
  }, [context, isForeground, value, error])
  useEffect(() => () => publish(context, null), [context])
  return null
}

function publish(context: ContextId, report: ClusterProblems | null): void {
  useReportStore.setState(state => new Map(state).set(context, report), true)
}
