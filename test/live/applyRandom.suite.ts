/** Compares predicted server-side apply results with dry runs on a real API server. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { createConsent } from '#main/cluster/session/index.ts'
import { formatServerPath } from '#shared/apiserver/apply/formatServerPath.ts'
import { predictApply } from '#shared/apiserver/apply/predict.ts'
import { withDefaults } from '#shared/apiserver/defaults/decode.ts'
import { compare, createMergeSchema, listChanges, type MergeSchema } from '#shared/diff/index.ts'
import { AppError } from '#shared/errors/index.ts'
import { type KubeObject, type ObjectRef, parseApiVersion } from '#shared/kube/index.ts'
import { isSoak } from '../support/soak.ts'
import { kinds, managers, namespace, thingCrd } from './applyRandom.ts'
import { reportFigure } from './figures.ts'
import { connectEngine, type EngineUnderTest } from './operationsEngine.ts'
import { SeededRandom } from './patchRandom.ts'
import { sharedCluster } from './sharedCluster.ts'

const seed = Number(process.env.APPLY_SEED ?? 20_260)
const editCount = Number(process.env.APPLY_COUNT ?? (isSoak ? 200 : 60))
/** The number of dry runs for each object. */
const editsPerObject = 10

let harness: EngineUnderTest

beforeAll(async () => {
  harness = await connectEngine(sharedCluster(), sharedCluster().kubeconfig)
  await harness.cluster.apply(
    JSON.stringify({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } }),
  )
  await harness.cluster.apply(JSON.stringify(thingCrd))
  await harness.cluster.kubectl([
    'wait',
    '--for=condition=Established',
    'crd/things.apply.example',
    '--timeout=60s',
  ])
})
afterAll(() => harness?.stop())

type SendResult = { readonly object: KubeObject } | { readonly error: AppError }

interface SendOptions {
  readonly manager: string
  readonly force: boolean
  readonly isDryRun: boolean
  readonly method?: 'PATCH' | 'PUT' | 'POST'
}

async function send(
  ref: ObjectRef,
  object: KubeObject,
  { manager, force, isDryRun, method = 'PATCH' }: SendOptions,
): Promise<SendResult> {
  const { group, version, resource } = ref.resource
  const request = {
    method,
    path: `/${group === '' ? 'api' : `apis/${group}`}/${version}/namespaces/${ref.namespace}/${resource}${method === 'POST' ? '' : `/${ref.name}`}`,
    query: {
      fieldManager: manager,
      ...(method === 'PATCH' ? { force } : {}),
      ...(isDryRun ? { dryRun: 'All' } : {}),
    },
    contentType: method === 'PATCH' ? 'application/apply-patch+yaml' : 'application/json',
    body: JSON.stringify(object),
    purpose: 'random apply test',
  }
  const { session } = harness.engine.contexts.get(harness.context)
  try {
    const response = await session.request(
      isDryRun ? request : { ...request, consent: createConsent(request, request.purpose) },
    )
    return { object: (await response.json()) as KubeObject }
  } catch (error) {
    if (error instanceof AppError) return { error }
    throw error
  }
}

const mergeSchemas = new Map<string, MergeSchema>()

async function loadMergeSchema({ apiVersion, kind }: KubeObject): Promise<MergeSchema> {
  const cached = mergeSchemas.get(kind)
  if (cached !== undefined) return cached
  const api = harness.engine.contexts.get(harness.context)
  const fetchMergeSchema = async (groupVersion: string, kindName: string) => {
    const { group, version } = parseApiVersion(groupVersion)
    return createMergeSchema(await api.schema(group, version, kindName))
  }
  const [schema, podSchema] = await Promise.all([
    fetchMergeSchema(apiVersion, kind),
    fetchMergeSchema('v1', 'Pod'),
  ])
  const merged: MergeSchema = {
    ...schema,
    field: name => (name === 'metadata' ? podSchema.field('metadata') : schema.field(name)),
  }
  mergeSchemas.set(kind, merged)
  return merged
}

/** Applies defaults and removes server-managed fields, for comparison. */
function normalize(object: KubeObject): unknown {
  const { group, version } = parseApiVersion(object.apiVersion)
  const copy = JSON.parse(JSON.stringify(object)) as Record<string, unknown>
  const defaulted = group.includes('.example')
    ? withThingDefaults(copy)
    : withDefaults({ group, version, kind: object.kind }, copy as never).object
  const {
    metadata,
    status: _status,
    ...rest
  } = JSON.parse(JSON.stringify(defaulted)) as KubeObject & { status?: unknown }
  const {
    managedFields: _managedFields,
    resourceVersion: _version,
    generation: _generation,
    ...stableMetadata
  } = metadata
  return omitEmpty({ ...rest, metadata: stableMetadata })
}

/** Applies the only default that the Thing CRD declares. */
function withThingDefaults(thing: Record<string, unknown>): Record<string, unknown> {
  const { spec } = thing as { readonly spec?: { readonly ports?: readonly object[] } }
  if (!Array.isArray(spec?.ports)) return thing
  return { ...thing, spec: { ...spec, ports: spec.ports.map(port => ({ protocol: 'TCP', ...port })) } }
}

const resourceVersionOf = ({ metadata }: KubeObject): string | undefined => metadata.resourceVersion

