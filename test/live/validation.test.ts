import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { type JsonObject, objectOf, textAt } from '#shared/kube/index.ts'
import { ApiServer } from '../admission/server.ts'
import { type Cluster, startCluster } from '../cluster/harness/index.ts'
import { isSoak, sampled } from '../support/soak.ts'
import { warmCli } from '../support/warmCli.ts'
import { corpusQueries, hasCorpus, sampleQueries } from './defaultsCorpus.ts'
import { reportFigure } from './figures.ts'
import { ManifestMutator } from './manifestMutator.ts'
import { type Comparison, TraceComparer } from './validationServer.ts'

const runCli = warmCli()

const seed = Number(process.env.VALIDATION_SEED ?? 1)
const mutationCount = Number(process.env.VALIDATION_COUNT ?? (isSoak ? 300 : 100))

const folder = join(import.meta.dirname, '../cases/validation')
const readCase = (name: string): string => readFileSync(join(folder, name), 'utf8')
const manifests: readonly JsonObject[] = parse(readCase('valid.yaml'))
const namespaceOf = (manifest: JsonObject): string => textAt(manifest, 'metadata', 'namespace') || 'stored'

let cluster: Cluster
let server: ApiServer
let comparer: TraceComparer

beforeAll(async () => {
  cluster = await startCluster()
  server = new ApiServer(cluster)
  await cluster.apply(readCase('setup.yaml'))
  // Valid manifests are created in `stored` by default. `empty` has none, so creates there do not conflict.
  const namespaces = ['stored', 'quotas', 'empty']
  for (const name of namespaces) {
    await server.call('POST', '/api/v1/namespaces', { body: { metadata: { name } } })
    await server.call('POST', `/api/v1/namespaces/${name}/serviceaccounts`, {
      body: { metadata: { name: 'default' } },
    })
  }
  comparer = await TraceComparer.create(server, [...namespaces, 'shop'])
  for (const manifest of manifests) {
    const { code, message, trace } = await comparer.compare(
      manifest,
      namespaceOf(manifest),
      null,
      /* dryRun */ false,
    )
    expect([code, message, trace.status]).toEqual([201, '', null])
  }
})
afterAll(() => {
  server?.close()
  return cluster?.stop()
})

/** A 409 means that the object is valid, because name conflicts are checked after validation. */
const isValid = ({ code }: Comparison): boolean => code < 300 || code === 409

describe('gatehouse trace', () => {
  const trace = async (name: string) => {
    const operation = name.startsWith('update-') ? 'patch' : 'create'
    const args = ['-f', join(folder, 'invalid', `${name}.yaml`), '--operation', operation, '-o', 'json']
    const { code, stdout } = await runCli(['trace', ...args, '--kubeconfig', cluster.kubeconfig], {
      home: cluster.dir,
    })
    return { code, output: JSON.parse(stdout) }
  }
  const container = 'spec.template.spec.containers[0]'

  it.each([
    ['template-label-value', 'spec.template.labels'],
    ['volume-missing', `${container}.volumeMounts[0].name`],
    ['port-name-long', `${container}.ports[0].name`],
    ['probe-no-handler', `${container}.livenessProbe`],
    ['deployment-restart-never', 'spec.template.spec.restartPolicy'],
    ['toleration-exists-value', 'spec.template.spec.tolerations[0].operator'],
    ['job-restart-missing', 'spec.template.spec.restartPolicy'],
    ['cron-schedule', 'spec.schedule'],
    ['cron-name-long', 'metadata.name'],
    ['service-ports-unnamed', 'spec.ports[0].name'],
    ['node-port-range', 'spec.ports[0].nodePort'],
    ['tls-secret-keys', 'data[tls.crt]'],
    ['claim-no-access-mode', 'spec.accessModes'],
    ['hpa-min-above-max', 'spec.maxReplicas'],
    ['network-policy-cidr', 'spec.ingress[0].from[0].ipBlock.cidr'],
    ['role-no-api-groups', 'rules[0].apiGroups'],
    ['update-claim-template', 'spec'],
    ['update-job-image', 'spec.template'],
    ['update-role-ref', 'roleRef'],
    [
      'definition-rule-cost',
      'spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule',
    ],
  ])('denies %s at %s, as the API server does', async (name, field) => {
    const { code, output } = await trace(name)
    expect([code, output.verdict, output.status.code]).toEqual([1, 'denied', 422])
    expect(output.status.message).toMatch(/ is invalid: /)
    expect(output.steps).toContainEqual(
      expect.objectContaining({ phase: 'schema', outcome: 'denied', field }),
    )
    const file = join(folder, 'invalid', `${name}.yaml`)
    if (name.startsWith('update-')) {
      const applied = await cluster.kubectl([
        'apply',
        '--server-side',
        '--force-conflicts',
        '--dry-run=server',
        '-f',
        file,
      ])
      expect(applied.stderr).toContain(` ${field}: `)
    } else {
      const { message } = await comparer.compare(
        parse(readFileSync(file, 'utf8')),
        'shop',
        null,
        /* dryRun */ false,
      )
      expect(output.status.message).toBe(message)
    }
  })

  it('allows an unknown field and warns that kubectl apply would reject it', async () => {
    const { code, output } = await trace('unknown-field')
    expect([code, output.verdict, output.warnings]).toEqual([0, 'allowed', ['unknown field "spec.replica"']])
    expect(output.steps).toContainEqual(
      expect.objectContaining({
        outcome: 'warned',
        reason: expect.stringContaining('kubectl apply would fail with 400'),
      }),
    )
    const applied = await cluster.kubectl([
      'apply',
      '--dry-run=server',
      '-f',
      join(folder, 'invalid/unknown-field.yaml'),
    ])
    expect(applied.stderr).toMatch(/BadRequest.*unknown field "spec.replica"/s)
  })
})

