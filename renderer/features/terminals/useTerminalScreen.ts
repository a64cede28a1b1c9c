import { type RefObject, useEffect, useMemo, useRef, useState } from 'react'
import { markUnread } from '#renderer/components/panels/dock.ts'
import { dockKey } from '#renderer/components/panels/dockItems.ts'
import { announceError, copyText, useLatest } from '#renderer/components/ui/index.ts'
import { engine, isDesktop } from '#renderer/platform/bridge/index.ts'
import { useIsViewActive, useSettings } from '#renderer/platform/live/index.ts'
import { defaultSettings, type Terminal } from '#shared/ipc/index.ts'
import { TerminalOwnership } from './control.ts'
import { canReconnect } from './exitStatus.ts'
import { type InputProgress, InputQueue } from './inputQueue.ts'
import { LineInput } from './lineInput.ts'
import { rememberSize, wasOpenedHere } from './openTerminal.ts'
import { OutputFlow } from './outputFlow.ts'
import { getPasteWarning, type PasteOptions, type PasteWarning, preparePaste } from './paste.ts'
import { TerminalScreen } from './terminalScreen.ts'

export interface ScreenState {
  readonly size: { readonly columns: number; readonly rows: number }
  readonly pasteWarning: PasteWarning | null
  readonly pendingUrl: string | null
  readonly progress: InputProgress
  readonly isSearchOpen: boolean
  readonly hasOutput: boolean
  readonly matches: { readonly index: number; readonly count: number }
}

export interface ScreenHandle {
  readonly state: ScreenState
  readonly update: (patch: Partial<ScreenState>) => void
  readonly focus: () => void
  readonly find: (text: string, isBackward: boolean, isIncremental: boolean) => void
  readonly paste: (text: string, options: Omit<PasteOptions, 'isBracketed'>) => void
  /** Discards pasted input that has not been sent yet. */
  readonly stopPaste: () => void
}

const initialState: ScreenState = {
  size: { columns: 80, rows: 24 },
  pasteWarning: null,
  pendingUrl: null,
  progress: { sent: 0, total: 0 },
  isSearchOpen: false,
  hasOutput: false,
  matches: { index: -1, count: 0 },
}

/** Attaches a terminal screen to a container while the component is mounted. */
export function useTerminalScreen(
  containerRef: RefObject<HTMLElement | null>,
  terminal: Terminal,
): ScreenHandle {
  const isActive = useIsViewActive()
  const [state, setState] = useState(initialState)
  const session = useRef<ReturnType<typeof createScreenSession> | null>(null)
  const latestTerminal = useLatest(terminal)
  const fontSize = useSettings()?.editor.fontSize ?? defaultSettings.editor.fontSize
  const { id, isTty } = terminal
  const update = useMemo(
    () => (patch: Partial<ScreenState>) =>
      setState(previous => (isUnchanged(previous, patch) ? previous : { ...previous, ...patch })),
    [],
  )
  // biome-ignore lint/correctness/useExhaustiveDependencies: font size changes must not recreate the screen
  useEffect(() => {
    if (containerRef.current === null) return
    const newSession = createScreenSession(containerRef.current, {
      fontSize,
      getTerminal: () => latestTerminal.current,
      update,
    })
    session.current = newSession
    return () => {
      session.current = null
      newSession.close()
    }
  }, [containerRef, id, isTty, update])
  useEffect(() => session.current?.screen.setFontSize(fontSize), [fontSize])
  useEffect(() => session.current?.setActive(isActive), [isActive])
  const hasEnded = terminal.phase !== 'open' && terminal.phase !== 'connecting'
  useEffect(() => {
    if (hasEnded) session.current?.onEnd()
    else session.current?.onStart()
  }, [hasEnded])
  return {
    state,
    update,
    focus: () => session.current?.screen.focus(),
    find: (text, isBackward, isIncremental) => session.current?.screen.find(text, isBackward, isIncremental),
    paste: (text, options) => session.current?.paste(text, options),
    stopPaste: () => session.current?.queue.clear(),
  }
}

function isUnchanged(state: ScreenState, patch: Partial<ScreenState>): boolean {
  return Object.entries(patch).every(([name, value]) => state[name as keyof ScreenState] === value)
}

