import { isDeepStrictEqual } from 'node:util'
import { type KeyPress, parseAccelerator, roleAccelerators } from './accelerators.ts'
import { record } from './record.ts'
import { strict } from './strict.ts'

interface Template {
  readonly id?: string
  readonly label?: string
  readonly type?: 'normal' | 'separator' | 'submenu' | 'checkbox' | 'radio'
  readonly role?: string
  readonly accelerator?: string
  readonly registerAccelerator?: boolean
  readonly enabled?: boolean
  readonly visible?: boolean
  readonly checked?: boolean
  readonly submenu?: readonly Template[]
  readonly click?: (item: MenuItem) => void
}

/** Menu item roles in Electron 45. */
const roles = new Set(
  (
    'undo redo cut copy paste pasteAndMatchStyle delete selectAll reload forceReload toggleDevTools ' +
    'resetZoom zoomIn zoomOut togglefullscreen window minimize close help about services hide ' +
    'hideOthers unhide quit startSpeaking stopSpeaking zoom front appMenu fileMenu editMenu viewMenu windowMenu'
  ).split(' '),
)

const supportedOptions = new Set(
  'id label type role accelerator registerAccelerator enabled visible checked submenu click'.split(' '),
)

class MenuItem {
  readonly id: string | undefined
  readonly label: string
  readonly type: string
  readonly role: string | undefined
  readonly accelerator: string | undefined
  readonly submenu: Menu | null
  readonly menu: Menu
  enabled: boolean
  #checked: boolean
  readonly #click: Template['click']
  readonly #keys: KeyPress | null

  constructor(template: Template, menu: Menu) {
    for (const key of Object.keys(template))
      if (!supportedOptions.has(key))
        throw new Error(`The Electron mock does not support the “${key}” menu item option.`)
    if (template.role !== undefined && !roles.has(template.role))
      throw new Error(`Electron has no role “${template.role}”.`)
    if (template.type !== 'separator' && template.role === undefined && (template.label ?? '') === '')
      throw new Error('A menu item needs a label or a role.')
    this.id = template.id
    this.label = template.label ?? template.role ?? ''
    this.type = template.type ?? (template.submenu === undefined ? 'normal' : 'submenu')
    this.role = template.role
    this.accelerator = template.accelerator
    const accelerator = template.accelerator ?? roleAccelerators[template.role ?? '']
    // macOS ignores `registerAccelerator`. Hidden items keep their accelerators on every system.
    const isRegistered = template.registerAccelerator !== false || process.platform === 'darwin'
    this.#keys = accelerator !== undefined && isRegistered ? parseAccelerator(accelerator) : null
    this.enabled = template.enabled ?? true
    this.#checked = template.checked ?? false
    this.#click = template.click
    this.menu = menu
    this.submenu = template.submenu === undefined ? null : Menu.buildFromTemplate(template.submenu)
  }

  get checked(): boolean {
    return this.#checked
  }

  /** As in Electron, any assignment selects a radio item, even `false`. */
  set checked(isChecked: boolean) {
    if (this.type === 'radio') for (const item of this.menu.items) item.#checked = false
    this.#checked = isChecked || this.type === 'radio'
  }

  click(): void {
    if (this.type === 'checkbox' || this.type === 'radio') this.checked = !this.checked
    if (this.role !== undefined) runRole(this.role)
    else this.#click?.(this)
  }

  /** Clicks this item or an item of its submenu, if it has that accelerator. */
  trigger(keys: KeyPress): boolean {
    if (!this.enabled) return false
    if (this.submenu !== null) return this.submenu.items.some(item => item.trigger(keys))
    if (!isDeepStrictEqual(this.#keys, keys)) return false
    this.click()
    return true
  }
}

let runRole: (role: string) => void

export function setRoleRunner(run: (role: string) => void): void {
  runRole = run
}

export function triggerAccelerator(keys: KeyPress): void {
  applicationMenu?.items.some(item => item.trigger(keys))
}

let applicationMenu: Menu | null = null

class Menu {
  items: readonly MenuItem[] = []

  static buildFromTemplate(template: readonly Template[]): Menu {
    const menu = new Menu()
    menu.items = template.map(item => new MenuItem(item, menu))
    return menu
  }

  static setApplicationMenu(menu: Menu | null): void {
    applicationMenu = menu
  }

  static getApplicationMenu(): Menu | null {
    return applicationMenu
  }

  popup(): void {
    record.popups.push(
      this.items.filter(item => item.enabled && item.type !== 'separator').map(item => item.label),
    )
  }

  getMenuItemById(id: string): MenuItem | null {
    for (const item of this.items) {
      if (item.id === id) return item
      const submenuItem = item.submenu?.getMenuItemById(id) ?? null
      if (submenuItem !== null) return submenuItem
    }
    return null
  }
}

const strictMenu = strict('Menu', Menu)

export { strictMenu as Menu }
