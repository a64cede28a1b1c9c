import { hasHiddenCharacters, invisibleCharPattern } from '#shared/kube/index.ts'

/** Describes a paste that requires confirmation. */
export interface PasteWarning {
  readonly text: string
  readonly lineCount: number
  /** True even for a single line with a trailing newline, because a shell would run it. */
  readonly hasNewline: boolean
  /** The number of invisible and control characters. They are removed on paste. */
  readonly hiddenCount: number
}

/** Returns null for a single line of plain text, which needs no confirmation. */
export function getPasteWarning(text: string): PasteWarning | null {
  const hasNewline = splitLines(text).length > 1
  if (!hasNewline && !hasHiddenCharacters(text)) return null
  const lineCount = splitLines(text.replace(/(?:\r\n|\r|\n)$/, '')).length
  return { text, lineCount, hasNewline, hiddenCount: [...text.matchAll(invisibleCharPattern)].length }
}

/**
 * Converts line breaks to carriage returns, and strips characters that could end a bracketed paste early or
 * act as key presses.
 */
export function preparePaste(text: string, { isBracketed, joinLines }: PasteOptions): string {
  const sanitized = text.replace(invisibleCharPattern, '')
  const joined = joinLines
    ? splitLines(sanitized)
        .map(line => line.trim())
        .filter(line => line !== '')
        .join(' ')
    : sanitized.replaceAll(/\r?\n/g, '\r')
  return isBracketed ? `\u001b[200~${joined}\u001b[201~` : joined
}

export interface PasteOptions {
  /** Whether the process has enabled bracketed paste mode. */
  readonly isBracketed: boolean
  readonly joinLines: boolean
}

/** A trailing newline counts as an extra line, because it runs the preceding command. */
function splitLines(text: string): readonly string[] {
  return text.split(/\r\n|\r|\n/)
}
