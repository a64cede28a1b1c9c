import { BrowserWindow, nativeTheme } from 'electron'
import type { ReadonlyObservable } from '#shared/async/index.ts'
import type { Settings } from '#shared/ipc/index.ts'

/** Matches the page background in tokens.css, to avoid a flash before the first paint. */
const backgroundColors = { dark: '#0e1115', light: '#f4f6f8' } as const

export function getBackgroundColor(): string {
  return nativeTheme.shouldUseDarkColors ? backgroundColors.dark : backgroundColors.light
}

/** Keeps native menus, dialogs and window backgrounds in sync with the theme setting. */
export function syncNativeTheme(settings: ReadonlyObservable<Settings>): void {
  nativeTheme.themeSource = settings.get().theme
  settings.subscribe(({ theme }) => {
    if (theme !== nativeTheme.themeSource) nativeTheme.themeSource = theme
  })
  nativeTheme.on('updated', () => {
    for (const window of BrowserWindow.getAllWindows()) window.setBackgroundColor(getBackgroundColor())
  })
}
