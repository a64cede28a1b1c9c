import type { KeyboardEvent } from 'react'
import { StatusIcon } from '#renderer/components/ui/index.ts'
import type { Trace } from '#shared/apiserver/request/types.ts'
import styles from './TraceResult.module.css'
import type { TraceModel } from './useTraceModel.ts'
import { getRequestVerdict } from './verdict.ts'

interface WorkloadTabsProps {
  readonly model: TraceModel
  readonly trace: Trace
  readonly podTrace: Trace
}

/** Switches between a workload and its Pod. The tabs have no panels, so that the editor stays mounted. */
export function WorkloadTabs({ model, trace, podTrace }: WorkloadTabsProps) {
  const { kind, isPodTab: isPod, setIsPod } = model
  const onKeyDown = (event: KeyboardEvent<HTMLElement>) => {
    if (event.key !== 'ArrowLeft' && event.key !== 'ArrowRight') return
    event.preventDefault()
    event.stopPropagation()
    setIsPod(!isPod)
    event.currentTarget.querySelector<HTMLElement>('[aria-selected=false]')?.focus()
  }
  const renderTab = (title: string, tabTrace: Trace, isPodTab: boolean) => (
    <button
      type="button"
      role="tab"
      className={styles.tab}
      aria-selected={isPodTab === isPod}
      tabIndex={isPodTab === isPod ? 0 : -1}
      onClick={() => setIsPod(isPodTab)}
    >
      {title}
      <StatusIcon tone={getRequestVerdict(tabTrace, title).tone} />
    </button>
  )
  return (
    <div className={styles.tabs} role="tablist" aria-label="Traced request" onKeyDown={onKeyDown}>
      {renderTab(kind, trace, false)}
      {renderTab('Pod', podTrace, true)}
    </div>
  )
}
