import { invisibleCharPattern } from '#shared/kube/index.ts'

export type Shell = 'posix' | 'powershell'

/** A terminal acts on these characters when they are pasted, and Gatehouse does not display them. */
const unprintablePattern = new RegExp(`[\\t\\r\\n]|${invisibleCharPattern.source}`, 'gu')

/** @param platform Node's `process.platform` */
export function shellOf(platform: string): Shell {
  return platform === 'win32' ? 'powershell' : 'posix'
}

export function quoteArgument(text: string, shell: Shell): string {
  return shell === 'posix' ? quoteForPosix(text) : quoteForWindows(text)
}

/** Windows PowerShell 5.1 drops an empty argument, and passes quotes and a final backslash on unescaped. */
export function canQuote(text: string, shell: Shell): boolean {
  if (shell === 'posix') return !text.includes('\0')
  return !/^$|^--%$|"|\s.*\\$/.test(text) && text.search(unprintablePattern) < 0
}

/** Source: POSIX.1-2024, 2.2 Quoting. Also, zsh expands a leading `=`, and fish reads `\` inside quotes. */
function quoteForPosix(text: string): string {
  if (/^(?!=)[\w@%+=:,./-]+$/.test(text)) return text
  const escaped = text.replace(/['\\]/g, "'\\$&'").replace(unprintablePattern, character => {
    const bytes = encodeURIComponent(character).replaceAll('%', '\\x')
    return `'$'${bytes}''`
  })
  return `'${escaped}'`
}

/** Prefers double quotes, which cmd.exe also understands. */
function quoteForWindows(text: string): string {
  if (/^(?:[a-z][\w.:/\\-]*|--?[a-z][\w=-]*)$/i.test(text)) return text
  return /[$`"“”„]/.test(text) ? quotePowerShellString(text) : `"${text}"`
}

/** PowerShell also ends a string at a typographic quote. */
export function quotePowerShellString(text: string): string {
  return `'${text.replace(/['‘’‚‛]/g, '$&$&')}'`
}
