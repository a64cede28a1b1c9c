import type { LogSpan } from '#shared/ipc/index.ts'
import { nearestColor, nearestOf256 } from './palette.ts'

/** The current SGR text attributes. Colors are ANSI palette indexes, and null means the default. */
export interface Style {
  readonly color: number | null
  readonly background: number | null
  readonly isBold: boolean
  readonly isDim: boolean
  readonly isItalic: boolean
  readonly isUnderlined: boolean
  readonly isInverse: boolean
}

export const plainStyle: Style = {
  color: null,
  background: null,
  isBold: false,
  isDim: false,
  isItalic: false,
  isUnderlined: false,
  isInverse: false,
}

/** Well above what real programs send in one sequence. */
const maxParameters = 100

/** Applies the parameters of `CSI … m`. Codes 38, 48 and 58 select text, background and underline colors. */
export function applySgr(style: Style, parameters: string): Style {
  const codes = parameters.split(';', maxParameters)
  let next = style
  for (let index = 0; index < codes.length; index++) {
    const [codeText = '', ...subparams] = (codes[index] ?? '').split(':')
    const codeNumber = Number(codeText)
    if (codeNumber === 38 || codeNumber === 48 || codeNumber === 58) {
      const parsed =
        subparams.length > 0
          ? parseColonColor(subparams)
          : parseSemicolonColor(codes.slice(index + 1, index + 5))
      if (subparams.length === 0) index += parsed.consumed
      if (parsed.color !== null && codeNumber !== 58)
        next = codeNumber === 38 ? { ...next, color: parsed.color } : { ...next, background: parsed.color }
    } else next = applyCode(next, codeNumber, subparams[0])
  }
  return next
}

function applyCode(style: Style, code: number, subparameter: string | undefined): Style {
  if (code >= 30 && code <= 37) return { ...style, color: code - 30 }
  if (code >= 90 && code <= 97) return { ...style, color: code - 90 + 8 }
  if (code >= 40 && code <= 47) return { ...style, background: code - 40 }
  if (code >= 100 && code <= 107) return { ...style, background: code - 100 + 8 }
  if (code === 0) return plainStyle
  if (code === 4) return { ...style, isUnderlined: subparameter !== '0' }
  return code in changesByCode ? { ...style, ...changesByCode[code] } : style
}

const changesByCode: Readonly<Record<number, Partial<Style>>> = {
  1: { isBold: true },
  2: { isDim: true },
  3: { isItalic: true },
  7: { isInverse: true },
  21: { isUnderlined: true },
  22: { isBold: false, isDim: false },
  23: { isItalic: false },
  24: { isUnderlined: false },
  27: { isInverse: false },
  39: { color: null },
  49: { background: null },
}

interface ParsedColor {
  readonly color: number | null
  /** The number of parameters consumed. */
  readonly consumed: number
}

/** Parses the parameters after 38 in `38;5;N` or `38;2;R;G;B`. */
function parseSemicolonColor(codes: readonly string[]): ParsedColor {
  if (codes[0] === '5') return { color: parseIndexedColor(codes[1]), consumed: 2 }
  if (codes[0] === '2') return { color: parseRgbColor(codes.slice(1, 4)), consumed: 4 }
  return { color: null, consumed: 0 }
}

/** Parses `38:5:N` or `38:2:SPACE:R:G:B`. Older programs omit the color space. */
function parseColonColor(subparams: readonly string[]): ParsedColor {
  const hasColorSpace = subparams[0] === '2' && subparams.length > 4
  return parseSemicolonColor(hasColorSpace ? subparams.toSpliced(1, 1) : subparams)
}

function parseIndexedColor(text: string | undefined): number | null {
  const index = Number(text ?? '')
  return Number.isInteger(index) && index >= 0 && index <= 255 ? nearestOf256(index) : null
}

function parseRgbColor(channels: readonly string[]): number | null {
  const [red, green, blue] = channels.map(text => Number(text))
  if (red === undefined || green === undefined || blue === undefined) return null
  const isValid = [red, green, blue].every(part => part >= 0 && part <= 255)
  return isValid ? nearestColor(red, green, blue) : null
}

/** Inverse video with default colors renders as black on white. */
export function createSpan(length: number, style: Style): LogSpan {
  const { color, background, isBold, isDim, isItalic, isUnderlined, isInverse } = style
  const fg = isInverse ? (background ?? 0) : color
  const bg = isInverse ? (color ?? 7) : background
  return {
    length,
    ...(fg === null ? {} : { color: fg }),
    ...(bg === null ? {} : { background: bg }),
    ...(isBold ? { isBold } : {}),
    ...(isDim ? { isDim } : {}),
    ...(isItalic ? { isItalic } : {}),
    ...(isUnderlined ? { isUnderlined } : {}),
  }
}
