import { useEffect } from 'react'
import { useLatest } from '#renderer/components/ui/index.ts'
import { useIsViewActive } from '#renderer/platform/live/index.ts'

/** A command palette action for the active list or object. */
export interface ViewAction {
  readonly title: string
  /** Additional search terms. */
  readonly aliases: readonly string[]
  readonly run: () => void
}

type ActionProvider = () => readonly ViewAction[]

let activeProvider: ActionProvider | null = null

/** Offers actions in the command palette while the view is active. */
export function usePaletteActions(getActions: ActionProvider): void {
  const isActive = useIsViewActive()
  const getActionsRef = useLatest(getActions)
  useEffect(() => {
    if (!isActive) return
    const provider = () => getActionsRef.current()
    activeProvider = provider
    return () => {
      if (activeProvider === provider) activeProvider = null
    }
  }, [isActive])
}

/** Returns the active view's actions. Most views have none. */
export function getViewActions(): readonly ViewAction[] {
  return activeProvider?.() ?? []
}
