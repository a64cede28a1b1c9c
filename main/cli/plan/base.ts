/** `plan --base`: renders two checkouts, and forecasts their difference for each chosen cluster. */

import type { Engine } from '#main/engine/engine.ts'
import { BuildTools, compareRenderings, type Rendering, Repository } from '#main/offline/repository/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { UsageError } from '../exit.ts'
import { noObjectsMessage } from '../input.ts'
import { defaultNamespace } from '../namespace.ts'
import { chooseContexts } from '../ready.ts'
import { readAccess } from '../repository/access.ts'
import { type RepositoryOptions, withBuildProgress } from '../repository/checkInput.ts'
import { type OpenedSource, openSource, withCommandEngine } from '../session.ts'
import { forecastCommit } from './commit.ts'
import type { ChangeOptions } from './forecast.ts'
import { withOfflineCluster } from './offlineCluster.ts'
import type { PlanOutput } from './print.ts'

export interface BaseOptions extends ChangeOptions, RepositoryOptions {
  readonly offline?: boolean
  readonly allClusters?: boolean
}

const nothingRendered: Rendering = {
  cluster: '',
  objects: [],
  deployers: [],
  omissions: [],
  skipped: [],
  assumptions: [],
}

/** @throws UsageError */
export function planAgainstBase(basePath: string, options: BaseOptions): Promise<readonly PlanOutput[]> {
  const { filename = [], kustomize, context, snapshot, offline, allClusters, cluster } = options
  const [headPath, another] = [...filename, ...(kustomize === undefined ? [] : [kustomize])]
  if (headPath === undefined || another !== undefined || headPath === '-' || basePath === '-')
    throw new UsageError('--base needs exactly one file or folder in -f or -k to compare with.')
  if (context !== undefined && (offline || allClusters || snapshot.length > 0))
    throw new UsageError('--context cannot be used with --offline, --all-clusters or --snapshot.')
  if (allClusters && cluster !== undefined)
    throw new UsageError('--all-clusters cannot be used with --cluster.')
  return withCommandEngine(options, async (engine, signal) => {
    const head = new Repository([headPath], {
      isRecursive: options.recursive === true,
      root: options.root,
      exclude: basePath,
    })
    const base = head.openBase(basePath)
    const source = usesSource(engine, options) ? await openSource(engine, options, signal) : null
    const access = source === null ? undefined : await readAccess(source)
    const namespace =
      source === null ? options.namespace || 'default' : defaultNamespace(source, options.namespace)
    const renderOptions = { tools: new BuildTools({ signal }), access, cluster, namespace }
    const heads = await withBuildProgress(async onProgress =>
      allClusters
        ? head.renderAll({ ...renderOptions, onProgress })
        : [await head.render({ ...renderOptions, onProgress })],
    )
    const bases = await withBuildProgress(onProgress => base.renderAll({ ...renderOptions, onProgress }))
    if ([...heads, ...bases].every(({ objects, omissions }) => objects.length + omissions.length === 0))
      throw new UsageError(`${noObjectsMessage}${options.recursive ? '' : ' To read subfolders, add -R.'}`)
    const renderings = [...heads, ...bases]
    // A changed file may belong to a cluster that was not chosen.
    if (!allClusters && head.findUnreadChanges(base, renderings).length > 0)
      for (const checkout of [head, base])
        renderings.push(
          ...(await withBuildProgress(onProgress =>
            checkout.renderAll({ tools: renderOptions.tools, namespace, onProgress }),
          )),
        )
    const unreadFiles = head.findUnreadChanges(base, renderings)
    const pairs = heads.map(after => ({ after, before: findBase(after, bases) }))
    const removed = allClusters ? bases.filter(item => !pairs.some(({ before }) => before === item)) : []
    const outputs: PlanOutput[] = []
    for (const { before, after } of [
      ...pairs,
      ...removed.map(item => ({ before: item, after: describeRemoved(item) })),
    ]) {
      const commit = { before, after, changes: compareRenderings(before, after), access, unreadFiles }
      const forecast = async (
        target: OpenedSource,
        assumed: readonly KubeObject[] = [],
      ): Promise<PlanOutput> => ({
        api: target.api,
        result: await forecastCommit(target, commit, assumed, options),
      })
      if (source !== null && source.entry.origin !== 'snapshot') outputs.push(await forecast(source))
      else
        outputs.push(
          await withOfflineCluster({ engine, signal, snapshot: source }, commit, options, forecast),
        )
    }
    return outputs
  })
}

/** The sample cluster says nothing about a pull request, so it is never the default. */
function usesSource(engine: Engine, { snapshot, context, offline, allClusters }: BaseOptions): boolean {
  if (snapshot.length > 0 || context !== undefined) return true
  return !offline && !allClusters && chooseContexts(engine.kubeconfig.list.get(), [])[0]?.origin !== 'sample'
}

/** A commit can split a cluster into variants or join them, which changes its name. */
function findBase({ cluster, deployers }: Rendering, bases: readonly Rendering[]): Rendering {
  const ids = new Set(deployers.map(({ id }) => id))
  const countShared = (base: Rendering): number => base.deployers.filter(({ id }) => ids.has(id)).length
  const isPartOf = (part: string, whole: string): boolean => whole === '' || part.startsWith(`${whole}:`)
  const related = bases.filter(base => isPartOf(cluster, base.cluster) || isPartOf(base.cluster, cluster))
  return (
    bases.find(base => base.cluster === cluster) ??
    related.sort((a, b) => countShared(b) - countShared(a))[0] ??
    nothingRendered
  )
}

function describeRemoved({ cluster, deployers: [deployer] }: Rendering): Rendering {
  const message = 'The repository no longer describes this cluster, so what happens to it is unknown.'
  const omissions =
    deployer === undefined
      ? []
      : [{ code: 'unknownEffect' as const, deployer, message, position: undefined, digest: '' }]
  return { ...nothingRendered, cluster, omissions }
}