interface ScreenSessionOptions {
  readonly fontSize: number
  readonly getTerminal: () => Terminal
  readonly update: (patch: Partial<ScreenState>) => void
}

/** Creates a screen and connects its output, input and size to the terminal session. */
function createScreenSession(
  container: HTMLElement,
  { fontSize, getTerminal, update }: ScreenSessionOptions,
) {
  const { id, isTty } = getTerminal()
  const queue = new InputQueue({
    send: bytes => engine.call('terminals.input', { id, bytes }),
    onError: announceError,
    onProgress: progress => update({ progress }),
  })
  const lineInput = isTty ? null : new LineInput()
  const sendSize = () => {
    // A hidden screen has no real size, and another window may be showing the terminal.
    if (isOpen() && container.clientHeight > 0) {
      engine.call('terminals.resize', { id, ...screen.size }).catch(announceError)
      ownership.notifyResized()
    }
  }
  const ownership = new TerminalOwnership(id, wasOpenedHere(id), sendSize)
  let isActive = true
  // The main process buffers input while connecting.
  const isOpen = () => getTerminal().phase === 'open' || getTerminal().phase === 'connecting'
  const send = (input: string | Uint8Array) => {
    ownership.acquire()
    if (!isOpen()) return
    if (lineInput === null || typeof input !== 'string') queue.push(input)
    else {
      const { echo, input: text, isEof } = lineInput.handleKeys(input)
      if (echo !== '') screen.write(echo)
      queue.push(text)
      if (isEof) engine.call('terminals.endInput', { id }).catch(announceError)
    }
  }
  const paste = (text: string, options: Omit<PasteOptions, 'isBracketed'>) =>
    send(preparePaste(text, { ...options, isBracketed: screen.isBracketedPaste }))
  const screen = new TerminalScreen(
    container,
    { isTty, fontSize, label: labelOf(getTerminal()) },
    {
      onInput: send,
      onReply: text => {
        if (ownership.isOwner && isOpen()) queue.push(text)
      },
      onPaste: text => {
        if (!isOpen()) return
        const warning = getPasteWarning(text)
        if (warning === null) paste(text, { joinLines: false })
        else update({ pasteWarning: warning })
      },
      onCopy: text => void copyText(text, 'the selection'),
      onResize: (columns, rows) => {
        update({ size: { columns, rows } })
        rememberSize({ columns, rows })
        sendSize()
      },
      onLink: url =>
        isDesktop()
          ? engine.call('host.openLink', { url }).catch(announceError)
          : update({ pendingUrl: url }),
      onFind: () => update({ isSearchOpen: true }),
      hasEnded: () => !isOpen(),
      onReconnect: () => {
        if (canReconnect(getTerminal()))
          engine.call('terminals.reopen', { id, ...screen.size }).catch(announceError)
      },
      onSearchResults: (index, count) => update({ matches: { index, count } }),
    },
  )
  const outputFlow = new OutputFlow({
    write: (text, done) => screen.write(text, done),
    setThrottled: isThrottled => stream.setBackground(isThrottled),
  })
  const stream = engine.openStream(
    'terminals.output',
    { id, from: 0 },
    {
      value: output => {
        if (outputFlow.push(output)) {
          update({ hasOutput: true })
          if (!isActive) markUnread(dockKey({ kind: 'terminal', terminal: id }))
        }
        if (output.isEnded) screen.resetModes()
      },
      end: error => {
        if (error !== undefined) announceError(error)
      },
    },
  )
  update({ size: screen.size })
  return {
    screen,
    queue,
    paste,
    setActive: (active: boolean) => {
      isActive = active
      outputFlow.setHidden(!active)
      if (active) screen.fit()
      // The panel was focused before the screen existed.
      if (active && document.activeElement === container.closest('[data-dock-front]')) screen.focus()
    },
    onEnd: () => queue.clear(),
    onStart: sendSize,
    close: () => {
      ownership.close()
      stream.close()
      screen.dispose()
    },
  }
}

function labelOf({ pod, container, node, kind }: Terminal): string {
  return kind === 'node' ? `Terminal on ${node}` : `Terminal in ${pod}, ${container}`
}
