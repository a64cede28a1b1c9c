import { Button, KeyHint, MessageDialog, Section } from '#renderer/components/ui/index.ts'
import { getBoundKeys } from '#renderer/platform/keys/keymap.ts'
import { type Shortcut, shortcutGroups } from '#renderer/platform/keys/shortcuts.ts'
import { useSettings } from '#renderer/platform/live/index.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import styles from './CheatSheet.module.css'

/** Lists all shortcuts with their current key bindings. */
export function CheatSheet({ onClose }: { readonly onClose: () => void }) {
  const openSettings = () => {
    onClose()
    navigate(urlFor.settings('shortcuts'))
  }
  return (
    <MessageDialog
      title="Keyboard shortcuts"
      isWide
      onClose={onClose}
      actions={<Button onPress={openSettings}>Customize</Button>}
    >
      <div className={styles.columns}>
        {shortcutGroups.map(({ title, shortcuts }) => (
          <Section key={title} title={title}>
            <dl className={styles.list}>
              {shortcuts.map(shortcut => (
                <ShortcutRow key={shortcut.description} shortcut={shortcut} />
              ))}
            </dl>
          </Section>
        ))}
      </div>
    </MessageDialog>
  )
}

function ShortcutRow({ shortcut }: { readonly shortcut: Shortcut }) {
  const keys = getBoundKeys(shortcut, useSettings()?.shortcuts ?? {})
  return (
    <div className={styles.line}>
      <dt className="button-row secondary-text gap-1">
        <span className="visually-hidden">{keys.length === 0 ? 'Unassigned' : keys.join(' or ')}</span>
        {keys.map(key => (
          <KeyHint key={key} keys={key} ignoreOverrides />
        ))}
      </dt>
      <dd>{shortcut.description}</dd>
    </div>
  )
}
