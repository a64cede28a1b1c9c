import { Button, Chip, type Meaning } from '#renderer/components/ui/index.ts'
import styles from './ToggleChip.module.css'

export interface ToggleChipProps {
  readonly meaning: Meaning | undefined
  readonly isPressed: boolean
  readonly onPress: () => void
  readonly children: string
}

/** A chip that toggles a filter. */
export function ToggleChip({ meaning, isPressed, onPress, children }: ToggleChipProps) {
  return (
    <Button variant="quiet" isPressed={isPressed} onPress={onPress}>
      <span className={isPressed ? styles.pressed : undefined}>
        <Chip meaning={meaning}>{children}</Chip>
      </span>
    </Button>
  )
}
