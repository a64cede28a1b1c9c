/** The input of the commands that only check: manifests, or the folders of a repository. */

import { statSync } from 'node:fs'
import type { ManifestFile } from '#main/features/writes/text/folders.ts'
import {
  BuildTools,
  getApplyMode,
  markEncrypted,
  type RenderedObject,
  type Rendering,
  type RenderOptions,
  Repository,
  readManifestFile,
} from '#main/offline/repository/index.ts'
import type { RepositorySelection } from '#main/offline/snapshot/workerProtocol.ts'
import { sopsMarker } from '#main/platform/secrets/index.ts'
import { once } from '#shared/async/index.ts'
import { toYamlSafeJson } from '#shared/diff/index.ts'
import { isAppError } from '#shared/errors/index.ts'
import { deploysObjects } from '#shared/kinds/index.ts'
import { type KubeObject, textAt } from '#shared/kube/index.ts'
import { listObjects, locateInput } from '../ci/positions.ts'
import { UsageError } from '../exit.ts'
import {
  expandPath,
  type InputObject,
  type InputOptions,
  noObjectsMessage,
  parseInputFiles,
  readInputFiles,
} from '../input.ts'
import { LoadRestrictionError } from '../kustomize.ts'
import { keepYoungGenerationSmall } from '../memory.ts'
import { defaultNamespace } from '../namespace.ts'
import { startProgress } from '../progress.ts'
import type { OpenedSource } from '../session.ts'
import { readAccess } from './access.ts'
import { type Coverage, fromOmission, type NotChecked, toNotChecked } from './coverage.ts'
import { sortForChecks } from './order.ts'

export interface RepositoryOptions extends InputOptions {
  readonly cluster?: string | undefined
  readonly root?: string | undefined
}

export interface CheckInput {
  /** A built object is a file of its own. */
  readonly files: readonly ManifestFile[]
  /** @throws UsageError for an invalid file */
  getObjects(): readonly InputObject[]
  /** The caller sets `checkedCount`. */
  readonly coverage: Coverage
}

/** Finishes reading once the cluster is open, because its deliveries can change what the files mean. */
export type PendingInput = (source: OpenedSource, namespaceFlag: string) => Promise<CheckInput>

/** Keeps the input out of a snapshot whose deliveries deploy it. */
export function withCheckedInput<Options extends InputOptions>(
  options: Options,
  keepsPolicies = false,
): Options & RepositorySelection {
  const { filename = [], kustomize } = options
  return {
    ...options,
    checkedInput: {
      paths: kustomize === undefined ? filename.flatMap(expandPath) : [kustomize],
      keepsPolicies,
    },
  }
}

export function isFolder(path: string): boolean {
  try {
    return statSync(path).isDirectory()
  } catch {
    return false // Reading it as a file reports the error.
  }
}

/** @throws UsageError */
export function openRepositories(...args: Parameters<typeof Repository.open>): readonly Repository[] {
  try {
    return Repository.open(...args)
  } catch (error) {
    throw isAppError(error) ? new UsageError(error.message) : error
  }
}

export async function withBuildProgress<T>(
  render: (onProgress: NonNullable<RenderOptions['onProgress']>) => Promise<T>,
): Promise<T> {
  keepYoungGenerationSmall()
  const progress = startProgress('Building', 0)
  return render(progress.update).finally(progress.end)
}

/**
 * Reads as much as it can without a cluster, so that invalid input fails early.
 * @param shouldParse also reports syntax errors early
 * @throws UsageError
 */
export async function openCheckInput(
  options: RepositoryOptions,
  shouldParse: boolean,
): Promise<PendingInput> {
  const { filename = [], kustomize, recursive: isRecursive = false, root, cluster } = options
  const paths = kustomize === undefined ? filename.flatMap(expandPath) : []
  const named = paths.filter(path => !isFolder(path))
  let repositories = openRepositories(paths.filter(isFolder), { isRecursive, root })
  let literal: CheckInput | null = null
  try {
    if (!repositories.some(item => item.needsRendering()))
      literal = readLiteral(await readInputFiles(options), named)
  } catch (error) {
    if (!(error instanceof LoadRestrictionError) || kustomize === undefined) throw error
    // Flux lets a kustomization use any file of its repository.
    repositories = openRepositories([kustomize], { isRecursive, root })
  }
  if (shouldParse) literal?.getObjects()
  const namedFiles =
    literal === null && named.length > 0
      ? await readInputFiles({ filename: named })
      : literal?.files.filter(file => isNamed(file, named))
  return async (source, namespaceFlag) => {
    if (literal !== null && repositories.length === 0) return literal
    const access = await readAccess(source)
    if (literal !== null && !repositories.some(item => item.needsRendering(access))) {
      // Plain manifests are checked as `apply` would send them.
      const notes = access.notChecked.map(item => ({ ...item, isNote: true }))
      return {
        ...literal,
        coverage: { ...literal.coverage, notChecked: [...literal.coverage.notChecked, ...notes] },
      }
    }
    const renderOptions = {
      tools: new BuildTools({ signal: source.signal }),
      access,
      cluster,
      namespace: defaultNamespace(source, namespaceFlag),
    }
    const parts = namedFiles?.length ? [readLiteral(namedFiles, named)] : []
    for (const repository of repositories)
      parts.push(
        fromRendering(
          await withBuildProgress(onProgress => repository.render({ ...renderOptions, onProgress })),
        ),
      )
    return joinInputs(parts, access.notChecked)
  }
}

