import { execFileSync } from 'node:child_process'
import {
  existsSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join, relative } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { Problems } from '#main/offline/snapshot/reading/problems.ts'
import { readSnapshot } from '#main/offline/snapshot/reading/readSnapshot.ts'
import { printYaml } from '#shared/diff/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { applyEdits } from '#shared/manifest/applyEdits.ts'
import { computeEdits } from '#shared/manifest/edits.ts'
import { sharedFolder } from '../../support/sharedFolder.ts'
import { isSoak, sampled } from '../../support/soak.ts'
import { SeededRandom } from '../patchRandom.ts'
import { requireFile, requireOracle } from '../prerequisites.ts'
import {
  matchesKubectl,
  type Reader,
  readAsLargeSnapshot,
  readAsManifest,
  readAsSnapshot,
  readAsTrace,
  readWithKubectl,
} from './oracle.ts'
import { createVariation, trickyString, withTypos } from './variations.ts'

requireOracle('manifest')

const seed = Number(process.env.GATEHOUSE_SEED ?? 1)
/** Number of random files in each test. */
const fileCount = isSoak ? 2000 : 400
const folder = mkdtempSync(join(tmpdir(), 'gatehouse-parity-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const readers = { readAsManifest, readAsTrace, readAsSnapshot }

function writeFiles(prefix: string, texts: readonly string[]): string[] {
  return texts.map((text, index) => {
    const path = join(folder, `${prefix}-${index}.yaml`)
    writeFileSync(path, text)
    return path
  })
}

/** Compares each reader with kubectl on the files in which kubectl finds objects. */
async function compareWithKubectl(paths: readonly string[], readersByName: Readonly<Record<string, Reader>>) {
  const accepted = readWithKubectl(paths)
    .map((kubectl, index) => ({ kubectl, path: paths[index] ?? '' }))
    .filter(({ kubectl }) => kubectl.objects.length > 0)
  const different = []
  const rejected = []
  for (const { kubectl, path } of accepted)
    for (const [reader, read] of Object.entries(readersByName)) {
      const actual = await read(path)
      if (actual.error !== undefined) rejected.push({ path, reader, error: actual.error })
      else if (!matchesKubectl(actual, kubectl))
        different.push({ path, reader, text: readFileSync(path, 'utf8').slice(0, 3000) })
    }
  return { accepted, different, rejected }
}

function createVariations(random: SeededRandom, count: number): string[] {
  const paths = ['a', 'pod', 'policy', 'web'].map(name =>
    join(import.meta.dirname, `../../cases/input/${name}.yaml`),
  )
  const fixtures = readWithKubectl(paths).flatMap(({ objects }) => objects as KubeObject[])
  return Array.from({ length: count }, (_, index) =>
    createVariation(random, random.pick(fixtures), `v${index}`),
  )
}

describe.each(['corpus', 'suites'])('published manifests in %s', name => {
  const source = join(sharedFolder, name)
  requireFile(source, `set GATEHOUSE_SHARED to a folder that contains ${name}/`)

  it('parse to the same values as in kubectl, unless kubectl would ignore part of the file', async () => {
    const unpackedFolder = join(folder, name)
    for (const archive of globSync(join(source, '*.tar.gz'))) {
      const target = join(unpackedFolder, basename(archive, '.tar.gz'))
      mkdirSync(target, { recursive: true })
      execFileSync('tar', ['-xzf', archive, '-C', target])
    }
    const paths = [source, unpackedFolder]
      .filter(root => existsSync(root))
      .flatMap(root =>
        readdirSync(root, { recursive: true, withFileTypes: true })
          .filter(entry => entry.isFile() && /\.(?:k?ya?ml|json)\b/.test(entry.name))
          .map(entry => join(entry.parentPath, entry.name)),
      )
    const { accepted, different, rejected } = await compareWithKubectl(sampled(paths, 5), {
      ...readers,
      readAsLargeSnapshot,
    })
    const rejections = new Set(rejected.map(({ path, error }) => `${relative(folder, path)}: ${error}`))
    console.log(
      [
        `${name}: kubectl reads ${accepted.length} of the compared files; ${rejections.size} rejected by Gatehouse`,
        ...rejections,
      ].join('\n'),
    )
    expect(accepted.length).toBeGreaterThan(isSoak ? 50 : 10)
    expect(different).toEqual([])
    expect(rejected.filter(({ error }) => !/Duplicate key|kubectl would ignore/.test(error))).toEqual([])
  })
})

it('reads variations in quoting, indentation, anchors and scalars as kubectl does', async () => {
  const { accepted, different, rejected } = await compareWithKubectl(
    writeFiles('variation', createVariations(new SeededRandom(seed), fileCount + 50)),
    readers,
  )
  expect({ different, rejected }).toEqual({ different: [], rejected: [] })
  expect(accepted.length).toBeGreaterThanOrEqual(fileCount)

  const { store } = await readSnapshot({ paths: accepted.map(({ path }) => path) }, new Problems())
  const stored = new Map(store.all().map(({ object }) => [object.metadata.name, object.variation]))
  for (const { metadata, variation } of accepted.flatMap(({ kubectl }) => kubectl.objects as KubeObject[]))
    expect(stored.get(metadata.name)).toEqual(variation)
})

it('reads files with typos as kubectl does, or rejects them for a documented reason', async () => {
  const random = new SeededRandom(seed)
  const texts = createVariations(random, fileCount).map(text => withTypos(random, text))
  const { accepted, different, rejected } = await compareWithKubectl(writeFiles('typo', texts), {
    readAsTrace,
  })
  const intendedErrors =
    /Duplicate key|carriage return|kubectl would ignore|no-break space|not UTF-8 text|directive|byte order mark|template/
  expect(different).toEqual([])
  expect(rejected.filter(({ error }) => !intendedErrors.test(error))).toEqual([])
  expect(accepted.length).toBeGreaterThan(fileCount * 0.15)
})

const baseObject = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' } }
const json = JSON.stringify(baseObject)
const yaml = printYaml(baseObject)

it('splits streams and expands Lists as kubectl does', async () => {
  const texts = [
    json + json,
    `${yaml}a: |\n  \ufeffembedded file\n`,
    `${json}\n---\n${yaml}`,
    `${json}\n${yaml}`,
    `${yaml}---\n${json}`,
    `${yaml}---#comment\n${yaml}`,
    `${yaml}---\n\ufeff${yaml}`,
    `${yaml}---\n{apiVersion: v1, kind: List, items: null}`,
    `\t${json.slice(0, -1)},"a"\n:"\\/ \\ud83d\\ude00 \u0085 \u2028 \u007f"}`,
    `<<: ${json}`,
    `apiVersion: v1\nkind: List\nitems:\n- &a ${json}\n- <<: *a\n  metadata: {name: b}\n`,
    `{apiVersion: v1, kind: list, items: [${json}]}`,
    `${yaml}a: |\n  one\u2028  two\nb: 'one\u0085two'\nc:\n|\n text`,
  ]
  const { accepted, ...failures } = await compareWithKubectl(writeFiles('stream', texts), readers)
  expect(failures).toEqual({ different: [], rejected: [] })
  expect(accepted.map(({ path }) => readFileSync(path, 'utf8'))).toEqual(texts)
})

it('prints and edits YAML that reads back unchanged in Gatehouse and kubectl', async () => {
  const random = new SeededRandom(seed)
  const randomText = (): string => trickyString(random)
  const objects = Array.from({ length: isSoak ? 600 : 150 }, (_, index) => ({
    ...baseObject,
    spec: {
      [randomText()]: [randomText(), { [randomText()]: randomText() }],
      ['k'.repeat(index * (isSoak ? 3 : 12))]: [2n ** 53n + 1n, 1e21, 1e-7, null],
      z: randomText(),
    },
  }))
  const originals = ['z: a', "z: 'a'", 'z: |\n    a', 'z: >-\n    a\n    b', '{z: a}']
  const edited = objects.map(object => {
    const original = `${yaml}# untouched\nspec:\n  ${random.pick(originals)}\n`
    return applyEdits(original, computeEdits(original, 0, object))
  })
  for (const result of edited) expect(result).toContain(`${yaml}# untouched\n`)
  const { accepted, ...failures } = await compareWithKubectl(
    writeFiles('export', [...objects.map(printYaml), ...edited]),
    readers,
  )
  expect(failures).toEqual({ different: [], rejected: [] })
  expect(accepted.length).toBe(objects.length * 2)
  expect(accepted.flatMap(({ kubectl }) => kubectl.objects)).toEqual([...objects, ...objects])
})
