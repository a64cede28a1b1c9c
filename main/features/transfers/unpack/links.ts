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
