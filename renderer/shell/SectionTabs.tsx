import type { ContextProps } from '#renderer/components/view/props.ts'
import type { Address } from '#renderer/routing/index.ts'
import { ViewLink } from './NavItem.tsx'
import styles from './TabBar.module.css'
import { getDefaultUrl, getNavViews, viewOf } from './viewRegistry.ts'

interface SectionTabsProps extends ContextProps {
  readonly address: Address
}

/** Links between the views that share a sidebar entry, such as Overview, Events and Usage. */
export function SectionTabs({ context, address }: SectionTabsProps) {
  const current = viewOf(address)
  const views = current?.nav === undefined ? [] : getNavViews(current.nav)
  if (views.length < 2) return null
  return (
    <nav className={styles.section} aria-label="Section">
      {views.map(view => (
        <ViewLink
          key={view.id}
          context={context}
          href={getDefaultUrl(view, context)}
          isCurrent={view === current}
        >
          {view.title}
        </ViewLink>
      ))}
    </nav>
  )
}
