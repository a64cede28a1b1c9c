import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeEach, describe, expect, it } from 'vitest'
import type { ResourceInfo } from '#shared/kube/index.ts'
import { digest } from './content.ts'
import { maxAgeMs, prune, readIndex, readVersion, setAsideIfDamaged } from './files.ts'
import { type Commit, commit, findOutdated, savePage } from './history.ts'

const root = mkdtempSync(join(tmpdir(), 'timeline-history-'))
const info = { group: 'kyverno.io', version: 'v1', resource: 'policies', kind: 'Policy' } as ResourceInfo
const kindKey = 'kyverno.io/Policy'
const start = Date.parse('2026-01-01T00:00:00Z')
let folder: string

beforeEach(({ task }) => {
  folder = join(root, digest(task.name))
})
afterAll(() => rmSync(root, { recursive: true, force: true }))

function policy(generation: number, spec: object, metadata: object = {}): object {
  const creationTimestamp = new Date(start).toISOString()
  return {
    metadata: { namespace: 'a', name: 'p', uid: '1', generation, creationTimestamp, ...metadata },
    spec,
  }
}

/** Records a list that was read `seconds` after the start. */
function record(
  seconds: number,
  items: readonly object[],
  options: Partial<Commit> = {},
  maxBytes?: number,
): boolean {
  const readAt = start + seconds * 1000
  const objects = savePage(folder, Buffer.from(JSON.stringify({ kind: 'PolicyList', items })), info).items
  const updates = [{ kindKey, keys: null, objects, readAt }]
  return commit(folder, { now: readAt, span: null, watchedKinds: [], updates, ...options }, maxBytes)
}

const summaries = (): readonly string[] => readIndex(folder).changes.map(({ summary }) => summary)
const indexFile = (): string => join(folder, 'index.json')
const readStoredText = (): string =>
  readdirSync(folder)
    .map(name => readVersion(folder, name.slice(0, 32)) ?? readFileSync(join(folder, name), 'utf8'))
    .join()

describe('comparison', () => {
  it('reports a deletion during a gap with its time range and the last version', () => {
    record(0, [policy(1, { action: 'Audit' })])
    record(60, [])
    const [change] = readIndex(folder).changes
    expect(change).toMatchObject({ type: 'deleted', earliest: start, time: start + 60_000, manager: '' })
    expect(JSON.parse(readVersion(folder, change?.versions[0] ?? '') ?? '').spec).toEqual({ action: 'Audit' })
  })

  it('names a field manager only if its entry is new', () => {
    const managedFields = [{ manager: 'my tool', time: new Date(start + 5000).toISOString() }]
    record(0, [policy(1, { a: 1, b: 1 })])
    record(10, [policy(2, { a: 2, b: 1 }, { managedFields })])
    record(20, [policy(3, { a: 2 }, { managedFields })])
    expect(readIndex(folder).changes).toMatchObject([
      { summary: 'spec.a: 1 → 2', manager: 'my tool', time: start + 5000 },
      { summary: 'spec.b removed', manager: '', time: start + 20_000 },
    ])
  })

  it('names no field manager if several have written since the last version', () => {
    const managedFields = ['a', 'b'].map(manager => ({ manager, time: new Date(start + 5000).toISOString() }))
    record(0, [policy(1, { a: 1 })])
    record(10, [policy(2, { a: 2 }, { managedFields })])
    expect(readIndex(folder).changes).toMatchObject([{ summary: 'spec.a: 1 → 2', manager: '' }])
  })

  it('reports a change of data that is not saved, but not a status update', () => {
    const spec = (password: string): object => ({
      rules: [{ generate: { kind: 'Secret', data: { stringData: { password } } } }],
    })
    record(0, [policy(1, spec('first'))])
    record(1, [policy(2, spec('second'))])
    record(2, [{ ...policy(2, spec('second')), status: { ready: true } }])
    expect(summaries()).toEqual(['Updated'])
  })

  it('reports a replaced object as deleted and created', () => {
    record(0, [policy(1, {})])
    record(1, [policy(1, {}, { uid: '2' })])
    expect(summaries()).toEqual(['Deleted', 'Created'])
  })

  it.each([
    ['a status update', { ...policy(1, {}, { resourceVersion: '9' }), status: { ready: true } }],
    ['a default of a new release', policy(1, { added: true })],
    ['a heartbeat annotation', policy(1, {}, { annotations: { 'x/heartbeat': 'now' } })],
    ['a finalizer', policy(2, {}, { finalizers: ['x'] })],
  ])('ignores %s', (_, updated) => {
    record(0, [policy(1, {})])
    record(1, [updated])
    expect(summaries()).toEqual([])
  })

  it('requests only new, changed and missing objects', () => {
    record(
      0,
      ['same', 'changed', 'missing'].map(name => policy(1, {}, { name })),
    )
    const same = readIndex(folder).kinds[kindKey]?.objects['a/same']?.fingerprint ?? ''
    const current = new Map(Object.entries({ 'a/same': same, 'a/changed': 'x', 'a/new': 'y' }))
    expect(findOutdated(folder, new Map([[kindKey, current]])).get(kindKey)).toEqual([
      'a/changed',
      'a/new',
      'a/missing',
    ])
  })

  it('stores no Secret or ConfigMap values', () => {
    const withValue = (generation: number, value: string): object => {
      const rules = [
        { generate: { kind: 'Secret', data: { stringData: { password: value } } } },
        { generate: { kind: 'ConfigMap', data: { data: { url: value } } } },
        { mutate: { patchStrategicMerge: { '+(data)': { key: value } } } },
        { mutate: { patchesJson6902: `- { op: add, path: /data/key, value: ${value} }` } },
      ]
      const annotations = {
        'kubectl.kubernetes.io/last-applied-configuration': value,
        'kapp.k14s.io/original': value,
      }
      return policy(generation, { rules }, { annotations })
    }
    record(0, [withValue(1, 'hunter1')])
    record(1, [withValue(2, 'hunter2')])
    expect(readStoredText()).toContain('password')
    expect(readStoredText()).not.toContain('hunter')
  })
})

