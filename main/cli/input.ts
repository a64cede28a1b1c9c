import { existsSync } from 'node:fs'
import { basename, dirname } from 'node:path'
import type { Command } from 'commander'
import { globSync } from 'glob'
import { formatFileError } from '#main/features/writes/text/filePlan.ts'
import { type ManifestFile, readManifests } from '#main/features/writes/text/folders.ts'
import type { Deployer, UnknownValues } from '#main/offline/repository/index.ts'
import { formatLocalCommand, quoteArgument, shellOf } from '#shared/commands/index.ts'
import { isAppError } from '#shared/errors/index.ts'
import { findKindCaseError } from '#shared/kinds/index.ts'
import { LimitError, manifestLimits } from '#shared/manifest/limits.ts'
import { type LocatedObject, readObjects } from '#shared/manifest/objects.ts'
import { findPathPosition } from '#shared/manifest/pathRange.ts'
import { findOversizedFile } from '#shared/manifest/syntax/stream.ts'
import { UsageError } from './exit.ts'
import { appendValue } from './flags.ts'
import { buildKustomization } from './kustomize.ts'

export interface InputOptions {
  readonly filename?: readonly string[]
  readonly recursive?: boolean
  readonly kustomize?: string
}

/** An object and the file that it came from. */
export interface InputObject extends LocatedObject {
  readonly source: ManifestFile
  readonly deployer?: Deployer | undefined
  readonly unknown?: UnknownValues | undefined
  /** A Namespace that its deployer creates without a manifest. */
  readonly isImplicit?: boolean | undefined
}

export const noObjectsMessage = 'The input contains no objects.'

/** Adds -f, -R and -k, for every command that reads manifests. */
export function withInputOptions(command: Command): Command {
  return command
    .option(
      '-f, --filename <path>',
      'YAML or JSON file, folder, or - for standard input (repeatable)',
      appendValue,
    )
    .option('-R, --recursive', 'read folders given with -f recursively', false)
    .option(
      '-k, --kustomize <folder>',
      'build a kustomization folder with the installed kustomize or kubectl',
    )
}

export function hasInput({ filename, kustomize }: InputOptions): boolean {
  return filename !== undefined || kustomize !== undefined
}

/** @throws UsageError if any file cannot be read, or the input is too large */
export async function readInputFiles(options: InputOptions): Promise<readonly ManifestFile[]> {
  const files = await loadFiles(options)
  const oversized = findOversizedFile(files)
  if (oversized !== undefined) throw new UsageError(`${oversized.source.file}: ${oversized.message}`)
  return files
}

async function loadFiles(options: InputOptions): Promise<readonly ManifestFile[]> {
  const { filename, recursive: isRecursive = false, kustomize } = options
  if (kustomize !== undefined) {
    if (filename !== undefined || isRecursive) throw new UsageError('-k cannot be combined with -f or -R.')
    return [await buildKustomization(kustomize)]
  }
  if (filename === undefined) throw new UsageError('Specify the manifests with -f or -k.')
  const paths = filename.flatMap(expandPath)
  if (paths.filter(path => path === '-').length > 1)
    throw new UsageError('Standard input can be read only once.')
  const files = await readManifests(paths, {
    isRecursive,
    allowPipes: true,
    onHiddenFolder: folder =>
      console.error(`warning: Skipped the hidden folder ${folder}. Pass it with -f to read it.`),
  }).catch((error: unknown) => {
    throw isAppError(error) ? new UsageError(error.body.message) : error
  })
  for (const file of files) {
    const problem = file.readError ?? getBuildHint(file)
    if (problem !== undefined) throw new UsageError(`${file.file}: ${problem}`)
  }
  return files
}

/** As in kubectl, a value may be a comma-separated list or a glob pattern. */
export function expandPath(path: string): readonly string[] {
  if (/^https?:\/\//.test(path))
    throw new UsageError('-f does not download URLs. Download the file, or pipe it into -f -.')
  if (existsSync(path)) return [path]
  if (path.includes(',')) return path.split(',').flatMap(expandPath)
  const matches = /[*?[]/.test(path) ? globSync(path, { windowsPathsNoEscape: true }).sort() : []
  return matches.length > 0 ? matches : [path]
}

/**
 * Returns a hint if the file is a Kustomize or Helm source that must be built first. Checks the content too,
 * because ordinary Flux manifests are often named kustomization.yaml.
 */
function getBuildHint({ file, text }: ManifestFile): string | undefined {
  const isChart = basename(file) === 'Chart.yaml'
  if (!isChart && !/^kustomization(?:\.ya?ml)?$/i.test(basename(file))) return undefined
  const parsed = readObjects(text)
  const object = parsed.ok ? parsed.objects[0]?.object : undefined
  if (object === undefined) return undefined
  const { apiVersion, kind } = object
  if (apiVersion && kind && !String(apiVersion).startsWith('kustomize.config.k8s.io/')) return undefined
  const folder = dirname(file)
  const shell = shellOf(process.platform)
  const command = isChart
    ? formatLocalCommand('helm', ['template', { positional: folder }, '--include-crds'], shell)
    : formatLocalCommand('kubectl', ['kustomize', { positional: folder }], shell)
  return isChart
    ? `This is a Helm chart, not a manifest. Pipe \`${command}\` into -f -.`
    : `This is a Kustomize file, not a manifest. Use -k ${quoteArgument(folder, shell)}, or pipe \`${command}\` into -f -.`
}

/**
 * Returns the objects of all input files, in order.
 * @throws UsageError for invalid or empty input
 */
export async function readInputObjects(options: InputOptions): Promise<readonly InputObject[]> {
  return parseInputFiles(await readInputFiles(options))
}

/** @throws UsageError for invalid or empty input */
export function parseInputFiles(files: readonly ManifestFile[]): readonly InputObject[] {
  // `readInputFiles` checked the size, but expanding YAML aliases adds nodes, so check the limit again.
  let nodeCount = 0
  const objects = files.flatMap(source => {
    const parsed = readObjects(source.text)
    if (!parsed.ok) throw new UsageError(formatFileError({ ...parsed, file: source.file }))
    nodeCount += parsed.nodeCount
    if (nodeCount > manifestLimits.nodes) throw new UsageError(new LimitError('nodes').message)
    return parsed.objects.map(object => ({ ...object, source }))
  })
  for (const input of objects) {
    const error = findKindCaseError(input.object)
    if (error !== undefined) throw inputError(input, error, 'kind')
  }
  if (objects.length === 0)
    throw new UsageError(files.length === 1 ? `${files[0]?.file}: ${noObjectsMessage}` : noObjectsMessage)
  return objects
}

/** An error that points at an object, or at one of its fields, such as `metadata.namespace`. */
export function inputError(
  { source, document, path }: InputObject,
  message: string,
  field?: string,
): UsageError {
  const origin = source.locate?.(field)
  const position = origin
    ? { ...origin, column: 1 }
    : findPathPosition(source.text, document, [...path, ...(field?.split('.') ?? [])])
  return new UsageError(formatFileError({ file: source.file, ...position, message }))
}
