import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { convertBuiltIn } from '#shared/apiserver/defaults/convert.ts'
import { withDefaults } from '#shared/apiserver/defaults/decode.ts'
import { listBuiltInKinds } from '#shared/apiserver/defaults/table.ts'
import type { JsonObject } from '#shared/kube/index.ts'
import { reportBudget } from '../support/budget.ts'
import { isSoak } from '../support/soak.ts'
import { corpusQueries, hasCorpus, sampleQueries } from './defaultsCorpus.ts'
import {
  type DefaultsQuery,
  findDifferences,
  runDefaultsOracle,
  toGroupVersionKind,
} from './defaultsOracle.ts'
import { ObjectGenerator } from './defaultsRandom.ts'
import { reportFigure } from './figures.ts'
import { runOracle } from './oracleCache.ts'
import { oraclePath, requireOracle } from './prerequisites.ts'

/** The oracle: a program that uses the upstream Go types. Built by `node test/cluster/build.mjs defaults`. */
const oracleBinary = oraclePath('defaults')
const generatedFile = join(import.meta.dirname, '../../shared/apiserver/defaults/builtIn.gen.json')

const timeoutMs = 300_000
const seed = Number(process.env.DEFAULTS_SEED ?? 20_260_101)
const objectCount = Number(process.env.DEFAULTS_COUNT ?? (isSoak ? 4000 : 1000))

const randomQueries = (size: number, invalidRate = 0): readonly DefaultsQuery[] => {
  const generator = new ObjectGenerator(seed, invalidRate)
  return Array.from({ length: size }, (_, index) => generator.object(index))
}

/** Removes `timeAdded`, which the server sets to the current time. */
function withoutTimeAdded(value: unknown): unknown {
  return JSON.parse(JSON.stringify(value), (key, fieldValue) =>
    key === 'timeAdded' ? undefined : fieldValue,
  )
}

/** Returns the differences from the oracle for each object. */
function compareWithOracle(queries: readonly DefaultsQuery[]): readonly (readonly string[])[] {
  const results = runDefaultsOracle(oracleBinary, queries)
  return queries.map((query, index) => {
    const { object, problem } = withDefaults(toGroupVersionKind(query), query.object as JsonObject)
    const result = results[index]
    if (result?.object === undefined) {
      return problem === undefined ? [`accepted, but the server rejects it: ${result?.error}`] : []
    }
    if (problem !== undefined) return [`rejected: ${problem}`]
    return findDifferences(withoutTimeAdded(object), withoutTimeAdded(result.object))
  })
}

const formatMismatches = (queries: readonly DefaultsQuery[], diffs: readonly (readonly string[])[]) =>
  queries.flatMap(({ apiVersion, kind }, index) =>
    diffs[index]?.length ? [`${apiVersion} ${kind} (${index})\n${diffs[index].join('\n')}`] : [],
  )

const groupOf = (apiVersion: string) => (apiVersion.includes('/') ? apiVersion.split('/')[0] : '')

/** Generates autoscaling/v1 HPAs that carry v2-only fields in annotations. */
function v1Autoscalers(): readonly DefaultsQuery[] {
  const v1Kind = { group: 'autoscaling', version: 'v1', kind: 'HorizontalPodAutoscaler' }
  return randomQueries(objectCount).flatMap(({ apiVersion, kind, object }) => {
    const input = { ...(object as JsonObject), apiVersion, kind }
    const converted =
      apiVersion === 'autoscaling/v2' && kind === v1Kind.kind ? convertBuiltIn(input, v1Kind) : null
    return converted === null ? [] : [{ apiVersion: 'autoscaling/v1', kind, object: converted }]
  })
}

/** Pairs each object with every other version of its kind. Skips objects that change when defaulted twice. */
function toConversionQueries(queries: readonly DefaultsQuery[]): readonly Required<DefaultsQuery>[] {
  return queries.flatMap(query => {
    const kind = toGroupVersionKind(query)
    const { object } = withDefaults(kind, query.object as JsonObject)
    if (findDifferences(withDefaults(kind, object).object, object).length > 0) return []
    return listBuiltInKinds()
      .filter(
        to =>
          to.kind === query.kind &&
          to.apiVersion !== query.apiVersion &&
          (groupOf(to.apiVersion) === groupOf(query.apiVersion) || to.kind === 'Event'),
      )
      .map(to => ({ ...query, object, to }))
  })
}

