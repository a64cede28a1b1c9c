import { execFileSync } from 'node:child_process'
import { existsSync, globSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { parseAllDocuments } from 'yaml'
import { classifyCrdChanges } from '#shared/apiserver/crd/change/classify.ts'
import {
  at,
  type Fields,
  type JsonObject,
  listAt,
  objectAt,
  objectOf,
  objectsAt,
  textAt,
} from '#shared/kube/index.ts'
import { inParallel } from '../../admission/objectWriter.ts'
import { ApiServer } from '../../admission/server.ts'
import { sharedFolder } from '../../support/sharedFolder.ts'
import { isSoak, sampled } from '../../support/soak.ts'
import { reportFigure } from '../figures.ts'
import { requireFile } from '../prerequisites.ts'
import { sharedCluster } from '../sharedCluster.ts'
import { createObjects, expectAgreement, measureChange, type Outcome } from './differential.ts'
import { InstalledCrd, versionsWith } from './installedCrd.ts'

const archive = join(sharedFolder, 'data/crd-upgrades.tar.gz')
requireFile(archive, 'data/crd-upgrades.tar.gz (set GATEHOUSE_SHARED)')

let folder: string
let server: ApiServer

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'crd-upgrades-'))
  server = new ApiServer(sharedCluster())
  if (existsSync(archive)) execFileSync('tar', ['-xzf', archive, '-C', folder, '--strip-components=1'])
})
afterAll(() => {
  server.close()
  rmSync(folder, { recursive: true, force: true })
})

const readObjects = (pattern: string): readonly JsonObject[] =>
  globSync(pattern, { cwd: folder })
    .sort()
    .flatMap(file =>
      parseAllDocuments(readFileSync(join(folder, file), 'utf8')).map(document => objectOf(document.toJS())),
    )

interface Upgrade {
  readonly id: string
  readonly before: Fields
  readonly after: Fields
  readonly objects: readonly JsonObject[]
}

async function runUpgrade({ id, before, after, objects }: Upgrade): Promise<readonly Outcome[]> {
  const crd = new InstalledCrd(server, id.toLowerCase().replaceAll(/\W/g, '-'))
  try {
    expect(await crd.write(before)).toBe('')
    return await measureChange(crd, await createObjects(crd, objects), async () => {
      const error = await crd.write(after)
      if (error === '') return after
      // The release drops the stored version. Keep that version unserved, as during a migration.
      expect(error).toContain('status.storedVersions')
      const stored = objectsAt(before, 'spec', 'versions').find(({ storage }) => storage)
      const versions = [...listAt(after, 'spec', 'versions'), { ...stored, served: false, storage: false }]
      const migrating = { spec: { ...objectAt(after, 'spec'), versions } }
      expect(await crd.write(migrating)).toBe('')
      return migrating
    })
  } finally {
    await crd.remove()
  }
}

function listUpgrades(from: string, to: string, plural = '*'): readonly Upgrade[] {
  const readCrds = (release: string): readonly JsonObject[] =>
    readObjects(`gateway-api-${release.replace('/', '/config/crd/')}/*_${plural}.yaml`).filter(
      crd => versionsWith(crd, 'served').length > 0,
    )
  const examples = readObjects(`gateway-api-${from.split('/')[0]}/examples/**/*.yaml`)
  const targets = readCrds(to)
  return readCrds(from).flatMap(before => {
    const kind = textAt(before, 'spec', 'names', 'kind')
    const after = targets.find(crd => at(crd, 'metadata', 'name') === at(before, 'metadata', 'name'))
    const objects = examples.filter(example => example.kind === kind)
    return after && objects.length > 0
      ? {
          id: `${kind}-${from}-${to}`,
          before,
          after,
          objects: objects.length > 20 ? sampled(objects, 3) : objects,
        }
      : []
  })
}

/** Every upgrade and rollback between consecutive releases, and every switch to the standard channel. */
function listAllUpgrades(): readonly Upgrade[] {
  const releases = ['v0.8.1', 'v1.0.0', 'v1.2.0', 'v1.4.0', 'v1.6.0']
  return releases.flatMap((release, index) => [
    ...listUpgrades(`${release}/experimental`, `${release}/standard`),
    ...releases
      .filter((_, other) => Math.abs(other - index) === 1)
      .flatMap(target =>
        ['standard', 'experimental'].flatMap(channel =>
          listUpgrades(`${release}/${channel}`, `${target}/${channel}`),
        ),
      ),
  ])
}

