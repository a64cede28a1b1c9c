import { Button, Dialog, KeyHint, Section } from '#renderer/components/ui/index.ts'
import { keysOf } from '#renderer/platform/keys/keymap.ts'
import { type Shortcut, shortcutGroups } from '#renderer/platform/keys/shortcuts.ts'
import { useSettings } from '#renderer/platform/live/index.ts'
import { addressOf, navigate } from '#renderer/routing/index.ts'
import styles from './CheatSheet.module.css'

/** Lists all shortcuts with their current key bindings. */
export function CheatSheet({ onClose }: { readonly onClose: () => void }) {
  const change = () => {
    onClose()
    navigate(addressOf.settings('shortcuts'))
  }
  return (
    <Dialog
      title="Keyboard shortcuts"
      isWide
      onClose={onClose}
      actions={<Button onPress={change}>Customize</Button>}
      primary={{ text: 'Close', autoFocus: true, onPress: onClose }}
    >
      <div className={styles.columns}>
        {shortcutGroups.map(({ title, shortcuts }) => (
          <Section key={title} title={title}>
            <dl className={styles.list}>
              {shortcuts.map(shortcut => (
                <Line key={shortcut.what} shortcut={shortcut} />
              ))}
            </dl>
          </Section>
        ))}
      </div>
    </Dialog>
  )
}

function Line({ shortcut }: { readonly shortcut: Shortcut }) {
  const keys = keysOf(shortcut, useSettings()?.shortcuts ?? {})
  return (
    <div className={styles.line}>
      <dt className={styles.keys}>
        <span className="visually-hidden">{keys.length === 0 ? 'Unassigned' : keys.join(' or ')}</span>
        {keys.map(key => (
          <KeyHint key={key} keys={key} isLiteral />
        ))}
      </dt>
      <dd>{shortcut.what}</dd>
    </div>
  )
}
