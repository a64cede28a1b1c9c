/** Compares the reader with the requests that kustomize-controller sent for the same files. */
import { isDeepStrictEqual } from 'node:util'
import {
  BuildTools,
  compareRenderings,
  getApplyMode,
  keyOf,
  type Rendering,
  Repository,
} from '#main/offline/repository/index.ts'
import { mapConcurrent } from '#shared/async/index.ts'
import { guessResourceName, isMapping, type KubeObject, textAt } from '#shared/kube/index.ts'
import type { RepositoryFiles } from '#test/support/repository.ts'
import { type AuditEvent, type FluxCluster, readyOf, writeCheckout } from './fluxCluster.ts'
import type { GeneratedRepository } from './generate.ts'

interface RecordedCommit {
  readonly files: RepositoryFiles
  /** For each Kustomization. Empty if it became ready. */
  readonly errors: Readonly<Record<string, string>>
  /** The last request body for each object. An unchanged object has only a dry run. */
  readonly applied: readonly KubeObject[]
  readonly deleted: readonly string[]
}

export type RecordedRepositories = Readonly<Record<string, readonly RecordedCommit[]>>

/** Counts agreements by their category. */
export class Tally {
  readonly counts: Record<string, number> = {}
  readonly differences: string[] = []

  count(category: string): void {
    this.counts[category] = (this.counts[category] ?? 0) + 1
  }

  compare(category: string, subject: string, predicted: unknown, actual: unknown): void {
    if (isDeepStrictEqual(predicted, actual)) this.count(category)
    else
      this.differences.push(`${category}, ${subject}: ${listDifferences(predicted, actual, '').join('; ')}`)
  }
}

function listDifferences(predicted: unknown, actual: unknown, path: string): readonly string[] {
  if (isDeepStrictEqual(predicted, actual)) return []
  if (!(predicted instanceof Object && actual instanceof Object))
    return [`${path} Gatehouse ${JSON.stringify(predicted)}, Flux ${JSON.stringify(actual)}`]
  return Object.keys({ ...predicted, ...actual }).flatMap(key =>
    listDifferences(Reflect.get(predicted, key), Reflect.get(actual, key), `${path}.${key}`),
  )
}

const ownerOf = (object: KubeObject): string =>
  textAt(object, 'metadata', 'labels', 'kustomize.toolkit.fluxcd.io/name')
const formatRef = ({ resource, namespace = '', name }: AuditEvent['objectRef']): string =>
  `${resource}/${namespace}/${name}`

export async function recordRepositories(
  flux: FluxCluster,
  repositories: readonly GeneratedRepository[],
): Promise<RecordedRepositories> {
  const recorded: Record<string, RecordedCommit[]> = {}
  for (const index of [0, 1]) {
    const results = await mapConcurrent(repositories, 6, async ({ namespace, root, commits }) => {
      const files = commits[index] ?? {}
      const revision = await flux.publish(namespace, files)
      if (index === 0) await flux.apply(root)
      const errors = (await flux.settle(namespace, revision)).map(item => [
        item.metadata.name,
        readyOf(item, 'status') === 'True' ? '' : readyOf(item, 'message').replaceAll(flux.cluster.dir, ''),
      ])
      return { namespace, files, errors: Object.fromEntries(errors) }
    })
    const writes = Map.groupBy(
      flux.readWrites(),
      ({ objectRef }) => /repo\d+/.exec(formatRef(objectRef))?.[0],
    )
    for (const { namespace, ...result } of results) {
      const { patch = [], delete: deletions = [] } = Object.groupBy(
        writes.get(namespace) ?? [],
        ({ verb }) => verb,
      )
      const bodies = patch.flatMap(({ requestObject }) => (requestObject?.kind ? requestObject : []))
      const applied = [...new Map(bodies.map(body => [keyOf(body), body])).values()]
      recorded[namespace] = [
        ...(recorded[namespace] ?? []),
        { ...result, applied, deleted: deletions.map(({ objectRef }) => formatRef(objectRef)) },
      ]
    }
  }
  return recorded
}

/** Removes the defaults that Flux writes out, and that the API server would add to any request. */
function withoutDefaults(object: KubeObject | undefined): unknown {
  const isDefault = (key: string, value: unknown): boolean =>
    (key === 'creationTimestamp' && value === null) ||
    (key === 'protocol' && value === 'TCP') ||
    (['spec', 'strategy', 'resources'].includes(key) && isMapping(value) && Object.keys(value).length === 0)
  return (
    object && JSON.parse(JSON.stringify(object), (key, value) => (isDefault(key, value) ? undefined : value))
  )
}

function compareCommit(
  tally: Tally,
  label: string,
  { errors, applied }: RecordedCommit,
  rendering: Rendering,
  base?: Rendering,
): void {
  const existing = new Set(base?.objects.map(({ object }) => keyOf(object)))
  const names = rendering.deployers.map(({ delivery, id }) => delivery?.metadata.name ?? id)
  tally.compare('commits', label, names.sort(), Object.keys(errors).sort())
  for (const [name, error] of Object.entries(errors)) {
    const sent = new Map(applied.filter(body => ownerOf(body) === name).map(body => [keyOf(body), body]))
    const omission = rendering.omissions.find(({ deployer }) => deployer.delivery?.metadata.name === name)
    // If the API server rejected a request, the build worked, and its body is compared.
    const outcome = error !== '' && sent.size === 0 ? 'buildFailed' : 'built'
    tally.compare(
      outcome,
      `${label} ${name} (${omission?.message ?? error})`,
      omission?.code ?? 'built',
      outcome,
    )
    if (omission !== undefined || outcome === 'buildFailed') continue
    const rendered = new Map(
      rendering.objects
        .filter(item => item.deployer.delivery?.metadata.name === name && getApplyMode(item) !== 'never')
        .filter(item => getApplyMode(item) !== 'ifAbsent' || !existing.has(keyOf(item.object)))
        .map(item => [keyOf(item.object), item]),
    )
    for (const key of new Set([...sent.keys(), ...rendered.keys()])) {
      const item = rendered.get(key)
      if (item?.unknown !== undefined && sent.has(key)) tally.count('unknownObjects')
      else
        tally.compare(
          'objects',
          `${label} ${key} ${error}`,
          withoutDefaults(item?.object),
          withoutDefaults(sent.get(key)),
        )
    }
  }
}

export async function compareRepositories(recorded: RecordedRepositories, folder: string): Promise<Tally> {
  const tally = new Tally()
  // The cluster has nothing but what the repository deploys.
  const options = { tools: new BuildTools(), access: { objects: [], get: async () => 'absent' as const } }
  await mapConcurrent(Object.entries(recorded), 2, async ([namespace, commits]) => {
    let base: Rendering | undefined
    for (const [index, commit] of commits.entries()) {
      const label = `${namespace} commit ${index + 1}`
      const rendering = await new Repository([writeCheckout(folder, commit.files)]).render(options)
      compareCommit(tally, label, commit, rendering, base)
      const changes = compareRenderings(base ?? rendering, rendering)
      const [deleted = [], kept = []] = [changes.deleted, changes.orphaned].map(items =>
        items.map(({ object }) =>
          formatRef({ ...object.metadata, resource: guessResourceName(object.kind) }),
        ),
      )
      for (const ref of new Set([...deleted, ...kept, ...commit.deleted])) {
        const isDeleted = commit.deleted.includes(ref)
        tally.compare(isDeleted ? 'pruned' : 'notPruned', `${label} ${ref}`, deleted.includes(ref), isDeleted)
      }
      base = rendering
    }
  })
  return tally
}
