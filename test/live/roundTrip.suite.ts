/**
 * Edits one value in each sampled corpus manifest (all of them in a soak run). Only that line may change, and
 * the dry run must match kubectl's for the same file.
 */
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { readManifests } from '#main/features/writes/text/folders.ts'
import type { PlanStep } from '#shared/ipc/index.ts'
import { isMapping, type KubeObject } from '#shared/kube/index.ts'
import { applyEdits } from '#shared/manifest/applyEdits.ts'
import { editsFor } from '#shared/manifest/edits.ts'
import { decodeText, encodeText } from '#shared/manifest/encoding.ts'
import { parseManifest } from '#shared/manifest/parse.ts'
import { rangeOf } from '#shared/manifest/place.ts'
import { corpusFolder, corpusObjects, refusedFile } from '../admission/corpus.ts'
import { inParallel } from '../admission/writing.ts'
import type { Cluster } from '../cluster/harness/index.ts'
import { isSoak, sampled } from '../support/soak.ts'
import { figure } from './figures.ts'
import { sharedCluster } from './sharedCluster.ts'
import { apply, startWriting, type WritingEngine } from './writesEngine.ts'

const isThere = existsSync(corpusFolder)
if (!isThere) console.warn(`skipped: no corpus of manifests at ${corpusFolder} (set GATEHOUSE_SHARED)`)

/** Selects which line is edited. */
const seed = Number(process.env.GATEHOUSE_SOAK_SEED ?? 7)

let cluster: Cluster
let app: WritingEngine
const counts = { objects: 0, refusedFiles: 0 }
let folder: string

beforeAll(async () => {
  if (!isThere) return
  cluster = sharedCluster()
  app = await startWriting(cluster.kubeconfig)
  const namespaces = new Set(
    corpusObjects().flatMap(({ object }) => (object as KubeObject).metadata?.namespace ?? []),
  )
  await app.write(
    [...namespaces]
      .map(name => `apiVersion: v1\nkind: Namespace\nmetadata: { name: ${JSON.stringify(name)} }\n`)
      .join('---\n'),
  )
  folder = mkdtempSync(join(tmpdir(), 'round-trip-'))
})
afterAll(async () => {
  if (folder !== undefined) rmSync(folder, { recursive: true, force: true })
  await app?.stop()
})

describe.skipIf(!isThere)('manifests from public projects', () => {
  it("change by exactly one line when edited, and their dry runs match kubectl's", async () => {
    const all = readdirSync(corpusFolder, { recursive: true, encoding: 'utf8' })
      .filter(file => !file.endsWith('.md') && statSync(join(corpusFolder, file)).isFile())
      .sort()
    const files = [...new Set([...sampled(all, 7), ...all.filter(file => file.endsWith(refusedFile))])]
    const outcomes = await inParallel(files, 3, file => roundTrip(file, all.indexOf(file)))
    const wrong = outcomes.filter(outcome => outcome !== '')
    figure('roundtrip.files', `${files.length - wrong.length}/${files.length}`, 'files', 'all')
    console.log(`${counts.objects} objects; ${counts.refusedFiles} files are rejected by both`)
    expect(wrong).toEqual([])
    expect(counts.refusedFiles).toBeLessThan(files.length * (isSoak ? 0.5 : 0.75))
    if (isSoak) expect(counts.objects).toBe(corpusObjects().length)
    else expect(counts.objects).toBeGreaterThan(files.length / 2)
  })
})

/** Returns an error message, or an empty string on success. */
async function roundTrip(file: string, number: number): Promise<string> {
  const { text, encoding } = decodeText(readFileSync(join(corpusFolder, file)))
  const saved = withOneLineChanged(text, number)
  const changed = linesThatDiffer(text, saved)
  if (parseManifest(text).problems.every(({ severity }) => severity !== 'error') && changed !== 1)
    return `${file}: ${changed} lines differ`
  const path = join(folder, `${number}.yaml`)
  writeFileSync(path, encodeText(saved, encoding))
  writeFileSync(`${path}.kubectl`, encodeText(withoutManagedFields(saved), encoding))
  const [{ objects, faults, count }, theirs] = await Promise.all([dryRuns(path), kubectl(`${path}.kubectl`)])
  counts.objects += count
  if (faults.length > 0) counts.refusedFiles++
  if (file.endsWith(refusedFile))
    return faults.length > 0 && theirs.failure !== '' ? '' : `${file}: not rejected by both`
  // kubectl prints no objects if any of them is rejected.
  if (
    faults.length === 0 &&
    JSON.stringify(objects.map(comparable)) !== JSON.stringify(theirs.objects.map(comparable))
  )
    return `${file}: the dry runs differ\n ours ${JSON.stringify(objects.map(comparable))}\n kubectl ${JSON.stringify(theirs.objects.map(comparable))} ${theirs.failure}`
  const isSame =
    faults.length === 0 ? theirs.failure === '' : faults.every(fault => theirs.failure.includes(fault))
  return isSame ? '' : `${file}: the errors differ\n ours ${faults.join('; ')}\n kubectl ${theirs.failure}`
}

