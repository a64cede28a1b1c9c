import type { ClusterNavProps } from './ClusterNav.tsx'
import { ViewLink } from './NavItem.tsx'
import styles from './TabBar.module.css'
import { getDefaultUrl, getNavViews, viewOf } from './viewRegistry.ts'

/** Links between the views that share a sidebar entry, such as Overview, Events and Usage. */
export function SectionTabs({ context, address }: ClusterNavProps) {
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
