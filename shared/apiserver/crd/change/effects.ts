import { toGoJson } from '#shared/apiserver/go/index.ts'
import { validateShape } from '#shared/apiserver/patch/validateShape.ts'
import { Correlation } from '#shared/apiserver/schema/correlation.ts'
import { validateScalePaths } from '#shared/apiserver/schema/scale.ts'
import { childPath } from '#shared/apiserver/schema/structuralSchema.ts'
import { fieldsOf, isMapping, type JsonObject, maxJsonDepth, stringOf } from '#shared/kube/index.ts'
import type { FieldEffect } from '../types.ts'
import { type ConstraintChecker, toEffect, type WrittenValue } from './constraints.ts'
import { compareFields } from './keywords.ts'
import { decodeObject, type VersionModel } from './revision.ts'

/** An object as it reads in one version. */
export interface View {
  readonly version: string
  readonly object: JsonObject
  readonly model: VersionModel
}

const keyOf = ({ effect, path }: FieldEffect): string => `${effect} ${path}`

export function subtractEffects(
  effects: readonly FieldEffect[],
  known: readonly FieldEffect[],
): readonly FieldEffect[] {
  const keys = new Set(known.map(keyOf))
  return effects.filter(effect => !keys.has(keyOf(effect)))
}

export const addNote = (effects: readonly FieldEffect[], note: string): readonly FieldEffect[] =>
  note === '' ? effects : effects.map(effect => ({ ...effect, message: `${effect.message} (${note})` }))

export function findReadEffects(old: unknown, next: unknown, path = '', depth = 0): readonly FieldEffect[] {
  if (old === next || path === 'apiVersion' || depth > maxJsonDepth) return []
  if (Array.isArray(old) && Array.isArray(next))
    return old.flatMap((item, index) => findReadEffects(item, next[index], `${path}[${index}]`, depth + 1))
  if (isMapping(old) && isMapping(next))
    return compareFields(old, next, (name, from, to) =>
      findReadEffects(from, to, childPath(path, name), depth + 1),
    )
  return next === undefined
    ? [{ effect: 'losesData', path, message: 'The field is pruned' }]
    : [{ effect: 'changesValue', path, message: `The value becomes ${toGoJson(next)}` }]
}

/** Finds the new errors in creating the object again and in updating it or its status. */
export function findWriteEffects(
  before: View,
  after: View,
  checker: ConstraintChecker,
): readonly FieldEffect[] {
  const check = (old: WrittenValue, next: WrittenValue): readonly FieldEffect[] => {
    const existing = validateScalePaths(before.model.options.scale, old.value, true)
    const scaleEffects = validateScalePaths(after.model.options.scale, next.value, true)
      .filter(({ field }) => !existing.some(problem => problem.field === field))
      .flatMap(problem => [toEffect('cannotRecreate', problem), toEffect('rejectsUpdates', problem)])
    return [...checker.findNewErrors(next, old), ...scaleEffects]
  }
  const [old, next] = [toUpdate(before), toUpdate(after)]
  const effects = check(old, next)
  // A create drops the status. That needs a second pass only if it can change the result at the root.
  const { hasStatus } = after.model.options
  const isStatus = ({ path }: FieldEffect): boolean => hasStatus && /^status($|[.[])/.test(path)
  const createEffects =
    checker.hasConstraintsOn('status') || before.model.options.hasStatus !== hasStatus
      ? check(toCreate(old, before), toCreate(next, after))
      : effects.filter(effect => !isStatus(effect))
  const newDefaults = subtractEffects(
    findReadEffects(after.object, next.value),
    findReadEffects(before.object, old.value),
  )
  return [
    ...effects.filter(({ effect }) => effect === 'rejectsUpdates'),
    ...createEffects.filter(({ effect }) => effect === 'cannotRecreate'),
    ...effects.filter(isStatus).map((effect): FieldEffect => ({ ...effect, effect: 'invalidStatus' })),
    ...addNote(newDefaults, 'on the next write'),
  ]
}

function toUpdate({ object, model, version }: View): WrittenValue {
  const stored = { ...object, apiVersion: stringOf(object.apiVersion).replace(/[^/]*$/, version) }
  const value = decodeObject(stored, model)
  return { value, correlation: new Correlation(value, stored, model.schema) }
}

function toCreate({ value }: WrittenValue, { model }: View): WrittenValue {
  const { status, ...withoutStatus } = fieldsOf(value)
  return { value: model.options.hasStatus ? withoutStatus : value, correlation: null }
}

/** Server-side apply type-checks the whole object, without ratcheting. */
export function findApplyEffects(
  before: View,
  after: View,
  allowDuplicates: boolean,
): readonly FieldEffect[] {
  const check = ({ object, model }: View): readonly FieldEffect[] =>
    validateShape(model.shape, { ...object, metadata: null }, { allowDuplicates, usesIndexPaths: true }).map(
      ({ path, message }) => ({ effect: 'breaksApply', path: path.slice(1), message }),
    )
  const effects = check(after)
  return effects.length === 0 ? [] : subtractEffects(effects, check(before))
}
