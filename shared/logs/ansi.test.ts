import { describe, expect, it } from 'vitest'
import { parseAnsiLine } from './ansi.ts'
import { nearestColor } from './palette.ts'

const esc = '\u001b'

describe('strips escape sequences', () => {
  it.each([
    ['OSC 52 clipboard write', `a${esc}]52;c;ZXZpbA==\u0007b`, 'ab'],
    ['OSC 52 terminated by ST', `a${esc}]52;c;ZXZpbA==${esc}\\b`, 'ab'],
    ['a window title change', `${esc}]0;owned\u0007b`, 'b'],
    ['a title query', `a${esc}[21tb`, 'ab'],
    ['cursor and device queries', `a${esc}[6n${esc}[c${esc}[>0cb`, 'ab'],
    ['a hyperlink', `${esc}]8;;https://evil.example${esc}\\click${esc}]8;;${esc}\\`, 'click'],
    ['cursor movement', `a${esc}[2Ab${esc}[10;10Hc${esc}[2J${esc}[1;1fd`, 'abcd'],
    ['a device control string (DCS)', `a${esc}P$q"p${esc}\\b`, 'ab'],
    ['SOS, PM and APC', `a${esc}Xx${esc}\\b${esc}^y${esc}\\c${esc}_z${esc}\\d`, 'abcd'],
    ['C1 controls', 'a\u009b31mb\u009d0;t\u009cc\u0090q\u009cd', 'abcd'],
    ['BEL and ENQ', 'a\u0007b\u0005c', 'abc'],
    ['character set switches', `a${esc}(0b\u000ec\u000f${esc}(B`, 'abc'],
    ['a terminal reset', `a${esc}cb${esc}=${esc}7${esc}8`, 'ab'],
    ['private modes', `${esc}[?1049ha${esc}[?25l${esc}[?2004hb`, 'ab'],
    ['an unterminated CSI', `a${esc}[`, 'a'],
    ['a lone ESC', `a${esc}`, 'a'],
    ['an unterminated OSC sequence by keeping its content', `a${esc}]0;hidden`, 'a0;hidden'],
    ['NUL bytes', 'a\u0000b', 'a\ufffdb'],
    ['plain text', 'plain\ttext', 'plain\ttext'],
  ])('handles %s', (_name, raw, text) => expect(parseAnsiLine(raw).text).toBe(text))

  it('drops an unterminated OSC sequence in a truncated line', () =>
    expect(parseAnsiLine(`a${esc}]0;hidden`, true).text).toBe('a'))

  it.each([
    ['bidi overrides', 'a\u202egnp.exe'],
    ['zero-width characters', 'a\u200bb\ufeffc\u2060d'],
    ['other control characters', 'a\u000bb\u000cc\u007fd\u0085e'],
  ])('preserves %s for the renderer to mark', (_name, raw) => expect(parseAnsiLine(raw).text).toBe(raw))
})

describe('overwrites like a terminal', () => {
  it.each([
    ['a full overwrite', 'progress 10 %\rprogress 20 %', 'progress 20 %'],
    ['a partial overwrite', 'progress\rdone', 'doneress'],
    ['erase to end of line', `progress 100 %\rdone${esc}[K`, 'done'],
    ['erase entire line', `progress 100 %${esc}[2K\rdone`, 'done'],
    ['a CRLF line ending', 'text\r', 'text'],
    ['multiple trailing carriage returns', 'text\r\r', 'text'],
    ['backspaces', 'abc\b\bX', 'aXc'],
    ['surrogate pairs', '😀😀\rx', 'x😀'],
  ])('handles %s', (_name, raw, text) => expect(parseAnsiLine(raw).text).toBe(text))

  it('handles many carriage returns and very long lines', () => {
    expect(parseAnsiLine(`${'ab\r'.repeat(100_000)}c`).text).toBe('cb')
    expect(parseAnsiLine(`${'x'.repeat(1_000_000)}\rlast`).text).toBe('last')
  })
})

describe('erase sequences', () => {
  it('handles interleaved erases and writes', () => {
    expect(parseAnsiLine(`abcdef\b\b${esc}[1K\rxy${esc}[1Kz`).text).toBe('  z ef')
    expect(parseAnsiLine(`abcdef${esc}[1K\rx${esc}[1K${esc}[1Ky\b\b${esc}[1Kq`).text).toBe('qy')
  })
})

describe('converts styles to spans', () => {
  it.each([
    ['applies a basic color', `${esc}[31mred${esc}[0m plain`, 'red plain', [{ length: 3, color: 1 }]],
    [
      'applies bright colors, backgrounds and font styles',
      `a${esc}[1;3;4;92;41mb${esc}[22;23;24mc`,
      'abc',
      [
        { length: 1 },
        { length: 1, color: 10, background: 1, isBold: true, isItalic: true, isUnderlined: true },
        { length: 1, color: 10, background: 1 },
      ],
    ],
    ['treats an empty parameter as a reset', `${esc}[2mdim${esc}[m!`, 'dim!', [{ length: 3, isDim: true }]],
    [
      'maps 256-color codes to ANSI colors',
      `${esc}[38;5;196mx${esc}[48;5;21my`,
      'xy',
      [
        { length: 1, color: 9 },
        { length: 1, color: 9, background: 4 },
      ],
    ],
    ['maps RGB codes to ANSI colors', `${esc}[38;2;250;5;5mx`, 'x', [{ length: 1, color: 9 }]],
    ['accepts colons in RGB codes', `${esc}[38:2::250:5:5mx`, 'x', [{ length: 1, color: 9 }]],
    ['applies codes that follow a color', `${esc}[38;5;1;1mx`, 'x', [{ length: 1, color: 1, isBold: true }]],
    ['swaps the colors of inverse text', `${esc}[7mx`, 'x', [{ length: 1, color: 0, background: 7 }]],
    ['ignores private sequences', `${esc}[>4;2mx`, 'x', []],
    ['ignores an invalid color', `${esc}[38;5;999mx`, 'x', []],
    [
      'replaces the style of overwritten text',
      `${esc}[31mabc\r${esc}[0mx`,
      'xbc',
      [{ length: 1 }, { length: 2, color: 1 }],
    ],
  ])('%s', (_name, raw, text, spans) => {
    const line = parseAnsiLine(raw)
    expect(line.text).toBe(text)
    expect(line.spans).toEqual(spans)
  })

  it('caps the number of spans', () => {
    const line = parseAnsiLine(`${esc}[31ma${esc}[32mb`.repeat(50_000))
    expect(line.text).toHaveLength(100_000)
    expect(line.spans.length).toBeLessThanOrEqual(2001)
  })

  it('maps RGB to the nearest ANSI color', () => {
    expect([nearestColor(0, 0, 0), nearestColor(255, 255, 255), nearestColor(90, 90, 250)]).toEqual([
      0, 15, 12,
    ])
  })
})
