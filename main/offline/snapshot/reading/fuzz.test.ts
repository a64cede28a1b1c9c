import { gzipSync } from 'node:zlib'
import { expect, it } from 'vitest'
import { stringify } from 'yaml'
import { seededRandom } from '#main/offline/sample/activity.ts'
import { sampleObjects } from '#main/offline/sample/index.ts'
import { createTar, createZip, setUpTempFolder } from '#test/support/snapshotReader.ts'

const folder = setUpTempFolder()
const objects = sampleObjects(Date.UTC(2026, 0, 1)).slice(0, 40)
const json = JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects }, null, 2)
const yaml = stringify({ apiVersion: 'v1', items: objects, kind: 'List' }, { aliasDuplicateObjects: false })
const multiDocumentYaml = objects
  .map(object => stringify(object, { aliasDuplicateObjects: false }))
  .join('---\n')

const files: readonly (readonly [name: string, createContent: () => Promise<Buffer> | Buffer])[] = [
  ['list.json', () => Buffer.from(json)],
  ['list.yaml', () => Buffer.from(yaml)],
  ['stream.yaml', () => Buffer.from(multiDocumentYaml)],
  ['list.json.gz', () => gzipSync(json)],
  ['snapshot.tar', () => createTar({ 'a.json': json, 'b.yaml': yaml })],
  ['snapshot.tar.gz', async () => gzipSync(await createTar({ 'a.json': json, 'b.yaml': yaml }))],
  ['snapshot.zip', () => createZip({ 'a.json': json, 'b.yaml': yaml })],
  ['utf16.json', () => Buffer.from(`\uFEFF${json}`, 'utf16le')],
]

it.each(files)(
  'returns objects or problems, without throwing, for a truncated or corrupt %s',
  async (name, createContent) => {
    const random = seededRandom(7)
    const original = await createContent()
    const { objectCount, problems: initialProblems } = await folder.read([await folder.write(name, original)])
    expect([objectCount, initialProblems]).toEqual([objects.length, []])
    for (let round = 0; round < 25; round++) {
      const corrupted = Buffer.from(original)
      const isTruncated = round % 2 === 0
      const length = isTruncated ? Math.floor(random() * original.length) : original.length
      if (!isTruncated)
        for (let flip = 0; flip < 1 + round; flip++)
          corrupted[Math.floor(random() * corrupted.length)] = Math.floor(random() * 256)
      const result = await folder.read([await folder.write(name, corrupted.subarray(0, length))])
      const label = `round ${round}, ${length} of ${original.length} bytes`
      expect(result.objectCount + result.problems.length, label).toBeGreaterThan(0)
      // Truncation between two YAML documents cannot be detected.
      if (isTruncated && result.problems.length === 0) expect(name, label).toBe('stream.yaml')
      // Allow for corruption that splits one object into several.
      expect(result.objectCount, label).toBeLessThanOrEqual(objectCount + 3)
    }
  },
)
