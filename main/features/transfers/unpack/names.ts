import type { FileSystemRules } from './rules.ts'

/** Path segments relative to the root (empty for the root itself), or the reason the path is invalid. */
export type EntryPath = { readonly parts: readonly string[] } | { readonly error: string }

/** PATH_MAX and NAME_MAX from Linux's limits.h. Limits on other systems are at most slightly higher. */
const maxPathBytes = 4096
const maxNameBytes = 255

/** @param rootName name of the archive's root entry, or empty if entries are relative to the root */
export function parseEntryPath(
  path: string,
  rootName: string,
  rules: Pick<FileSystemRules, 'isWindows'>,
): EntryPath {
  if (path === '') return { error: 'The entry has no name.' }
  if (path.includes('\0')) return { error: 'The name contains a null byte.' }
  if (path.startsWith('/') || (rules.isWindows && /^[A-Za-z]:|^\\/.test(path)))
    return { error: 'The path is absolute and points outside the destination.' }
  if (Buffer.byteLength(path) > maxPathBytes) return { error: 'The path is too long.' }
  const parts = path.split('/').filter(part => part !== '' && part !== '.')
  if (parts.includes('..')) return { error: 'The path contains “..” and points outside the destination.' }
  const nameError = parts.map(part => validateName(part, rules)).find(message => message !== '')
  if (nameError !== undefined) return { error: nameError }
  if (rootName === '') return { parts }
  return parts[0] === rootName
    ? { parts: parts.slice(1) }
    : { error: `The entry is outside the requested path “${rootName}”.` }
}

/** Source: Microsoft, “Naming Files, Paths, and Namespaces”. */
const reservedNames = /^(?:con|prn|aux|nul|conin\$|conout\$|(?:com|lpt)[0-9¹²³])(?:[. ].*)?$/i
const invalidChars = /[\u0000-\u001f<>:"\\|?*]/

function validateName(part: string, { isWindows }: Pick<FileSystemRules, 'isWindows'>): string {
  if (Buffer.byteLength(part) > maxNameBytes) return 'The file name is too long.'
  if (!isWindows) return ''
  if (reservedNames.test(part)) return `“${part}” is a reserved name on Windows.`
  if (invalidChars.test(part)) return 'The name contains characters that Windows does not allow.'
  return /[. ]$/.test(part) ? 'The name ends with a dot or a space, which Windows does not allow.' : ''
}

/**
 * Returns an error message if a symlink could escape the destination, otherwise an empty string.
 * `..` is allowed only at the start of the target, where it traverses real folders, and only up to the root.
 * A later `..` could follow another symlink: `a -> .` plus `b -> a/..` would escape.
 * @param depth number of folders between the root and the link, or -1 if the link is the root
 */
export function validateSymlink(target: string, depth: number, isWindows: boolean): string {
  if (target === '' || target.includes('\0')) return 'The symlink has an invalid target.'
  const parts = target.split('/').filter(part => part !== '' && part !== '.')
  const firstNameIndex = parts.findIndex(part => part !== '..')
  const staysInside = (firstNameIndex < 0 ? parts.length : firstNameIndex) <= depth
  if (target.startsWith('/') || !staysInside || (isWindows && /[\\:]/.test(target)))
    return `The symlink points outside the destination, to “${target.slice(0, 200)}”.`
  return parts.includes('..', firstNameIndex < 0 ? parts.length : firstNameIndex)
    ? `The symlink target “${target.slice(0, 200)}” contains “..” and could point outside the destination.`
    : ''
}
