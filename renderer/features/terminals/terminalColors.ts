import type { ITheme } from '@xterm/xterm'
import { resolveColor } from '#renderer/components/charts/colors.ts'
import { mapValues } from '#shared/kube/index.ts'

/** Maps xterm.js theme keys to CSS tokens. */
const tokens = {
  background: 'surface',
  foreground: 'text-1',
  cursor: 'accent',
  cursorAccent: 'surface',
  selectionBackground: 'terminal-selection',
  selectionInactiveBackground: 'terminal-selection',
  scrollbarSliderBackground: 'control',
  scrollbarSliderHoverBackground: 'line-strong',
  scrollbarSliderActiveBackground: 'line-strong',
  overviewRulerBorder: 'surface',
  black: 'ansi-0',
  red: 'ansi-1',
  green: 'ansi-2',
  yellow: 'ansi-3',
  blue: 'ansi-4',
  magenta: 'ansi-5',
  cyan: 'ansi-6',
  white: 'ansi-7',
  brightBlack: 'ansi-8',
  brightRed: 'ansi-9',
  brightGreen: 'ansi-10',
  brightYellow: 'ansi-11',
  brightBlue: 'ansi-12',
  brightMagenta: 'ansi-13',
  brightCyan: 'ansi-14',
  brightWhite: 'ansi-15',
} as const satisfies Partial<Record<keyof ITheme, string>>

/** Resolves the current theme's colors within a container. */
export function getTerminalTheme(container: HTMLElement): ITheme {
  return mapValues(tokens, token => resolveColor(container, `--${token}`))
}

export function resolveHexColor(container: HTMLElement, token: string): string {
  const color = resolveColor(container, `--${token}`)
  const [red = 0, green = 0, blue = 0] = (color.match(/[\d.]+/g) ?? []).map(Number)
  return `#${[red, green, blue].map(channel => Math.round(channel).toString(16).padStart(2, '0')).join('')}`
}
