import {
  at,
  type Fields,
  isEqual,
  type JsonObject,
  objectOf,
  objectsAt,
  stringsOf,
  textAt,
} from '#shared/kube/index.ts'
import type { FieldEffect, ObjectPrediction } from '../types.ts'
import { compareSchemas } from './classify.ts'
import { ConstraintChecker, changesTyping } from './constraints.ts'
import { createConversion, type Reads } from './conversion.ts'
import {
  addNote,
  findApplyEffects,
  findReadEffects,
  findWriteEffects,
  subtractEffects,
  type View,
} from './effects.ts'
import { decodeObject, pruneObject, type Revision, readRevision, type VersionModel } from './revision.ts'
import { hasStoredDefaults, withoutChangedDefaults } from './storedDefaults.ts'

/**
 * Predicts what replacing the CRD `before` with `after` does to an object. `converted` is the same object in
 * the other served versions, which matters with a conversion webhook or several stored versions.
 */
export function createObjectPredictor(
  before: Fields,
  after: Fields,
  minor: number,
): (object: JsonObject, converted?: readonly JsonObject[]) => ObjectPrediction {
  const predictor = new ObjectPredictor(before, after, minor)
  return (object, converted = []) => predictor.predict(objectOf(object), converted)
}

interface Comparison {
  readonly checker: ConstraintChecker
  readonly changesDefaults: boolean
  readonly changesTypes: boolean
  readonly dropsFields: boolean
  /** Whether the schema may constrain `apiVersion`, so that equal versions can give different results. */
  readonly readsVersion: boolean
}

