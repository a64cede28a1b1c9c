import { focusDock } from '#renderer/components/panels/dock.ts'
import { findActiveRowContainer } from '#renderer/components/table/index.ts'
import { useEventListener } from '#renderer/components/ui/index.ts'
import { hasMod, isMac, shortcutKey } from '#renderer/platform/keys/keyEvents.ts'
import { getKeyCommand } from '#renderer/platform/keys/keymap.ts'
import type { ActionId } from '#renderer/platform/keys/shortcuts.ts'
import { isInTerminal } from '#renderer/platform/keys/terminalKeys.ts'
import { currentAddress, goBack, navigate } from '#renderer/routing/index.ts'
import { type ContextId, ownValue } from '#shared/kube/index.ts'
import {
  cycleDockTab,
  focusView,
  isInDock,
  toggleDock,
  toggleDockFocus,
  toggleDockMaximized,
} from './dock/dockFocus.ts'
import { useRailItems } from './rail.ts'
import { closeActiveTab, cycleTab, getContextUrl, reopenClosedTab } from './tabStore.ts'

export interface ShortcutOptions {
  readonly context: ContextId | null
  readonly showPalette: () => void
  readonly showShortcuts: () => void
}

const rowNavigation: ReadonlySet<string> = new Set([
  'nextRow',
  'previousRow',
  'firstRow',
  'lastRow',
  'ArrowDown',
  'ArrowUp',
] satisfies (ActionId | `Arrow${string}`)[])
/** Actions that are forwarded to the view's rows even without focus, unless a text field has it. */
const rowActions: ReadonlySet<string> = new Set([
  'yaml',
  'summary',
  'tree',
  'admission',
  'history',
  'details',
  'logs',
  'shell',
  'portForward',
  'files',
  'menu',
] satisfies ActionId[])

/** Global shortcuts. They do not apply in dialogs, or to characters typed in a text field. */
export function useShortcuts(options: ShortcutOptions): void {
  const railContexts = useRailItems().map(({ context }) => context)
  useEventListener(window, 'keydown', event => {
    if (event.defaultPrevented || event.isComposing || isInDialog(event.target) || isTyping(event)) return
    const run = findHandler(event, options) ?? findFixedHandler(event, { ...options, railContexts })
    if (run === null) return
    event.preventDefault()
    run()
  })
}

interface ShortcutState extends ShortcutOptions {
  readonly railContexts: readonly ContextId[]
}

type Handler = (() => void) | null

function findHandler(
  event: KeyboardEvent,
  { context, showPalette, showShortcuts }: ShortcutOptions,
): Handler {
  const isDockFocused = isInDock(event.target)
  const withContext = (run: (context: ContextId) => void) => (context === null ? null : () => run(context))
  const command = getKeyCommand(event)
  if (rowNavigation.has(command) || rowActions.has(command))
    return isDockFocused ? null : sendToRows(event, command)
  const handlers: Record<string, Handler> = {
    palette: showPalette,
    keys: showShortcuts,
    filter: () => focusFilter(isDockFocused ? '[data-dock-front]' : '[data-view-active]'),
    back: goBack,
    forward: () => history.forward(),
    previousTab: withContext(id => cycleTab(id, -1)),
    nextTab: withContext(id => cycleTab(id, 1)),
    closeTab: withContext(closeActiveTab),
    reopenTab: withContext(reopenClosedTab),
    dock: toggleDock,
    maximiseDock: toggleDockMaximized,
    F6: isInTerminal(event.target) ? null : () => toggleDockFocus(event.target),
    Escape: isDockFocused ? focusView : currentAddress().view === 'object' ? goBack : null,
  }
  return ownValue(handlers, command) ?? null
}

/** Shortcuts that cannot be rebound. `railContexts` are those in the context switcher, in order. */
function findFixedHandler(
  event: KeyboardEvent,
  { context, railContexts, showPalette }: ShortcutState,
): Handler {
  const key = shortcutKey(event)
  const isHorizontalArrow = key === 'ArrowLeft' || key === 'ArrowRight'
  if (event.altKey && !event.ctrlKey && !event.metaKey && isHorizontalArrow)
    return key === 'ArrowLeft' ? goBack : () => history.forward()
  if (!hasMod(event)) return null
  if (event.shiftKey) {
    if (key === 'k') return showPalette
    if (key === 'ArrowDown') return focusDock
    if (key === 'ArrowUp') return focusView
    // In a text field, these select words.
    if (isHorizontalArrow && (!isTextInput(event.target) || isInTerminal(event.target)))
      return () => cycleDockTab(key === 'ArrowLeft' ? -1 : 1)
  }
  // Ctrl/Cmd+Shift+W is reserved for the Close Window menu item.
  if (key === 'w' && !event.shiftKey && context !== null) return () => closeActiveTab(context)
  const targetContext = /^[1-9]$/.test(key) ? railContexts[Number(key) - 1] : undefined
  return targetContext === undefined ? null : () => navigate(getContextUrl(targetContext))
}

/** On macOS, Option types characters and moves by words. */
function isTyping({ target, key, ctrlKey, metaKey, altKey }: KeyboardEvent): boolean {
  return isTextInput(target) && key !== 'F6' && !ctrlKey && !metaKey && (!altKey || isMac())
}

function focusFilter(scopeSelector: string): void {
  document.querySelector<HTMLElement>(`${scopeSelector} [data-filter]`)?.focus()
}

/** Passes a key press and the focus to the rows of the active view. */
function sendToRows(event: KeyboardEvent, command: string): Handler {
  const rows = findActiveRowContainer()
  const { target, key, code, ctrlKey, metaKey, altKey, shiftKey } = event
  const targetHandlesKey =
    target instanceof Element &&
    (isTextInput(target) ||
      rows?.contains(target) ||
      target.closest('[role=listbox],[role=menu],[role=tree]'))
  if (rows === null || targetHandlesKey) return null
  return () => {
    // Focusing selects the first row, so navigation keys are dispatched first to avoid skipping it.
    if (!rowNavigation.has(command)) rows.focus()
    rows.dispatchEvent(
      new KeyboardEvent('keydown', { key, code, ctrlKey, metaKey, altKey, shiftKey, bubbles: true }),
    )
    if (rowNavigation.has(command) && !rows.contains(document.activeElement)) rows.focus()
  }
}

function isTextInput(target: EventTarget | null): boolean {
  return (
    target instanceof HTMLElement &&
    (target.isContentEditable || /^(INPUT|TEXTAREA|SELECT)$/.test(target.tagName))
  )
}

function isInDialog(target: EventTarget | null): boolean {
  return target instanceof Element && target.closest('[role=dialog],[role=alertdialog]') !== null
}
