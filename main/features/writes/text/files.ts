import { basename } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { AppError } from '#shared/errors/index.ts'
import { escapeHidden } from '#shared/kube/index.ts'
import { LimitError, manifestLimits } from '#shared/manifest/limits.ts'
import { countLineFeeds } from '#shared/manifest/lines.ts'
import type { StoredPlan } from '../plan/plans.ts'
import type { ManifestWorker } from '../work/manifestWorker.ts'
import { type FilePosition, type FilesPlan, formatFileError } from './filePlan.ts'
import type { ManifestFile } from './folders.ts'

/** Plans the files together, so that an object can depend on one in another file. */
export async function planFiles(
  files: readonly ManifestFile[],
  worker: ManifestWorker,
  planText: (text: string) => Promise<StoredPlan>,
): Promise<FilesPlan> {
  const parsed = await parseFiles(files, worker)
  const fileErrors = parsed.flatMap(result => result.fileErrors)
  const validFiles = parsed.filter(result => result.fileErrors.length === 0 && result.hasObjects)
  if (validFiles.length === 0) return { plan: null, steps: [], errors: fileErrors }
  const { text, toFilePosition } = concatFiles(validFiles)
  const { plan, steps } = await planText(text)
  const fileSteps = steps
    .filter(({ step }) => !step.isOwnershipOnly || step.problem !== undefined)
    .map(({ step, request }) => ({
      ...step,
      ...toFilePosition(step.position ?? request.position),
      objectName: request.objectLabel ?? step.kind,
    }))
  return { plan, errors: fileErrors, steps: fileSteps }
}

/**
 * Joins files into one editable text. A single file is returned unchanged.
 * @throws AppError if a syntax error could spill from one file into the next
 */
export async function joinFilesForEditing(
  files: readonly ManifestFile[],
  worker: ManifestWorker,
): Promise<string> {
  const invalidError = (reason: string, message: string) => new AppError({ kind: 'invalid', reason, message })
  if (files.some(({ text }) => text.includes('\u0000')))
    throw invalidError('NoText', 'Cannot edit an archive or binary file. Open archives as snapshots instead.')
  const [first] = files
  if (files.length === 1 && first !== undefined && first.readError === undefined) return first.text
  const [firstError] = (await parseFiles(files, worker)).flatMap(({ fileErrors, isUnreadable }) =>
    isUnreadable ? fileErrors : [],
  )
  if (firstError !== undefined) throw invalidError('UnreadableText', formatFileError(firstError))
  return concatFiles(files).text
}

/**
 * Parses each file separately, so that errors have a file name.
 * @throws AppError if the files are too large in total
 */
async function parseFiles(files: readonly ManifestFile[], worker: ManifestWorker) {
  const parsed = []
  let totalNodes = 0
  for (const source of files) {
    const { file, text, readError } = source
    const { problems, objects, values, nodeCount } = await worker.run('read', [text])
    const errors =
      readError === undefined
        ? problems.filter(({ severity }) => severity === 'error')
        : [{ line: 1, column: 1, message: readError }]
    if (errors.length === 0) totalNodes += nodeCount
    if (totalNodes > manifestLimits.nodes)
      throw new AppError({ kind: 'badConfig', reason: 'TooLarge', message: new LimitError('nodes').message })
    const fileErrors = errors.map(({ line, column, message }) => ({ file, line, column, message }))
    const isUnreadable = readError !== undefined || values.includes(undefined)
    parsed.push({ ...source, fileErrors, hasObjects: objects.length > 0, isUnreadable })
    // Yield, because small files are parsed on this thread and there may be thousands.
    await setImmediate()
  }
  return parsed
}

/** Concatenates the files, each after a comment with its name, and maps positions back to them. */
function concatFiles(files: readonly ManifestFile[]) {
  let combined = ''
  let lineCount = 0
  const fileStarts = files.map(({ file, text, locate }) => {
    const separator = combined === '' ? '' : '--- '
    const part = `${separator}# ${escapeHidden(file).replace(/\s/g, ' ')}\n${text}${text.endsWith('\n') ? '' : '\n'}`
    const lineOffset = lineCount + 1
    combined += part
    lineCount += countLineFeeds(part)
    return { file, lineOffset, locate }
  })
  const toFilePosition = ({ line, column } = { line: 1, column: 1 }): FilePosition => {
    const { file = '', lineOffset = 0, locate } = fileStarts.findLast(start => start.lineOffset < line) ?? {}
    const origin = locate?.()
    return origin
      ? { file: origin.file, line: origin.line, column: 1 }
      : { file, line: line - lineOffset, column }
  }
  return { text: combined, toFilePosition }
}

export function formatFilesTitle(paths: readonly string[]): string {
  const [first = ''] = paths
  return `Apply ${basename(first).slice(0, 200)}${paths.length > 1 ? ` and ${paths.length - 1} more` : ''}`
}