describe('defaulting performance', () => {
  it('measures the time to apply defaults to a Deployment', () => {
    const container = {
      name: 'web',
      image: 'shop/web:1',
      ports: [{ containerPort: 80 }],
      env: [{ name: 'POD', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } }],
      resources: { requests: { cpu: '1000m', memory: '1Gi' }, limits: { memory: '2Gi' } },
      readinessProbe: { httpGet: { port: 80 } },
    }
    const template = {
      metadata: { labels: { app: 'web' } },
      spec: { containers: [container, { ...container, name: 'sidecar' }], volumes: [{ name: 'tmp' }] },
    }
    const spec = { selector: { matchLabels: { app: 'web' } }, template }
    const deployment = { metadata: { name: 'web' }, spec }
    const kind = { group: 'apps', version: 'v1', kind: 'Deployment' }
    expect(JSON.stringify(withDefaults(kind, deployment))).toContain('"replicas":1')
    let bestUs = Number.POSITIVE_INFINITY
    for (let round = 0; round < 20; round++) {
      const startedAt = performance.now()
      for (let run = 0; run < 200; run++) withDefaults(kind, deployment)
      bestUs = Math.min(bestUs, ((performance.now() - startedAt) / 200) * 1000)
    }
    reportBudget('defaults.deployment', bestUs, 'us', 200)
  })
})

describe('built-in types compared with upstream', () => {
  requireOracle('defaults')
  let totalCount = 0
  let totalMatches = 0
  const addToTotals = (diffs: readonly (readonly string[])[]) => {
    totalCount += diffs.length
    totalMatches += diffs.filter(({ length }) => length === 0).length
  }

  it.for([
    ['the corpus', corpusQueries],
    ['the sample cluster', sampleQueries],
    ['random objects', () => randomQueries(objectCount)],
    ['autoscalers with annotations', v1Autoscalers],
  ] as const)('decodes %s identically', { timeout: timeoutMs }, ([, getQueries], { skip }) => {
    skip(getQueries === corpusQueries && !hasCorpus, 'No corpus: set GATEHOUSE_SHARED.')
    const queries = getQueries()
    expect(queries.length).toBeGreaterThan(0)
    const diffs = compareWithOracle(queries)
    addToTotals(diffs)
    expect(formatMismatches(queries, diffs).slice(0, 20)).toEqual([])
  })

  it('rejects the same undecodable objects', { timeout: timeoutMs }, () => {
    const queries = randomQueries(objectCount / 2, 0.01)
    const diffs = compareWithOracle(queries)
    reportFigure(
      'admission.defaults.refused',
      `${diffs.filter(({ length }) => length === 0).length}/${diffs.length}`,
      `objects of seed ${seed}`,
      'all',
    )
    expect(formatMismatches(queries, diffs).slice(0, 20)).toEqual([])
  })

  it('converts objects to other versions identically', { timeout: timeoutMs }, () => {
    const pairs = toConversionQueries([...randomQueries(objectCount), ...v1Autoscalers()]).flatMap(query => {
      const converted = convertBuiltIn(query.object as JsonObject, toGroupVersionKind(query.to))
      return converted === null ? [] : [{ query, converted }]
    })
    const results = runDefaultsOracle(
      oracleBinary,
      pairs.map(({ query }) => query),
    )
    const diffs = pairs.map(({ converted }, index) =>
      findDifferences(withoutTimeAdded(converted), withoutTimeAdded(results[index]?.object)),
    )
    const matchCount = diffs.filter(({ length }) => length === 0).length
    reportFigure('admission.defaults.converted', `${matchCount}/${diffs.length}`, 'objects', 'all')
    const labeled = pairs.map(({ query }) => ({
      ...query,
      kind: `${query.kind} to ${query.to.apiVersion}`,
    }))
    expect(formatMismatches(labeled, diffs).slice(0, 20)).toEqual([])
    expect(diffs.length).toBeGreaterThan(objectCount / 4)
  })

  it('has an up-to-date builtIn.gen.json', {
    timeout: timeoutMs,
  }, () => {
    const stdout = runOracle(oracleBinary, '', ['types'])
    // To regenerate: node test/cluster/build.mjs defaults && test/cluster/bin/defaults types > FILE
    expect(stdout === readFileSync(generatedFile, 'utf8')).toBe(true)
  })

  it('reports that all objects in the decoding tests above matched', () => {
    reportFigure('admission.defaults.oracle', `${totalMatches}/${totalCount}`, 'objects', 'all')
    expect(totalCount).toBeGreaterThan(1000)
    expect(totalMatches).toBe(totalCount)
  })
})
