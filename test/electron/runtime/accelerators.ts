/** A key press that the page did not handle. */
export interface KeyPress {
  readonly code: string
  readonly ctrlKey: boolean
  readonly metaKey: boolean
  readonly altKey: boolean
  readonly shiftKey: boolean
}

/** Physical keys on a US layout. */
const codes: Readonly<Record<string, string>> = {
  '=': 'Equal',
  Plus: 'Equal',
  '-': 'Minus',
  ',': 'Comma',
  '[': 'BracketLeft',
  ']': 'BracketRight',
  Left: 'ArrowLeft',
  Right: 'ArrowRight',
  Tab: 'Tab',
  numadd: 'NumpadAdd',
  numsub: 'NumpadSubtract',
  num0: 'Numpad0',
}

/** Default accelerators of the roles that the mock executes (Electron's lib/browser/api/menu-item-roles.ts). */
export const roleAccelerators: Readonly<Record<string, string>> = {
  close: 'CmdOrCtrl+W',
  minimize: 'CmdOrCtrl+M',
  quit: 'CmdOrCtrl+Q',
  resetZoom: 'CmdOrCtrl+0',
  zoomIn: 'CmdOrCtrl+Plus',
  zoomOut: 'CmdOrCtrl+-',
}

/** As in Electron, the modifiers must match exactly, and `Plus` means Shift and the = key. */
export function parseAccelerator(accelerator: string): KeyPress {
  const modifiers = accelerator
    .replace('CmdOrCtrl', process.platform === 'darwin' ? 'Cmd' : 'Ctrl')
    .split('+')
  const key = modifiers.pop() ?? ''
  const code = /^[A-Z]$/.test(key) ? `Key${key}` : /^\d$/.test(key) ? `Digit${key}` : codes[key]
  if (code === undefined || modifiers.some(name => !['Ctrl', 'Cmd', 'Alt', 'Shift'].includes(name)))
    throw new Error(`The mock does not support the accelerator ${accelerator}.`)
  return {
    code,
    ctrlKey: modifiers.includes('Ctrl'),
    metaKey: modifiers.includes('Cmd'),
    altKey: modifiers.includes('Alt'),
    shiftKey: modifiers.includes('Shift') || key === 'Plus',
  }
}
