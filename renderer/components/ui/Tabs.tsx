import type { ReactNode } from 'react'
import { Tabs as AriaTabs, Tab, TabList, TabPanel } from 'react-aria-components'
import styles from './Tabs.module.css'

interface TabItem {
  readonly id: string
  readonly title: string
  /** A count or chip shown after the title. */
  readonly badge?: ReactNode
}

export interface TabsProps {
  /** Accessible name of the list of tabs. */
  readonly label: string
  readonly items: readonly TabItem[]
  readonly selected: string
  readonly onSelect: (id: string) => void
  /** Content of the selected tab. */
  /** Shown at the end of the row of tabs. */
  readonly end?: ReactNode
  readonly children: ReactNode
}

/** Tabs that follow the ARIA APG keyboard pattern. Only the selected tab's content is mounted. */
export function Tabs({ label, items, selected, onSelect, end, children }: TabsProps) {
  return (
    <AriaTabs className="fill-column" selectedKey={selected} onSelectionChange={key => onSelect(String(key))}>
      <div className={styles.bar}>
        <TabList className={styles.list ?? ''} aria-label={label}>
          {items.map(item => (
            <Tab key={item.id} id={item.id} className={styles.tab ?? ''}>
              {item.title}
              {item.badge}
            </Tab>
          ))}
        </TabList>
        {end}
      </div>
      {items.map(item => (
        <TabPanel key={item.id} id={item.id} className={styles.panel ?? ''}>
          {item.id === selected ? children : null}
        </TabPanel>
      ))}
    </AriaTabs>
  )
}
