import { hasHidden, hiddenCharacters } from '#shared/kube/index.ts'

/** Describes a paste that requires confirmation. */
export interface PasteQuestion {
  readonly text: string
  readonly lines: number
  /** True even for a single line with a trailing newline, because a shell would run it. */
  readonly hasBreak: boolean
  /** The number of invisible and control characters. They are removed on paste. */
  readonly hidden: number
}

/** Returns null for a single line of plain text, which needs no confirmation. */
export function pasteQuestion(text: string): PasteQuestion | null {
  const hasBreak = linesOf(text).length > 1
  if (!hasBreak && !hasHidden(text)) return null
  const lines = linesOf(text.replace(/(?:\r\n|\r|\n)$/, '')).length
  return { text, lines, hasBreak, hidden: [...text.matchAll(hiddenCharacters)].length }
}

/**
 * Converts line breaks to carriage returns, and strips characters that could end a bracketed paste early or
 * act as key presses.
 */
export function pastedText(text: string, { isBracketed, isOneLine }: PasteWay): string {
  const plain = text.replace(hiddenCharacters, '')
  const joined = isOneLine
    ? linesOf(plain)
        .map(line => line.trim())
        .filter(line => line !== '')
        .join(' ')
    : plain.replaceAll(/\r?\n/g, '\r')
  return isBracketed ? `\u001b[200~${joined}\u001b[201~` : joined
}

export interface PasteWay {
  /** Whether the process has enabled bracketed paste mode. */
  readonly isBracketed: boolean
  readonly isOneLine: boolean
}

/** A trailing newline counts as an extra line, because it runs the preceding command. */
function linesOf(text: string): readonly string[] {
  return text.split(/\r\n|\r|\n/)
}
