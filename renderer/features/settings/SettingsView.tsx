import type { MouseEvent } from 'react'
import { useSettings } from '#renderer/platform/live/index.ts'
import { addressOf, navigate } from '#renderer/routing/index.ts'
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
  { id: 'appearance', title: 'Appearance' },
  { id: 'kubeconfig', title: 'Kubeconfig files' },
  { id: 'contexts', title: 'Contexts' },
  { id: 'editor', title: 'Editor' },
  { id: 'compare', title: 'Compare' },
  { id: 'engines', title: 'Policy engines' },
  { id: 'shortcuts', title: 'Shortcuts' },
  { id: 'storage', title: 'Storage' },
  { id: 'about', title: 'About' },
] as const
type SectionId = (typeof sections)[number]['id']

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
              <a
                className={styles.navLink}
                href={addressOf.settings(id)}
                aria-current={id === current.id ? 'page' : undefined}
                onClick={event => handleLinkClick(event, addressOf.settings(id))}
              >
                {title}
              </a>
            </li>
          ))}
        </ul>
      </nav>
      <div className={styles.scroller} key={current.id}>
        <div className={styles.page}>
          <h2 className="page-title">{current.title}</h2>
          <Content id={current.id} onOpenDialog={onOpenDialog} />
        </div>
      </div>
    </div>
  )
}

function handleLinkClick(event: MouseEvent, url: string): void {
  if (event.ctrlKey || event.metaKey || event.shiftKey) return
  event.preventDefault()
  navigate(url)
}

function Content({
  id,
  onOpenDialog,
}: {
  readonly id: SectionId
  readonly onOpenDialog: (dialog: KubeconfigDialogKind) => void
}) {
  switch (id) {
    case 'appearance':
      return <Appearance />
    case 'kubeconfig':
      return <KubeconfigFiles onOpenDialog={onOpenDialog} />
    case 'contexts':
      return <ContextsSection />
    case 'editor':
      return <EditorSection />
    case 'compare':
      return <CompareSection />
    case 'engines':
      return <PolicyEngines />
    case 'shortcuts':
      return <Shortcuts />
    case 'storage':
      return <Storage />
    case 'about':
      return <About />
  }
}
