import { app, Menu, type MenuItemConstructorOptions, shell } from 'electron'
import type { ReadonlyObservable } from '#shared/async/index.ts'
import { assertNever } from '#shared/errors/index.ts'
import { type HostCommand, hostCommands, type Settings } from '#shared/ipc/index.ts'
import { buildApplicationMenu, type MenuEntry } from './menu.ts'

export interface MenuBarOptions {
  readonly settings: ReadonlyObservable<Settings>
  /** The commands to enable. */
  readonly commands: ReadonlyObservable<readonly HostCommand[]>
  readonly run: (command: HostCommand) => void
  readonly newWindow: () => void
  readonly logFile: string
  /** Additional entries of the Help menu. */
  readonly extraHelp: readonly MenuEntry[]
}

const themeCommands = { system: 'themeSystem', light: 'themeLight', dark: 'themeDark' } as const

/** Installs the application menu and keeps it in sync with the renderer and settings. */
export function installMenuBar(options: MenuBarOptions): void {
  const { settings, commands, extraHelp } = options
  const environment = { platform: process.platform, productName: app.name, isPackaged: app.isPackaged }
  const template = buildApplicationMenu(environment, extraHelp).map(entry => toMenuItem(entry, options))
  const menu = Menu.buildFromTemplate(template)
  Menu.setApplicationMenu(menu)
  const syncTheme = (): void => {
    // Any assignment to `checked`, even false, selects a radio item.
    const item = menu.getMenuItemById(themeCommands[settings.get().theme])
    if (item !== null) item.checked = true
  }
  syncTheme()
  settings.subscribe(syncTheme)
  const syncEnabledCommands = (): void => {
    for (const command of hostCommands) {
      const item = menu.getMenuItemById(command)
      if (item !== null) item.enabled = commands.get().includes(command)
    }
  }
  syncEnabledCommands()
  commands.subscribe(syncEnabledCommands)
}

function toMenuItem(entry: MenuEntry, options: MenuBarOptions): MenuItemConstructorOptions {
  switch (entry.type) {
    case 'separator':
      return { type: 'separator' }
    case 'role':
      return {
        role: entry.role,
        visible: entry.isHidden !== true,
        ...(entry.accelerator === undefined ? {} : { accelerator: entry.accelerator }),
      }
    case 'submenu':
      return {
        label: entry.label,
        ...(entry.role === undefined ? {} : { role: entry.role }),
        submenu: entry.entries.map(child => toMenuItem(child, options)),
      }
    case 'action':
      return {
        id: entry.id,
        label: entry.label,
        ...(entry.checked === undefined ? {} : { type: 'checkbox', checked: entry.checked }),
        click: item => entry.run(item.checked),
      }
    case 'newWindow':
      return {
        id: entry.type,
        label: entry.label,
        accelerator: entry.accelerator,
        click: () => options.newWindow(),
      }
    case 'logFolder':
      return { label: entry.label, click: () => shell.showItemInFolder(options.logFile) }
    case 'command':
      return {
        id: entry.command,
        label: entry.label,
        type: entry.isRadio === true ? 'radio' : 'normal',
        enabled: false,
        ...(entry.accelerator === undefined ? {} : { accelerator: entry.accelerator }),
        registerAccelerator: entry.isRendererShortcut !== true,
        click: () => options.run(entry.command),
      }
    default:
      return assertNever(entry)
  }
}
