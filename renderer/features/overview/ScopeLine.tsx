import type { ReactNode } from 'react'
import { Button, Chip, useDelay } from '#renderer/components/ui/index.ts'
import { NamespaceSelect, selectNamespaces } from '#renderer/components/view/NamespaceSelect.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { formatNameList } from '#shared/admission/model/format.ts'
import type { NamespaceList, OverviewSource } from '#shared/ipc/index.ts'
import { pluralize } from '#shared/text/index.ts'

interface ScopeLineProps extends ContextProps {
  readonly selected: readonly string[]
  readonly list: NamespaceList | null
  readonly pods: OverviewSource | undefined
  /** The number of problems outside the selected namespaces. */
  readonly hiddenCount: number
}

const maxNames = 6

/** The namespaces that Overview shows, unless it shows the whole cluster. */
export function ScopeLine({ context, selected, list, pods, hiddenCount }: ScopeLineProps): ReactNode {
  const shown = selected.length > 0 ? selected : (pods?.namespaces ?? [])
  if (shown.length === 0) return null
  const readable = pods?.state === 'unreadable' ? [] : pods?.namespaces
  const forbidden = pods?.error?.kind === 'denied' ? selected.filter(name => !readable?.includes(name)) : []
  const missing = list?.complete ? selected.filter(name => !list.names.includes(name)) : []
  return (
    <section className="wrapping-row" aria-label="Shown namespaces">
      <span>
        Showing{' '}
        <strong>{shown.length > maxNames ? formatNameList(shown, maxNames) : shown.join(', ')}</strong> ·
      </span>
      <NamespaceSelect contexts={[context]} selected={shown} trigger={<Button>Add namespace</Button>} />
      {forbidden.length > 0 && <ForbiddenChip key={forbidden.join()} namespaces={forbidden} />}
      {missing.length > 0 && <Chip tone="warning">{`Not found: ${formatNameList(missing)}`}</Chip>}
      {hiddenCount > 0 && (
        <Button onPress={() => selectNamespaces(context, [], false)}>
          {`Show ${pluralize(hiddenCount, 'problem')} in other namespaces`}
        </Button>
      )}
    </section>
  )
}

/** A new namespace counts as forbidden until its access review returns. */
const reviewDelayMs = 2000

function ForbiddenChip({ namespaces }: { readonly namespaces: readonly string[] }): ReactNode {
  if (!useDelay(reviewDelayMs)) return null
  return <Chip tone="warning">{`No permission to list Pods in ${formatNameList(namespaces)}`}</Chip>
}
