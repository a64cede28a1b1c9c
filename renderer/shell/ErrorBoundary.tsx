import { Component, type ReactNode } from 'react'
import { Button, EmptyState } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import { errorMessage } from '#shared/errors/index.ts'

interface ErrorBoundaryProps {
  readonly children: ReactNode
  /** True for the boundary around the whole app. */
  readonly isRoot?: boolean
}

interface ErrorBoundaryState {
  readonly message: string | null
}

/** Catches render errors in a view, displays them and logs them. */
export class ErrorBoundary extends Component<ErrorBoundaryProps, ErrorBoundaryState> {
  override state: ErrorBoundaryState = { message: null }

  static getDerivedStateFromError(error: unknown): ErrorBoundaryState {
    return { message: errorMessage(error) }
  }

  override componentDidCatch(error: unknown): void {
    reportRendererError(error)
  }

  override render(): ReactNode {
    const { message } = this.state
    if (message === null) return this.props.children
    const { isRoot } = this.props
    const retry = () => this.setState({ message: null })
    const showContexts = () => {
      navigate(urlFor.contexts())
      retry()
    }
    const impactNote = isRoot
      ? 'Your contexts are still connected.'
      : 'The cluster and other views are not affected.'
    return (
      <EmptyState
        tone="bad"
        title={isRoot ? 'Could not display this page' : 'Could not display this view'}
        detail={`An internal error occurred. See the log in Diagnostics. ${impactNote}`}
        causes={[message]}
        actions={
          <>
            <Button onPress={retry}>Retry</Button>
            {isRoot && <Button onPress={showContexts}>All contexts</Button>}
          </>
        }
      />
    )
  }
}

/** Writes a renderer error to the main process's log. */
export function reportRendererError(error: unknown): void {
  const message = errorMessage(error).slice(0, 2000)
  const stack = (error instanceof Error ? (error.stack ?? '') : '').slice(0, 20_000)
  engine.call('diagnostics.report', { message, stack }).catch(() => {
    // Fall back to the console if the main process is unreachable.
    console.error(error)
  })
}
