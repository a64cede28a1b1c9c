/** Matches the whole name against a glob pattern with `*` and `?` wildcards. */
export function matchesName(pattern: string, name: string): boolean {
  const source = pattern
    .replace(/[\\^$.|+()[\]{}]/g, '\\$&')
    .replace(/\*+/g, '.*')
    .replaceAll('?', '.')
  return new RegExp(`^${source}$`, 'su').test(name)
}

/**
 * For the patterns in the settings. A stray space, several names in one string, or a context ID (`path#name`)
 * in place of the name must not turn a safeguard off.
 */
export function matchesContextName(pattern: string, name: string): boolean {
  const parts = [pattern, ...pattern.split(',')].map(part => part.trim())
  const namesInIds = parts.map(part => part.replace(/^(?:[/\\~]|[A-Za-z]:)[^#]*#/, ''))
  return [...new Set([pattern, ...parts, ...namesInIds])].some(candidate => matchesName(candidate, name))
}
