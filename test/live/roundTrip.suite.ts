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
import { computeEdits } from '#shared/manifest/edits.ts'
import { decodeText, encodeText } from '#shared/manifest/encoding.ts'
import { parseManifest } from '#shared/manifest/parse.ts'
import { findPathRange } from '#shared/manifest/pathRange.ts'
import { corpusFolder, knownInvalidFile, readCorpusObjects } from '../admission/corpus.ts'
import { inParallel } from '../admission/objectWriter.ts'
import type { Cluster } from '../cluster/harness/index.ts'
import { isSoak, sampled } from '../support/soak.ts'
import { reportFigure } from './figures.ts'
import { sharedCluster } from './sharedCluster.ts'
import { serverSideApply, startWriteHarness, type WriteHarness } from './writesEngine.ts'

const hasCorpus = existsSync(corpusFolder)
if (!hasCorpus) console.warn(`skipped: no corpus of manifests at ${corpusFolder} (set GATEHOUSE_SHARED)`)

/** Selects which line is edited. */
const seed = Number(process.env.GATEHOUSE_SOAK_SEED ?? 7)

let cluster: Cluster
let app: WriteHarness
const counts = { objects: 0, rejectedFiles: 0 }
let folder: string

beforeAll(async () => {
  if (!hasCorpus) return
  cluster = sharedCluster()
  app = await startWriteHarness(cluster.kubeconfig)
  const namespaces = new Set(
    readCorpusObjects().flatMap(({ object }) => (object as KubeObject).metadata?.namespace ?? []),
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

describe.skipIf(!hasCorpus)('manifests from public projects', () => {
  it("editing one value changes exactly one line, and the dry run matches kubectl's", async () => {
    const allFiles = readdirSync(corpusFolder, { recursive: true, encoding: 'utf8' })
      .filter(file => !file.endsWith('.md') && statSync(join(corpusFolder, file)).isFile())
      .sort()
    const files = [
      ...new Set([...sampled(allFiles, 7), ...allFiles.filter(file => file.endsWith(knownInvalidFile))]),
    ]
    const outcomes = await inParallel(files, 3, file => roundTrip(file, allFiles.indexOf(file)))
    const failures = outcomes.filter(outcome => outcome !== '')
    reportFigure('roundtrip.files', `${files.length - failures.length}/${files.length}`, 'files', 'all')
    console.log(`${counts.objects} objects; ${counts.rejectedFiles} files are rejected by both`)
    expect(failures).toEqual([])
    expect(counts.rejectedFiles).toBeLessThan(files.length * (isSoak ? 0.5 : 0.75))
    if (isSoak) expect(counts.objects).toBe(readCorpusObjects().length)
    else expect(counts.objects).toBeGreaterThan(files.length / 2)
  })
})

/** Returns an error message, or an empty string on success. */
async function roundTrip(file: string, fileIndex: number): Promise<string> {
  const { text, encoding } = decodeText(readFileSync(join(corpusFolder, file)))
  const editedText = withOneLineChanged(text, fileIndex)
  const changedLineCount = countChangedLines(text, editedText)
  if (parseManifest(text).problems.every(({ severity }) => severity !== 'error') && changedLineCount !== 1)
    return `${file}: ${changedLineCount} lines differ`
  const path = join(folder, `${fileIndex}.yaml`)
  writeFileSync(path, encodeText(editedText, encoding))
  writeFileSync(`${path}.kubectl`, encodeText(withoutManagedFields(editedText), encoding))
  const [{ objects, errors, count }, expected] = await Promise.all([
    dryRunFile(path),
    kubectlDryRun(`${path}.kubectl`),
  ])
  counts.objects += count
  if (errors.length > 0) counts.rejectedFiles++
  if (file.endsWith(knownInvalidFile))
    return errors.length > 0 && expected.errorOutput !== '' ? '' : `${file}: not rejected by both`
  // kubectl prints no objects if any of them is rejected.
  if (
    errors.length === 0 &&
    JSON.stringify(objects.map(normalize)) !== JSON.stringify(expected.objects.map(normalize))
  )
    return `${file}: the dry runs differ\n ours ${JSON.stringify(objects.map(normalize))}\n kubectl ${JSON.stringify(expected.objects.map(normalize))} ${expected.errorOutput}`
  const isSame =
    errors.length === 0
      ? expected.errorOutput === ''
      : errors.every(error => expected.errorOutput.includes(error))
  return isSame
    ? ''
    : `${file}: the errors differ\n ours ${errors.join('; ')}\n kubectl ${expected.errorOutput}`
}

/** Gatehouse never sends managedFields. kubectl would, and the server would reject the request. */
function withoutManagedFields(text: string): string {
  const object = parseManifest(text).documents[0]?.object
  if (object?.metadata?.managedFields === undefined) return text
  const { managedFields: _managedFields, ...metadata } = object.metadata
  return applyEdits(text, computeEdits(text, 0, { ...object, metadata }))
}

/** Changes one single-line scalar in the first document. */
function withOneLineChanged(text: string, fileIndex: number): string {
  const [first] = parseManifest(text).documents
  if (first?.object === null || first === undefined) return text
  const leaves = [...walkLeaves(first.object, [])].filter(({ path }) => {
    const range = findPathRange(text, 0, path)
    return range !== null && !text.slice(range.from, range.to).includes('\n')
  })
  // Prefer free-text fields. Editing others usually makes the object invalid, leaving only errors to compare.
  const freeText = leaves.filter(({ path }) =>
    /^(?:name|description|message|image)$/.test(String(path.at(-1))),
  )
  // Every fourth file may have any field edited.
  const candidates = fileIndex % 4 === 0 || freeText.length === 0 ? leaves : freeText
  // Multiplying by a prime varies the chosen field from file to file.
  const leaf = candidates[(fileIndex * 7919 + seed) % Math.max(1, candidates.length)]
  if (leaf === undefined) return text
  const edited = structuredClone(first.object) as unknown as Record<string, unknown>
  let parent: Record<string | number, unknown> = edited
  for (const segment of leaf.path.slice(0, -1)) parent = parent[segment] as Record<string | number, unknown>
  const lastKey = leaf.path.at(-1) ?? ''
  parent[lastKey] = alterValue(parent[lastKey])
  return applyEdits(text, computeEdits(text, 0, edited))
}

interface Leaf {
  readonly path: readonly (string | number)[]
}

/** Fields that identify the type or are set by the server. */
const skippedFields = /^(?:kind|apiVersion|managedFields|\w+Timestamp)$/

function* walkLeaves(value: unknown, path: readonly (string | number)[]): Generator<Leaf> {
  if (Array.isArray(value))
    for (const [index, item] of value.entries()) yield* walkLeaves(item, [...path, index])
  else if (isMapping(value))
    for (const [name, field] of Object.entries(value)) {
      if (!skippedFields.test(name)) yield* walkLeaves(field, [...path, name])
    }
  else yield { path }
}

function alterValue(value: unknown): unknown {
  if (typeof value === 'boolean') return !value
  if (value === null) return 'x'
  return typeof value === 'number' ? value + 1 : `${String(value)}x`
}

/** Returns -1 if lines were added or removed. */
function countChangedLines(before: string, after: string): number {
  const lines = after.split('\n')
  const oldLines = before.split('\n')
  return lines.length === oldLines.length
    ? lines.filter((line, index) => line !== oldLines[index]).length
    : -1
}

/** Plans the file with Gatehouse. Each of the `errors` should also appear in kubectl's output. */
async function dryRunFile(path: string) {
  const { steps, errors } = await app.engine.writes.planFiles(
    await readManifests([path], {}),
    { context: app.context, namespace: '', method: serverSideApply(), fieldValidation: 'Strict' },
    new AbortController().signal,
  )
  return {
    objects: steps.toSorted((a, b) => a.line - b.line).flatMap(({ result }) => result ?? []),
    errors: [...errors.map(() => 'error parsing'), ...steps.flatMap(getStepErrors)],
    count: steps.length,
  }
}

function getStepErrors({ problem, kind }: PlanStep): readonly string[] {
  if (problem === undefined) return []
  if (problem.reason === 'NoName') return ['resource name may not be empty']
  if (problem.reason === 'KindNotServed') return [`no matches for kind "${kind}"`]
  // kubectl prints the individual causes if there are any.
  return (problem.causes ?? [problem.message]).map(oneLine)
}

interface KubectlRun {
  readonly objects: readonly KubeObject[]
  readonly errorOutput: string
}

async function kubectlDryRun(file: string): Promise<KubectlRun> {
  const flags = ['--server-side', '--dry-run=server', '--field-manager=gatehouse', '-o', 'json']
  const { code, stdout, stderr } = await cluster.kubectl(['apply', ...flags, '-f', file])
  const errorOutput = code === 0 ? '' : oneLine(stderr)
  if (stdout.trim() === '') return { objects: [], errorOutput }
  const output = JSON.parse(stdout) as KubeObject & { readonly items?: readonly KubeObject[] }
  return { objects: output.kind === 'List' ? (output.items ?? []) : [output], errorOutput }
}

const oneLine = (text: string): string => text.replace(/\s+/g, ' ').trim()

/** Removes managedFields and the fields that differ between dry runs. */
function normalize(object: KubeObject): unknown {
  const {
    uid: _uid,
    creationTimestamp: _creationTimestamp,
    managedFields: _managedFields,
    ...metadata
  } = object.metadata
  return sortKeys({ ...object, metadata })
}

function sortKeys(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sortKeys)
  if (!isMapping(value)) return value
  return Object.fromEntries(
    Object.keys(value)
      .sort()
      .map(name => [name, sortKeys(value[name])]),
  )
}
