/** Runs the repository reader in the worker. Loaded on demand, so that a dump does not pay for it. */

import { existsSync, realpathSync } from 'node:fs'
import { resolve } from 'node:path'
import {
  BuildTools,
  getApplyMode,
  type RenderedObject,
  type Rendering,
  Repository,
} from '#main/offline/repository/index.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { appError } from '#shared/errors/index.ts'
import { deploysObjects } from '#shared/kinds/index.ts'
import { type KubeObject, textAt } from '#shared/kube/index.ts'
import type { BuildOptions, CheckedInput } from '../workerProtocol.ts'
import { createBuildGuard, runGuarded } from './buildGuard.ts'
import { isWithin } from './sourceFolders.ts'

export interface OpenedFolders {
  readonly folders: readonly string[]
  readonly repository: Repository
}

export const isPolicy = ({ apiVersion }: KubeObject): boolean =>
  /^(?:admissionregistration\.k8s\.io|(?:\w+\.)?kyverno\.io|\w+\.gatekeeper\.sh)\//.test(apiVersion)

/** Leaves out the folders that have only plain manifests. @throws AppError */
export function openFolders(paths: readonly string[], { root }: BuildOptions): readonly OpenedFolders[] {
  if (root !== undefined && !existsSync(root))
    throw appError('badConfig', `${root} does not exist. Check the path.`)
  // The root can be meant for the checked input, with the snapshot elsewhere.
  const groups = Map.groupBy(paths, path =>
    root !== undefined && isWithin(realpathSync.native(path), realpathSync.native(root)) ? root : undefined,
  )
  return [...groups]
    .flatMap(([top, group]) => Repository.open(group, { root: top }))
    .filter(repository => repository.needsRendering())
    .map(repository => ({
      repository,
      folders: paths.filter(path => repository.folders.includes(realpathSync.native(path))),
    }))
}

/** @throws AppError */
export function renderFolders(
  opened: readonly OpenedFolders[],
  { guard = createBuildGuard(), cluster, namespace, checkedInput, ...toolOptions }: BuildOptions,
  onProgress: (builtCount: number, total: number) => void = () => undefined,
): Promise<readonly Rendering[]> {
  return runGuarded(guard, async signal => {
    const failure = new AbortController()
    const tools = new BuildTools({ ...toolOptions, signal: AbortSignal.any([signal, failure.signal]) })
    const renderings: Rendering[] = []
    try {
      for (const { repository } of opened) {
        const rendering = await repository.render({ tools, cluster, namespace, onProgress })
        const applied = {
          ...rendering,
          objects: rendering.objects.filter(item => getApplyMode(item) !== 'never'),
        }
        renderings.push(checkedInput ? withoutCheckedInput(applied, repository, checkedInput) : applied)
      }
    } finally {
      failure.abort()
      await tools.settled()
    }
    if (new Set(renderings.flatMap(item => item.cluster || [])).size > 1)
      throw appError('badConfig', 'The folders describe different clusters. Open one at a time.')
    return renderings
  })
}

/** What a command checks must not already exist, or it would be no change and count twice against a quota. */
function withoutCheckedInput(
  rendering: Rendering,
  repository: Repository,
  { paths, keepsPolicies }: CheckedInput,
): Rendering {
  const checked = paths.filter(path => existsSync(path)).map(path => realpathSync.native(path))
  const isCheckedFile = (file: string | undefined): boolean =>
    file !== undefined && checked.some(path => isWithin(resolve(file), path))
  // An input that contains the whole snapshot would leave nothing to check it against.
  if (!rendering.files?.some(isCheckedFile) || repository.folders.every(isCheckedFile)) return rendering
  const parameterKinds = rendering.objects.map(({ object }) => textAt(object, 'spec', 'paramKind', 'kind'))
  const policyKinds = new Set([
    'Namespace',
    'CustomResourceDefinition',
    'ResourceQuota',
    'LimitRange',
    ...parameterKinds,
  ])
  const deployers = new Map<RenderedObject['deployer'], boolean>()
  const isCheckedDeployer = (deployer: RenderedObject['deployer']): boolean =>
    getOrCreate(deployers, deployer, () => repository.findFolders(deployer).some(isCheckedFile))
  const objects = rendering.objects.filter(
    ({ object, deployer, locate }) =>
      deploysObjects(object) ||
      (keepsPolicies && (isPolicy(object) || policyKinds.has(object.kind))) ||
      !(isCheckedDeployer(deployer) || isCheckedFile(locate()?.file)),
  )
  if (objects.length === rendering.objects.length) return rendering
  return {
    ...rendering,
    objects,
    assumptions: [...rendering.assumptions, 'The objects of the checked input are not deployed yet.'],
  }
}
