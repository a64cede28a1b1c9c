import { Button, Icon, Menu, type MenuEntry } from '#renderer/components/ui/index.ts'
import type { OperationAction } from './operationActions.ts'

/** Operations on what is in front: the first few as buttons, the others in a menu. */
export function OperationButtons({
  actions,
  most,
}: {
  readonly actions: readonly OperationAction[]
  /** Buttons at most. */
  readonly most: number
}) {
  if (actions.length === 0) return null
  // Deleting never stands where a hasty press could meet it.
  const first = actions.filter(({ id }) => id !== 'delete').slice(0, most)
  const others = actions.filter(action => !first.includes(action))
  return (
    <>
      {first.map(({ id, label, run, refusal }) => (
        <Button key={id} isDisabled={refusal !== null} onPress={run}>
          {label}
        </Button>
      ))}
      {others.length > 0 && (
        <Menu
          label="Actions"
          trigger={
            <Button label="More actions">
              {first.length === 0 ? 'Actions' : 'More'} <Icon name="chevronDown" />
            </Button>
          }
          entries={operationEntries(others)}
        />
      )}
    </>
  )
}

/** Operations as lines of a menu, under the reason where they are refused. */
export function operationEntries(actions: readonly OperationAction[]): readonly MenuEntry[] {
  const why = actions[0]?.refusal ?? null
  return [
    ...(why === null ? [] : [{ id: 'why', label: why, isDisabled: true, run: () => undefined }]),
    ...actions.map(action => ({ ...action, isDisabled: action.refusal !== null })),
  ]
}
