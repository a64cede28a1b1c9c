/** Compares CRD validation with the API server's dry runs. */
import { execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { parse, parseAllDocuments } from 'yaml'
import { validateCrd } from '#shared/apiserver/crd/problems.ts'
import { at, type JsonObject, listAt, objectOf, textAt } from '#shared/kube/index.ts'
import { ApiServer } from '../admission/server.ts'
import { sharedFolder } from '../support/sharedFolder.ts'
import { isSoak, sampled } from '../support/soak.ts'
import { warmCli } from '../support/warmCli.ts'
import { CrdMutator, rulesByType } from './crdMistakes.ts'
import { reportFigure } from './figures.ts'
import { replaceAt } from './manifestMutator.ts'
import { sharedCluster } from './sharedCluster.ts'

const runCli = warmCli()
const seed = Number(process.env.VALIDATION_SEED ?? 1)
const crdsPath = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions'
const casesFolder = join(import.meta.dirname, '../cases')
const fixtures: readonly JsonObject[] = parse(readFileSync(join(casesFolder, 'validation/crds.yaml'), 'utf8'))
const pathOf = (crd: JsonObject): string => `${crdsPath}/${textAt(crd, 'metadata', 'name')}`
const created = new Set<string>()

let server: ApiServer
beforeAll(() => {
  server = new ApiServer(sharedCluster())
})
afterAll(async () => {
  for (const path of created) await server.call('DELETE', path)
  server.close()
})

/** Returns the stored CRD after the API server has finished updating its status. */
async function install(crd: JsonObject): Promise<JsonObject> {
  await sharedCluster().apply(JSON.stringify(crd))
  created.add(pathOf(crd))
  const read = async () => objectOf(await server.read(pathOf(crd)))
  const countConditions = async () =>
    listAt(await read(), 'status', 'conditions').filter(item => at(item, 'status') === 'True').length
  await expect.poll(countConditions, { timeout: 60_000 }).toBe(pathOf(crd).endsWith('.k8s.io') ? 3 : 2)
  return read()
}

interface Comparison {
  readonly title: string
  readonly hasResponse: boolean
  readonly isValid: boolean
  readonly actual: readonly string[]
  readonly predicted: readonly string[]
}

/** The order of errors depends on Go's map order, and CEL type names contain a timestamp. */
const normalize = (messages: readonly string[]): readonly string[] =>
  [...new Set(messages.map(message => message.replace(/selfType\d+/g, 'selfType')))].sort()

async function compare(title: string, crd: JsonObject, old: JsonObject | null): Promise<Comparison> {
  const { code, body } = await server
    .call(old ? 'PUT' : 'POST', old ? pathOf(old) : crdsPath, {
      body: crd,
      query: { dryRun: 'All' },
    })
    // The request handler panics if a CRD has selectable fields and an unsupported schema.
    .catch(error => (error.code === 'ECONNRESET' ? { code: 0, body: null } : Promise.reject(error)))
  const causes = listAt(body, 'details', 'causes').map(
    cause => `${at(cause, 'field')}: ${at(cause, 'message')}`,
  )
  return {
    title: `${old ? 'update' : 'create'} ${textAt(crd, 'metadata', 'name')}: ${title}`,
    hasResponse: code !== 0,
    // Name conflicts are checked after validation.
    isValid: code < 300 || at(body, 'reason') === 'AlreadyExists',
    actual: normalize(
      code === 422 ? causes : [textAt(body, 'message').replace(/^.*?handled as a \w+: /, '')],
    ),
    predicted: normalize(validateCrd(crd, 36, old).map(({ message }) => message)),
  }
}

const isFalseDenial = ({ isValid, predicted }: Comparison): boolean => isValid && predicted.length > 0

/** Mutates CRDs until the API server has rejected `count` of them. A CRD with a UID is sent as an update. */
async function expectPredictedMistakes(
  id: string,
  crds: readonly JsonObject[],
  count: number,
): Promise<void> {
  const mutator = new CrdMutator(seed, crds)
  const tryMutation = (): Promise<Comparison> => {
    const crd = mutator.pick(crds)
    const old = at(crd, 'metadata', 'uid') ? crd : null
    const { description, object } = mutator.mutate(crd, old !== null)
    return compare(description, object, old)
  }
  const valid: Comparison[] = []
  const rejected: Comparison[] = []
  while (rejected.length < count)
    for (const result of await Promise.all(
      Array.from({ length: Math.min(8, count - rejected.length) }, tryMutation),
    ))
      if (result.hasResponse) (result.isValid ? valid : rejected).push(result)
  const missed = rejected.filter(({ predicted }) => predicted.length === 0)
  const different = rejected.filter(({ actual, predicted }) => actual.join() !== predicted.join())
  for (const { title, actual, predicted } of process.env.VALIDATION_MESSAGES ? different : missed) {
    const serverOnly = actual.filter(message => !predicted.includes(message))
    console.log(
      JSON.stringify({
        title,
        isMissed: predicted.length === 0,
        serverOnly,
        predictedOnly: predicted.filter(message => !actual.includes(message)),
      }),
    )
  }
  const percentWithout = ({ length }: readonly Comparison[]): number => (100 * (count - length)) / count
  reportFigure(`${id}-predicted`, percentWithout(missed), `%-of-${count}`, '>=97')
  reportFigure(`${id}-same-messages`, percentWithout(different), '%', '>=85')
  reportFigure(`${id}-false-denials`, valid.filter(isFalseDenial).length, `of-${valid.length}-valid`, '0')
  expect(valid.filter(isFalseDenial)).toEqual([])
  expect(valid.length).toBeGreaterThan(count / 10)
  expect(percentWithout(missed)).toBeGreaterThanOrEqual(97)
  expect(percentWithout(different)).toBeGreaterThanOrEqual(85)
}

it('predicts the rejections of random mistakes in CRDs', { timeout: 900_000 }, async () => {
  const stored = await Promise.all(fixtures.map(install))
  await expectPredictedMistakes('crd-mistakes', [...fixtures, ...stored], isSoak ? 5000 : 1000)
})

const archives = ['crd-upgrades', 'platform'].map(name => join(sharedFolder, `data/${name}.tar.gz`))
const corpus = join(sharedFolder, 'corpus')

function readRealCrds(): readonly JsonObject[] {
  const unpacked = join(sharedCluster().dir, 'real-crds')
  mkdirSync(unpacked, { recursive: true })
  for (const archive of archives) execFileSync('tar', ['-xzf', archive, '-C', unpacked])
  const texts = [corpus, unpacked]
    .flatMap(root =>
      readdirSync(root, { recursive: true, encoding: 'utf8' })
        .sort()
        .map(name => join(root, name)),
    )
    .filter(file => /\.ya?ml$/.test(file))
    .map(file => readFileSync(file, 'utf8'))
    .filter(text => /^kind: "?CustomResourceDefinition/m.test(text) && (isSoak || text.length < 100_000))
  return sampled(texts, 8)
    .flatMap(text => [...parseAllDocuments(text, { uniqueKeys: false })])
    .filter(document => document.errors.length === 0)
    .map(document => objectOf(document.toJS()))
    .filter(({ apiVersion }) => apiVersion === 'apiextensions.k8s.io/v1')
}

it.skipIf(![corpus, ...archives].every(existsSync))(
  'accepts the CRDs of other projects',
  { timeout: 900_000 },
  async () => {
    const accepted: JsonObject[] = []
    const results: Comparison[] = []
    for (const crd of readRealCrds()) {
      const result = await compare('unchanged', crd, null)
      results.push(result)
      if (result.isValid) accepted.push(crd)
    }
    reportFigure('crd-real-denied', results.filter(isFalseDenial).length, `of-${accepted.length}-valid`, '0')
    expect(results.filter(isFalseDenial)).toEqual([])
    expect(accepted.length).toBeGreaterThan(10)
    if (isSoak)
      await expectPredictedMistakes(
        'crd-real-mistakes',
        accepted.filter(crd => JSON.stringify(crd).length < 40_000),
        1000,
      )
  },
)

const createGadgets = (
  storageByVersion: Readonly<Record<string, boolean>>,
  scope = 'Namespaced',
): JsonObject => ({
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'gadgets.mistakes.test' },
  spec: {
    group: 'mistakes.test',
    scope,
    names: { kind: 'Gadget', plural: 'gadgets' },
    versions: Object.entries(storageByVersion).map(([name, storage]) => ({
      name,
      served: true,
      storage,
      schema: { openAPIV3Schema: { type: 'object' } },
    })),
  },
})

const text = { type: 'string', maxLength: 30 }
const boundedSchemas: readonly JsonObject[] = [
  text,
  { type: 'array', maxItems: 9, items: text },
  { type: 'array', maxItems: 9, items: { type: 'object', properties: { name: text } } },
  { type: 'object', maxProperties: 9, additionalProperties: text },
]

it('estimates the cost of CEL rules as the API server does', async () => {
  const crd = createGadgets({ v1: true })
  for (const schema of boundedSchemas)
    for (const rule of rulesByType[String(schema.type)] ?? []) {
      // With this many items, the factor in the message is a tenth of the rule's cost.
      const list = {
        type: 'array',
        maxItems: 1e6,
        items: { ...schema, 'x-kubernetes-validations': [{ rule }] },
      }
      const root = { type: 'object', properties: { list } }
      const changed = objectOf(replaceAt(crd, ['spec', 'versions', 0, 'schema', 'openAPIV3Schema'], root))
      const result = await compare(rule, changed, null)
      expect(result.predicted, rule).toEqual(result.isValid ? [] : result.actual)
    }
})

/** The fields at which `gatehouse trace` denies a patch. */
async function traceDeniedFields(crd: JsonObject, ...flags: readonly string[]): Promise<readonly unknown[]> {
  const { dir, kubeconfig } = sharedCluster()
  const file = join(dir, 'traced-crd.json')
  writeFileSync(file, JSON.stringify(crd))
  const args = ['trace', '-f', file, '--operation', 'patch', '-o', 'json', '--kubeconfig', kubeconfig]
  const { code, stdout } = await runCli([...args, ...flags], { home: dir })
  const fields = listAt(JSON.parse(stdout), 'status', 'causes').map(cause => at(cause, 'field'))
  expect(code).toBe(fields.length > 0 ? 1 : 0)
  return fields
}

it('traces the removal of a stored version, a new scope and a second storage version', async () => {
  await install(createGadgets({ v1alpha1: true }))
  await install(createGadgets({ v1alpha1: false, v1: true }))
  const withoutAlpha = createGadgets({ v1: true })
  expect(await traceDeniedFields(withoutAlpha)).toEqual(['status.storedVersions[0]'])
  expect(await traceDeniedFields(createGadgets({ v1alpha1: false, v1: true }, 'Cluster'))).toEqual([
    'spec.scope',
  ])
  expect(await traceDeniedFields(createGadgets({ v1alpha1: true, v1: true }))).toEqual(['spec.versions'])

  for (const [status, fields] of [
    [{ acceptedNames: { plural: 'A' } }, ['status.acceptedNames.plural']],
    [{ storedVersions: ['v9'] }, []],
    [{ storedVersions: ['v1'] }, []],
  ] as const) {
    expect(await traceDeniedFields({ ...withoutAlpha, status }, '--subresource', 'status')).toEqual(fields)
    const { code } = await server.call('PATCH', `${pathOf(withoutAlpha)}/status`, {
      body: { status },
      type: 'application/merge-patch+json',
    })
    expect(code).toBe(fields.length > 0 ? 422 : 200)
  }
  expect(await traceDeniedFields(withoutAlpha)).toEqual([])
  await install(withoutAlpha)
})
