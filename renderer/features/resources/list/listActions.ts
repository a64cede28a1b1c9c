/** A command palette action for the active list or object. */
export interface ListAction {
  readonly title: string
  /** Additional search terms. */
  readonly aliases: readonly string[]
  readonly run: () => void
}

type ActionProvider = () => readonly ListAction[]

let current: ActionProvider | null = null

/** Registers the active view's actions. Returns a function that unregisters them. */
export function registerListActions(provider: ActionProvider): () => void {
  current = provider
  return () => {
    if (current === provider) current = null
  }
}

/** Returns the active view's actions. Most views have none. */
export function listActions(): readonly ListAction[] {
  return current?.() ?? []
}
