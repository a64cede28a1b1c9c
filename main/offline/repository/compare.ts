/** What a commit changes in one cluster. */

import { formatNameList } from '#shared/admission/model/format.ts'
import { deploysObjects, getArgoSources, getFluxSource } from '#shared/kinds/index.ts'
import { isEqual } from '#shared/kube/index.ts'
import { explainUncertainUpgrade } from './helmUpgrades.ts'
import { deletesObjects, getApplyMode, isKept } from './lifecycle.ts'
import { keyOf } from './objects.ts'
import {
  findDeletedContainers,
  findNewMissingReferences,
  labelOf,
  type MissingReference,
} from './references.ts'
import type { Deployer, Omission, RenderedObject, Rendering } from './types.ts'

export interface ChangedObject extends RenderedObject {
  readonly base: RenderedObject | undefined
}

export interface RenderingChanges {
  readonly changed: readonly ChangedObject[]
  readonly unchangedCount: number
  /** Removed from the repository, and then from the cluster. */
  readonly deleted: readonly RenderedObject[]
  /** Removed from the repository, but not from the cluster. */
  readonly orphaned: readonly RenderedObject[]
  /** The omissions that the commit adds or affects. */
  readonly omissions: readonly Omission[]
  readonly existingOmissions: readonly Omission[]
  /** References that the repository no longer resolves. The cluster may still have the objects. */
  readonly missingReferences: readonly MissingReference[]
}

export function compareRenderings(base: Rendering, head: Rendering): RenderingChanges {
  const before = new Map(base.objects.map(item => [keyOf(item.object), item]))
  const after = new Set(
    head.objects.flatMap(({ object, isImplicit }) =>
      isImplicit && !before.get(keyOf(object))?.isImplicit ? [] : keyOf(object),
    ),
  )
  const changed = head.objects
    .map(item => ({ ...item, base: before.get(keyOf(item.object)) }))
    .filter(
      item =>
        getApplyMode(item) !== 'never' &&
        (!isEqual(item.object, item.base?.object) ||
          (item.deployer.delivery !== null && item.deployer.id !== item.base?.deployer.id) ||
          item.unknown?.digest !== item.base?.unknown?.digest),
    )
  const omissions = compareOmissions(base, head)
  const removals = new Removals(base, head, omissions.omissions)
  const removed = base.objects.filter(({ object, isImplicit }) => !isImplicit && !after.has(keyOf(object)))
  const deleted = removed.filter(item => removals.ofObject(item) === 'deleted')
  const remaining = new Set(head.omissions.map(omissionKey))
  // What was never rendered cannot be forecast when it is removed, either.
  const removedOmissions = base.omissions
    .filter(
      item =>
        ['remote', 'unsupported', 'missingTool', 'refused'].includes(item.code) &&
        !remaining.has(omissionKey(item)),
    )
    .filter(({ deployer }) => ['prune', 'delete'].includes(removals.ofDeployer(deployer)))
    .map(({ deployer }) =>
      createUnknown(
        deployer,
        'The change may delete objects of this delivery that Gatehouse could not render.',
      ),
    )
  return {
    changed,
    unchangedCount: head.objects.length - changed.length,
    deleted,
    orphaned: removed.filter(item => removals.ofObject(item) === 'orphaned'),
    omissions: [
      ...omissions.omissions,
      ...removedOmissions,
      ...findUncertainUpgrades(base, head),
      ...findRiskyMoves(changed, removals),
      ...findUnknownPruning(base, removed, removals),
    ],
    existingOmissions: omissions.existingOmissions,
    missingReferences: [...findNewMissingReferences(base, head), ...findDeletedContainers(deleted, head)],
  }
}

function findUncertainUpgrades(base: Rendering, head: Rendering): readonly Omission[] {
  const earlier = new Map(base.deployers.map(deployer => [deployer.id, deployer]))
  return head.deployers.flatMap(deployer => {
    const message = explainUncertainUpgrade(earlier.get(deployer.id) ?? deployer, deployer)
    return message === undefined ? [] : createUnknown(deployer, message)
  })
}

/** The old Kustomization or release deletes an object unless the new one happens to take it over first. */
function findRiskyMoves(changed: readonly ChangedObject[], removals: Removals): readonly Omission[] {
  const moved = changed.flatMap(({ base, deployer }) =>
    base?.deployer.delivery && base.deployer.id !== deployer.id && removals.ofObject(base) === 'deleted'
      ? base
      : [],
  )
  return [...Map.groupBy(moved, ({ deployer }) => deployer)].map(([deployer, objects]) =>
    createUnknown(
      deployer,
      `${formatNameList(objects.map(labelOf), 3)} may be deleted and recreated while moving to another delivery. Turn off pruning in an earlier commit.`,
    ),
  )
}

