import { Button, DropdownButton, Menu, type MenuEntry } from '#renderer/components/ui/index.ts'
import type { OperationAction } from './operationActions.ts'

interface OperationButtonsProps {
  readonly actions: readonly OperationAction[]
  readonly maxButtons: number
}

/** Shows the first few operations as buttons and the rest in a menu. */
export function OperationButtons({ actions, maxButtons }: OperationButtonsProps) {
  if (actions.length === 0) return null
  // Delete always goes in the menu, to prevent accidental clicks.
  const buttonActions = actions.filter(({ id }) => id !== 'delete').slice(0, maxButtons)
  const menuActions = actions.filter(action => !buttonActions.includes(action))
  return (
    <>
      {buttonActions.map(({ id, label, run, disabledReason }) => (
        <Button key={id} isDisabled={disabledReason !== null} onPress={run}>
          {label}
        </Button>
      ))}
      {menuActions.length > 0 && (
        <Menu
          label="Actions"
          trigger={
            <DropdownButton label="More actions">
              {buttonActions.length === 0 ? 'Actions' : 'More'}
            </DropdownButton>
          }
          entries={toMenuEntries(menuActions)}
        />
      )}
    </>
  )
}

/** Converts operations to menu entries. If they are disabled, the first entry gives the reason. */
export function toMenuEntries(actions: readonly OperationAction[]): readonly MenuEntry[] {
  const reason = actions[0]?.disabledReason ?? null
  return [
    ...(reason === null ? [] : [{ id: 'reason', label: reason, isDisabled: true, run: () => undefined }]),
    ...actions.map(action => ({ ...action, isDisabled: action.disabledReason !== null })),
  ]
}
