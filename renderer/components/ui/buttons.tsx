import { Button, type ButtonProps } from './Button.tsx'
import { copyText } from './clipboard.ts'
import { Icon, type IconName } from './Icon.tsx'

type IconButtonProps = Omit<ButtonProps, 'children'> & { readonly icon: IconName; readonly label: string }

export function IconButton({ icon, ...props }: IconButtonProps) {
  return (
    <Button variant="quiet" {...props}>
      <Icon name={icon} />
    </Button>
  )
}

/** `subject` names the text in the confirmation, as in "Copied the path". */
export function CopyButton({ label, text, subject }: Record<'label' | 'text' | 'subject', string>) {
  return <IconButton icon="copy" label={label} onPress={() => void copyText(text, subject)} />
}

/** The trigger of a menu or popover. */
export function DropdownButton({ children, ...props }: ButtonProps) {
  return (
    <Button {...props}>
      {children}
      <Icon name="chevronDown" />
    </Button>
  )
}
