import type { ReactNode, Ref } from 'react'
import { Button as AriaButton } from 'react-aria-components'
import styles from './Button.module.css'
import { KeyHint } from './KeyHint.tsx'

export interface ButtonProps {
  readonly children: ReactNode
  /** `primary` is for the main action. `quiet` has no border until hovered. */
  readonly variant?: 'plain' | 'primary' | 'quiet'
  /** Required for icon-only buttons. */
  readonly label?: string | undefined
  /** Ignores presses like `isDisabled`, but keeps the focus, so that Escape still reaches a dialog. */
  readonly isPending?: boolean
  /** A shortcut hint shown after the text, such as `y`. */
  readonly keys?: string | undefined
  readonly isDisabled?: boolean
  readonly isPressed?: boolean | undefined
  /** Focuses the button on mount, and when its view is activated with no previous focus. */
  readonly autoFocus?: boolean
  readonly onPress?: (() => void) | undefined
  readonly ref?: Ref<HTMLButtonElement>
}

/** Can be used as the trigger of a menu, popover or tooltip. */
export function Button({
  children,
  variant = 'plain',
  label,
  keys,
  isPending = false,
  isPressed,
  onPress,
  ...rest
}: ButtonProps) {
  return (
    <AriaButton
      {...rest}
      className={`${styles.button} ${styles[variant]}`}
      {...(label === undefined ? {} : { 'aria-label': label })}
      {...(rest.autoFocus === true ? { 'data-takes-focus': '' } : {})}
      {...(isPressed === undefined ? {} : { 'aria-pressed': isPressed })}
      // React Aria's own `isPending` adds an announcement that outlives the button and then has no text.
      {...(isPending ? { 'aria-disabled': true } : {})}
      {...(onPress === undefined || isPending ? {} : { onPress: () => onPress() })}
    >
      {children}
      {keys !== undefined && <KeyHint keys={keys} />}
    </AriaButton>
  )
}
