import {
  copyFileSync,
  existsSync,
  linkSync,
  mkdirSync,
  mkdtempSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest'
import { createSettings, type SettingsStore } from '#main/platform/settings/store.ts'
import { systemClock } from '#shared/async/index.ts'
import { withReadOnly } from '#shared/ipc/index.ts'
import { formatContextId, parseContextId } from './id.ts'
import { createKubeconfig } from './index.ts'

let home: string
let settings: SettingsStore
const homePath = (name: string): string => path.join(home, name)
const configPath = 'kube #1%/config'

beforeEach(() => {
  home = realpathSync.native(mkdtempSync(path.join(tmpdir(), 'aliases-')))
  settings = createSettings(homePath('data/settings.json'), { clock: systemClock })
  mkdirSync(path.dirname(homePath(configPath)))
  const contexts = ['prod#eu', 'eu'].map(name => ({ name, context: { cluster: 'c' } }))
  const clusters = [{ name: 'c', cluster: { server: 'https://c.test' } }]
  writeFileSync(homePath(configPath), JSON.stringify({ contexts, clusters }))
  symlinkSync(path.dirname(homePath(configPath)), homePath('linked'), 'junction')
})
afterEach(() => rmSync(home, { recursive: true, force: true }))

async function loadKubeconfig(...files: readonly string[]) {
  const env = { KUBECONFIG: files.join(path.delimiter) }
  const kubeconfig = await createKubeconfig({
    settings,
    clock: systemClock,
    env,
    home,
    dataFolder: homePath('data'),
  })
  onTestFinished(() => kubeconfig.close())
  const contexts = () => kubeconfig.list.get().contexts
  return {
    kubeconfig,
    readOnlyNames: () => contexts().flatMap(({ isReadOnly, name }) => (isReadOnly ? [name] : [])),
    setReadOnly: (isReadOnly: boolean) =>
      settings.change({
        // The `protected*` settings keys store the read-only contexts.
        protectedIds: withReadOnly(settings.value.get().protectedIds, contexts()[0]!, isReadOnly),
      }),
  }
}

async function expectSharedReadOnly(otherPath: string): Promise<void> {
  for (const [storedPath, openedPath] of [
    [homePath(configPath), otherPath],
    [otherPath, homePath(configPath)],
  ] as const) {
    // Earlier releases stored a single ID with the unresolved path.
    settings.change({ protectedIds: [formatContextId(path.resolve(storedPath), 'prod#eu')] })
    const fixture = await loadKubeconfig(openedPath)
    expect(fixture.readOnlyNames()).toEqual(['prod#eu'])
    fixture.setReadOnly(false)
    expect(settings.value.get().protectedIds).toEqual([])
  }
}

test('recognizes a context through a symlinked folder', () => expectSharedReadOnly(homePath('linked/config')))

test('matches a relative path', () => expectSharedReadOnly(path.relative('.', homePath('linked/config'))))

test.skipIf(process.platform === 'win32')('recognizes a context through a symlinked file', async () => {
  symlinkSync(homePath(configPath), homePath('link'))
  await expectSharedReadOnly(homePath('link'))
})

test('recognizes a context through a hard link', async () => {
  linkSync(homePath(configPath), homePath('hard-link'))
  await expectSharedReadOnly(homePath('hard-link'))
})

test('matches a differently cased path on a case-insensitive file system', async ({ skip }) => {
  skip(!existsSync(homePath(configPath.toUpperCase())))
  await expectSharedReadOnly(homePath(configPath.toUpperCase()))
})

test('matches a file that KUBECONFIG lists under several paths', async () => {
  linkSync(homePath(configPath), homePath('hard-link'))
  settings.change({ protectedIds: [formatContextId(homePath(configPath), 'prod#eu')] })
  const fixture = await loadKubeconfig(
    homePath('missing'),
    homePath('linked/config'),
    homePath(configPath),
    homePath('hard-link'),
  )
  expect(fixture.readOnlyNames()).toEqual(['prod#eu', 'prod#eu'])
})

test('applies a newly stored ID immediately', async () => {
  const fixture = await loadKubeconfig(homePath(configPath))
  settings.change({ protectedIds: [formatContextId(homePath('linked/config'), 'prod#eu')] })
  expect(fixture.readOnlyNames()).toEqual(['prod#eu'])
})

test('stays read-only after the symlink in the stored ID is removed', async () => {
  ;(await loadKubeconfig(homePath('linked/config'))).setReadOnly(true)
  rmSync(homePath('linked'), { recursive: true })
  expect((await loadKubeconfig(homePath(configPath))).readOnlyNames()).toEqual(['prod#eu'])
})

test('keeps the aliases and the name of a context whose file is deleted', async () => {
  const [id, storedId] = [
    formatContextId(homePath('linked/config'), 'eu'),
    formatContextId(homePath(configPath), 'eu'),
  ]
  settings.change({ protectedIds: [storedId] })
  const { kubeconfig } = await loadKubeconfig(homePath('linked/config'))
  rmSync(homePath(configPath))
  await kubeconfig.reload()
  expect([kubeconfig.find(id), kubeconfig.aliasesOf(id), kubeconfig.nameOf(id)]).toEqual([
    null,
    [storedId],
    'eu',
  ])
})

test('does not mark a same-named context in another file read-only', async () => {
  copyFileSync(homePath(configPath), homePath('copy'))
  settings.change({
    protectedIds: [
      formatContextId(homePath(configPath), 'eu'),
      formatContextId(homePath('deleted'), 'eu'),
      'sample',
    ],
  })
  expect((await loadKubeconfig(homePath('copy'))).readOnlyNames()).toEqual([])
})

test('shares the read-only setting with a KUBECONFIG override that uses the same cluster', async () => {
  const contexts = [{ name: 'eu', context: { cluster: 'c', namespace: 'shop' } }]
  writeFileSync(homePath('override'), JSON.stringify({ contexts }))
  settings.change({ protectedIds: [formatContextId(homePath(configPath), 'eu')] })
  const fixture = await loadKubeconfig(homePath('override'), homePath('linked/config'))
  expect(fixture.readOnlyNames()).toEqual(['eu', 'eu'])
  fixture.setReadOnly(false)
  expect(fixture.readOnlyNames()).toEqual([])
  fixture.setReadOnly(true)
  expect((await loadKubeconfig(homePath(configPath))).readOnlyNames()).toEqual(['eu'])
})

test('does not share the read-only setting with a context that has its own cluster entry', async () => {
  copyFileSync(homePath(configPath), homePath('copy'))
  settings.change({ protectedIds: [formatContextId(homePath(configPath), 'eu')] })
  expect((await loadKubeconfig(homePath('copy'), homePath(configPath))).readOnlyNames()).toEqual(['eu'])
})

test.each(['eu ', ' e*', 'eu\n'])('ignores the spaces around the name pattern %j', async pattern => {
  settings.change({ protectedContexts: [pattern] })
  expect((await loadKubeconfig(homePath(configPath))).readOnlyNames()).toEqual(['eu'])
})

test('round-trips a context ID with special characters', () => {
  const parts = { path: homePath('a%23#%001'), name: 'b#\n%00', occurrence: 2 }
  expect(parseContextId(formatContextId(parts.path, parts.name, 2))).toEqual(parts)
})