/** A folder with deliveries is usually deployed by one that was created outside the repository. */
function findUnknownPruning(
  base: Rendering,
  removed: readonly RenderedObject[],
  removals: Removals,
): readonly Omission[] {
  const parents = new Set(base.deployers.map(({ parentId }) => parentId))
  const orphaned = removed.filter(
    item =>
      item.deployer.delivery === null &&
      parents.has(item.deployer.id) &&
      removals.ofObject(item) === 'orphaned',
  )
  return [...Map.groupBy(orphaned, ({ deployer }) => deployer)].map(([deployer, objects]) =>
    createUnknown(
      deployer,
      `The removal of ${formatNameList(objects.map(labelOf), 3)} was not checked, because the delivery of this folder is not known.`,
    ),
  )
}

const createUnknown = (deployer: Deployer, message: string): Omission => ({
  code: 'unknownEffect',
  deployer,
  message,
  position: undefined,
  digest: '',
})

const omissionKey = ({ deployer, message }: Omission): string => `${deployer.id}\0${message}`

function compareOmissions(
  base: Rendering,
  head: Rendering,
): Pick<RenderingChanges, 'omissions' | 'existingOmissions'> {
  const before = Map.groupBy(base.omissions, omissionKey)
  const rendered = new Set(base.objects.map(({ deployer }) => deployer.id))
  const sourceOf = (deployer: Deployer | undefined): unknown => [
    getFluxSource(deployer?.delivery),
    getArgoSources(deployer?.delivery).map(({ repoURL }) => repoURL),
  ]
  // Without the tool, the deliveries inside a build are not found, so nothing shows what the commit affects.
  const isExisting = (item: Omission): boolean =>
    item.code !== 'missingTool' &&
    before.get(omissionKey(item))?.some(({ digest }) => digest === item.digest) === true
  const omissions = head.omissions
    .filter(item => !isExisting(item))
    .map((item): Omission => {
      const { code, deployer, message } = item
      if (code === 'buildFailed' && before.has(omissionKey(item)))
        return {
          ...item,
          code: 'unsupported',
          message: `Its files changed, but it already failed to build before. ${message}`,
        }
      const hadPath =
        rendered.has(deployer.id) &&
        isEqual(sourceOf(deployer), sourceOf(base.deployers.find(({ id }) => id === deployer.id)))
      return code === 'missingPath' && hadPath ? { ...item, code: 'buildFailed' } : item
    })
  return { omissions, existingOmissions: head.omissions.filter(isExisting) }
}

/** Decides what happens to the objects that only the base has. */
class Removals {
  readonly #baseDeliveries: ReadonlyMap<string, RenderedObject>
  readonly #headDeployers: ReadonlyMap<string, Deployer>
  readonly #failed: ReadonlySet<string>

  constructor(base: Rendering, head: Rendering, omissions: readonly Omission[]) {
    this.#baseDeliveries = new Map(
      base.objects.filter(({ object }) => deploysObjects(object)).map(item => [labelOf(item), item]),
    )
    this.#headDeployers = new Map(head.deployers.map(deployer => [deployer.id, deployer]))
    const rendered = new Set(
      head.objects.flatMap(({ deployer, isImplicit }) => (isImplicit ? [] : deployer.id)),
    )
    this.#failed = new Set(
      omissions.flatMap(({ code, deployer }) =>
        code === 'buildFailed' || !rendered.has(deployer.id) ? deployer.id : [],
      ),
    )
  }

  /** `unknown` if a build failed, which is reported instead. */
  ofObject(item: RenderedObject, visited: readonly string[] = []): 'deleted' | 'orphaned' | 'unknown' {
    const event = this.ofDeployer(item.deployer, visited)
    if (event === 'unknown') return event
    return event === 'keep' || isKept(item, event) ? 'orphaned' : 'deleted'
  }

  ofDeployer(
    { id, delivery, entry, prunes }: Deployer,
    visited: readonly string[] = [],
  ): 'prune' | 'delete' | 'keep' | 'unknown' {
    const current = this.#headDeployers.get(id)
    if (this.#failed.has(id) || (current === undefined && this.#failed.has(entry))) return 'unknown'
    if (current !== undefined) return current.prunes ? 'prune' : 'keep'
    if (delivery === null) return 'keep'
    const definition = this.#baseDeliveries.get(id)
    // The delivery is defined in the cluster, or by itself.
    if (definition === undefined || visited.includes(id)) return prunes ? 'prune' : 'keep'
    const outcome = this.ofObject(definition, [...visited, id])
    if (outcome === 'unknown') return outcome
    return outcome === 'deleted' && deletesObjects(delivery) ? 'delete' : 'keep'
  }
}