it('marks a kind without built-in validation rules as unmodeled', async () => {
  const isUnmodeled = async (manifest: JsonObject) =>
    (await comparer.compare(manifest, 'empty', null)).trace.steps.some(step => step.isUnmodeled)
  expect(await isUnmodeled({ apiVersion: 'v1', kind: 'Endpoints', metadata: { name: 'a' } })).toBe(true)
  for (const manifest of manifests) expect(await isUnmodeled(manifest)).toBe(false)
})

it('allows applying the manifest of a stored object again', async () => {
  const results = []
  for (const manifest of manifests) {
    const [code, trace] = await comparer.compareApply(manifest, namespaceOf(manifest))
    if (code === 200) results.push(trace.status)
  }
  expect(results.filter(status => status !== null)).toEqual([])
  // The API server rejects the Pod, because its list of tolerations replaces the default ones.
  expect(results.length).toBeGreaterThanOrEqual(manifests.length - 1)
})

const stringListSchema = { type: 'array', items: { type: 'string' } }
const boundedListSchema = { type: 'array', maxItems: 20, items: { type: 'string', maxLength: 60 } }
const withRule = (schema: object, rule: string, rest: object = {}) => ({
  ...schema,
  'x-kubernetes-validations': [{ rule, ...rest }],
})

it.each([
  [201, withRule(boundedListSchema, 'self.all(a, self.exists_one(b, a == b))')],
  [201, withRule(stringListSchema, "self.all(a, a.startsWith('x'))")],
  [422, withRule(stringListSchema, "self.all(a, a.contains('x'))")],
  [422, withRule({ ...stringListSchema, maxItems: 100 }, "self.all(a, a.matches('^[a-z]+$'))")],
  [422, { type: 'array', items: withRule({ type: 'string', maxLength: 100 }, "self.matches('^[a-z]+$')") }],
  [422, { type: 'object', additionalProperties: withRule({ type: 'string' }, 'self == oldSelf') }],
  [422, { ...boundedListSchema, items: withRule(boundedListSchema.items, 'self == oldSelf') }],
  [422, withRule({ type: 'integer' }, 'self > 0', { optionalOldSelf: true })],
  [422, withRule({ type: 'integer' }, 'self > 0', { message: 'a\nb' })],
  [422, withRule({ type: 'integer' }, 'self.size > 0')],
  [422, withRule({ type: 'integer' }, ' ')],
])('returns %i for a CRD with the schema %j', async (expected, spec) => {
  const crd = parse(readCase('invalid/definition-rule-cost.yaml'))
  crd.spec.versions[0].schema.openAPIV3Schema.properties.spec = spec
  const { code, message, trace } = await comparer.compare(crd, '', null)
  expect([code, trace.status?.message ?? '']).toEqual([expected, message])
})

