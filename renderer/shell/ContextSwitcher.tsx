import type { ReactNode } from 'react'
import { ContextName, DropdownButton, SearchSelect } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { useContextEntry, useContextList } from '#renderer/platform/live/index.ts'
import { navigate } from '#renderer/routing/index.ts'
import type { ContextEntry } from '#shared/ipc/index.ts'
import { useRailItems } from './rail.ts'
import styles from './TopBar.module.css'
import { getContextUrl } from './tabStore.ts'
import { getTileStatus } from './tileStatus.ts'

export interface ContextSwitcherProps extends ContextProps {
  readonly onOpen: (entry: ContextEntry) => void
}

/** The name of the current context. Its menu lists the open contexts, then the most recently used. */
export function ContextSwitcher({ context, onOpen }: ContextSwitcherProps): ReactNode {
  const current = useContextEntry(context)
  const openContexts = useRailItems().filter(({ session }) => session !== null)
  const connectionStates = new Map(
    openContexts.map(item => [item.context, getTileStatus(item.session, item.entry).label]),
  )
  const closedEntries = (useContextList()?.contexts ?? [])
    .filter(({ id }) => !connectionStates.has(id))
    .sort((a, b) => (b.lastOpened ?? 0) - (a.lastOpened ?? 0))
  return (
    <SearchSelect
      label="Switch context"
      placeholder=""
      value={context}
      options={[...openContexts.flatMap(({ entry }) => entry ?? []), ...closedEntries].map(entry => ({
        id: entry.id,
        label: entry.label,
        content: <ContextName entry={entry} />,
        detail:
          connectionStates.get(entry.id) ?? (entry.label === entry.shortName ? (entry.subtitle ?? '') : ''),
        aliases: [entry.name.toLowerCase()],
      }))}
      onChange={id => {
        const entry = closedEntries.find(candidate => candidate.id === id)
        if (entry === undefined) navigate(getContextUrl(id))
        else onOpen(entry)
      }}
      trigger={
        <DropdownButton variant="quiet">
          <span className={styles.title} title={current?.name ?? context}>
            <strong className="ellipsis card-title primary-text">{current?.shortName ?? context}</strong>
            <span className={styles.subtitle}>{current?.subtitle}</span>
          </span>
        </DropdownButton>
      }
    />
  )
}