/** Gatehouse never sends managedFields. kubectl would, and the server would reject the request. */
function withoutManagedFields(text: string): string {
  const object = parseManifest(text).documents[0]?.object
  if (object?.metadata?.managedFields === undefined) return text
  const { managedFields: _owners, ...metadata } = object.metadata
  return applyEdits(text, editsFor(text, 0, { ...object, metadata }))
}

/** Changes one single-line scalar in the first document. */
function withOneLineChanged(text: string, number: number): string {
  const [first] = parseManifest(text).documents
  if (first?.object === null || first === undefined) return text
  const places = [...leavesOf(first.object, [])].filter(({ path }) => {
    const range = rangeOf(text, 0, path)
    return range !== null && !text.slice(range.from, range.to).includes('\n')
  })
  // Prefer free-text fields. Editing others usually makes the object invalid, leaving only errors to compare.
  const free = places.filter(({ path }) => /^(?:name|description|message|image)$/.test(String(path.at(-1))))
  const among = number % 4 === 0 || free.length === 0 ? places : free
  const place = among[(number * 7919 + seed) % Math.max(1, among.length)]
  if (place === undefined) return text
  const after = structuredClone(first.object) as unknown as Record<string, unknown>
  let owner: Record<string | number, unknown> = after
  for (const step of place.path.slice(0, -1)) owner = owner[step] as Record<string | number, unknown>
  const last = place.path.at(-1) ?? ''
  owner[last] = otherThan(owner[last])
  return applyEdits(text, editsFor(text, 0, after))
}

interface Leaf {
  readonly path: readonly (string | number)[]
}

/** Fields that identify the type or are set by the server. */
const unedited = /^(?:kind|apiVersion|managedFields|\w+Timestamp)$/

function* leavesOf(value: unknown, path: readonly (string | number)[]): Generator<Leaf> {
  if (Array.isArray(value)) for (const [at, item] of value.entries()) yield* leavesOf(item, [...path, at])
  else if (isMapping(value))
    for (const [name, field] of Object.entries(value)) {
      if (!unedited.test(name)) yield* leavesOf(field, [...path, name])
    }
  else yield { path }
}

function otherThan(value: unknown): unknown {
  if (typeof value === 'boolean') return !value
  if (value === null) return 'x'
  return typeof value === 'number' ? value + 1 : `${String(value)}x`
}

function linesThatDiffer(before: string, after: string): number {
  const lines = after.split('\n')
  const old = before.split('\n')
  return lines.length === old.length ? lines.filter((line, at) => line !== old[at]).length : -1
}

/** Plans the file with Gatehouse. Each of the `errors` should also appear in kubectl's output. */
async function dryRuns(path: string) {
  const { steps, faults } = await app.engine.writes.planFiles(
    await readManifests([path], {}),
    { context: app.context, namespace: '', method: apply(), fieldValidation: 'Strict' },
    new AbortController().signal,
  )
  return {
    objects: steps.toSorted((one, other) => one.line - other.line).flatMap(({ result }) => result ?? []),
    faults: [...faults.map(() => 'error parsing'), ...steps.flatMap(faultsOf)],
    count: steps.length,
  }
}

function faultsOf({ problem, kind }: PlanStep): readonly string[] {
  if (problem === undefined) return []
  if (problem.reason === 'NoName') return ['resource name may not be empty']
  if (problem.reason === 'KindNotServed') return [`no matches for kind "${kind}"`]
  // kubectl prints the individual causes if there are any.
  return (problem.causes ?? [problem.message]).map(oneLine)
}

interface KubectlRun {
  readonly objects: readonly KubeObject[]
  readonly failure: string
}

async function kubectl(file: string): Promise<KubectlRun> {
  const flags = ['--server-side', '--dry-run=server', '--field-manager=gatehouse', '-o', 'json']
  const { code, stdout, stderr } = await cluster.kubectl(['apply', ...flags, '-f', file])
  const failure = code === 0 ? '' : oneLine(stderr)
  if (stdout.trim() === '') return { objects: [], failure }
  const printed = JSON.parse(stdout) as KubeObject & { readonly items?: readonly KubeObject[] }
  return { objects: printed.kind === 'List' ? (printed.items ?? []) : [printed], failure }
}

const oneLine = (text: string): string => text.replace(/\s+/g, ' ').trim()

/** Removes managedFields and the fields that differ between dry runs. */
function comparable(object: KubeObject): unknown {
  const { uid: _uid, creationTimestamp: _at, managedFields: _fields, ...metadata } = object.metadata
  return sorted({ ...object, metadata })
}

function sorted(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sorted)
  if (!isMapping(value)) return value
  return Object.fromEntries(
    Object.keys(value)
      .sort()
      .map(name => [name, sorted(value[name])]),
  )
}