async function tryMutation(mutator: ManifestMutator, manifest: JsonObject, isUpdate: boolean) {
  const namespace = isUpdate ? namespaceOf(manifest) : 'empty'
  const oldObject = isUpdate ? await comparer.read(manifest, namespace) : null
  const { description, object } = mutator.mutate(oldObject ?? manifest, isUpdate)
  const title = `${isUpdate ? 'update' : 'create'} ${manifest.kind} ${textAt(manifest, 'metadata', 'name')}: ${description}`
  const result = await comparer.compare(object, namespace, oldObject)
  // A controller changed the object in the meantime.
  return isUpdate && result.code === 409 ? [] : [{ title, ...result }]
}

async function expectPredictionsMatchServer(
  metricId: string,
  originals: readonly JsonObject[],
  withUpdates: boolean,
): Promise<void> {
  const mutator = new ManifestMutator(seed, originals)
  const results = []
  for (let index = 0; index < mutationCount; index++)
    results.push(...(await tryMutation(mutator, mutator.pick(originals), withUpdates && index % 3 === 2)))
  const rejected = results.filter(({ code }) => code === 422)
  const missed = rejected.filter(
    ({ causes, trace }) => !causes.some(({ field }) => field === trace.status?.causes?.[0]?.field),
  )
  const messageMismatches = rejected.filter(
    result => result.message !== result.trace.status?.message && !missed.includes(result),
  )
  const valid = results.filter(isValid)
  const falseDenials = valid.filter(({ trace }) => trace.verdict === 'denied')
  const matchPercent = (mismatches: number): number =>
    Math.floor(1000 * (1 - mismatches / rejected.length)) / 10
  for (const { title, message, trace } of [
    ...falseDenials,
    ...missed,
    ...(process.env.VALIDATION_MESSAGES ? messageMismatches : []),
  ])
    console.log(
      `${title}\n  server: ${message.slice(0, 600)}\n  trace:  ${trace.status?.message.slice(0, 600)}`,
    )
  console.log(
    `${metricId}: seed ${seed}, ${results.length} writes, ${valid.length} valid, ${rejected.length} rejected with 422, ${missed.length} missed, ${matchPercent(missed.length + messageMismatches.length)}% with the same message`,
  )
  reportFigure(`${metricId}-predicted`, matchPercent(missed.length), '%', '>=97')
  reportFigure(`${metricId}-false-denials`, falseDenials.length, 'objects', '0')
  expect(falseDenials.map(({ title }) => title)).toEqual([])
  expect(matchPercent(missed.length)).toBeGreaterThanOrEqual(97)
  expect(Math.min(rejected.length, valid.length)).toBeGreaterThan(mutationCount / 10)
}

it(
  'predicts the rejections of random single-field mutations',
  () => expectPredictionsMatchServer('validation', manifests, /* withUpdates */ true),
  900_000,
)

/** Returns the manifests that the API server accepts. */
async function expectNoFalseDenial(metricId: string, entries: readonly { readonly object: unknown }[]) {
  const accepted: JsonObject[] = []
  const falseDenials: string[] = []
  for (const manifest of sampled(entries, 5).map(({ object }) => objectOf(object))) {
    if (comparer.findResource(manifest)?.verbs.includes('list') !== true) continue
    const metadata = { ...objectOf(manifest.metadata), resourceVersion: '' }
    const result = await comparer.compare({ ...manifest, metadata }, 'empty', null)
    if (!isValid(result)) continue
    accepted.push({ ...manifest, metadata })
    if (result.trace.verdict === 'denied') falseDenials.push(result.trace.status?.message ?? '')
  }
  reportFigure(metricId, falseDenials.length, `of-${accepted.length}-valid-objects`, '0')
  expect(falseDenials).toEqual([])
  expect(accepted.length).toBeGreaterThan(isSoak ? 100 : 20)
  return accepted
}

it('does not deny any valid object in the sample cluster', async () => {
  await expectNoFalseDenial('validation-sample-denied', sampleQueries())
})

it.skipIf(!hasCorpus)(
  'does not deny valid corpus manifests, and predicts the rejections of their mutations',
  async () => {
    const accepted = await expectNoFalseDenial('validation-corpus-denied', corpusQueries())
    const kinds = new Set(manifests.map(({ kind }) => kind))
    await expectPredictionsMatchServer(
      'validation-corpus',
      accepted.filter(({ kind }) => kinds.has(kind)),
      false,
    )
  },
  900_000,
)