const isNamed = ({ file, kustomization }: ManifestFile, named: readonly string[]): boolean =>
  file === 'standard input' || kustomization !== undefined || named.includes(file)

function joinInputs(parts: readonly CheckInput[], accessGaps: readonly NotChecked[]): CheckInput {
  const coverages = parts.map(({ coverage }) => coverage)
  const clusters = [...new Set(coverages.flatMap(({ cluster }) => cluster || []))]
  if (clusters.length > 1)
    throw new UsageError('The folders describe different clusters. Check one at a time.', clusters)
  const files = parts.flatMap(part => part.files)
  const notChecked = coverages.flatMap(item => item.notChecked)
  if (files.length + notChecked.length === 0) throw new UsageError(noObjectsMessage)
  return {
    files,
    getObjects: () => parts.flatMap(part => part.getObjects()),
    coverage: {
      cluster: clusters[0] ?? '',
      checkedCount: 0,
      isRendered: true,
      notChecked: [...notChecked, ...accessGaps],
      skipped: coverages.flatMap(item => item.skipped),
      assumptions: coverages.flatMap(item => item.assumptions),
    },
  }
}

export function toInputObject({
  object,
  locate,
  unknown,
  deployer,
  isImplicit,
}: Omit<RenderedObject, 'deployer'> & Partial<RenderedObject>): InputObject {
  const source: ManifestFile = {
    file: deployer?.id ?? 'standard input',
    // Most checks use only the parsed object.
    get text() {
      return toYamlSafeJson(object)
    },
    locate,
  }
  return { object, document: 0, path: [], line: 1, source, unknown, deployer, isImplicit }
}

/** A Secret with unknown values is checked with placeholders. Any other object with unknown values is not checked. */
export function fromObjects(inputs: readonly InputObject[], coverage: Coverage): CheckInput {
  const objects = inputs.filter(({ unknown }) => unknown?.scope !== 'object')
  const unknowns = inputs.flatMap(input =>
    input.unknown ? toNotChecked(input, 'unknownValue', input.unknown.message) : [],
  )
  return {
    files: objects.map(({ source }) => source),
    getObjects: () => objects,
    coverage: { ...coverage, notChecked: [...coverage.notChecked, ...unknowns] },
  }
}

function fromRendering({ cluster, objects, omissions, skipped, assumptions }: Rendering): CheckInput {
  const applied = sortForChecks(objects.filter(item => getApplyMode(item) !== 'never')).map(toInputObject)
  return fromObjects(applied, {
    cluster,
    checkedCount: 0,
    isRendered: true,
    notChecked: omissions.map(fromOmission),
    skipped,
    assumptions,
  })
}

/** Files that are checked as they are written. A file that the user named is never skipped. */
function readLiteral(all: readonly ManifestFile[], named: readonly string[]): CheckInput {
  const files = all.filter(
    file => isNamed(file, named) || /^metadata:/m.test(file.text) || readManifestFile(file.text) !== null,
  )
  const skipped = [...new Set(all).difference(new Set(files))].map(({ file }) => ({
    file,
    reason: 'notManifest' as const,
  }))
  const notChecked = listObjects(files.filter(({ text }) => /fluxcd\.|argoproj\.io/.test(text)))
    .filter(({ object }) => textAt(object, 'apiVersion') !== '' && deploysObjects(object as KubeObject))
    .map(
      (input): NotChecked => ({
        ...toNotChecked(input, 'remote', 'The objects that it deploys were not checked.'),
        isNote: true,
      }),
    )
  const coverage = { cluster: '', checkedCount: 0, isRendered: false, notChecked, skipped, assumptions: [] }
  const getObjects = once(() => parseInputFiles(files))
  if (!files.some(({ text }) => text.includes(sopsMarker))) return { files, getObjects, coverage }
  const inputs = getObjects().map(input =>
    markEncrypted({ object: input.object as KubeObject, locate: field => locateInput(input, field) }),
  )
  return fromObjects(inputs.map(toInputObject), coverage)
}
