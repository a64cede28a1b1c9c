import type { MenuItemConstructorOptions } from 'electron'
import type { HostCommand } from '#shared/ipc/index.ts'

type MenuRole = NonNullable<MenuItemConstructorOptions['role']>

interface CommandOptions {
  readonly accelerator?: string
  /** The renderer handles the shortcut, so the menu only displays it. */
  readonly isRendererShortcut?: boolean
  readonly isRadio?: boolean
}

export type MenuEntry =
  | { readonly type: 'separator' }
  /** Uses the platform's default shortcut unless `accelerator` is set. */
  | {
      readonly type: 'role'
      readonly role: MenuRole
      readonly accelerator?: string
      readonly isHidden?: boolean
    }
  /** Handled by the renderer. The command is also the menu item's ID. */
  | ({ readonly type: 'command'; readonly command: HostCommand; readonly label: string } & CommandOptions)
  /** Runs in the main process. With `checked` it is a checkbox. */
  | {
      readonly type: 'action'
      readonly id: string
      readonly label: string
      readonly checked?: boolean
      readonly run: (checked: boolean) => void
    }
  | { readonly type: 'logFolder'; readonly label: string }
  | { readonly type: 'newWindow'; readonly label: string; readonly accelerator: string }
  /** With the role `window`, macOS adds the open windows to the submenu. */
  | {
      readonly type: 'submenu'
      readonly label: string
      readonly role?: 'window'
      readonly entries: readonly MenuEntry[]
    }

export interface MenuEnvironment {
  readonly platform: NodeJS.Platform
  readonly productName: string
  /** Packaged builds omit Reload and the developer tools. */
  readonly isPackaged: boolean
}

const separator: MenuEntry = { type: 'separator' }
const role = (name: MenuRole): MenuEntry => ({ type: 'role', role: name })
const hiddenShortcut = (name: MenuRole, accelerator: string): MenuEntry => ({
  type: 'role',
  role: name,
  accelerator,
  isHidden: true,
})
const command = (name: HostCommand, label: string, options: CommandOptions = {}): MenuEntry => ({
  type: 'command',
  command: name,
  label,
  ...options,
})
const submenu = (label: string, entries: readonly MenuEntry[]): MenuEntry => ({
  type: 'submenu',
  label,
  entries,
})

// These shortcuts use Shift because Ctrl+N is needed in terminals, and Ctrl+W already closes a tab.
const newWindow: MenuEntry = { type: 'newWindow', label: 'New Window', accelerator: 'CmdOrCtrl+Shift+N' }
const closeWindow: MenuEntry = { type: 'role', role: 'close', accelerator: 'CmdOrCtrl+Shift+W' }
const settings = command('settings', 'Settings…', { accelerator: 'CmdOrCtrl+,' })

export function buildApplicationMenu(
  environment: MenuEnvironment,
  extraHelp: readonly MenuEntry[] = [],
): readonly MenuEntry[] {
  const isMac = environment.platform === 'darwin'
  return [
    ...(isMac ? [submenu(environment.productName, macAppEntries)] : []),
    submenu('File', buildFileMenu(isMac)),
    submenu('Edit', editEntries),
    submenu('View', buildViewMenu(environment.isPackaged)),
    submenu('Go', buildGoMenu(isMac)),
    isMac ? macWindowMenu : submenu('Window', [role('minimize')]),
    submenu('Help', buildHelpMenu(isMac, extraHelp)),
  ]
}

const macAppEntries: readonly MenuEntry[] = [
  role('about'),
  separator,
  settings,
  separator,
  role('services'),
  separator,
  role('hide'),
  role('hideOthers'),
  role('unhide'),
  separator,
  role('quit'),
]

const macWindowMenu: MenuEntry = {
  type: 'submenu',
  label: 'Window',
  role: 'window',
  entries: [role('minimize'), role('zoom'), separator, role('front')],
}

function buildFileMenu(isMac: boolean): readonly MenuEntry[] {
  return [
    newWindow,
    separator,
    command('openKubeconfig', 'Open Kubeconfig…', { accelerator: 'CmdOrCtrl+Shift+O' }),
    command('openSnapshot', 'Open YAML or Snapshot…', { accelerator: 'CmdOrCtrl+O' }),
    separator,
    command('contexts', 'All Contexts', { accelerator: 'CmdOrCtrl+Shift+C' }),
    command('copyLink', 'Copy Link'),
    separator,
    command('closeTab', 'Close Tab', { accelerator: 'CmdOrCtrl+W', isRendererShortcut: true }),
    closeWindow,
    ...(isMac ? [] : [separator, settings, separator, role('quit')]),
  ]
}

const editEntries: readonly MenuEntry[] = [
  role('undo'),
  role('redo'),
  separator,
  role('cut'),
  role('copy'),
  role('paste'),
  role('delete'),
  separator,
  role('selectAll'),
]

function buildViewMenu(isPackaged: boolean): readonly MenuEntry[] {
  return [
    command('palette', 'Command Palette…', { accelerator: 'CmdOrCtrl+K', isRendererShortcut: true }),
    separator,
    submenu('Theme', [
      command('themeSystem', 'System', { isRadio: true }),
      command('themeLight', 'Light', { isRadio: true }),
      command('themeDark', 'Dark', { isRadio: true }),
    ]),
    separator,
    role('resetZoom'),
    role('zoomIn'),
    role('zoomOut'),
    // The roles' own accelerators cover neither + without Shift nor the numeric keypad.
    hiddenShortcut('zoomIn', 'CmdOrCtrl+='),
    hiddenShortcut('zoomIn', 'CmdOrCtrl+numadd'),
    hiddenShortcut('zoomOut', 'CmdOrCtrl+numsub'),
    hiddenShortcut('resetZoom', 'CmdOrCtrl+num0'),
    separator,
    role('togglefullscreen'),
    ...(isPackaged ? [] : [separator, role('reload'), role('toggleDevTools')]),
  ]
}

function buildGoMenu(isMac: boolean): readonly MenuEntry[] {
  const shortcut = (mac: string, other: string): CommandOptions =>
    isMac ? { accelerator: mac } : { accelerator: other, isRendererShortcut: true }
  return [
    command('back', 'Back', shortcut('Cmd+[', 'Alt+Left')),
    command('forward', 'Forward', shortcut('Cmd+]', 'Alt+Right')),
    separator,
    command('nextTab', 'Next Tab', { accelerator: 'Ctrl+Tab' }),
    command('previousTab', 'Previous Tab', { accelerator: 'Ctrl+Shift+Tab' }),
  ]
}

function buildHelpMenu(isMac: boolean, extra: readonly MenuEntry[]): readonly MenuEntry[] {
  return [
    command('shortcuts', 'Keyboard Shortcuts'),
    { type: 'logFolder', label: 'Show Log Folder' },
    ...extra,
    ...(isMac ? [] : [separator, role('about')]),
  ]
}
