import { defaultSettings } from './defaultSettings.ts'
import type { Settings } from './settings.ts'

/** What a window restores when it opens. */
export type WindowLayout = Pick<Settings, 'tabs' | 'dock'>

/** Window 0 uses the top-level keys, which is where releases with a single window stored its layout. */
export function layoutOf(settings: Settings, windowId: number): WindowLayout {
  const { tabs, dock } = windowId === 0 ? settings : (settings.windows[windowId] ?? defaultSettings)
  return { tabs, dock }
}

/** Returns the settings patch that saves the given parts of a window's layout. */
export function createLayoutPatch(
  settings: Settings,
  windowId: number,
  change: { readonly [Key in keyof WindowLayout]?: WindowLayout[Key] | undefined },
): Partial<Settings> {
  const { tabs, dock } = change
  const definedParts = { ...(tabs && { tabs }), ...(dock && { dock }) }
  if (windowId === 0) return definedParts
  return {
    windows: { ...settings.windows, [windowId]: { ...layoutOf(settings, windowId), ...definedParts } },
  }
}
