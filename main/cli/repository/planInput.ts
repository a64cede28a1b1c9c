/** Plans the input of `plan` and `diff` as whatever deploys it would apply it. */

import { findResourceForObject } from '#main/features/admission/index.ts'
import type { FileStep } from '#main/features/writes/text/filePlan.ts'
import { getApplyMode } from '#main/offline/repository/index.ts'
import { mapConcurrent } from '#shared/async/index.ts'
import type { Plan } from '#shared/ipc/index.ts'
import { constraintGroup, deliveryKindOf, toolFieldManagers } from '#shared/kinds/index.ts'
import { type Fields, type KubeObject, parseApiVersion, textAt, toManifestRef } from '#shared/kube/index.ts'
import type { InputObject } from '../input.ts'
import { type ManifestOptions, planManifests } from '../manifests.ts'
import type { OpenedSource } from '../session.ts'
import { readObject } from './access.ts'
import type { CheckInput } from './checkInput.ts'
import { type Coverage, type NotChecked, toNotChecked } from './coverage.ts'

export interface PlannedInput {
  /** Null if no object could be checked. */
  readonly plan: Plan | null
  readonly steps: readonly FileStep[]
  readonly coverage: Coverage
}

/** Whether a kind that is not served could come from a CRD, as opposed to being a mistake. */
export function mayBeCustom(source: OpenedSource, object: Fields): boolean {
  const { group } = parseApiVersion(textAt(object, 'apiVersion'))
  const isBuiltInGroup =
    /^(?:rbac\.authorization|flowcontrol\.apiserver|\w+)\.k8s\.io$/.test(group) &&
    source.api.discovery.get().resources.some(info => info.group === group)
  return textAt(object, 'kind') !== '' && group.includes('.') && !isBuiltInGroup
}

export function describeMissingCrd(input: InputObject): NotChecked {
  const { apiVersion, kind } = input.object
  return toNotChecked(input, 'missingCrd', `No CRD was found for the kind ${kind} in ${apiVersion}.`)
}

/** The object in the cluster. */
export async function readCurrent(source: OpenedSource, object: KubeObject): ReturnType<typeof readObject> {
  const info = findResourceForObject(source.api.discovery.get().resources, object, '')
  if (info === null) return 'unknown'
  return object.metadata.name ? readObject(source, info, toManifestRef(object)) : 'absent'
}

/** @param method `overwrite` for objects that are already merged with those of the cluster */
export async function planInput(
  source: OpenedSource,
  input: CheckInput,
  options: ManifestOptions,
  method: 'apply' | 'overwrite' = 'apply',
): Promise<PlannedInput> {
  const { files, coverage } = input
  if (files.length > 0 && !files.some(file => file.locate)) {
    const { plan, steps } = await planManifests(source, files, options)
    return { plan, steps, coverage: { ...coverage, checkedCount: steps.length } }
  }
  const objects = input.getObjects()
  const lacksCrd = createCrdCheck(source, objects)
  // Placeholders must not appear as changes.
  const planned = await withoutExisting(
    source,
    objects.filter(item => !lacksCrd(item)),
    item => method === 'apply' && item.unknown !== undefined,
  )
  const groups = Map.groupBy(planned, ({ deployer }) =>
    method === 'apply' ? deliveryKindOf(deployer?.delivery) : null,
  )
  const steps: FileStep[] = []
  async function* planGroups(): AsyncGenerator<Plan> {
    for (const [kind, group] of groups) {
      const [toolManager] = kind === null ? [] : toolFieldManagers[kind]
      const manager =
        toolManager === undefined
          ? {}
          : { fieldManager: options.fieldManager ?? toolManager, forceConflicts: true }
      const result = await planManifests(
        source,
        [...new Set(group.map(item => item.source))],
        { ...options, ...manager },
        method,
      )
      steps.push(...result.steps)
      yield result.plan
    }
  }
  const plan =
    planned.length === 0
      ? null
      : await source.engine.writes.combine(source.entry.id, planGroups(), source.signal)
  const notChecked = [...coverage.notChecked, ...objects.filter(lacksCrd).map(describeMissingCrd)]
  return {
    plan,
    steps,
    coverage: {
      ...coverage,
      checkedCount: coverage.checkedCount + planned.filter(({ unknown }) => !unknown).length,
      notChecked,
    },
  }
}

export function applyModeOf({
  object,
  deployer,
  isImplicit = false,
}: InputObject): ReturnType<typeof getApplyMode> {
  return deployer === undefined
    ? 'always'
    : getApplyMode({ object: object as KubeObject, deployer, isImplicit })
}

/** Leaves out the objects that are only created, if the cluster has them. */
export async function withoutExisting(
  source: OpenedSource,
  objects: readonly InputObject[],
  isOnlyCreated: (input: InputObject) => boolean = () => false,
): Promise<readonly InputObject[]> {
  const candidates = objects.filter(item => applyModeOf(item) === 'ifAbsent' || isOnlyCreated(item))
  const current = await mapConcurrent(candidates, 8, ({ object }) =>
    readCurrent(source, object as KubeObject),
  )
  const existing = new Set(candidates.filter((_, index) => typeof current[index] !== 'string'))
  return objects.filter(item => !existing.has(item))
}

function createCrdCheck(
  source: OpenedSource,
  objects: readonly InputObject[],
): (input: InputObject) => boolean {
  const { resources } = source.api.discovery.get()
  const defined = new Set(
    objects.flatMap(({ object: { spec } }) => [
      `${textAt(spec, 'group')}/${textAt(spec, 'names', 'kind')}`,
      `${constraintGroup}/${textAt(spec, 'crd', 'spec', 'names', 'kind')}`,
    ]),
  )
  return ({ object }) =>
    findResourceForObject(resources, object, '') === null &&
    mayBeCustom(source, object) &&
    !defined.has(`${parseApiVersion(textAt(object, 'apiVersion')).group}/${object.kind}`)
}
