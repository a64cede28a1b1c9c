import { type ContainerTarget, isCommandUnavailable, runCommand } from './command.ts'

/** `other` is a device, a pipe or a broken symlink. */
export type RemoteKind = 'folder' | 'file' | 'other' | 'missing'

export interface RemotePathInfo {
  readonly kind: RemoteKind
  readonly isWritable: boolean
}

export interface ProbeResult {
  /** In request order. Symlinks are followed. */
  readonly paths: readonly RemotePathInfo[]
  readonly hasTar: boolean
}

const kindsByLetter: Readonly<Record<string, RemoteKind>> = {
  d: 'folder',
  f: 'file',
  o: 'other',
  n: 'missing',
}

const script = `
for p; do
  k=n
  if [ -e "$p" ] || [ -L "$p" ]; then k=o; fi
  if [ -f "$p" ]; then k=f; fi
  if [ -d "$p" ]; then k=d; fi
  if [ -w "$p" ]; then echo "$k w"; else echo "$k -"; fi
done
if command -v tar >/dev/null 2>&1; then echo tar; fi
exit 0`

/**
 * Checks each path's type and writability. Returns null if the container has no shell.
 * @throws AppError
 */
export async function probePaths(
  container: ContainerTarget,
  paths: readonly string[],
  signal: AbortSignal,
): Promise<ProbeResult | null> {
  try {
    const { code, stdout } = await runCommand(container, ['sh', '-c', script, 'sh', ...paths], { signal })
    if (code !== 0) return null
    const lines = stdout.toString('latin1').split('\n')
    return {
      paths: paths.map((_, index) => {
        const [kind = '', writeFlag] = (lines[index] ?? '').split(' ')
        return { kind: kindsByLetter[kind] ?? 'missing', isWritable: writeFlag === 'w' }
      }),
      hasTar: lines[paths.length] === 'tar',
    }
  } catch (error) {
    if (isCommandUnavailable(error)) return null
    throw error
  }
}
