import { execFileSync } from 'node:child_process'
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { resolveLocalPath } from '#main/platform/files/localPath.ts'
import { resolveLocalTarget } from './paths.ts'
import { measureTree, packTree } from './tree.ts'

let home: string
beforeEach(() => {
  home = realpathSync.native(mkdtempSync(path.join(tmpdir(), 'home-')))
  for (const folder of ['.kube', '.config/gatehouse', 'copies'])
    mkdirSync(path.join(home, folder), { recursive: true })
  writeFileSync(path.join(home, '.kube/config'), 'kubeconfig')
  writeFileSync(path.join(home, 'copies/other.kubeconfig'), 'kubeconfig')
})
afterEach(() => rmSync(home, { recursive: true, force: true }))

const resolveTarget = (input: string, name = 'app', overwrite = false) =>
  resolveLocalTarget(input, name, {
    overwrite,
    localPaths: {
      home,
      getGuardedPaths: () =>
        ['.kube', '.config/gatehouse', 'copies/other.kubeconfig'].map(relativePath =>
          path.join(home, relativePath),
        ),
    },
  })

it.each(['copies', './copies', '../copies', '', '~copies/x', 'a\0b'])(
  'rejects the non-absolute path %j',
  input => {
    expect(() => resolveLocalPath(input, '/home/me')).toThrow('is not an absolute path')
  },
)

it('expands ~ to the home folder', () => {
  expect(resolveLocalPath('~/a', '/home/$&')).toBe(path.normalize('/home/$&/a'))
  expect(resolveLocalPath('~', '/home/me')).toBe(path.normalize('/home/me'))
})

describe('resolveLocalTarget', () => {
  it('appends the source name to an existing folder', async () => {
    expect((await resolveTarget('~/copies')).file).toBe(path.join(home, 'copies/app'))
    expect((await resolveTarget('~/copies/')).file).toBe(path.join(home, 'copies/app'))
    expect((await resolveTarget('~/copies/new')).file).toBe(path.join(home, 'copies/new'))
  })

  it('rejects a missing folder or an existing file', async () => {
    await expect(resolveTarget('~/missing/new')).rejects.toThrow('does not exist')
    await expect(resolveTarget('~/missing/')).rejects.toThrow('does not exist')
    await expect(resolveTarget('~/.kube/config/new')).rejects.toThrow()
    writeFileSync(path.join(home, 'copies/app'), 'x')
    await expect(resolveTarget('~/copies')).rejects.toThrow('already exists')
    expect((await resolveTarget('~/copies', 'app', true)).file).toBe(path.join(home, 'copies/app'))
  })

  it.each([
    '~/.kube',
    '~/.kube/config',
    '~/.KUBE/new',
    '~/.config/gatehouse/settings.json',
    '~/copies/other.kubeconfig',
    '~/kube-link',
    '~/.config',
  ])('rejects the guarded path %s even with overwrite', async input => {
    symlinkSync(path.join(home, '.kube'), path.join(home, 'kube-link'), 'junction')
    mkdirSync(path.join(home, '.KUBE'), { recursive: true })
    await expect(resolveTarget(input, input === '~/.config' ? 'gatehouse' : 'config', true)).rejects.toThrow(
      'contains Gatehouse settings or a kubeconfig',
    )
  })
})

describe.skipIf(process.platform === 'win32')('packTree', () => {
  it('packs files, folders and symlinks, and reports skipped entries', async () => {
    const root = path.join(home, 'copies')
    mkdirSync(path.join(root, 'inner'))
    writeFileSync(path.join(root, 'inner/file'), 'x'.repeat(100_000))
    symlinkSync('/etc/passwd', path.join(root, 'link'))
    execFileSync('mkfifo', [path.join(root, 'pipe')])
    symlinkSync(root, path.join(home, 'copies-link'))
    const skipped: string[] = []
    const options = {
      rootName: 'copy',
      signal: new AbortController().signal,
      onBytes: () => undefined,
      onEntry: () => undefined,
      onSkipped: (entryPath: string, reason: string) => void skipped.push(`${entryPath}: ${reason}`),
    }
    const chunks: Uint8Array[] = []
    for await (const chunk of packTree(path.join(home, 'copies-link'), options)) chunks.push(chunk)
    execFileSync('tar', ['xf', '-', '-C', home], { input: Buffer.concat(chunks) })
    rmSync(path.join(root, 'pipe'))
    const copy = path.join(home, 'copy')
    expect(readdirSync(copy, { recursive: true }).sort()).toEqual([
      'inner',
      'inner/file',
      'link',
      'other.kubeconfig',
    ])
    for (const name of ['inner/file', 'other.kubeconfig'])
      expect(readFileSync(path.join(copy, name), 'utf8')).toBe(readFileSync(path.join(root, name), 'utf8'))
    expect(readlinkSync(path.join(copy, 'link'))).toBe('/etc/passwd')
    expect(skipped).toEqual(['pipe: Devices, pipes and sockets are not copied.'])
    expect(await measureTree(root, options.signal)).toBe(100_000 + 'kubeconfig'.length)
  })
})
