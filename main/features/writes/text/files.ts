import { basename } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { AppError } from '#shared/errors/index.ts'
import { visibleText } from '#shared/kube/index.ts'
import { LimitError, manifestLimits } from '#shared/manifest/limits.ts'
import { countLineFeeds } from '#shared/manifest/lines.ts'
import type { KeptPlan } from '../plan/plans.ts'
import type { Work } from '../work/work.ts'
import { type FilePlace, type FilesPlan, faultText } from './filePlan.ts'
import type { ManifestFile } from './folders.ts'

/** Plans the files together, so that an object can depend on one in another file. */
export async function planFiles(
  files: readonly ManifestFile[],
  work: Work,
  planOf: (text: string) => Promise<KeptPlan>,
): Promise<FilesPlan> {
  const read = await readEach(files, work)
  const faults = read.flatMap(each => each.faults)
  const sound = read.filter(each => each.faults.length === 0 && each.hasObjects)
  if (sound.length === 0) return { plan: null, steps: [], faults }
  const { text, placeOf } = joined(sound)
  const { plan, steps } = await planOf(text)
  const listed = steps
    .filter(({ step }) => !step.isOwnershipOnly || step.problem !== undefined)
    .map(({ step, request }) => ({
      ...step,
      ...placeOf(step.at ?? request.at),
      subject: request.subject ?? step.kind,
    }))
  return { plan, faults, steps: listed }
}

/**
 * Joins files into one editable text. A single file is returned unchanged.
 * @throws AppError if a syntax error could spill from one file into the next
 */
export async function joinedText(files: readonly ManifestFile[], work: Work): Promise<string> {
  const refusal = (reason: string, message: string) => new AppError({ kind: 'invalid', reason, message })
  if (files.some(({ text }) => text.includes('\u0000')))
    throw refusal('NoText', 'Cannot edit an archive or binary file. Open archives as snapshots instead.')
  const [first] = files
  if (files.length === 1 && first !== undefined && first.unread === undefined) return first.text
  const [fault] = (await readEach(files, work)).flatMap(({ faults, isBroken }) => (isBroken ? faults : []))
  if (fault !== undefined) throw refusal('UnreadableText', faultText(fault))
  return joined(files).text
}

/**
 * Parses each file separately, so that errors have a file name.
 * @throws AppError if the files are too large in total
 */
async function readEach(files: readonly ManifestFile[], work: Work) {
  const read = []
  let nodes = 0
  for (const { file, text, unread } of files) {
    const { problems, objects, values, nodeCount } = await work.run({ type: 'read', text, isPatch: false })
    const errors =
      unread === undefined
        ? problems.filter(({ severity }) => severity === 'error')
        : [{ line: 1, column: 1, message: unread }]
    if (errors.length === 0) nodes += nodeCount
    if (nodes > manifestLimits.nodes)
      throw new AppError({ kind: 'badConfig', reason: 'TooLarge', message: new LimitError('nodes').message })
    const faults = errors.map(({ line, column, message }) => ({ file, line, column, message }))
    read.push({
      file,
      text,
      faults,
      hasObjects: objects.length > 0,
      isBroken: unread !== undefined || values.includes(undefined),
    })
    // Yield, because small files are parsed on this thread and there may be thousands.
    await setImmediate()
  }
  return read
}

/** Concatenates the files, each after a comment with its name, and maps positions back to them. */
function joined(files: readonly ManifestFile[]) {
  let whole = ''
  let lines = 0
  const starts = files.map(({ file, text }) => {
    const mark = whole === '' ? '' : '--- '
    const part = `${mark}# ${visibleText(file).replace(/\s/g, ' ')}\n${text}${text.endsWith('\n') ? '' : '\n'}`
    const before = lines + 1
    whole += part
    lines += countLineFeeds(part)
    return { file, before }
  })
  const placeOf = ({ line, column } = { line: 1, column: 1 }): FilePlace => {
    const { file = '', before = 0 } = starts.findLast(start => start.before < line) ?? {}
    return { file, line: line - before, column }
  }
  return { text: whole, placeOf }
}

export function titleOfFiles(paths: readonly string[]): string {
  const [first = ''] = paths
  return `Apply ${basename(first).slice(0, 200)}${paths.length > 1 ? ` and ${paths.length - 1} more` : ''}`
}
