/** In order of preference. */
const linuxShells = ['bash', 'ash', 'sh']

/** An OSC sequence that the `sh -c` script below prints to identify the shell. xterm does not display it. */
const markerPattern = /^\u001b\]7777;([a-z]+)\u0007/

/**
 * Returns the commands to try, in order, to start a shell.
 * @param isTty if false, the marker is omitted so that the output is only the shell's
 */
export function getShellCommands(isWindows: boolean, isTty: boolean): readonly (readonly string[])[] {
  if (isWindows) return [['powershell'], ['cmd']]
  // Finds and runs the preferred shell in one exec, using only POSIX features.
  const findShell = `for s in ${linuxShells.join(' ')}; do command -v $s >/dev/null 2>&1 && break; done`
  const printMarker = isTty ? `; export TERM=xterm-256color; printf '\\033]7777;%s\\007' $s` : ''
  return [['sh', '-c', `${findShell}${printMarker}; exec $s`], ['bash'], ['ash'], ['/busybox/sh']]
}

export function formatShellNames(isWindows: boolean): string {
  return isWindows ? 'powershell, cmd' : linuxShells.join(', ')
}

/** Extracts the shell's name from the first output and strips the marker. */
export function parseShellMarker(output: Uint8Array): {
  readonly shell: string | null
  readonly rest: Uint8Array
} {
  const prefix = Buffer.from(output.buffer, output.byteOffset, Math.min(output.byteLength, 64))
  const [marker = '', shell = null] = markerPattern.exec(prefix.toString('latin1')) ?? []
  return { shell, rest: output.subarray(marker.length) }
}

/** 126 means "not executable" and 127 means "command not found". */
export function isNotFoundCode(code: number): boolean {
  return code === 126 || code === 127
}
