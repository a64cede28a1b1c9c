import { expect } from 'vitest'
import { createObjectPredictor } from '#shared/apiserver/crd/change/objects.ts'
import type { CrdEffect, ObjectPrediction } from '#shared/apiserver/crd/types.ts'
import { type Fields, type JsonObject, objectAt, textAt } from '#shared/kube/index.ts'
import { inParallel } from '../../admission/objectWriter.ts'
import { reportFigure } from '../figures.ts'
import { type InstalledCrd, mergePatch, versionsWith } from './installedCrd.ts'
import { compareObservations, type ObservedEffects, observe } from './oracle.ts'

export interface Outcome extends ObservedEffects, ObjectPrediction {
  readonly id: string
}

/** Creates the objects that the CRD accepts, alternating between create and apply. Returns their names. */
export async function createObjects(
  crd: InstalledCrd,
  manifests: readonly JsonObject[],
): Promise<readonly string[]> {
  const served = versionsWith(crd.live, 'served')
  const names = await inParallel([...manifests.entries()], 4, async ([index, manifest]) => {
    const version =
      served.find(item => textAt(manifest, 'apiVersion').endsWith(`/${item}`)) ?? served[0] ?? ''
    const name = `object-${index}`
    const body = {
      ...manifest,
      apiVersion: `${crd.group}/${version}`,
      kind: textAt(crd.live, 'spec', 'names', 'kind'),
      metadata: { name },
    }
    const { code } =
      index % 2 === 0
        ? await crd.server.call('POST', crd.pathOf(version), { body })
        : await crd.apply(version, body, { fieldManager: 'owner' })
    if (code !== 201) return []
    if (manifest.status !== undefined) {
      await crd.server.call('POST', crd.pathOf(version), {
        body: { ...body, status: undefined, metadata: { name: `${name}-twin` } },
      })
      await crd.server.call('PATCH', crd.pathOf(version, `${name}/status`), {
        type: mergePatch,
        body: { status: manifest.status },
      })
    }
    return [name]
  })
  return names.flat()
}

/** @param change Updates the CRD and returns the manifest that it wrote. */
export async function measureChange(
  crd: InstalledCrd,
  names: readonly string[],
  change: () => Promise<Fields>,
): Promise<readonly Outcome[]> {
  const before = crd.live
  const baselines = await inParallel(names, 4, async name => ({ name, baseline: await observe(crd, name) }))
  const predict = createObjectPredictor(
    before,
    { spec: { ...objectAt(await change(), 'spec'), group: crd.group } },
    36,
  )
  return inParallel(baselines, 4, async ({ name, baseline }) => {
    const listed = baseline.get(versionsWith(before, 'storage')[0] ?? '') ?? [...baseline.values()][0]
    if (listed === undefined) throw new Error(`${name} in ${crd.group} is unreadable before the change`)
    const prediction = predict(
      listed.read,
      [...baseline.values()].filter(other => other !== listed).map(({ read }) => read),
    )
    const observed = compareObservations(baseline, await observe(crd, name), listed)
    return { id: `${crd.group}/${name}`, ...prediction, ...observed }
  })
}

const breakingEffects: readonly CrdEffect[] = [
  'unreadable',
  'losesData',
  'rejectsUpdates',
  'cannotRecreate',
  'breaksApply',
]
export const allEffects: readonly CrdEffect[] = [...breakingEffects, 'changesValue']

const isPredicted = ({ effects, caused, existing }: Outcome, effect: CrdEffect): boolean =>
  effects.some(item => item.effect === effect) && (caused.has(effect) || !existing.has(effect))

/** Requires that no broken object passes as safe, and that at most 1% of the flagged objects are intact. */
export function expectAgreement(id: string, outcomes: readonly Outcome[]): void {
  for (const effect of allEffects) {
    const relevant = outcomes.filter(outcome => outcome.caused.has(effect) || isPredicted(outcome, effect))
    const different = relevant.filter(outcome => outcome.caused.has(effect) !== isPredicted(outcome, effect))
    reportFigure(
      `${id}.${effect}`,
      `${relevant.length - different.length}/${relevant.length}`,
      'objects',
      'be reported',
    )
    for (const { id: object, caused, effects, unknownReason } of different)
      console.log(
        `${effect} differs for ${object}: ${JSON.stringify({ unknownReason, server: [...caused], effects })}`,
      )
  }
  const broken = new Set(outcomes.filter(({ caused }) => breakingEffects.some(effect => caused.has(effect))))
  const flagged = new Set(
    outcomes.filter(outcome => breakingEffects.some(effect => isPredicted(outcome, effect))),
  )
  const unflagged = [...broken].filter(outcome => !flagged.has(outcome))
  const missed = unflagged.filter(({ unknownReason }) => unknownReason === '')
  const wrong = [...flagged].filter(outcome => !broken.has(outcome))
  const unknown = outcomes.filter(({ unknownReason }) => unknownReason !== '')
  reportFigure(`${id}.missed`, `${missed.length}/${broken.size}`, 'objects', '0')
  reportFigure(`${id}.wrong`, `${wrong.length}/${flagged.size}`, 'objects', '<=1%')
  reportFigure(`${id}.unknown`, `${unknown.length}/${outcomes.length}`, 'objects', '<=3%')
  reportFigure(`${id}.brokenButUnknown`, unflagged.length - missed.length, 'objects', 'be reported')
  expect(broken.size).toBeGreaterThan(0)
  expect(missed.map(outcome => outcome.id)).toEqual([])
  expect(wrong.length).toBeLessThanOrEqual(flagged.size * 0.01)
  expect(unknown.length).toBeLessThanOrEqual(outcomes.length * 0.03)
}
