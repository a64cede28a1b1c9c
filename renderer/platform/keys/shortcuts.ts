import { isMac } from './keyEvents.ts'

/** A key or chord as written on screen, e.g. `Mod K`, `Alt W`, `?`, `G`. `Mod` is ⌘ on a Mac and Ctrl elsewhere. */
export type Chord = string

export interface Shortcut {
  /** The action ID, which is also the key in the settings. Null if the shortcut cannot be changed. */
  readonly id: string | null
  /** The default keys. */
  readonly keys: readonly Chord[]
  readonly what: string
}

export interface ShortcutGroup {
  readonly title: string
  readonly shortcuts: readonly Shortcut[]
}

const groups = [
  {
    title: 'General',
    shortcuts: [
      { id: 'palette', keys: ['Mod K', ':'], what: 'Open the command palette' },
      { id: 'filter', keys: ['/'], what: 'Filter the view' },
      { id: 'back', keys: ['['], what: 'Back' },
      { id: 'forward', keys: [']'], what: 'Forward' },
      { id: 'previousTab', keys: ['{'], what: 'Previous tab' },
      { id: 'nextTab', keys: ['}'], what: 'Next tab' },
      { id: 'closeTab', keys: ['Alt W'], what: 'Close tab' },
      { id: 'reopenTab', keys: ['Alt Shift T'], what: 'Reopen closed tab' },
      { id: null, keys: ['Alt Shift ←', 'Alt Shift →'], what: 'Move the focused tab left or right' },
      { id: null, keys: ['Mod Shift N'], what: 'Open a new window (desktop app)' },
      { id: 'keys', keys: ['?'], what: 'Show keyboard shortcuts' },
      { id: null, keys: ['Mod 1 … 9'], what: 'Switch to an open context' },
      { id: null, keys: ['Alt ←', 'Alt →'], what: 'Go back or forward' },
      {
        id: null,
        keys: ['Esc'],
        what: 'Leave the filter field, clear the selection, or go back from an object page',
      },
    ],
  },
  {
    title: 'Dock and terminals',
    shortcuts: [
      { id: 'dock', keys: ['Mod J'], what: 'Show or hide the dock' },
      { id: 'maximiseDock', keys: ['Mod Shift M'], what: 'Maximize or restore the dock' },
      { id: null, keys: ['Mod Shift ↓', 'Mod Shift ↑'], what: 'Focus the dock or the view' },
      { id: null, keys: ['Mod Shift ←', 'Mod Shift →'], what: 'Previous or next dock tab' },
      { id: null, keys: ['F6'], what: 'Switch focus between the view and the dock, except in terminals' },
      { id: null, keys: ['Mod Shift K'], what: 'Open the command palette from a terminal' },
      { id: null, keys: ['Mod F'], what: 'Search terminal output' },
      {
        id: null,
        keys: isMac() ? ['Mod C', 'Mod V'] : ['Mod Shift C', 'Mod Shift V'],
        what: 'Copy and paste in a terminal',
      },
    ],
  },
  {
    title: 'Contexts and lists',
    shortcuts: [{ id: 'menu', keys: ['m'], what: 'Open the row menu' }],
  },
  {
    title: 'Lists',
    shortcuts: [
      { id: 'nextRow', keys: ['j'], what: 'Next row' },
      { id: 'previousRow', keys: ['k'], what: 'Previous row' },
      { id: 'firstRow', keys: ['g'], what: 'First row' },
      { id: 'lastRow', keys: ['G'], what: 'Go to the last row, or follow new log lines' },
      { id: 'details', keys: ['i'], what: 'Show or hide details' },
      { id: null, keys: ['↓', '↑', 'Home', 'End'], what: 'Move between rows' },
      { id: null, keys: ['Enter'], what: 'Open the row or log line' },
      { id: null, keys: ['Space'], what: 'Select the row (Shift and arrows select a range), or pause logs' },
      { id: null, keys: ['Shift F10'], what: 'Open the menu for the selected rows' },
      { id: null, keys: ['Mod A'], what: 'Select all loaded rows' },
    ],
  },
  {
    title: 'Objects and list rows',
    shortcuts: [
      { id: 'summary', keys: ['d'], what: 'Summary' },
      { id: 'yaml', keys: ['y'], what: 'YAML' },
      { id: 'tree', keys: ['t'], what: 'Map' },
      { id: 'admission', keys: ['a'], what: 'Admission' },
      { id: 'history', keys: ['h'], what: 'History' },
      { id: 'fields', keys: ['f'], what: 'Fields' },
      { id: 'events', keys: ['v'], what: 'Events' },
      { id: 'edit', keys: ['e'], what: 'Edit YAML' },
      { id: 'logs', keys: ['l'], what: 'Show logs (in the dock when opened from a list)' },
      { id: 'shell', keys: ['s'], what: 'Open a shell' },
      { id: 'portForward', keys: ['F'], what: 'Start a port forward' },
      { id: 'files', keys: ['C'], what: 'Browse container files' },
      { id: null, keys: ['Delete'], what: 'Delete, with a review first (also Ctrl D in lists)' },
      { id: null, keys: ['1 … 8'], what: 'Switch to an object tab by number' },
    ],
  },
  {
    title: 'Map',
    shortcuts: [{ id: null, keys: ['+', '-', '0'], what: 'Zoom in, zoom out, or fit the graph' }],
  },
  {
    title: 'Logs',
    shortcuts: [
      { id: 'filterLines', keys: ['&'], what: 'Filter lines' },
      { id: 'nextHit', keys: ['n'], what: 'Next search match' },
      { id: 'previousHit', keys: ['N'], what: 'Previous search match' },
      { id: 'copyLines', keys: ['c'], what: 'Copy selected lines' },
      { id: 'clearLines', keys: ['x'], what: 'Clear displayed lines' },
      { id: 'previousRun', keys: ['p'], what: 'Show or hide previous container logs' },
      { id: 'wrapLines', keys: ['w'], what: 'Wrap long lines' },
      { id: 'lineTimes', keys: ['T'], what: 'Switch timestamps: off, local, relative, UTC' },
    ],
  },
] as const satisfies readonly ShortcutGroup[]

/** All shortcuts. No key is used twice, so any action can be rebound. */
export const shortcutGroups: readonly ShortcutGroup[] = groups
export type ActionId = NonNullable<(typeof groups)[number]['shortcuts'][number]['id']>