const versionOf = (value: unknown): string => textAt(value, 'apiVersion').replace(/^.*\//, '')
const managersOf = (object: JsonObject): readonly Fields[] => objectsAt(object, 'metadata', 'managedFields')
const unknown = (unknownReason: string): ObjectPrediction => ({ effects: [], unknownReason })
const unreadable = (message: string): ObjectPrediction => ({
  effects: [{ effect: 'unreadable', path: '', message }],
  unknownReason: '',
})

class ObjectPredictor {
  readonly #crd: Fields
  readonly #before: Revision
  readonly #after: Revision
  readonly #minor: number
  readonly #comparisons = new Map<VersionModel, Map<VersionModel, Comparison>>()

  constructor(before: Fields, after: Fields, minor: number) {
    this.#crd = before
    this.#before = readRevision(before)
    this.#after = readRevision(after, this.#before)
    this.#minor = minor
  }

  predict(object: JsonObject, converted: readonly JsonObject[]): ObjectPrediction {
    const [before, after] = [this.#before, this.#after]
    const model = before.models.get(versionOf(object))
    if (model === undefined) return unknown('The current CRD does not define the version of the object.')
    if (after.served.length === 0 && before.served.length > 0) return unreadable('No version is served')
    const listed = { object, model, version: versionOf(object) }
    const reads = new Map([...converted, object].map(read => [versionOf(read), read]))
    const [likeliest, ...others] = this.#findStoredViews(listed, reads).map(stored =>
      this.#predictStored(stored, listed, reads),
    )
    if (likeliest === undefined) return unknown('The current CRD has no storage version.')
    const isAmbiguous = others.some(
      other => other.unknownReason !== '' || subtractEffects(other.effects, likeliest.effects).length > 0,
    )
    const staleManagers = managersOf(object)
      .filter(entry => before.models.has(versionOf(entry)) && !after.models.has(versionOf(entry)))
      .map(
        (entry): FieldEffect => ({
          effect: 'breaksApply',
          path: 'metadata.managedFields',
          message: `Field manager ${textAt(entry, 'manager')} uses the removed version ${versionOf(entry)}`,
        }),
      )
    return {
      effects: [...likeliest.effects, ...staleManagers],
      unknownReason:
        likeliest.unknownReason ||
        (isAmbiguous
          ? 'The result depends on which version in status.storedVersions the object is stored in.'
          : ''),
    }
  }

  /** The API does not report an object's stored version, so this lists every version that fits. */
  #findStoredViews(listed: View, reads: Reads): readonly View[] {
    const { storage, models, webhook } = this.#before
    const views = [...new Set([storage, ...stringsOf(at(this.#crd, 'status', 'storedVersions'))])].flatMap(
      version => {
        const model = models.get(version)
        return model
          ? { version, model, object: decodeObject(reads.get(version) ?? listed.object, model) }
          : []
      },
    )
    if (views.length === 1 || webhook) return views
    const fitting = views.filter(({ object, version }) =>
      [...(reads.has(version) ? reads.values() : [listed.object])].every(read => {
        const model = models.get(versionOf(read))
        return !model || findReadEffects(read, pruneObject(object, model)).length === 0
      }),
    )
    return fitting.length > 0 ? fitting : views
  }

  #predictStored(stored: View, listed: View, reads: Reads): ObjectPrediction {
    const model = this.#after.models.get(stored.version)
    if (model === undefined) return unreadable(`The stored version ${stored.version} is removed`)
    const prediction = this.#predictVersions(stored, decodeObject(stored.object, model), listed, reads)
    if (!this.#compare(stored.model, model).changesDefaults) return prediction
    const managers = managersOf(listed.object)
    const usesStorageSchema = managers.every(
      entry => this.#before.models.get(versionOf(entry)) === stored.model,
    )
    const owners = managers.map(entry => entry.fieldsV1)
    let bare = objectOf(withoutChangedDefaults(stored.object, stored.model.schema, model.schema, owners))
    if (usesStorageSchema && hasStoredDefaults(listed.object, this.#crd)) {
      // A create does not store the status, or its defaults, if there is a status subresource.
      if (!stored.model.options.hasStatus || managers.some(entry => entry.subresource === 'status'))
        return prediction
      const { status, ...written } = stored.object
      bare = { ...bare, ...written }
    }
    if (isEqual(bare, stored.object)) return prediction
    const alternative = this.#predictVersions(stored, decodeObject(bare, model), listed, reads)
    const possible = subtractEffects(alternative.effects, prediction.effects)
    const newValues = possible.filter(({ effect }) => effect === 'changesValue')
    return {
      effects: [...prediction.effects, ...addNote(newValues, 'unless the old default is stored')],
      unknownReason:
        possible.length > newValues.length
          ? 'A default changes, and the API server does not report whether the old default is stored.'
          : prediction.unknownReason || alternative.unknownReason,
    }
  }

  /** @param decoded The stored object, as the new CRD decodes it. */
  #predictVersions(stored: View, decoded: JsonObject, listed: View, reads: Reads): ObjectPrediction {
    const [before, after] = [this.#before, this.#after]
    const { readBefore, readAfter, isUnchanged } = createConversion(before, after, stored, decoded, reads)
    const hasHiddenFields =
      !reads.has(stored.version) && !before.webhook && this.#compare(stored.model, listed.model).dropsFields
    let effects: readonly FieldEffect[] = []
    let unknownReason = ''
    const add = (found: readonly FieldEffect[], note: string): void => {
      effects = [...effects, ...addNote(subtractEffects(found, effects), note)]
    }
    if (
      hasHiddenFields &&
      (before.storage !== after.storage ||
        ![stored.version, ...after.served].every(isUnchanged) ||
        after.served.some(version => !before.served.includes(version)))
    )
      unknownReason = `The stored version ${stored.version} has fields that are not visible in ${listed.version}.`
    const checked: (readonly [View, View])[] = []
    for (const version of new Set([listed.version, ...after.served])) {
      if (!after.served.includes(version)) continue
      const wasServed = before.served.includes(version)
      const isAffected = !wasServed || !isUnchanged(version)
      const [old, next] = [readBefore(wasServed ? version : listed.version), readAfter(version)]
      if (!old || !next) {
        if (isAffected) unknownReason ||= `Reading version ${version} depends on the conversion webhook.`
        continue
      }
      const { checker, readsVersion, changesTypes, changesDefaults } = this.#compare(old.model, next.model)
      if (!readsVersion && checked.some(pair => isSameView(pair[0], old) && isSameView(pair[1], next)))
        continue
      checked.push([old, next])
      const note = version === listed.version ? '' : `when read or written as ${version}`
      if (isAffected) {
        add(findReadEffects(old.object, next.object), note)
        add(findWriteEffects(old, next, checker), note)
        if (changesTypes || changesDefaults || !isEqual(old.object, next.object))
          add(findApplyEffects(old, next, false), note)
      }
      if (!after.webhook) add(this.#checkManagerVersions(old, next), note)
    }
    for (const version of before.served.filter(name => !after.served.includes(name)))
      add(this.#checkDroppedVersion(readBefore(version), after.served.map(readAfter)), `without ${version}`)
    if (
      after.storage !== stored.version &&
      (after.storage !== before.storage || !isUnchanged(after.storage))
    ) {
      const store = (
        source: JsonObject | undefined,
        view: View | undefined,
      ): readonly FieldEffect[] | undefined =>
        source && view && findReadEffects(source, decodeObject(view.object, view.model))
      const found = store(after.webhook ? reads.get(after.storage) : decoded, readAfter(after.storage))
      const existing = before.webhook ? [] : store(stored.object, readBefore(before.storage))
      if (found) add(subtractEffects(found, existing ?? []), `when next stored as ${after.storage}`)
      else unknownReason ||= `Storing version ${after.storage} depends on the conversion webhook.`
    }
    return { effects, unknownReason }
  }

  /** A version that is no longer served can be the only one that shows a field or accepts the object. */
  #checkDroppedVersion(
    old: View | undefined,
    remaining: readonly (View | undefined)[],
  ): readonly FieldEffect[] {
    if (!old || !remaining.every(view => view !== undefined)) return []
    const errors = remaining.map(next =>
      findWriteEffects(old, next, this.#compare(old.model, next.model).checker).filter(
        ({ effect }) => effect === 'cannotRecreate',
      ),
    )
    // A webhook can move a field, so a missing path is not a loss.
    const [losses = [], ...otherLosses] = this.#after.webhook
      ? []
      : remaining.map(next =>
          findReadEffects(old.object, next.object).filter(({ effect }) => effect === 'losesData'),
        )
    return [
      ...losses.filter(loss => otherLosses.every(others => others.some(({ path }) => path === loss.path))),
      ...(errors.every(({ length }) => length > 0) ? (errors[0] ?? []) : []),
    ]
  }

  /** Server-side apply also converts the object to each field manager's version, without pruning. */
  #checkManagerVersions(old: View, next: View): readonly FieldEffect[] {
    return [...new Set(managersOf(next.object).map(versionOf))].flatMap(version => {
      const [from, to] = [this.#before.models.get(version), this.#after.models.get(version)]
      return from && to && (to !== next.model || from !== old.model)
        ? findApplyEffects({ ...old, model: from }, { ...next, model: to }, true)
        : []
    })
  }

  #compare(old: VersionModel, next: VersionModel): Comparison {
    const comparisons = this.#comparisons.get(old) ?? new Map<VersionModel, Comparison>()
    const cached = comparisons.get(next)
    if (cached) return cached
    const changes = compareSchemas(old.schema.json, next.schema.json)
    const types = changes.map(({ type }) => type)
    const comparison = {
      checker: new ConstraintChecker(next.schema, old.schema, this.#minor, true),
      changesDefaults: types.some(type => /^(default(Changed|Removed)|fieldUndeclared)/.test(type)),
      changesTypes: changes.some(changesTyping) || old.options.isPruned !== next.options.isPruned,
      dropsFields: types.some(type =>
        /^(typeChanged|(field|preserveUnknownFields|additionalProperties)Removed)/.test(type),
      ),
      readsVersion:
        next.schema.rules.some(({ rule }) => rule.includes('apiVersion')) ||
        Object.keys(next.schema.properties.get('apiVersion')?.json ?? {}).length > 1,
    }
    this.#comparisons.set(old, comparisons.set(next, comparison))
    return comparison
  }
}

const isSameView = (a: View, b: View): boolean => a.model === b.model && isEqual(a.object, b.object)
