/** Compares patching, merging and custom resource validation with the upstream Go libraries. */

import { spawnSync } from 'node:child_process'
import { describe, expect, it } from 'vitest'
import { mergeApplyConfiguration } from '#shared/apiserver/patch/apply.ts'
import { applyJsonPatch } from '#shared/apiserver/patch/jsonPatch.ts'
import { readCustomKind } from '#shared/apiserver/schema/crd.ts'
import { isEqual } from '#shared/kube/index.ts'
import { generateValue, mutateValue, randomCrdSchema } from './customRandom.ts'
import { reportFigure } from './figures.ts'
import {
  mergeRoot,
  mergeSchemas,
  randomObject,
  randomPatch,
  randomThing,
  SeededRandom,
  type Value,
} from './patchRandom.ts'
import { oraclePath, requireOracle } from './prerequisites.ts'

/** The oracle runs the upstream code. Built by `node test/cluster/build.mjs patch`. */
const oracleBinary = oraclePath('patch')

interface Result {
  readonly document?: Value
  readonly error?: string
  /** Paths of the unknown fields that were pruned. */
  readonly unknown?: readonly string[]
  readonly errors?: readonly string[]
  /** Errors from CEL validation rules. */
  readonly rules?: readonly string[]
  readonly warnings?: readonly string[]
}

interface Query {
  /** JSON Patch, an ApplyConfiguration merge, or custom resource validation. */
  readonly kind: 'json' | 'apply' | 'custom'
  readonly document: Value
  readonly patch?: Value
  /** The OpenAPI schemas of an `apply` query. */
  readonly schemas?: Value
  /** The CRD schema of a `custom` query. */
  readonly schema?: Value
  readonly old?: Value
}

function queryOracle(queries: readonly Query[]): readonly Result[] {
  const { status, stdout, stderr } = spawnSync(oracleBinary, [], {
    input: queries.map(query => JSON.stringify(query)).join('\n'),
    encoding: 'utf8',
    maxBuffer: 256 * 1024 * 1024,
  })
  if (status !== 0) throw new Error(`the oracle failed: ${stderr}`)
  return stdout
    .trimEnd()
    .split('\n')
    .map(line => JSON.parse(line) as Result)
}

type QueryGenerator = (random: SeededRandom) => Query

const generators: Readonly<Record<Query['kind'], QueryGenerator>> = {
  json: random => ({ kind: 'json', document: randomObject(random, 3), patch: randomPatch(random) }),
  apply: random => ({
    kind: 'apply',
    document: randomThing(random, { invalidOneIn: 40, duplicates: true }),
    patch: randomThing(random, { invalidOneIn: 8, duplicates: random.isOneIn(10) }),
    schemas: mergeSchemas,
  }),
  custom: random => {
    const schema = randomCrdSchema(random)
    const invalidOneIn = random.pick([0, 12, 25])
    const typeMeta = { apiVersion: 'test/v1', kind: 'Thing' }
    const generated = generateValue(random, schema, 0) as { [name: string]: Value } | null
    const old = { ...generated, ...typeMeta, metadata: { name: 'a' } }
    const document = {
      ...(mutateValue(random, schema, old, invalidOneIn) as object),
      ...typeMeta,
      metadata: { name: 'a' },
    }
    return { kind: 'custom', schema, document, ...(random.isOneIn(2) ? { old } : {}) }
  },
}

/** Evaluates a query with Gatehouse's implementation. */
function evaluateLocally(query: Query): Result {
  switch (query.kind) {
    case 'json': {
      const result = applyJsonPatch(query.document, query.patch as readonly unknown[])
      if (result.type === 'patched') return { document: result.document as Value }
      return { error: result.type === 'undecodable' ? `undecodable: ${result.message}` : result.message }
    }
    case 'apply': {
      const schema = { root: mergeRoot, schemas: mergeSchemas }
      const result = mergeApplyConfiguration(query.document as never, query.patch as never, schema)
      return result.type === 'merged' ? { document: result.document as never } : { error: result.message }
    }
    case 'custom':
      return evaluateCustomResource(query)
  }
}

