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
import { withProtection } from '#shared/ipc/index.ts'
import { contextIdOf, parseContextId } from './id.ts'
import { createKubeconfig } from './index.ts'

let home: string
let settings: SettingsStore
const at = (name: string): string => path.join(home, name)
const direct = 'kube #1%/config'

beforeEach(() => {
  home = realpathSync.native(mkdtempSync(path.join(tmpdir(), 'aliases-')))
  settings = createSettings(at('data/settings.json'), { clock: systemClock })
  mkdirSync(path.dirname(at(direct)))
  const contexts = ['live#eu', 'eu'].map(name => ({ name, context: { cluster: 'c' } }))
  const clusters = [{ name: 'c', cluster: { server: 'https://c.test' } }]
  writeFileSync(at(direct), JSON.stringify({ contexts, clusters }))
  symlinkSync(path.dirname(at(direct)), at('linked'), 'junction')
})
afterEach(() => rmSync(home, { recursive: true, force: true }))

async function open(...files: readonly string[]) {
  const env = { KUBECONFIG: files.join(path.delimiter) }
  const kubeconfig = await createKubeconfig({
    settings,
    clock: systemClock,
    env,
    home,
    dataFolder: at('data'),
  })
  onTestFinished(() => kubeconfig.close())
  const contexts = () => kubeconfig.list.get().contexts
  return {
    kubeconfig,
    readOnly: () => contexts().flatMap(({ isProtected, name }) => (isProtected ? [name] : [])),
    protect: (isOn: boolean) =>
      settings.change({
        protectedIds: withProtection(settings.value.get().protectedIds, contexts()[0]!, isOn),
      }),
  }
}

async function expectSameContext(other: string): Promise<void> {
  for (const [stored, used] of [
    [at(direct), other],
    [other, at(direct)],
  ] as const) {
    // Earlier releases stored a single ID with the unresolved path.
    settings.change({ protectedIds: [contextIdOf(path.resolve(stored), 'live#eu')] })
    const opened = await open(used)
    expect(opened.readOnly()).toEqual(['live#eu'])
    opened.protect(false)
    expect(settings.value.get().protectedIds).toEqual([])
  }
}

test('follows a linked folder', () => expectSameContext(at('linked/config')))

test('matches a relative path', () => expectSameContext(path.relative('.', at('linked/config'))))

test.skipIf(process.platform === 'win32')('follows a linked file', async () => {
  symlinkSync(at(direct), at('link'))
  await expectSameContext(at('link'))
})

test('follows a hard link', async () => {
  linkSync(at(direct), at('hard'))
  await expectSameContext(at('hard'))
})

test('matches a differently cased path on a case-insensitive file system', async ({ skip }) => {
  skip(!existsSync(at(direct.toUpperCase())))
  await expectSameContext(at(direct.toUpperCase()))
})

test('matches a file that KUBECONFIG lists under several paths', async () => {
  linkSync(at(direct), at('hard'))
  settings.change({ protectedIds: [contextIdOf(at(direct), 'live#eu')] })
  const opened = await open(at('missing'), at('linked/config'), at(direct), at('hard'))
  expect(opened.readOnly()).toEqual(['live#eu', 'live#eu'])
})

test('applies a newly stored ID immediately', async () => {
  const opened = await open(at(direct))
  settings.change({ protectedIds: [contextIdOf(at('linked/config'), 'live#eu')] })
  expect(opened.readOnly()).toEqual(['live#eu'])
})

test('stays read-only after the link that was used to turn it on is removed', async () => {
  ;(await open(at('linked/config'))).protect(true)
  rmSync(at('linked'), { recursive: true })
  expect((await open(at(direct))).readOnly()).toEqual(['live#eu'])
})

test('keeps the aliases and the name of a context whose file is deleted', async () => {
  const [id, stored] = [contextIdOf(at('linked/config'), 'eu'), contextIdOf(at(direct), 'eu')]
  settings.change({ protectedIds: [stored] })
  const { kubeconfig } = await open(at('linked/config'))
  rmSync(at(direct))
  await kubeconfig.reload()
  expect([kubeconfig.find(id), kubeconfig.aliasesOf(id), kubeconfig.nameOf(id)]).toEqual([
    null,
    [stored],
    'eu',
  ])
})

test('does not apply to a context of the same name in another file', async () => {
  copyFileSync(at(direct), at('copy'))
  settings.change({ protectedIds: [contextIdOf(at(direct), 'eu'), contextIdOf(at('gone'), 'eu'), 'sample'] })
  expect((await open(at('copy'))).readOnly()).toEqual([])
})

test('applies to a context that overrides it in KUBECONFIG and uses its cluster entry', async () => {
  const contexts = [{ name: 'eu', context: { cluster: 'c', namespace: 'shop' } }]
  writeFileSync(at('override'), JSON.stringify({ contexts }))
  settings.change({ protectedIds: [contextIdOf(at(direct), 'eu')] })
  const opened = await open(at('override'), at('linked/config'))
  expect(opened.readOnly()).toEqual(['eu', 'eu'])
  opened.protect(false)
  expect(opened.readOnly()).toEqual([])
  opened.protect(true)
  expect((await open(at(direct))).readOnly()).toEqual(['eu'])
})

test('does not apply to a context of the same name that has its own cluster entry', async () => {
  copyFileSync(at(direct), at('copy'))
  settings.change({ protectedIds: [contextIdOf(at(direct), 'eu')] })
  expect((await open(at('copy'), at(direct))).readOnly()).toEqual(['eu'])
})

test.each(['eu ', ' e*', 'eu\n'])('ignores the spaces around the name pattern %j', async pattern => {
  settings.change({ protectedContexts: [pattern] })
  expect((await open(at(direct))).readOnly()).toEqual(['eu'])
})

test('parses the IDs that it creates', () => {
  const parts = { path: at('a%23#%001'), name: 'b#\n%00', occurrence: 2 }
  expect(parseContextId(contextIdOf(parts.path, parts.name, 2))).toEqual(parts)
})
