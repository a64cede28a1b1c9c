/** Runs kustomize and helm on a private copy of the files that a build needs, never in the repository. */

import { mkdirSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { withTempFolder, writeTempFile } from '#main/platform/files/tempFolder.ts'
import { findProgram, runProgram } from '#main/platform/programs/run.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { truncate } from '#shared/text/index.ts'
import { leavesTree, type SourceFile, textOf, toTreePath } from './fileTree.ts'
import { checkLimit, repositoryLimits } from './limits.ts'
import { digestOf } from './objects.ts'
import { BuildError } from './omissions.ts'

/** A file of the repository, or generated text, for each path. */
export type BuildFiles = ReadonlyMap<string, SourceFile | string>

export interface BuildToolsOptions {
  readonly env?: Readonly<Record<string, string | undefined>>
  /** Where the copies are made. Defaults to the system's temporary folder. */
  readonly tempFolder?: string
  readonly signal?: AbortSignal
}

/** A chart decides what helm prints, and some patterns below take quadratic time. */
const maxErrorLength = 5000

type Tool = 'kustomize' | 'kubectl' | 'helm'

/** The subfolder that holds the copy. The tools run in its parent, where no version manager finds settings. */
export const copyFolder = 'repository'

/** Remembers each build, so that two checkouts share the builds that did not change. */
export class BuildTools {
  readonly #options: BuildToolsOptions
  readonly #paths = new Map<Tool, string | null>()
  readonly #outputs = new Map<string, Promise<string>>()
  #outputBytes = 0

  constructor(options: BuildToolsOptions = {}) {
    this.#options = options
  }

  /** The caller has checked every path that the files name. @throws BuildError */
  kustomize(files: BuildFiles, folder: string): Promise<string> {
    const args = ['--load-restrictor=LoadRestrictionsNone', `./${copyFolder}/${folder}`]
    return this.#find('kustomize') === null
      ? this.#run('kubectl', ['kustomize', ...args], files)
      : this.#run('kustomize', ['build', ...args], files)
  }

  /** @throws BuildError */
  helm(files: BuildFiles, args: readonly string[]): Promise<string> {
    return this.#run('helm', ['template', ...args], files)
  }

  /** Resolves once every program has ended, and its copy is removed. */
  async settled(): Promise<void> {
    await Promise.allSettled(this.#outputs.values())
  }

  #find(tool: Tool): string | null {
    const { PATH, Path } = this.#options.env ?? process.env
    return getOrCreate(this.#paths, tool, () => findProgram(tool, PATH ?? Path ?? ''))
  }

  #run(tool: Tool, args: readonly string[], files: BuildFiles): Promise<string> {
    const contents = [...files].map(([path, file]) => [path, typeof file === 'string' ? file : file.digest])
    return getOrCreate(this.#outputs, digestOf(args, contents), () => this.#runInCopy(tool, args, files))
  }

  async #runInCopy(name: Tool, args: readonly string[], files: BuildFiles): Promise<string> {
    const { env = process.env, tempFolder, signal } = this.#options
    signal?.throwIfAborted()
    const path = this.#find(name)
    if (path === null) throw missingToolError(name)
    return withTempFolder(async cwd => {
      writeCopy(join(cwd, copyFolder), files)
      const nowhere = join(cwd, 'none')
      const result = await runProgram(
        {
          name,
          path,
          memoryMb: repositoryLimits.buildMemoryMb,
          memoryHint: 'Split the build into smaller parts.',
          env: {
            GOGC: '400',
            GIT_ALLOW_PROTOCOL: 'none',
            HELM_NO_PLUGINS: '1',
            HELM_PLUGINS: nowhere,
            KUBECONFIG: nowhere,
            KUBERC: 'off',
          },
        },
        args,
        { cwd, env, timeoutMs: repositoryLimits.buildTimeoutMs, signal },
      )
      if (result.type === 'failed') throw new BuildError('refused', result.reason)
      if (result.code !== 0)
        throw new BuildError('buildFailed', `${name} failed: ${formatToolError(result.stderr, files)}`)
      this.#outputBytes += result.stdout.length
      checkLimit('bytes', this.#outputBytes)
      return result.stdout
    }, tempFolder)
  }
}

function writeCopy(root: string, files: BuildFiles): void {
  try {
    const created = new Set<string>()
    for (const [path, file] of files) {
      const target = join(root, path)
      if (leavesTree(toTreePath(root, target))) throw new Error(`${path} is outside the copy`)
      if (!created.has(dirname(target))) mkdirSync(dirname(target), { recursive: true })
      created.add(dirname(target))
      // Where names ignore case, one file must not replace another that was already checked.
      writeTempFile(target, typeof file === 'string' ? file : file.bytes)
    }
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException
    throw new BuildError(
      'refused',
      `Cannot copy the files of the build to the temporary folder (${code ?? message}).`,
    )
  }
}

function missingToolError(tool: Tool): BuildError {
  return new BuildError(
    'missingTool',
    tool === 'helm'
      ? 'Rendering a chart needs helm, which is not in PATH. To install it, see https://helm.sh/docs/intro/install/.'
      : 'Building a kustomization needs kustomize or kubectl, and neither is in PATH. To install one, see https://kubernetes.io/docs/tasks/tools/.',
  )
}

/** Without the temporary folder, and without quoted content if the build has a Secret. */
function formatToolError(stderr: string, files: BuildFiles): string {
  const message = stderr
    .slice(0, maxErrorLength)
    .replace(/^(?:# Warning|Use --debug).*$/gm, '')
    .replace(/[^\s'"]*gatehouse-build-\w+[\\/]repository[\\/]?/g, '')
    .replace(/^\s*error: /i, '')
    .replace(/\s+/g, ' ')
    .trim()
  const hasSecret = files
    .values()
    .some(file => /\bSecret\b|[sS]ecretGenerator/.test(typeof file === 'string' ? file : textOf(file)))
  const quotedContent =
    /(?:[{`]|\[(?!no(?:Ns|Grp|Ver)\])|apiVersion\\?"?:|\b(?:data|stringData):|node contents|literal source|env source).*/
  return truncate(
    hasSecret ? message.replace(quotedContent, '… (the rest may quote a Secret)') : message,
    1000,
  )
}
