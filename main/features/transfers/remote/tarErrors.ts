export interface TarError {
  /** Empty if the message has no path. */
  readonly path: string
  readonly reason: string
}

/**
 * BusyBox: `tar: can't open './a': Permission denied`
 * GNU: `tar: ./a: Cannot open: Permission denied`
 */
const patterns = [
  /^tar: (?:can't|cannot|couldn't) \w+ '?(?<path>.+?)'?: (?<reason>[^:]+)$/,
  /^(?:tar: )?(?<path>.+?): (?<reason>.+)$/,
]
/** Messages that are not about a specific entry. */
const noisePattern =
  /Removing leading|Exiting with failure status|error exit delayed|Error is not recoverable/

/** Parses tar's stderr into per-entry errors. */
export function parseTarErrors(text: string): readonly TarError[] {
  return text
    .split('\n')
    .filter(line => line.trim() !== '' && !noisePattern.test(line))
    .map(line => {
      const { path = '', reason = line } =
        patterns.map(pattern => pattern.exec(line)?.groups).find(Boolean) ?? {}
      return { path: path === 'tar' ? '' : path, reason: toSentence(reason) }
    })
}

function toSentence(text: string): string {
  const trimmed = text.trim()
  return `${trimmed.charAt(0).toUpperCase()}${trimmed.slice(1)}${/[.!?]$/.test(trimmed) ? '' : '.'}`
}
