import { Button, Icon, Menu } from '#renderer/components/ui/index.ts'
import { useContextList, useSessions } from '#renderer/platform/live/index.ts'

export interface ApplyFilesProps {
  readonly isDisabled: boolean
  readonly onApply: (context: string) => void
}

/** A button that applies files as manifests to an open context. Snapshots are excluded. */
export function ApplyFiles({ isDisabled, onApply }: ApplyFilesProps) {
  const contexts = useOpenContexts()
  const [first, ...others] = contexts
  if (first === undefined) return null
  if (others.length === 0)
    return (
      <Button isDisabled={isDisabled} onPress={() => onApply(first.id)}>
        {`Apply to ${first.label}…`}
      </Button>
    )
  return (
    <Menu
      label="Apply to"
      trigger={
        <Button isDisabled={isDisabled}>
          Apply to… <Icon name="chevronDown" />
        </Button>
      }
      entries={contexts.map(({ id, label }) => ({ id, label, run: () => onApply(id) }))}
    />
  )
}

function useOpenContexts() {
  const list = useContextList()
  const sessions = useSessions()
  const openIds = new Set(sessions?.filter(({ phase }) => phase !== 'closed').map(({ context }) => context))
  return list?.contexts.filter(({ id, origin }) => origin !== 'snapshot' && openIds.has(id)) ?? []
}
