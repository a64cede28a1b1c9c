/** `*` stands for any text, `?` for one character, everything else for itself. The whole name must fit. */
export function matchesName(pattern: string, name: string): boolean {
  const source = pattern
    .replace(/[\\^$.|+()[\]{}]/g, '\\$&')
    .replace(/\*+/g, '.*')
    .replaceAll('?', '.')
  return new RegExp(`^${source}$`, 'su').test(name)
}

/** For the patterns in the settings. A stray space must not turn a safeguard off. */
export function matchesContextName(pattern: string, name: string): boolean {
  return matchesName(pattern, name) || matchesName(pattern.trim(), name)
}