describe('two instances', () => {
  it.each([
    ['an update', [policy(2, { a: 2 })], ['spec.a: 1 → 2']],
    ['a deletion', [], ['Deleted']],
  ])('records %s once, and ignores an older list that arrives later', (_, items, expected) => {
    record(0, [policy(1, { a: 1 })])
    record(10, items)
    record(5, [policy(1, { a: 1 })], { now: start + 11_000 })
    record(12, items)
    expect(summaries()).toEqual(expected)
  })

  it('keeps recording after the clock is set back', () => {
    record(3600, [policy(1, { a: 1 })])
    record(0, [policy(2, { a: 2 })])
    expect(summaries()).toHaveLength(1)
  })

  it('does not claim to have watched after the other cleared the recording', () => {
    const span = { from: start, to: start + 1000 }
    expect(record(1, [], { span, watchedKinds: [kindKey], updates: [] })).toBe(false)
    expect(readIndex(folder).watched).toEqual([])
  })
})

describe('files', () => {
  it.each(['', '{"version":1,"kinds":{', '[]', '{"version":1,"kinds":null}', '\0\0\0'])(
    'keeps the files and starts again without false changes if the index is %j',
    text => {
      record(0, [policy(1, { a: 1 })])
      expect(setAsideIfDamaged(folder)).toBeNull()
      writeFileSync(indexFile(), text)
      expect(() => record(1, [])).toThrow('is damaged')
      const files = readdirSync(folder)
      const backup = setAsideIfDamaged(folder) ?? ''
      expect(readdirSync(backup)).toEqual(files)
      expect(readFileSync(join(backup, 'index.json'), 'utf8')).toBe(text)
      record(1, [policy(2, { a: 2 })])
      record(2, [policy(3, { a: 3 })])
      expect(summaries()).toEqual(['spec.a: 2 → 3'])
    },
  )

  it('reports a change without details if the earlier version is damaged', () => {
    record(0, [policy(1, { a: 1 })])
    for (const name of readdirSync(folder)) if (name.endsWith('.gz')) writeFileSync(join(folder, name), '')
    record(1, [policy(2, { a: 2 })])
    expect(summaries()).toEqual(['Updated'])
  })

  it('leaves a newer format untouched', () => {
    mkdirSync(folder)
    writeFileSync(indexFile(), '{"version":2}')
    expect(() => findOutdated(folder, new Map())).toThrow('newer release')
    expect(() => commit(folder, { now: start, span: null, watchedKinds: [], updates: [] })).toThrow(
      'newer release',
    )
    prune(root, Number.NEGATIVE_INFINITY)
    expect(readStoredText()).toBe('{"version":2}')
  })

  it('drops expired changes, their versions, and the files that a crash left', () => {
    record(0, [policy(1, { a: 1 })])
    record(1, [policy(2, { a: 2 })], { span: { from: start, to: start + 1000 } })
    writeFileSync(`${indexFile()}.temp`, '{')
    for (const name of readdirSync(folder)) utimesSync(join(folder, name), 0, 0)
    record(maxAgeMs / 1000 + 2, [policy(2, { a: 2 })])
    expect(readIndex(folder)).toMatchObject({ changes: [], watched: [] })
    expect(readdirSync(folder)).toHaveLength(2)
  })

  it('deletes the oldest versions first when over the size limit', () => {
    for (const n of [1, 2, 3]) record(n, [policy(n, { n })])
    const sizes = readdirSync(folder).map(name => readFileSync(join(folder, name)).length)
    const maxBytes = sizes.reduce((sum, size) => sum + size) - 1
    record(4, [policy(3, { n: 3 })], {}, maxBytes)
    const saved = readIndex(folder).changes.map(({ versions }) =>
      versions.map(id => readVersion(folder, id) !== null),
    )
    expect(saved).toEqual([
      [false, true],
      [true, true],
    ])
  })

  it('deletes a recording that has not been used for 30 days', () => {
    record(0, [policy(1, {})])
    prune(root)
    expect(readdirSync(folder)).toHaveLength(2)
    utimesSync(folder, 0, 0)
    prune(root)
    expect(() => readdirSync(folder)).toThrow('ENOENT')
  })
})
