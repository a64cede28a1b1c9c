import { AppError, type AppErrorBody } from '#shared/errors/index.ts'
import type { ContainerFolder } from '#shared/ipc/index.ts'
import {
  type CommandResult,
  type ContainerTarget,
  isCommandUnavailable,
  noShellError,
  runCommand,
} from './command.ts'
import { maxListedFiles, parseListing } from './listing.ts'

/** Enough for `maxListedFiles` entries with maximum-length names. */
const maxOutputBytes = 4 * 1024 * 1024

/**
 * Uses GNU find if available, then `stat`, then shell tests, which give only the file type. Fields end with a
 * slash or NUL, the only characters that a file name cannot contain. Exit codes: see `errorsByExitCode`.
 */
export const listingScript = `
if [ ! -e "$1" ]; then exit 20; fi
if [ ! -d "$1" ]; then exit 21; fi
cd -- "$1" || exit 22
if find . -maxdepth 0 -printf '' >/dev/null 2>&1; then
  printf 'find\\0'
  exec find . -mindepth 1 -maxdepth 1 -printf '%y%Y %s %T@ %M %f\\0%l\\0'
fi
n=0
for f in * .[!.]* ..?*; do
  if [ -e "$f" ] || [ -L "$f" ]; then
    n=$((n+1))
    if [ "$n" -gt ${maxListedFiles + 1} ]; then break; fi
    set -- "$@" "$f"
  fi
done
shift
if stat -c %f -- . >/dev/null 2>&1; then
  printf 'stat\\0'
  if [ "$#" -gt 0 ]; then stat -c '%f %s %Y %n/' -- "$@"; fi
else
  printf 'test\\0'
  for f; do
    k=o
    if [ -f "$f" ]; then k=f; fi
    if [ -d "$f" ]; then k=d; fi
    if [ -L "$f" ]; then k=l; fi
    printf '%s %s/\\n' "$k" "$f"
  done
fi
printf '\\0'
n=0
for f; do
  if [ -L "$f" ]; then
    n=$((n+1))
    if [ "$n" -gt 500 ]; then break; fi
    k=-
    if [ -d "$f" ]; then k=d; fi
    printf '%s%s/%s\\0' "$k" "$f" "$(readlink -- "$f" 2>/dev/null)"
  fi
done
exit 0`

/**
 * @param folder an absolute path
 * @throws AppError
 */
export async function readFolder(
  container: ContainerTarget,
  folder: string,
  signal: AbortSignal,
): Promise<ContainerFolder> {
  const command = ['sh', '-c', listingScript, 'sh', folder]
  const result = await runCommand(container, command, { signal, maxBytes: maxOutputBytes }).catch(error => {
    throw isCommandUnavailable(error) ? noShellError(container, 'list its files') : error
  })
  if (result.stdout.length === 0)
    throw result.code === 127
      ? noShellError(container, 'list its files')
      : listError(container, folder, result)
  const { files, isComplete } = parseListing(result.stdout)
  const sorted = files.slice(0, maxListedFiles).sort((a, b) => (a.name < b.name ? -1 : 1))
  const isTruncated = files.length > maxListedFiles || result.isTruncated || !isComplete
  return { path: folder, files: sorted, isTruncated }
}

const errorsByExitCode: Readonly<Record<number, readonly [AppErrorBody['kind'], string]>> = {
  20: ['gone', 'The folder does not exist, or the container’s user cannot access it.'],
  21: ['invalid', 'The path is not a folder.'],
  22: ['denied', 'Permission denied for the container’s user.'],
}

function listError(
  { session, container }: ContainerTarget,
  folder: string,
  { code, stderr }: CommandResult,
): AppError {
  const [kind, reason] = errorsByExitCode[code] ?? ['serverFault', `The shell exited with code ${code}.`]
  return new AppError({
    kind,
    context: session.context,
    message: `Cannot list ${folder} in container ${container}. ${reason}`,
    ...(stderr === '' ? {} : { causes: stderr.split('\n').slice(0, 5) }),
  })
}
