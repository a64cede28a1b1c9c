/** Finds where a repository starts, and what Git calls it, without running Git. */

import { existsSync, lstatSync, readFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { dirname, join } from 'node:path'
import { leavesTree, toTreePath } from './fileTree.ts'

export interface GitIdentity {
  /** In the form of `normalizeGitUrl`. */
  readonly remotes: readonly string[]
  readonly branch: string
}

/** An absolute folder and its parents, nearest first. */
export function listAncestors(folder: string): readonly string[] {
  return dirname(folder) === folder ? [folder] : [folder, ...listAncestors(dirname(folder))]
}

/**
 * The nearest Git checkout or, for a downloaded copy, the nearest folder with a file that is kept at the top.
 * A home folder is never chosen, although some people keep theirs in Git.
 */
export function findRoot(folder: string): string | null {
  const candidates = listAncestors(folder).filter(path => leavesTree(toTreePath(path, homedir())))
  const findWith = (name: string): string | undefined => candidates.find(path => existsSync(join(path, name)))
  return findWith('.git') ?? findWith('.github') ?? findWith('.sourceignore') ?? null
}

/** `host/owner/name`, for the HTTPS and SSH forms alike. */
export function normalizeGitUrl(url: string): string {
  return url
    .toLowerCase()
    .replace(/^(?:\w+:\/\/)?(?:[^/]*@)?([^/:]*)(?::\d+\/|[:/]+)/, '$1/')
    .replace(/(?:\.git)?\/?$/, '')
}

export function readGitIdentity(root: string): GitIdentity {
  const read = (name: string): string => {
    try {
      const path = join(root, '.git', name)
      const stats = lstatSync(path)
      return lstatSync(dirname(path)).isDirectory() && stats.isFile() && stats.size < 1e6
        ? readFileSync(path, 'utf8')
        : ''
    } catch {
      return '' // The folder is a worktree or a plain copy.
    }
  }
  const remotes = read('config')
    .split(/^\[/m)
    .filter(section => section.startsWith('remote '))
    .flatMap(section => /^[ \t]*url *= *(?!file:)([\w.@-]{2,}:\S+)/m.exec(section)?.[1] ?? [])
  return {
    remotes: remotes.map(normalizeGitUrl),
    branch: /^ref: refs\/heads\/(.+)/.exec(read('HEAD'))?.[1] ?? '',
  }
}
