import { useCallback, useEffect, useRef, useState } from 'react'
import { focusRows } from '#renderer/components/table/index.ts'
import { Banner, Button, FilterField, Icon, useIsWider } from '#renderer/components/ui/index.ts'
import { useContextList } from '#renderer/platform/live/index.ts'
import { counted } from '#shared/text/index.ts'
import styles from './Contexts.module.css'
import { ContextTable } from './ContextTable.tsx'
import { showDoor } from './doors.ts'
import { FileDrop } from './FileDrop.tsx'
import { FileProblems } from './FileProblems.tsx'
import { OpenDialog, useOpenContext } from './opening.tsx'
import type { PartProps } from './parts.ts'

/** The minimum window width, in pixels, for showing the details beside the table. */
const roomForDetails = 1180

/** The start page, which lists all contexts. No cluster is contacted until its context is opened. */
export function ContextsView() {
  const list = useContextList()
  const [filter, setFilter] = useState('')
  const [wish, setWish] = useState<boolean | null>(null)
  const { hasRow, onRow } = useSettledRow()
  const isRoomy = useIsWider(roomForDetails)
  // Unless the user has toggled the details pane, show it only when a row is selected.
  const hasDetails = wish ?? (hasRow && isRoomy)
  const opening = useOpenContext()
  if (list === null) return null
  const parts = {
    list,
    filter,
    onFilter: setFilter,
    hasDetails,
    onDetails: () => setWish(!hasDetails),
    opening,
  }
  return (
    <FileDrop>
      <div className={styles.view}>
        <Head {...parts} />
        {list.hasShellFailed && (
          <Banner meaning="warning">
            <strong>Contexts may be missing.</strong> Your login shell failed or timed out, so Gatehouse could
            not read variables such as <code>KUBECONFIG</code> and <code>HTTPS_PROXY</code>. Start Gatehouse
            from a terminal, or add your kubeconfig files here.
          </Banner>
        )}
        <FileProblems files={list.files} />
        <ContextTable {...parts} onRow={onRow} />
        <OpenDialog opening={opening} />
      </div>
    </FileDrop>
  )
}

const doubleClick = 500

/**
 * Reports a selection only after the double-click interval, so that the details pane does not intercept the
 * second click.
 */
function useSettledRow() {
  const [hasRow, setHasRow] = useState(false)
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined)
  useEffect(() => () => clearTimeout(timer.current), [])
  const onRow = useCallback((isThere: boolean) => {
    clearTimeout(timer.current)
    if (isThere) timer.current = setTimeout(() => setHasRow(true), doubleClick)
    else setHasRow(false)
  }, [])
  return { hasRow, onRow }
}

function Head({ list, filter, onFilter, hasDetails, onDetails, opening }: PartProps) {
  const sample = list.contexts.find(({ origin }) => origin === 'sample')
  const own = list.contexts.filter(({ origin }) => origin === 'kubeconfig').length
  const dumps = list.contexts.filter(({ origin }) => origin === 'snapshot').length
  const counts = [
    ...(own > 0 || dumps === 0
      ? [`${counted(own, 'context')} in ${counted(list.files.length, 'file')}`]
      : []),
    ...(dumps > 0 ? [counted(dumps, 'snapshot')] : []),
    ...(sample === undefined ? [] : ['the sample cluster']),
  ]
  return (
    <header className={styles.head}>
      <div className={styles.titles}>
        <h1 className={styles.title}>Contexts</h1>
        <p className="hint-text">
          {`${new Intl.ListFormat('en-GB').format(counts)}. Gatehouse connects and runs credential plugins only when you open a context.`}
        </p>
      </div>
      <div className={styles.actions}>
        <Button onPress={() => showDoor('path')}>
          <Icon name="plus" /> Add kubeconfig
        </Button>
        <Button onPress={() => showDoor('paste')}>Paste kubeconfig</Button>
        <Button onPress={() => showDoor('dump')}>Open snapshot…</Button>
        {sample !== undefined && (
          <Button look={own === 0 ? 'primary' : 'plain'} onPress={() => opening.open(sample)}>
            Sample cluster
          </Button>
        )}
      </div>
      <div className={styles.tools}>
        <div className={styles.filter}>
          <FilterField label="Filter contexts" value={filter} onChange={onFilter} onSubmit={focusRows} />
        </div>
        <span className="spacer" />
        <Button isPressed={hasDetails} onPress={onDetails} keys="i">
          Details
        </Button>
      </div>
    </header>
  )
}
