import { AppLink } from '#renderer/components/view/AppLink.tsx'
import { useSettings } from '#renderer/platform/live/index.ts'
import { urlFor } from '#renderer/routing/index.ts'
import { About } from './About.tsx'
import { Appearance } from './Appearance.tsx'
import { CompareSection } from './CompareSection.tsx'
import { ContextsSection } from './ContextsSection.tsx'
import { EditorSection } from './EditorSection.tsx'
import { type KubeconfigDialogKind, KubeconfigFiles } from './KubeconfigFiles.tsx'
import { PolicyEngines } from './PolicyEngines.tsx'
import styles from './SettingsView.module.css'
import { Shortcuts } from './Shortcuts.tsx'
import { Storage } from './Storage.tsx'

const sections = [
  { id: 'appearance', title: 'Appearance', Content: Appearance },
  { id: 'kubeconfig', title: 'Kubeconfig files', Content: KubeconfigFiles },
  { id: 'contexts', title: 'Contexts', Content: ContextsSection },
  { id: 'editor', title: 'Editor', Content: EditorSection },
  { id: 'compare', title: 'Compare', Content: CompareSection },
  { id: 'engines', title: 'Policy engines', Content: PolicyEngines },
  { id: 'shortcuts', title: 'Shortcuts', Content: Shortcuts },
  { id: 'storage', title: 'Storage', Content: Storage },
  { id: 'about', title: 'About', Content: About },
] as const

export interface SettingsViewProps {
  /** The section ID from the URL. Defaults to the first section. */
  readonly section: string | undefined
  /** Opens a dialog for adding a kubeconfig. */
  readonly onOpenDialog: (dialog: KubeconfigDialogKind) => void
}

/** The settings page. Each section has its own URL, and changes apply immediately. */
export function SettingsView({ section, onOpenDialog }: SettingsViewProps) {
  const settings = useSettings()
  if (settings === null) return null
  const current = sections.find(({ id }) => id === section) ?? sections[0]
  return (
    <div className={styles.view}>
      <nav className={styles.nav} aria-label="Settings">
        <h1 className={styles.navTitle}>Settings</h1>
        <ul className={styles.navList}>
          {sections.map(({ id, title }) => (
            <li key={id}>
              <AppLink
                className={styles.navLink}
                to={urlFor.settings(id)}
                aria-current={id === current.id ? 'page' : undefined}
              >
                {title}
              </AppLink>
            </li>
          ))}
        </ul>
      </nav>
      <div className={styles.scroller} key={current.id}>
        <div className={styles.page}>
          <h2 className="page-title">{current.title}</h2>
          <current.Content onOpenDialog={onOpenDialog} />
        </div>
      </div>
    </div>
  )
}