/** Returns the sorted managedFields without timestamps. */
function normalizeManagedFields({ metadata }: KubeObject): unknown {
  const entries = (metadata.managedFields ?? []).map(({ time: _time, ...entry }) => entry)
  const sortKey = ({ manager, operation, subresource }: (typeof entries)[number]): string =>
    `${operation} ${manager} ${subresource}`
  return entries.sort((a, b) => (sortKey(a) < sortKey(b) ? -1 : 1))
}

/** Removes nulls, empty maps and empty lists, which some storage backends drop. */
function omitEmpty(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(omitEmpty)
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(
    Object.entries(value)
      .map(([name, field]) => [name, omitEmpty(field)] as const)
      .filter(
        ([, field]) =>
          field !== null && !(typeof field === 'object' && Object.keys(field as object).length === 0),
      ),
  )
}

/**
 * Parses paths and managers from a conflict error. See managedfields/internal/conflict.go in apimachinery.
 */
function parseConflicts({ message }: AppError): readonly string[] {
  const conflicts: string[] = []
  let manager = ''
  for (const line of message.split('\n')) {
    manager = /conflicts? with "(.*?)"/.exec(line)?.[1] ?? manager
    const path = /(?:^- |: )(\.\S.*)$/.exec(line)?.[1]
    if (path !== undefined) conflicts.push(`${path} ${manager}`)
  }
  return conflicts.sort()
}

it('predicts the same object and conflicts as the API server', {
  timeout: 300_000 + editCount * 1000,
}, async () => {
  let matchCount = 0
  let conflictCount = 0
  let rejectedCount = 0
  const differences: unknown[] = []
  for (let index = 0; index < editCount; index += editsPerObject) {
    const random = new SeededRandom(seed + index)
    const kind = kinds[(index / editsPerObject) % kinds.length] ?? kinds[0]
    const name = `o${index}`
    const ref: ObjectRef = { resource: kind.resource, namespace, name }
    for (let writeIndex = 0; writeIndex < 3; writeIndex++)
      await send(ref, kind.generate(random, name), {
        manager: random.pick(managers),
        force: true,
        isDryRun: false,
      })
    if (random.isOneIn(2)) {
      const live = await harness.get(ref)
      const { managedFields: _managedFields, ...metadata } = live.metadata
      const changed = {
        ...kind.generate(random, name),
        metadata: { ...metadata, labels: { replaced: 'true' } },
      }
      await send(
        ref,
        kind.resource.resource === 'services'
          ? { ...live, metadata: { ...metadata, labels: { replaced: 'true' } } }
          : changed,
        { manager: 'replacer', force: false, isDryRun: false, method: 'PUT' },
      )
    }
    let live = await harness.get(ref)
    for (let editIndex = 0; editIndex < Math.min(editsPerObject, editCount - index); editIndex++) {
      const [manager, force, applied] = [
        random.pick(managers),
        random.isOneIn(3),
        kind.generate(random, name),
      ]
      let response = await send(ref, applied, { manager, force, isDryRun: true })
      // A controller may have written since the object was read.
      for (
        let latest = await harness.get(ref);
        resourceVersionOf(latest) !== resourceVersionOf(live);
        latest = await harness.get(ref)
      ) {
        live = latest
        response = await send(ref, applied, { manager, force, isDryRun: true })
      }
      const schema = await loadMergeSchema(applied)
      const predicted = predictApply({ live, applied, manager, force, schema, now: '2026-01-01T00:00:00Z' })
      const conflicts = predicted.conflicts
        .flatMap(({ path, managers: others }) => others.map(other => `${formatServerPath(path)} ${other}`))
        .sort()
      if ('error' in response) {
        const { status } = response.error.body
        if (status !== 409) rejectedCount++
        else conflictCount++
        const expected = status === 409 ? parseConflicts(response.error) : []
        if (JSON.stringify(expected) === JSON.stringify(conflicts)) matchCount++
        else
          differences.push({
            index,
            edit: editIndex,
            manager,
            force,
            status,
            message: response.error.message,
            expected,
            conflicts,
          })
      } else {
        const [predictedObject, serverObject] = [normalize(predicted.object), normalize(response.object)]
        const [predictedManagedFields, serverManagedFields] = [
          normalizeManagedFields(predicted.object),
          normalizeManagedFields(response.object),
        ]
        if (
          conflicts.length === 0 &&
          isEqual(predictedObject, serverObject) &&
          isEqual(predictedManagedFields, serverManagedFields)
        )
          matchCount++
        else
          differences.push({
            ...{ index, edit: editIndex, manager, force, conflicts },
            ...(isEqual(predictedObject, serverObject)
              ? {}
              : { changes: listChanges(compare(predictedObject, serverObject)) }),
            ...(isEqual(predictedManagedFields, serverManagedFields)
              ? {}
              : { predictedOwners: predictedManagedFields, serverManagedFields }),
          })
      }
    }
  }
  reportFigure('apply.predicted', `${matchCount}/${editCount}`, `edits from seed ${seed}`, 'all')
  console.log(`${conflictCount} conflicts, ${rejectedCount} other rejections`)
  expect(differences.slice(0, 3)).toEqual([])
  expect(matchCount).toBe(editCount)
  expect(conflictCount).toBeGreaterThan(editCount / 20)
})

function isEqual(a: unknown, b: unknown): boolean {
  return JSON.stringify(sortKeys(a)) === JSON.stringify(sortKeys(b))
}

function sortKeys(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sortKeys)
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(
    Object.entries(value)
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([name, field]) => [name, sortKeys(field)]),
  )
}
