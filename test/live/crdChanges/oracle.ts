/** Measures the effects of a CRD change with requests alone. It uses no code of the predictor. */
import type { CrdEffect } from '#shared/apiserver/crd/types.ts'
import {
  at,
  fieldsOf,
  isEqual,
  isMapping,
  type JsonObject,
  listAt,
  objectAt,
  objectOf,
  objectsAt,
  textAt,
} from '#shared/kube/index.ts'
import type { ApiServerResponse } from '../../admission/server.ts'
import { type InstalledCrd, versionsWith } from './installedCrd.ts'

export interface Observation {
  readonly read: JsonObject
  /** The result of a label change, which passes through the storage version. */
  readonly rewritten: JsonObject | null
  readonly failures: ReadonlyMap<CrdEffect, string>
}

/** By served version. */
export type Observations = ReadonlyMap<string, Observation>

const query = { dryRun: 'All' }

export async function observe(crd: InstalledCrd, name: string): Promise<Observations> {
  const observations = new Map<string, Observation>()
  for (const version of versionsWith(crd.live, 'served')) {
    const read = await crd.server.read(crd.pathOf(version, name))
    if (read === null) return new Map()
    observations.set(version, await observeWrites(crd, version, objectOf(read)))
  }
  return observations
}

const causesOf = ({ body }: ApiServerResponse): readonly { field: string; text: string }[] =>
  listAt(body, 'details', 'causes')
    .map(cause => ({ field: textAt(cause, 'field'), text: textAt(cause, 'message') }))
    .filter(({ text }) => !text.includes('some validation rules were not checked'))

async function observeWrites(crd: InstalledCrd, version: string, read: JsonObject): Promise<Observation> {
  const name = textAt(read, 'metadata', 'name')
  const put = (path: string, body: unknown): Promise<ApiServerResponse> =>
    crd.server.call('PUT', crd.pathOf(version, path), { body, query })
  const [created, updated, applied] = await Promise.all([
    crd.server.call('POST', crd.pathOf(version), {
      body: { ...read, metadata: { name: `${name}-copy` } },
      query,
    }),
    put(name, { ...read, metadata: { ...objectAt(read, 'metadata'), labels: { changed: 'true' } } }),
    crd.apply(version, { ...read, metadata: { name } }, { ...query, fieldManager: 'oracle' }),
  ])
  const failures = new Map<CrdEffect, string>()
  if (created.code !== 201) failures.set('cannotRecreate', textAt(created.body, 'message'))
  if (updated.code !== 200) failures.set('rejectsUpdates', textAt(updated.body, 'message'))
  // A validation error is not specific to server-side apply.
  if (applied.code !== 200)
    failures.set(applied.code === 422 ? 'rejectsUpdates' : 'breaksApply', textAt(applied.body, 'message'))

  const spec = objectsAt(crd.live, 'spec', 'versions').find(item => item.name === version)
  /** Looks for an edit that brings back an error of `unratcheted` without changing the offending value. */
  const tryEdits = async (path: string, unratcheted: ApiServerResponse): Promise<void> => {
    // The label change tests transition rules. An edit that violates one changes the offending value.
    const errors = causesOf(unratcheted).filter(({ text }) => !/oldSelf(?!\.hasValue)/.test(text))
    if (errors.length === 0) return
    const edits = [...listEdits(read, at(spec, 'schema', 'openAPIV3Schema'), '')]
    for (const { value, changedPaths } of new Set(
      errors.flatMap(error => selectNearest(edits, offendingPath(error))),
    )) {
      if (failures.has('rejectsUpdates')) return
      const cause = causesOf(await put(path, value)).find(
        item => errors.some(error => isEqual(error, item)) && !changedPaths.includes(offendingPath(item)),
      )
      if (cause)
        failures.set('rejectsUpdates', `after editing ${changedPaths}: ${cause.field}: ${cause.text}`)
    }
  }
  await tryEdits(name, created)
  if (at(spec, 'subresources', 'status') && read.status !== undefined) {
    // The twin has no status, so no error in this status is ratcheted.
    const twin = await crd.server.read(crd.pathOf(version, `${name}-twin`))
    if (twin)
      await tryEdits(`${name}/status`, await put(`${name}-twin/status`, { ...twin, status: read.status }))
  }
  return { read, rewritten: updated.code === 200 ? objectOf(updated.body) : null, failures }
}

/** Errors of `not`, `anyOf` and the like name their field only in the message. */
function offendingPath({ field, text }: { field: string; text: string }): string {
  const named =
    /"([^"]*)" must (not )?validate/.exec(text)?.[1] ?? /Checked value must be .* in (\S+)$/.exec(text)?.[1]
  const path = named === undefined ? field : `${field}.${named}`.replace('<nil>.', '')
  return path.replaceAll(/\[([^\]]*)\]/g, '.$1')
}

interface Edit {
  readonly value: unknown
  /** The scalars, lists and maps that differ. An object with declared fields is not a value of its own. */
  readonly changedPaths: readonly string[]
}

/** Sending every edit would take too long. */
const maxEditsPerError = 6

