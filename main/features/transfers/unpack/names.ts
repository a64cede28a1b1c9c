import type { DiskRules } from './rules.ts'

/** Path segments relative to the root (empty for the root itself), or the reason the path is invalid. */
export type EntryPlace = { readonly parts: readonly string[] } | { readonly why: string }

/** PATH_MAX and NAME_MAX from Linux's limits.h. Other systems allow little more. */
const longestPath = 4096
const longestPart = 255

/** @param rootName name of the archive's root entry, or empty if entries are relative to the root */
export function placeOf(path: string, top: string, rules: Pick<DiskRules, 'isWindows'>): EntryPlace {
  if (path === '') return { why: 'The entry has no name.' }
  if (path.includes('\0')) return { why: 'The name contains a null byte.' }
  if (path.startsWith('/') || (rules.isWindows && /^[A-Za-z]:|^\\/.test(path)))
    return { why: 'The path is absolute and points outside the destination.' }
  if (Buffer.byteLength(path) > longestPath) return { why: 'The path is too long.' }
  const parts = path.split('/').filter(part => part !== '' && part !== '.')
  if (parts.includes('..')) return { why: 'The path contains “..” and points outside the destination.' }
  const wrong = parts.map(part => whyNoName(part, rules)).find(why => why !== '')
  if (wrong !== undefined) return { why: wrong }
  if (top === '') return { parts }
  return parts[0] === top
    ? { parts: parts.slice(1) }
    : { why: `The entry is outside the requested path “${top}”.` }
}

/** Source: Microsoft, “Naming Files, Paths, and Namespaces”. */
const devices = /^(?:con|prn|aux|nul|conin\$|conout\$|(?:com|lpt)[0-9¹²³])(?:[. ].*)?$/i
const unusable = /[\u0000-\u001f<>:"\\|?*]/

function whyNoName(part: string, { isWindows }: Pick<DiskRules, 'isWindows'>): string {
  if (Buffer.byteLength(part) > longestPart) return 'The file name is too long.'
  if (!isWindows) return ''
  if (devices.test(part)) return `“${part}” is a reserved name on Windows.`
  if (unusable.test(part)) return 'The name contains characters that Windows does not allow.'
  return /[. ]$/.test(part) ? 'The name ends with a dot or a space, which Windows does not allow.' : ''
}
