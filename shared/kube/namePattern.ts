/** Matches the whole name against a glob with `*` and `?`. A regular expression could backtrack for a long time. */
export function matchesName(pattern: string, name: string): boolean {
  if (pattern === '*') return true
  if (!/[*?]/.test(pattern)) return pattern === name
  const [glob, text] = [[...pattern], [...name]]
  let [p, n, star, resume] = [0, 0, -1, 0]
  while (n < text.length) {
    if (glob[p] === '*') [star, resume, p] = [p, n, p + 1]
    else if (glob[p] === '?' || glob[p] === text[n]) [p, n] = [p + 1, n + 1]
    else if (star < 0) return false
    else [p, n, resume] = [star + 1, resume + 1, resume + 1]
  }
  return glob.slice(p).every(character => character === '*')
}

/**
 * Matches a context name against a pattern from the settings. Tolerates extra spaces, comma-separated lists
 * and context IDs (`path#name`), so that a typo cannot disable a safeguard.
 */
export function matchesContextName(pattern: string, name: string): boolean {
  const parts = [pattern, ...pattern.split(',')].map(part => part.trim())
  const namesInIds = parts.map(part => part.replace(/^(?:[/\\~]|[A-Za-z]:)[^#]*#/, ''))
  return [...new Set([pattern, ...parts, ...namesInIds])].some(candidate => matchesName(candidate, name))
}
