import type { ReactNode } from 'react'
import { Button } from './Button.tsx'
import { copyText } from './clipboard.ts'
import { EmptyState } from './EmptyState.tsx'

interface ForbiddenStateProps {
  readonly title: string
  /** Lines from `listMissingPermissions`. */
  readonly permissions: readonly string[]
  /** What the user can do without the permissions. */
  readonly alternative?: ReactNode
  readonly actions?: ReactNode
}

/** Shown instead of content that the user may not read: the permissions to ask for. */
export function ForbiddenState({ title, permissions, alternative, actions }: ForbiddenStateProps): ReactNode {
  const request = ['Please grant me these Kubernetes permissions:', ...permissions.map(line => `- ${line}`)]
  return (
    <EmptyState
      tone="unknown"
      title={title}
      detail={
        <div className="spaced-column">
          {alternative && <p>{alternative}</p>}
          <p>Ask your platform team for permission to:</p>
        </div>
      }
      causes={permissions}
      actions={
        <>
          <Button onPress={() => void copyText(request.join('\n'), 'the permission request')}>
            Copy request
          </Button>
          {actions}
        </>
      }
    />
  )
}
