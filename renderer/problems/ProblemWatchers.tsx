import { type ReactNode, useEffect, useState } from 'react'
import { create } from 'zustand'
import type { ControlPlane } from '../../shared/ipc/index.ts'
import type { ContextId } from '../../shared/kube/index.ts'
import { useFindings, useSessions, useStream, ViewActiveContext } from '../live/index.ts'
import { coverageOf, type ProblemCoverage } from './coverage.ts'
import { listProblems, type ProblemList } from './problemList.ts'

export interface ProblemReport extends ProblemList, ProblemCoverage {
  readonly controlPlane: ControlPlane | null
}

const reports = create<ReadonlyMap<ContextId, ProblemReport | null>>()(() => new Map())
/** The contexts whose Overview is open, once for each open view. */
const viewers = create<{ readonly contexts: readonly ContextId[] }>()(() => ({ contexts: [] }))

/** Background checks start this long after connecting, so that the first view loads first. */
const backgroundDelayMs = 2000

/** The problems of a context. Null while they are not being checked. */
export function useProblems(context: ContextId): ProblemReport | null {
  return reports(state => state.get(context) ?? null)
}

/** While enabled, the context is checked without delay, whatever its size. */
export function useForegroundProblems(context: ContextId, isEnabled: boolean): void {
  useEffect(() => {
    if (!isEnabled) return
    viewers.setState(({ contexts }) => ({ contexts: [...contexts, context] }))
    return () =>
      viewers.setState(({ contexts }) => ({ contexts: contexts.toSpliced(contexts.indexOf(context), 1) }))
  }, [context, isEnabled])
}

/** Holds the one subscription of each open context, which Overview and the badges share. Renders nothing. */
export function ProblemWatchers(): ReactNode {
  const foreground = viewers(state => state.contexts)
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
  // The background stream is paused in a very large cluster. Only then does Overview need a stream of its own.
  const background = useStream(
    'graph.problems',
    isStarted || isForeground ? { context, isBackground: true } : null,
  )
  const isPaused = background.value?.isPaused
  const foreground = useStream(
    'graph.problems',
    isPaused && isForeground ? { context, isBackground: false } : null,
  )
  const graph = isPaused ? foreground : background
  const isChecking = isForeground || isPaused === false
  const findings = useFindings(isChecking ? context : null, {
    depth: 'configuration',
    isInFront: isForeground,
  })
  const controlPlane = useStream('overview.controlPlane', isChecking ? { context } : null)
  useEffect(() => {
    if (!isChecking) return publish(context, null)
    const inputs = { graph: graph.value, findings: findings.value, controlPlane: controlPlane.value }
    const errors = { graph: graph.error, findings: findings.error, controlPlane: controlPlane.error }
    publish(context, {
      ...listProblems(inputs, Date.now()),
      ...coverageOf(inputs, errors),
      controlPlane: controlPlane.value,
    })
  }, [context, isChecking, graph, findings, controlPlane])
  useEffect(() => () => publish(context, null), [context])
  return null
}

function publish(context: ContextId, report: ProblemReport | null): void {
  reports.setState(state => new Map(state).set(context, report), true)
}
