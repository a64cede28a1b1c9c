/** Decides whether a delivery reads this repository, and finds its folder. */

import { join, posix } from 'node:path'
import { getOrCreate } from '#shared/async/index.ts'
import { getSourceRevision, withoutCredentials } from '#shared/gitops/index.ts'
import type { FluxReference } from '#shared/kinds/index.ts'
import { at, type Fields, type KubeObject, listAt, textAt } from '#shared/kube/index.ts'
import { type CopiedFile, createArtifactTree, withoutIgnoredFiles } from './artifacts.ts'
import type { Build } from './build.ts'
import { type GitIdentity, listAncestors, normalizeGitUrl } from './checkout.ts'
import {
  type DiskTree,
  type FileTree,
  joinPath,
  leavesTree,
  listParents,
  resolveReference,
  toTreePath,
  walk,
} from './fileTree.ts'
import { BuildError } from './omissions.ts'
import type { BuiltObject } from './types.ts'

export interface Checkout {
  readonly tree: DiskTree
  /** The folders that the user selected. */
  readonly inputs: readonly string[]
  /** False if the tree may be only a part of the repository. */
  readonly isWhole: boolean
  readonly identity: GitIdentity
}

export interface SourcePath {
  readonly tree: FileTree
  readonly path: string
  /** The folder that the source's paths are relative to. It can be above the tree. */
  readonly root: string
}

interface SourceAddress {
  readonly label: string
  /** Empty if it is unknown, or is not that of a Git repository. */
  readonly url: string
  readonly revision: string
  /** The source that `flux bootstrap` creates for the repository. */
  readonly isBootstrap?: boolean
}

/** The objects that have been rendered so far, and those of the cluster. */
export interface KnownObjects {
  find(reference: FluxReference): BuiltObject | undefined
  list(kind: string): readonly KubeObject[]
}

const bootstrapSource: FluxReference = {
  kind: 'GitRepository',
  namespace: 'flux-system',
  name: 'flux-system',
}

/**
 * Finds a path of a source. The repository can start below the root, inside a larger checkout, or above it, if only
 * one of its folders was selected.
 */
export function findSourcePath({ tree, inputs, isWhole }: Checkout, path: string): SourcePath | null {
  const below = inputs.flatMap(input => [input, ...listParents(input)].reverse())
  const above = isWhole ? [] : listAncestors(tree.root).map(folder => toTreePath(tree.root, folder))
  for (const root of new Set([...below, ...above])) {
    const candidate = toTreePath(tree.root, join(tree.root, root, path))
    const entry = leavesTree(candidate) ? null : tree.find(candidate)
    if (entry !== null) return { tree, path: entry.path, root }
  }
  return null
}

export class Sources {
  readonly #checkout: Checkout
  readonly #known: KnownObjects
  readonly #trees = new Map<string, FileTree>()

  constructor(checkout: Checkout, known: KnownObjects) {
    this.#checkout = checkout
    this.#known = known
  }

