/** Matches the whole name against a glob with `*` and `?`. A regular expression could backtrack for a long time. */
export function matchesName(pattern: string, name: string): boolean {
  if (pattern === '*') return true
  if (!/[*?]/.test(pattern)) return pattern === name
  const [glob, text] = [[...pattern], [...name]]
  let [globIndex, textIndex, starIndex, retryIndex] = [0, 0, -1, 0]
  while (textIndex < text.length) {
    if (glob[globIndex] === '*') [starIndex, retryIndex, globIndex] = [globIndex, textIndex, globIndex + 1]
    else if (glob[globIndex] === '?' || glob[globIndex] === text[textIndex])
      [globIndex, textIndex] = [globIndex + 1, textIndex + 1]
    else if (starIndex < 0) return false
    else [globIndex, textIndex, retryIndex] = [starIndex + 1, retryIndex + 1, retryIndex + 1]
  }
  return glob.slice(globIndex).every(character => character === '*')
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
