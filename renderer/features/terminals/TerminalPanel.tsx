import { useEffect, useRef } from 'react'
import { announceError, Button } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import type { Terminal } from '#shared/ipc/index.ts'
import { formatBytes } from '#shared/text/index.ts'
import { ExitBar } from './ExitBar.tsx'
import { LinkDialog } from './LinkDialog.tsx'
import { PasteDialog } from './PasteDialog.tsx'
import { SearchBar } from './SearchBar.tsx'
import styles from './Terminal.module.css'
import { TerminalTitle } from './TerminalTitle.tsx'
import { type ScreenHandle, useTerminalScreen } from './useTerminalScreen.ts'

export interface TerminalPanelProps {
  readonly terminal: Terminal
  readonly onClose: () => void
}

/** Pastes larger than this show their progress. */
const progressThresholdBytes = 64 * 1024

/** A terminal's screen, title bar and exit status. */
export function TerminalPanel({ terminal, onClose }: TerminalPanelProps) {
  const screenRef = useRef<HTMLDivElement>(null)
  const handle = useTerminalScreen(screenRef, terminal)
  const { state, update } = handle
  const panelRef = useRef<HTMLDivElement>(null)
  const hasEnded = terminal.phase !== 'open' && terminal.phase !== 'connecting'
  const reopen = () => {
    handle.focus()
    engine.call('terminals.reopen', { id: terminal.id, ...state.size }).catch(announceError)
  }
  const updateAndFocus = (patch: Parameters<ScreenHandle['update']>[0]) => {
    update(patch)
    handle.focus()
  }
  useFocusReconnect(panelRef, hasEnded)
  return (
    <div className="pane" ref={panelRef}>
      <TerminalTitle terminal={terminal} handle={handle} onReopen={reopen} onClose={onClose} />
      {state.isSearchOpen && (
        <SearchBar
          matches={state.matches}
          onFind={handle.find}
          onClose={() => {
            handle.find('', false, false) // Clears the highlights.
            updateAndFocus({ isSearchOpen: false })
          }}
        />
      )}
      <div className={styles.screen} ref={screenRef} data-terminal="" />
      {state.progress.total > progressThresholdBytes && <PasteProgress handle={handle} />}
      <ExitBar terminal={terminal} onReopen={reopen} onClose={onClose} />
      {state.pasteWarning !== null && (
        <PasteDialog
          warning={state.pasteWarning}
          terminal={terminal}
          onPaste={joinLines => {
            if (state.pasteWarning !== null) handle.paste(state.pasteWarning.text, { joinLines })
            updateAndFocus({ pasteWarning: null })
          }}
          onClose={() => updateAndFocus({ pasteWarning: null })}
        />
      )}
      {state.pendingUrl !== null && (
        <LinkDialog url={state.pendingUrl} onClose={() => updateAndFocus({ pendingUrl: null })} />
      )}
    </div>
  )
}

/** Focuses Reconnect when a focused terminal ends, so that Enter reconnects. */
function useFocusReconnect(panelRef: React.RefObject<HTMLElement | null>, hasEnded: boolean): void {
  const hadEnded = useRef(hasEnded)
  useEffect(() => {
    const justEnded = hasEnded && !hadEnded.current
    hadEnded.current = hasEnded
    if (justEnded && panelRef.current?.querySelector('[data-terminal]')?.contains(document.activeElement))
      panelRef.current.querySelector<HTMLElement>('[data-reopen] button')?.focus()
  }, [panelRef, hasEnded])
}

function PasteProgress({ handle }: { readonly handle: ScreenHandle }) {
  const { sent, total } = handle.state.progress
  return (
    <div className={styles.progress} role="status">
      <span>{`Pasted ${formatBytes(sent)} of ${formatBytes(total)}`}</span>
      <Button variant="quiet" onPress={handle.stopPaste}>
        Stop
      </Button>
    </div>
  )
}
