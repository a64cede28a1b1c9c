/** The work that runs in the upgrade worker. Each check has its own worker. */
import { classifyCrdChanges } from '#shared/apiserver/crd/change/classify.ts'
import { createObjectPredictor } from '#shared/apiserver/crd/change/objects.ts'
import { validateCrd } from '#shared/apiserver/crd/problems.ts'
import type { ObjectPrediction } from '#shared/apiserver/crd/types.ts'
import type { FieldProblem } from '#shared/apiserver/schema/problem.ts'
import type { ReportedChange } from '#shared/ipc/index.ts'
import { type KubeObject, objectOf } from '#shared/kube/index.ts'
import { parseCrds } from './input.ts'
import { findManagerUses, type ObjectNote, toStatusNote } from './objectNotes.ts'
import type { Removals } from './removals.ts'
import { getSchemaExcerpts } from './schemaExcerpt.ts'

let predictObject: ReturnType<typeof createObjectPredictor>

export const jobs = {
  parse: parseCrds,
  validate: (before: KubeObject | null, after: KubeObject, minor: number): readonly FieldProblem[] =>
    validateCrd(after, minor, before),
  classify: (before: KubeObject, after: KubeObject): readonly ReportedChange[] =>
    classifyCrdChanges(before, after).map(change => ({
      crd: after.metadata.name,
      ...change,
      ...getSchemaExcerpts(before, after, change),
    })),
  /** Selects the change for the following `predict` jobs, so that its rules are compiled once. */
  prepare(before: KubeObject, after: KubeObject, minor: number): void {
    predictObject = createObjectPredictor(before, after, minor)
  },
  /** `converted` has the same objects in the other served versions. */
  predict(
    objects: readonly KubeObject[],
    converted: readonly KubeObject[],
    removals: Removals,
  ): readonly (ObjectPrediction & { readonly notes: readonly ObjectNote[] })[] {
    const convertedByUid = Map.groupBy(converted, ({ metadata }) => metadata.uid)
    return objects.map(object => {
      const { effects, unknownReason } = predictObject(
        objectOf(object),
        convertedByUid.get(object.metadata.uid)?.map(objectOf),
      )
      const statusErrors = effects.filter(({ effect }) => effect === 'invalidStatus')
      return {
        effects: effects.filter(effect => !statusErrors.includes(effect)),
        unknownReason,
        notes: [...findManagerUses(object, removals), ...statusErrors.map(toStatusNote)],
      }
    })
  },
}

type Jobs = typeof jobs

export type Job = readonly [name: keyof Jobs, args: readonly unknown[]]

export type RunJob = <Name extends keyof Jobs>(
  name: Name,
  ...args: Parameters<Jobs[Name]>
) => Promise<ReturnType<Jobs[Name]>>
