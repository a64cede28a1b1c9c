import type { AppErrorBody } from '#shared/errors/index.ts'
import { listMissingPermissions } from '#shared/rbac/forbidden.ts'
import { Button } from './Button.tsx'
import { EmptyState, type EmptyStateProps } from './EmptyState.tsx'
import { ForbiddenState } from './ForbiddenState.tsx'
import { useDelay } from './useDelay.ts'

interface ErrorStateProps extends Pick<EmptyStateProps, 'title' | 'tone' | 'actions'> {
  readonly error: AppErrorBody
  readonly onRetry?: () => void
}

export function ErrorState({ error, onRetry, ...props }: ErrorStateProps) {
  const actions = onRetry && <Button onPress={onRetry}>Retry</Button>
  const permissions = listMissingPermissions([error.message])
  if (permissions.length > 0) return <ForbiddenState permissions={permissions} actions={actions} {...props} />
  return <EmptyState tone="bad" detail={error.message} causes={error.causes} actions={actions} {...props} />
}

/** Appears after a short delay, so that fast responses cause no flicker. */
export function Loading({ title = 'Loading…', ...props }: Partial<EmptyStateProps>) {
  return useDelay(200) ? <EmptyState title={title} {...props} /> : null
}

/** An error and its causes, below a form. */
export function FormError({ error }: { readonly error: AppErrorBody }) {
  return (
    <div className="error-text break-anywhere" role="alert">
      <p>{error.message}</p>
      {error.causes?.map(cause => (
        <p key={cause}>{cause}</p>
      ))}
    </div>
  )
}

/** Shown when a filter hides every row. */
export function NoMatches({ onReset, ...props }: EmptyStateProps & { readonly onReset: () => void }) {
  return <EmptyState {...props} actions={<Button onPress={onReset}>Show all</Button>} />
}
