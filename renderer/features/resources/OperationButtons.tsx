import { Button, Icon, Menu, type MenuEntry } from '#renderer/components/ui/index.ts'
import type { OperationAction } from './operationActions.ts'

/** Shows the first few operations as buttons and the rest in a menu. */
export function OperationButtons({
  actions,
  most,
}: {
  readonly actions: readonly OperationAction[]
  readonly most: number
}) {
  if (actions.length === 0) return null
  // Delete always goes in the menu, to prevent accidental clicks.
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

/** Converts operations to menu entries. If they are disabled, the first entry gives the reason. */
export function operationEntries(actions: readonly OperationAction[]): readonly MenuEntry[] {
  const why = actions[0]?.refusal ?? null
  return [
    ...(why === null ? [] : [{ id: 'why', label: why, isDisabled: true, run: () => undefined }]),
    ...actions.map(action => ({ ...action, isDisabled: action.refusal !== null })),
  ]
}
