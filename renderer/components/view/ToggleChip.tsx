import { Button, Chip, type Tone } from '#renderer/components/ui/index.ts'
import styles from './ToggleChip.module.css'

export interface ToggleChipProps {
  readonly tone: Tone | undefined
  readonly isPressed: boolean
  readonly onPress: () => void
  readonly children: string
}

/** A chip that toggles a filter. */
export function ToggleChip({ tone, isPressed, onPress, children }: ToggleChipProps) {
  return (
    <Button variant="quiet" isPressed={isPressed} onPress={onPress}>
      <span className={isPressed ? styles.pressed : undefined}>
        <Chip tone={tone}>{children}</Chip>
      </span>
    </Button>
  )
}