/** Selects the edits that are closest to `path` and leave its value unchanged. */
function selectNearest(edits: readonly Edit[], path: string): readonly Edit[] {
  const sharedLength = ({ changedPaths }: Edit): number =>
    [...path, ''].findIndex((character, index) => changedPaths.at(-1)?.[index] !== character)
  return edits
    .filter(({ changedPaths }) => !changedPaths.includes(path))
    .sort((a, b) => sharedLength(b) - sharedLength(a))
    .slice(0, maxEditsPerError)
}

const samples: Readonly<Record<string, unknown>> = {
  integer: 2,
  number: 2,
  boolean: true,
  array: [],
  object: {},
}

/** Yields every edit that adds, changes or removes one value. */
function* listEdits(value: unknown, schema: unknown, path: string): Generator<Edit> {
  const edit = (next: unknown, inner: readonly string[] = []): Edit => ({
    value: next,
    changedPaths: [path, ...inner],
  })
  if (Array.isArray(value)) {
    // An item with another key is a new item.
    const keys = listAt(schema, 'x-kubernetes-list-map-keys').map(String)
    yield edit([...value, ...value.slice(0, 1)])
    for (const [index, item] of value.entries())
      for (const inner of listEdits(item, at(schema, 'items'), `${path}.${index}`))
        if (keys.every(key => at(item, key) === at(inner.value, key)))
          yield edit(value.with(index, inner.value), inner.changedPaths)
  } else if (isMapping(value)) {
    const isOpen = at(schema, 'additionalProperties') ?? at(schema, 'x-kubernetes-preserve-unknown-fields')
    const properties = objectAt(schema, 'properties')
    for (const name of Object.keys({ ...properties, ...value, ...(isOpen ? { added: true } : {}) })) {
      if (path === '' && ['apiVersion', 'kind', 'metadata'].includes(name)) continue
      const childPath = path ? `${path}.${name}` : name
      const edits = [
        ...listEdits(value[name], properties[name] ?? at(schema, 'additionalProperties'), childPath),
      ]
      if (name in value) edits.push({ value: undefined, changedPaths: [childPath] })
      for (const inner of edits) {
        const next = { ...value, [name]: inner.value }
        yield Object.keys(properties).length > 0 ? { ...inner, value: next } : edit(next, inner.changedPaths)
      }
    }
  } else if (typeof value === 'string') yield edit(value === 'a' ? 'b' : 'a')
  else if (typeof value === 'number') yield edit(value + 1)
  else if (typeof value === 'boolean') yield edit(!value)
  else yield edit(listAt(schema, 'enum')[0] ?? samples[textAt(schema, 'type')] ?? 'a')
}

export function* compareValues(old: unknown, next: unknown, path = ''): Generator<[CrdEffect, string]> {
  if (path === '.metadata' || path === '.apiVersion' || isEqual(old, next)) return
  if (old && next && typeof old === 'object' && typeof next === 'object') {
    const [from, to] = [fieldsOf({ ...old }), fieldsOf({ ...next })]
    for (const key of Object.keys({ ...from, ...to }))
      yield* compareValues(from[key], to[key], `${path}.${key}`)
  } else yield [next === undefined ? 'losesData' : 'changesValue', path]
}

export interface ObservedEffects {
  /** With the evidence for each. */
  readonly caused: ReadonlyMap<CrdEffect, string>
  /** Requests that fail both before and after the change, and so cannot show whether it adds an error. */
  readonly existing: ReadonlySet<CrdEffect>
}

/** @param listed The baseline for a version that was not served before. */
export function compareObservations(
  before: Observations,
  after: Observations,
  listed: Observation,
): ObservedEffects {
  const caused = new Map<CrdEffect, string>(after.size === 0 ? [['unreadable', '']] : [])
  const existing = new Set<CrdEffect>()
  for (const [version, next] of after) {
    const old = before.get(version) ?? listed
    const record = (effect: CrdEffect, evidence: string): void =>
      void caused.set(effect, `${version}: ${evidence}`)
    for (const [effect, path] of compareValues(old.read, next.read)) record(effect, path)
    const oldWriteChanges = [...compareValues(old.read, old.rewritten ?? old.read)]
    for (const change of compareValues(next.read, next.rewritten ?? next.read))
      if (!oldWriteChanges.some(other => isEqual(other, change)))
        record(change[0], `${change[1]} after a write`)
    for (const [effect, message] of next.failures) {
      if (old.failures.has(effect)) existing.add(effect)
      else record(effect, message)
    }
  }
  for (const [version, old] of before) {
    if (after.has(version) || after.size === 0) continue
    // The version is no longer served, so one of the others must take its place.
    const remaining = [...after.values()]
    const [lost = [], ...alsoLost] = remaining.map(next =>
      [...compareValues(old.read, next.read)].flatMap(([effect, path]) =>
        effect === 'losesData' ? path : [],
      ),
    )
    if (lost.some(path => alsoLost.every(paths => paths.includes(path))))
      caused.set('losesData', `without ${version}`)
    if (!remaining.every(({ failures }) => failures.has('cannotRecreate'))) continue
    if (old.failures.has('cannotRecreate')) existing.add('cannotRecreate')
    else caused.set('cannotRecreate', `without ${version}`)
  }
  return { caused, existing }
}
