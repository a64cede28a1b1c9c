import { defaultSettings } from './defaultSettings.ts'
import type { Settings } from './settings.ts'

/** What a window restores when it opens. */
export type WindowLayout = Pick<Settings, 'tabs' | 'dock'>

/** Window 0 uses the top-level keys, which is where releases with a single window stored its layout. */
export function layoutOf(settings: Settings, window: number): WindowLayout {
  const { tabs, dock } = window === 0 ? settings : (settings.windows[window] ?? defaultSettings)
  return { tabs, dock }
}

/** Returns the settings patch that saves the given parts of a window's layout. */
export function createLayoutPatch(
  settings: Settings,
  window: number,
  change: { readonly [Key in keyof WindowLayout]?: WindowLayout[Key] | undefined },
): Partial<Settings> {
  const { tabs, dock } = change
  const changed = { ...(tabs && { tabs }), ...(dock && { dock }) }
  if (window === 0) return changed
  return { windows: { ...settings.windows, [window]: { ...layoutOf(settings, window), ...changed } } }
}
