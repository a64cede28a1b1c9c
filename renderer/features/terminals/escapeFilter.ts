import type { IFunctionIdentifier, Terminal } from '@xterm/xterm'

/**
 * Output is untrusted, and terminals reply to some escape sequences as if the user had typed the reply. This
 * blocks every sequence that could echo text, access the clipboard or change the window. It replies only to
 * the two queries that shells and line editors wait for: cursor position and terminal type (VT100). See
 * ECMA-48, and xterm's ctlseqs for the private sequences.
 */
export function blockUnsafeSequences(terminal: Terminal, reply: (text: string) => void): void {
  for (const code of blockedOsc) terminal.parser.registerOscHandler(code, () => true)
  for (const id of blockedCsi) terminal.parser.registerCsiHandler(id, () => true)
  for (const id of blockedDcs) terminal.parser.registerDcsHandler(id, () => true)
  terminal.parser.registerCsiHandler({ final: 'c' }, ([first]) => {
    if (first === 0 || first === undefined) reply('\u001b[?1;2c')
    return true
  })
  const createPositionHandler = (prefix: string) => (params: (number | number[])[]) => {
    const { cursorX, cursorY } = terminal.buffer.active
    if (params[0] === 6) reply(`\u001b[${prefix}${cursorY + 1};${Math.min(cursorX + 1, terminal.cols)}R`)
    return true
  }
  terminal.parser.registerCsiHandler({ final: 'n' }, createPositionHandler(''))
  terminal.parser.registerCsiHandler({ prefix: '?', final: 'n' }, createPositionHandler('?'))
}

/** Titles, icon names, color changes and queries, and the clipboard. Hyperlinks (OSC 8) are allowed. */
const blockedOsc = [0, 1, 2, 4, 5, 10, 11, 12, 13, 14, 17, 19, 52, 104, 105, 110, 111, 112] as const

const blockedCsi: readonly IFunctionIdentifier[] = [
  // Secondary and tertiary device attributes, and the version.
  { prefix: '>', final: 'c' },
  { prefix: '=', final: 'c' },
  { prefix: '>', final: 'q' },
  // Window size, position, title and title stack.
  { final: 't' },
  // Mode queries.
  { intermediates: '$', final: 'p' },
  { prefix: '?', intermediates: '$', final: 'p' },
]

/** Setting queries (DECRQSS) and capability queries (XTGETTCAP). */
const blockedDcs: readonly IFunctionIdentifier[] = [
  { intermediates: '$', final: 'q' },
  { intermediates: '+', final: 'q' },
]