it('predicts the effects of Gateway API releases on their examples', { timeout: 1_800_000 }, async () => {
  const upgrades = isSoak
    ? listAllUpgrades()
    : [
        ...listUpgrades('v1.2.0/standard', 'v1.4.0/standard', 'httproutes'),
        ...listUpgrades('v1.0.0/experimental', 'v1.2.0/experimental', '{grpcroutes,gatewayclasses}'),
        ...listUpgrades('v1.4.0/experimental', 'v1.4.0/standard', 'gateways'),
      ]
  reportFigure('crdChanges.gateway.pairs', upgrades.length, 'pairs', 'be reported')
  expectAgreement('crdChanges.gateway', (await inParallel(upgrades, 4, runUpgrade)).flat())
})

/** crdify reports these changes as errors, although they only widen a schema or change its documentation. */
const harmlessTypes = ['descriptionChanged', 'enumValueAdded', 'nullableAdded', 'patternRemoved']

function readCrdifyPair(name: string): { before: Fields; after: Fields } {
  const [before = {}, after = {}] = readObjects(`crdify/test/${name}/{a,b}.yaml`)
  return { before, after }
}

/** Returns crdify's errors as a path and the start of the matching change type. */
function readCrdifyErrors(name: string): readonly string[] {
  const [expected] = readObjects(`crdify/test/${name}/expected.json`)
  const removed = /removed field : \w+\.\^\.([\w.]+)/.exec(JSON.stringify(expected))?.[1]
  const fieldErrors = listAt(expected, 'sameVersionValidation')
    .flatMap(version => listAt(version, 'propertyComparisons'))
    .flatMap(property => {
      const path = textAt(property, 'property').slice(2)
      // crdify also reports each keyword of a removed field.
      if (path === removed) return []
      return objectsAt(property, 'comparisonResults')
        .filter(result => result.name !== 'unhandled')
        .map(result =>
          result.name === 'required'
            ? `${path}.${/\[(\w+)\]/.exec(String(result.errors))?.[1]} required`
            : `${path} ${result.name}`,
        )
    })
  return [
    ...objectsAt(expected, 'crdValidation').map(result => (removed ? `${removed} field` : ` ${result.name}`)),
    ...fieldErrors,
  ]
}

it('finds the same changes as crdify, at the same paths', () => {
  const names = readdirSync(join(folder, 'crdify/test'))
  expect(names).toHaveLength(22)
  const differentVerdicts = names.filter(name => {
    const { before, after } = readCrdifyPair(name)
    const [changes, errors] = [classifyCrdChanges(before, after), readCrdifyErrors(name)]
    const found = changes
      .filter(({ type, isBreaking }) => isBreaking || harmlessTypes.includes(type))
      .map(({ path, type }) => `${path} ${type.replace(/(Value)?[A-Z][a-z]+$/, '')}`)
    expect(found.toSorted(), name).toEqual(errors.toSorted())
    return changes.some(({ isBreaking }) => isBreaking) !== errors.length > 0
  })
  reportFigure(
    'crdChanges.crdify',
    `${22 - differentVerdicts.length}/22`,
    'pairs',
    'match or be checked on the server',
  )
  expect(differentVerdicts.toSorted()).toEqual(harmlessPairs)
})

const harmlessPairs = ['descriptionchanged', 'enumvalueadded', 'nullableadded', 'patternremoved']

it.each(harmlessPairs)('breaks no object with the crdify pair %s', async name => {
  const { before, after } = readCrdifyPair(name)
  const field = classifyCrdChanges(before, after)[0]?.path.replace('spec.', '') ?? ''
  const values = [null, 1, 3, '', 'abc', 'Managed', 'Unmanaged']
  const objects = values.map(value => ({ spec: { size: 1, [field]: value } }))
  const outcomes = await runUpgrade({ id: name, before, after, objects })
  expect(field).toMatch(/^\w+$/)
  expect(outcomes.length).toBeGreaterThan(1)
  expect(outcomes.flatMap(({ caused, effects }) => [...caused, ...effects])).toEqual([])
})
