import { isMac } from './keyEvents.ts'

/** A key or chord as written on screen, e.g. `Mod K`, `Alt W`, `?`, `G`. `Mod` is ⌘ on a Mac and Ctrl elsewhere. */
export type Chord = string

export interface Shortcut {
  /** The action ID. Stored in the settings, so it is never renamed. Null if the keys cannot be changed. */
  readonly id: string | null
  /** The default keys. */
  readonly keys: readonly Chord[]
  readonly description: string
}

export interface ShortcutGroup {
  readonly title: string
  readonly shortcuts: readonly Shortcut[]
}

const groups = [
  {
    title: 'General',
    shortcuts: [
      { id: 'palette', keys: ['Mod K', ':'], description: 'Open the command palette' },
      { id: 'filter', keys: ['/'], description: 'Filter the view' },
      { id: 'back', keys: ['['], description: 'Back' },
      { id: 'forward', keys: [']'], description: 'Forward' },
      { id: 'previousTab', keys: ['{'], description: 'Previous tab' },
      { id: 'nextTab', keys: ['}'], description: 'Next tab' },
      { id: 'closeTab', keys: ['Alt W'], description: 'Close tab' },
      { id: 'reopenTab', keys: ['Alt Shift T'], description: 'Reopen closed tab' },
      { id: null, keys: ['Alt Shift ←', 'Alt Shift →'], description: 'Move the focused tab left or right' },
      { id: null, keys: ['Mod Shift N'], description: 'Open a new window (desktop app)' },
      { id: 'keys', keys: ['?'], description: 'Show keyboard shortcuts' },
      { id: null, keys: ['Mod 1 … 9'], description: 'Switch to an open context' },
      { id: null, keys: ['Alt ←', 'Alt →'], description: 'Go back or forward' },
      {
        id: null,
        keys: ['Esc'],
        description: 'Leave the filter field, clear the selection, or go back from an object page',
      },
    ],
  },
  {
    title: 'Dock and terminals',
    shortcuts: [
      { id: 'dock', keys: ['Mod J'], description: 'Show or hide the dock' },
      { id: 'maximiseDock', keys: ['Mod Shift M'], description: 'Maximize or restore the dock' },
      { id: null, keys: ['Mod Shift ↓', 'Mod Shift ↑'], description: 'Focus the dock or the view' },
      { id: null, keys: ['Mod Shift ←', 'Mod Shift →'], description: 'Previous or next dock tab' },
      {
        id: null,
        keys: ['F6'],
        description: 'Switch focus between the view and the dock, except in terminals',
      },
      { id: null, keys: ['Mod Shift K'], description: 'Open the command palette from a terminal' },
      { id: null, keys: ['Mod F'], description: 'Search terminal output' },
      {
        id: null,
        keys: isMac() ? ['Mod C', 'Mod V'] : ['Mod Shift C', 'Mod Shift V'],
        description: 'Copy and paste in a terminal',
      },
    ],
  },
  {
    title: 'Contexts and lists',
    shortcuts: [{ id: 'menu', keys: ['m'], description: 'Open the row menu' }],
  },
  {
    title: 'Lists',
    shortcuts: [
      { id: 'nextRow', keys: ['j'], description: 'Next row' },
      { id: 'previousRow', keys: ['k'], description: 'Previous row' },
      { id: 'firstRow', keys: ['g'], description: 'First row' },
      { id: 'lastRow', keys: ['G'], description: 'Go to the last row, or follow new log lines' },
      { id: 'details', keys: ['i'], description: 'Show or hide details' },
      { id: null, keys: ['↓', '↑', 'Home', 'End'], description: 'Move between rows' },
      { id: null, keys: ['Enter'], description: 'Open the row or log line' },
      {
        id: null,
        keys: ['Space'],
        description: 'Select the row (Shift and arrows select a range), or pause logs',
      },
      { id: null, keys: ['Shift F10'], description: 'Open the menu for the selected rows' },
      { id: null, keys: ['Mod A'], description: 'Select all loaded rows' },
    ],
  },
  {
    title: 'Objects and list rows',
    shortcuts: [
      { id: 'summary', keys: ['d'], description: 'Summary' },
      { id: 'yaml', keys: ['y'], description: 'YAML' },
      { id: 'tree', keys: ['t'], description: 'Map' },
      { id: 'admission', keys: ['a'], description: 'Admission' },
      { id: 'history', keys: ['h'], description: 'History' },
      { id: 'fields', keys: ['f'], description: 'Fields' },
      { id: 'events', keys: ['v'], description: 'Events' },
      { id: 'edit', keys: ['e'], description: 'Edit YAML' },
      { id: 'logs', keys: ['l'], description: 'Show logs (in the dock when opened from a list)' },
      { id: 'shell', keys: ['s'], description: 'Open a shell' },
      { id: 'portForward', keys: ['F'], description: 'Start a port forward' },
      { id: 'files', keys: ['C'], description: 'Browse container files' },
      { id: null, keys: ['Delete'], description: 'Delete, with a review first (also Ctrl D in lists)' },
      { id: null, keys: ['1 … 8'], description: 'Switch to an object tab by number' },
    ],
  },
  {
    title: 'Map',
    shortcuts: [{ id: null, keys: ['+', '-', '0'], description: 'Zoom in, zoom out, or fit the graph' }],
  },
  {
    title: 'Logs',
    shortcuts: [
      { id: 'filterLines', keys: ['&'], description: 'Filter lines' },
      { id: 'nextHit', keys: ['n'], description: 'Next search match' },
      { id: 'previousHit', keys: ['N'], description: 'Previous search match' },
      { id: 'copyLines', keys: ['c'], description: 'Copy selected lines' },
      { id: 'clearLines', keys: ['x'], description: 'Clear displayed lines' },
      { id: 'previousRun', keys: ['p'], description: 'Show or hide previous container logs' },
      { id: 'wrapLines', keys: ['w'], description: 'Wrap long lines' },
      { id: 'lineTimes', keys: ['T'], description: 'Switch timestamps: off, local, relative, UTC' },
    ],
  },
] as const satisfies readonly ShortcutGroup[]

/** All shortcuts. Default keys are unique, and shortcuts with an ID can be rebound. */
export const shortcutGroups: readonly ShortcutGroup[] = groups
export type ActionId = NonNullable<(typeof groups)[number]['shortcuts'][number]['id']>
