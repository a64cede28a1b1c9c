import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import type { ManifestFile } from '#main/features/writes/text/folders.ts'
import { decodeText } from '#shared/manifest/encoding.ts'
import { manifestLimits } from '#shared/manifest/limits.ts'
import { UsageError } from './exit.ts'

/** The kustomization uses a file outside its folder. */
export class LoadRestrictionError extends UsageError {}

const builders = [
  ['kustomize', 'build'],
  ['kubectl', 'kustomize'],
] as const

/**
 * Builds a kustomization with the first tool that is installed.
 * @throws UsageError
 */
export async function buildKustomization(folder: string): Promise<ManifestFile> {
  for (const [program, subcommand] of builders) {
    const command = `${program} ${subcommand} ${folder}`
    try {
      const { stdout, stderr } = await promisify(execFile)(program, [subcommand, '--', folder], {
        encoding: 'buffer',
        maxBuffer: manifestLimits.bytes,
        windowsHide: true,
      })
      if (stderr.length > 0) console.error(stderr.toString().trimEnd())
      return { file: `output of ${command}`, kustomization: folder, ...decodeText(stdout) }
    } catch (error) {
      const { code, stderr, message } = error as NodeJS.ErrnoException & { readonly stderr?: Buffer }
      if (code === 'ENOENT') continue
      if (code === 'ERR_CHILD_PROCESS_STDIO_MAXBUFFER')
        throw new UsageError(
          `The output of ${command} is larger than ${manifestLimits.bytes / 1e6} MB. Split the kustomization.`,
        )
      const Failure = stderr?.includes('security; file') ? LoadRestrictionError : UsageError
      throw new Failure(`${command} failed:`, (stderr?.toString().trim() || message).split('\n'))
    }
  }
  throw new UsageError('-k needs kustomize or kubectl, and neither is in PATH. Install one of them.')
}