  /** @throws BuildError */
  openArgo(build: Build, source: Fields, path: string): SourcePath {
    const url = textAt(source, 'repoURL')
    return this.#open(
      build,
      { label: withoutCredentials(url), url, revision: textAt(source, 'targetRevision') },
      path,
    )
  }

  /** @throws BuildError */
  openFlux(build: Build, reference: FluxReference, path: string): SourcePath {
    const { kind, namespace, name } = reference
    if (kind === 'ExternalArtifact') return this.#openArtifact(build, reference, path)
    const spec = this.#known.find(reference)?.object.spec
    build.inputs.push(spec)
    if (listAt(spec, 'include').length > 0)
      throw unsupported(build, `${kind} ${name} includes other repositories`)
    const isGit = kind === 'GitRepository'
    const revision = getSourceRevision(spec)
    const found = this.#open(
      build,
      {
        label: `${kind} ${namespace}/${name}`,
        url: isGit ? textAt(spec, 'url') : '',
        revision: !isGit && revision === 'latest' ? '' : revision,
        isBootstrap: name === bootstrapSource.name,
      },
      path,
    )
    const root = leavesTree(found.root) ? '.' : found.root
    const rules = textAt(spec, 'ignore')
    return {
      ...found,
      tree: getOrCreate(this.#trees, `${root}\0${rules}`, () => withoutIgnoredFiles(found.tree, root, rules)),
    }
  }

  #open(
    build: Build,
    { label, url, revision, isBootstrap = false }: SourceAddress,
    reference: string,
  ): SourcePath {
    const { identity, isWhole } = this.#checkout
    const path = resolveReference('.', reference.replace(/^\/+/, ''))
    const found = findSourcePath(this.#checkout, path)
    const bootstrap = this.#known.find(bootstrapSource)?.object.spec
    const address = normalizeGitUrl(url)
    // A fork or a mirror keeps the name.
    const isOther =
      url !== '' &&
      identity.remotes.length > 0 &&
      !identity.remotes.some(remote => posix.basename(remote) === posix.basename(address))
    const isSame =
      !isOther &&
      (isBootstrap ||
        identity.remotes.includes(address) ||
        (url !== '' && address === normalizeGitUrl(textAt(bootstrap, 'url'))))
    const branches = ['', 'HEAD', 'main', 'master', identity.branch, textAt(bootstrap, 'ref', 'branch')]
    const isOtherRevision = !branches.includes(revision.replace(/^refs\/heads\//, ''))
    // Every repository has the path ".", so finding it shows nothing.
    if (isOther || isOtherRevision || (!isSame && path === '.')) {
      if (found !== null && !isOther && !isOtherRevision) build.hasUnknownFiles = true
      const source = isOtherRevision ? `revision ${revision} of ${label}` : label
      throw new BuildError(
        'remote',
        `The delivery’s objects were not checked, because ${source} is not known to be this checkout.`,
      )
    }
    if (found === null)
      throw isSame && isWhole && url !== ''
        ? new BuildError('buildFailed', `The path ${reference} does not exist.`)
        : new BuildError(
            'missingPath',
            `The path ${reference} was not found in this checkout, so its objects were not checked.`,
          )
    if (!isSame) build.assumptions.push(`${label} is this repository, because it has the same paths.`)
    return found
  }

  #openArtifact(build: Build, { namespace, name }: FluxReference, reference: string): SourcePath {
    for (const generator of this.#known.list('ArtifactGenerator')) {
      const artifact = listAt(generator, 'spec', 'artifacts').find(item => textAt(item, 'name') === name)
      if (artifact === undefined || generator.metadata.namespace !== namespace) continue
      build.inputs.push(artifact)
      const tree = createArtifactTree(
        new Map(listAt(artifact, 'copy').flatMap(copy => this.#copy(build, generator, copy))),
      )
      const path = resolveReference('.', reference.replace(/^\/+/, ''))
      if (tree.find(path) === null)
        throw new BuildError('buildFailed', `The path ${reference} does not exist in the artifact ${name}.`)
      return { tree, path, root: '.' }
    }
    throw unsupported(build, `no ArtifactGenerator was found for the artifact ${name}`)
  }

  /** Supports copies of one file, and of a folder's contents with `/**`. */
  #copy(build: Build, generator: KubeObject, copy: unknown): readonly (readonly [string, CopiedFile])[] {
    const [, alias, from = '', contents] =
      /^@([^/]+)\/([^*?[{]*?)\/?((?<=\/)\*\*)?$/.exec(textAt(copy, 'from')) ?? []
    const source = listAt(generator, 'spec', 'sources').find(item => textAt(item, 'alias') === alias)
    const kind = textAt(source, 'kind')
    const isPlain =
      listAt(copy, 'exclude').length === 0 && (at(copy, 'strategy') ?? 'Overwrite') === 'Overwrite'
    const reason = `Gatehouse cannot copy ${textAt(copy, 'from')} as ArtifactGenerator ${generator.metadata.name} does`
    if (kind === '' || kind === 'ExternalArtifact' || !isPlain) throw unsupported(build, reason)
    const namespace = textAt(source, 'namespace') || (generator.metadata.namespace ?? '')
    const { tree, path } = this.openFlux(build, { kind, namespace, name: textAt(source, 'name') }, from)
    const target = resolveReference('.', textAt(copy, 'to').replace(/^@artifact\/?/, ''))
    if (contents !== undefined)
      return [...walk(tree, path, () => true)].map(file => [
        joinPath(target, posix.relative(`/${path}`, `/${file}`)),
        { tree, path: file },
      ])
    if (tree.find(path)?.type !== 'file') throw unsupported(build, reason)
    return [
      [textAt(copy, 'to').endsWith('/') ? joinPath(target, posix.basename(path)) : target, { tree, path }],
    ]
  }
}

/** For a build that cannot run, and may read any file. */
export function unsupported(build: Build, reason: string): BuildError {
  build.hasUnknownFiles = true
  return new BuildError('unsupported', `The delivery’s objects were not checked, because ${reason}.`)
}
