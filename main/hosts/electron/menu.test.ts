import { describe, expect, it } from 'vitest'
import { hostCommands } from '#shared/ipc/index.ts'
import { buildApplicationMenu, type MenuEntry } from './menu.ts'

const buildMenu = (platform: NodeJS.Platform, isPackaged = true) =>
  buildApplicationMenu({ platform, isPackaged, productName: 'Gatehouse' })

const flatten = (entries: readonly MenuEntry[]): readonly MenuEntry[] =>
  entries.flatMap(entry => (entry.type === 'submenu' ? flatten(entry.entries) : [entry]))

/** Electron's default accelerators for each role. */
const defaultAccelerators = new Map([
  ['undo', 'CmdOrCtrl+Z'],
  ['redo', 'CmdOrCtrl+Shift+Z'],
  ['cut', 'CmdOrCtrl+X'],
  ['copy', 'CmdOrCtrl+C'],
  ['paste', 'CmdOrCtrl+V'],
  ['selectAll', 'CmdOrCtrl+A'],
  ['reload', 'CmdOrCtrl+R'],
  ['toggleDevTools', 'CmdOrCtrl+Shift+I'],
  ['resetZoom', 'CmdOrCtrl+0'],
  ['zoomIn', 'CmdOrCtrl+Plus'],
  ['zoomOut', 'CmdOrCtrl+-'],
  ['togglefullscreen', 'F11'],
  ['minimize', 'CmdOrCtrl+M'],
  ['close', 'CmdOrCtrl+W'],
  ['quit', 'CmdOrCtrl+Q'],
  ['hide', 'CmdOrCtrl+H'],
])

function getAccelerators(entry: MenuEntry): readonly string[] {
  if (entry.type !== 'command' && entry.type !== 'role' && entry.type !== 'newWindow') return []
  const keys = entry.accelerator ?? (entry.type === 'role' ? defaultAccelerators.get(entry.role) : undefined)
  return keys === undefined
    ? []
    : [
        keys
          .replace(/CmdOrCtrl|Cmd/, 'Mod')
          .split('+')
          .sort()
          .join('+'),
      ]
}

const getRoles = (entries: readonly MenuEntry[]) =>
  flatten(entries).flatMap(entry => (entry.type === 'role' ? [entry.role] : []))

describe.each(['darwin', 'win32', 'linux'] as const)('on %s', platform => {
  it('lists every command exactly once', () => {
    const commands = flatten(buildMenu(platform)).flatMap(entry =>
      entry.type === 'command' ? [entry.command] : [],
    )
    expect([...commands].sort()).toEqual([...hostCommands].sort())
  })

  it('has no duplicate accelerators, including role defaults', () => {
    const keys = flatten(buildMenu(platform, false)).flatMap(getAccelerators)
    expect(new Set(keys).size).toBe(keys.length)
  })

  it('includes the edit, quit and about roles', () => {
    expect(getRoles(buildMenu(platform))).toEqual(
      expect.arrayContaining(['undo', 'redo', 'cut', 'copy', 'paste', 'selectAll', 'quit', 'about']),
    )
  })

  it('shows reload and developer tools only in development', () => {
    expect(getRoles(buildMenu(platform))).not.toContain('toggleDevTools')
    expect(getRoles(buildMenu(platform))).not.toContain('reload')
    expect(getRoles(buildMenu(platform, false))).toEqual(expect.arrayContaining(['reload', 'toggleDevTools']))
  })
})

it('puts the application menu first on macOS', () => {
  const first = buildMenu('darwin')[0]
  expect(first).toMatchObject({ type: 'submenu', label: 'Gatehouse' })
  expect(getRoles(first?.type === 'submenu' ? first.entries : [])).toEqual(
    expect.arrayContaining(['about', 'services', 'hide', 'hideOthers', 'unhide', 'quit']),
  )
  expect(getRoles(buildMenu('linux'))).not.toContain('services')
})
