import { Button, DropdownButton, Menu } from '#renderer/components/ui/index.ts'
import { useOpenContexts } from '#renderer/platform/live/index.ts'

export interface ApplyFilesProps {
  readonly isDisabled: boolean
  readonly onApply: (context: string) => void
}

/** A button that applies files as manifests to an open context. Snapshots are excluded. */
export function ApplyFiles({ isDisabled, onApply }: ApplyFilesProps) {
  const contexts = useOpenContexts().filter(({ origin }) => origin !== 'snapshot')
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
      trigger={<DropdownButton isDisabled={isDisabled}>Apply to…</DropdownButton>}
      entries={contexts.map(({ id, label }) => ({ id, label, run: () => onApply(id) }))}
    />
  )
}
