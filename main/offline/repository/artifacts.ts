/** The files that Flux's source controllers pass to a build. */

import { posix } from 'node:path'
import ignore, { type Ignore } from 'ignore'
import { getOrCreate } from '#shared/async/index.ts'
import {
  type FileTree,
  isInFolder,
  joinPath,
  listParents,
  missingFileError,
  type TreeEntry,
  textOf,
} from './fileTree.ts'
import { BuildError } from './omissions.ts'

/** Source: fluxcd/pkg/sourceignore. These apply only to a source that has no rules of its own. */
const defaultRules = [
  ...['*.jpg', '*.jpeg', '*.gif', '*.png', '*.wmv', '*.flv', '*.tar.gz', '*.zip', '.github/', '.circleci/'],
  ...[
    '.travis.yml',
    '.gitlab-ci.yml',
    'appveyor.yml',
    '.drone.yml',
    'cloudbuild.yaml',
    'codeship-services.yml',
  ],
  ...['codeship-steps.yml', '.goreleaser.yml', '.sops.yaml', '.flux.yaml'],
].join('\n')

interface IgnoreRule {
  readonly folder: string
  readonly pattern: Ignore
  readonly isNegated: boolean
}

function parseRules(text: string, folder: string): readonly IgnoreRule[] {
  return text
    .split(/\r?\n/)
    .filter(line => line.trim() !== '' && !line.startsWith('#'))
    .map(line => {
      // Each wildcard multiplies the time that a failed match can take.
      if (line.split(/\*+/).length > 6)
        throw new BuildError('refused', 'A rule of .sourceignore has more than 5 wildcards.')
      return {
        folder,
        pattern: ignore({ ignoreCase: false, allowRelativePaths: true }).add(line.replace(/^!/, '')),
        isNegated: line.startsWith('!'),
      }
    })
}

/** Hides the files that `.sourceignore` and `spec.ignore` exclude. Unlike in Git, the last matching rule always decides. */
export function withoutIgnoredFiles(tree: FileTree, root: string, specIgnore: string): FileTree {
  const rulesByFolder = new Map<string, readonly IgnoreRule[]>()
  const readRules = (folder: string): readonly IgnoreRule[] =>
    getOrCreate(rulesByFolder, folder, () => {
      const path = joinPath(folder, '.sourceignore')
      const inherited = folder === root || folder === '.' ? [] : readRules(posix.dirname(folder))
      return tree.list(folder).some(entry => entry.path === path)
        ? [...inherited, ...parseRules(textOf(tree.read(path)), folder)]
        : inherited
    })
  const lastRules = parseRules(specIgnore, root)
  const firstRules = lastRules.length + readRules(root).length === 0 ? parseRules(defaultRules, root) : []
  const cache = new Map<string, boolean>()
  const isVisible = ({ type, path }: TreeEntry): boolean =>
    type === 'folder' ||
    getOrCreate(
      cache,
      path,
      () =>
        [...firstRules, ...readRules(posix.dirname(path)), ...lastRules].findLast(
          ({ folder, pattern }) =>
            isInFolder(path, folder) &&
            pattern.ignores(folder === '.' ? path : path.slice(folder.length + 1)),
        )?.isNegated ?? true,
    )
  return {
    find: path => tree.find(path),
    list: folder => tree.list(folder).filter(isVisible),
    read: path => {
      if (isVisible({ type: 'file', path })) return tree.read(path)
      throw new BuildError(
        'buildFailed',
        `${path} is excluded from the Flux source. Check .sourceignore and spec.ignore.`,
      )
    },
  }
}

export interface CopiedFile {
  readonly tree: FileTree
  readonly path: string
}

/** The artifact of an ArtifactGenerator, from the original of each of its paths. */
export function createArtifactTree(files: ReadonlyMap<string, CopiedFile>): FileTree {
  const entries = new Map<string, TreeEntry>()
  for (const path of files.keys()) {
    entries.set(path, { type: 'file', path })
    for (const parent of listParents(path)) entries.set(parent, { type: 'folder', path: parent })
  }
  const sorted = [...entries.values()]
    .filter(({ path }) => path !== '.')
    .sort((a, b) => (a.path < b.path ? -1 : 1))
  const children = Map.groupBy(sorted, ({ path }) => posix.dirname(path))
  return {
    find: path => entries.get(path) ?? null,
    list: folder => children.get(folder) ?? [],
    read: path => {
      const original = files.get(path)
      if (original === undefined) throw missingFileError(path)
      return original.tree.read(original.path)
    },
  }
}