function evaluateCustomResource({ schema, document, old }: Query): Result {
  const crd = {
    spec: {
      group: 'test',
      scope: 'Cluster',
      names: { kind: 'Thing' },
      versions: [{ name: 'v1', schema: { openAPIV3Schema: schema } }],
    },
  }
  const customKind = readCustomKind(crd, 'v1')
  if (customKind === null) throw new Error('could not read the CRD')
  const pruned = customKind.pruneAndDefault(document as never)
  const oldObject = (old ?? null) as never
  const validation = customKind.validate(pruned.object, oldObject)
  const rules = customKind.validateRules(pruned.object, oldObject)
  const isMetadata = ({ field }: { readonly field: string }): boolean => field.startsWith('metadata')
  return {
    document: pruned.object as Value,
    unknown: pruned.problems.filter(({ stage }) => stage === 'strict').map(({ field }) => field),
    errors: validation.errors.filter(problem => !isMetadata(problem)).map(({ message }) => message),
    rules: rules.errors.map(({ message }) => message),
    warnings: rules.warnings,
  }
}

/**
 * Removes the nondeterministic parts of a message: type name suffixes, path order and which field fails
 * first. Also drops Go's time parsing details, which come from rules that the server would skip.
 */
const normalizeMessage = (text: string): string =>
  text
    .replace(/selfType\d+/g, 'selfType')
    .replace(/\.[^.:]*(?=: field not declared)/, '')
    .replace(/: parsing time ".*?" as ".*?": .*?(?= evaluating rule)/g, '')
    .replace(/(?<=structs: ).*/, paths => paths.split(', ').sort().join(', '))
    .replace(/(?<=errors:\n)[\s\S]*/, lines => lines.split('\n').sort().join('\n'))

const sortMessages = (texts: readonly string[] | undefined): readonly string[] =>
  (texts ?? []).map(normalizeMessage).sort()

/** Ignores the order of errors, because Go map iteration is random. */
function diffResults(expected: Result, actual: Result): readonly string[] {
  const mismatches: string[] = []
  if (normalizeMessage(expected.error ?? '') !== normalizeMessage(actual.error ?? ''))
    mismatches.push(`error: expected ${expected.error}, found ${actual.error}`)
  if (!isEqual(expected.document ?? null, actual.document ?? null))
    mismatches.push(
      `document: expected ${JSON.stringify(expected.document)}, found ${JSON.stringify(actual.document)}`,
    )
  for (const part of ['unknown', 'errors', 'rules', 'warnings'] as const)
    if (JSON.stringify(sortMessages(expected[part])) !== JSON.stringify(sortMessages(actual[part])))
      mismatches.push(
        `${part}: expected ${JSON.stringify(sortMessages(expected[part]))}\n  found ${JSON.stringify(sortMessages(actual[part]))}`,
      )
  return mismatches
}

/** False if the upstream libraries panicked or rejected the schema. */
const isComparable = ({ error = '' }: Result): boolean =>
  !error.startsWith('panic: ') && !error.startsWith('structural: ')

describe('patches and schemas compared with upstream', () => {
  requireOracle('patch')
  let total = 0
  let matched = 0

  it.each(['json', 'apply', 'custom'] as const)('matches upstream for "%s" queries', kind => {
    const random = new SeededRandom(20260101)
    const queries = Array.from({ length: 1500 }, () => generators[kind](random))
    const expected = queryOracle(queries)
    const failures = queries.flatMap((query, index) => {
      const oracleResult = expected[index] ?? {}
      if (!isComparable(oracleResult)) return []
      total += 1
      const diffs = diffResults(oracleResult, evaluateLocally(query))
      if (diffs.length === 0) matched += 1
      return diffs.length === 0
        ? []
        : [`${JSON.stringify({ ...query, schemas: undefined })}\n  ${diffs.join('\n  ')}`]
    })
    expect(failures.slice(0, 12)).toEqual([])
    expect(failures.length).toBe(0)
  })

  it('makes at least 4,000 comparisons', () => {
    reportFigure('admission.patch.oracle', `${matched}/${total}`, 'comparisons', 'all')
    expect(total).toBeGreaterThanOrEqual(4000)
  })
})
