import { createHash } from 'node:crypto'
import path from 'node:path'
import { saveFileSync } from '#main/platform/files/saveFile.ts'
import { appError, errorMessage } from '#shared/errors/index.ts'
import { parseKubeconfig } from './parse.ts'

/**
 * Saves pasted text with owner-only permissions. The file name is a content hash, to avoid duplicates.
 * @throws AppError `invalid` if the text is not a kubeconfig
 */
export function savePastedKubeconfig(text: string, folder: string): void {
  const parsed = parseKubeconfig(text)
  if (parsed.problem !== undefined || parsed.contexts.length === 0) {
    const reason = parsed.problem?.message ?? 'The kubeconfig has no contexts.'
    throw appError('invalid', `Cannot add the pasted kubeconfig. ${reason}`)
  }
  const file = path.join(folder, `${createHash('sha256').update(text).digest('hex').slice(0, 12)}.yaml`)
  try {
    saveFileSync(file, text)
  } catch (error) {
    throw appError('badConfig', `Cannot save the pasted kubeconfig: ${errorMessage(error)}.`)
  }
}
