export interface ContextNameProps {
  /** Null if the context is no longer in any kubeconfig. `color` is a palette index, from 0 to 11. */
  readonly entry: { readonly name: string; readonly label: string; readonly color: number } | null
}

/** The label and color of a context, with its full name on hover. */
export function ContextName({ entry }: ContextNameProps) {
  return (
    <span className="inline-row no-wrap" title={entry?.name ?? ''}>
      <span className="context-dot" data-context-color={entry?.color ?? 11} />
      {entry?.label ?? 'Unknown context'}
    </span>
  )
}
