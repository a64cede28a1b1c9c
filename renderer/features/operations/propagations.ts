/** The `propagationPolicy` options for a deletion. */
export const propagations = [
  { id: 'Background', label: 'Background', detail: 'Deletes the owner first, then its dependents.' },
  { id: 'Foreground', label: 'Foreground', detail: 'Deletes the dependents first, then the owner.' },
  { id: 'Orphan', label: 'Orphan', detail: 'Keeps the dependents and removes their owner reference.' },
] as const
