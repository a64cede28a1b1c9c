import { create } from 'zustand'
import { useStableValue } from '#renderer/platform/live/index.ts'
import {
  defaultLogDisplay,
  defaultLogFilter,
  defaultLogOptions,
  type LogDisplayOptions,
  type LogParams,
  logTargetKey,
} from '#renderer/routing/index.ts'
import type { LogTarget } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'

interface PanelParamsState {
  readonly byTarget: ReadonlyMap<string, LogParams>
  /** The most recent display options (`LogParams.looks`), used as defaults for new panels. */
  readonly display: LogDisplayOptions
}

const usePanelStore = create<PanelParamsState>()(() => ({ byTarget: new Map(), display: defaultLogDisplay }))

/** Returns the saved panel options for a target, or the defaults. */
export function usePanelParams(context: ContextId, target: LogTarget): LogParams {
  const key = panelKey(context, target)
  const saved = usePanelStore(state => state.byTarget.get(key))
  const { time, isWrapped } = usePanelStore(state => state.display)
  const defaults = useStableValue(key, {
    target,
    options: defaultLogOptions,
    filter: defaultLogFilter,
    looks: { ...defaultLogDisplay, time, isWrapped },
  })
  return saved ?? defaults
}

export function savePanelParams(context: ContextId, params: LogParams): void {
  usePanelStore.setState(({ byTarget }) => ({
    byTarget: new Map(byTarget).set(panelKey(context, params.target), params),
    display: params.looks,
  }))
}

function panelKey(context: ContextId, target: LogTarget): string {
  return `${context} ${logTargetKey(target)}`
}
