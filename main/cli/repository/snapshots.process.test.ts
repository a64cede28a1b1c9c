import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import {
  configMap,
  deployment,
  fluxKustomization,
  lacksBuildTools,
  tempFolders,
} from '#test/support/repository.ts'
import { createTar } from '#test/support/snapshotReader.ts'
import { warmCli } from '#test/support/warmCli.ts'

const runCli = warmCli()
const write = tempFolders()
const home = write({})
const cases = join(import.meta.dirname, '../../../test/cases/gitops')
const read = (path: string): string => readFileSync(join(cases, path), 'utf8')
const run = (cwd: string, command: string) => runCli(command.split(' '), { home, cwd })
const policy = read('cluster/policy.yaml')
const complete = '--assume-complete --snapshot .'
const unknownVariables = { postBuild: { substituteFrom: [{ kind: 'Secret', name: 'settings' }] } }
const variable = `\${VALUE}`

describe.skipIf(lacksBuildTools)('a repository as a snapshot', () => {
  it('applies patches, and never passes without them', async () => {
    const trace = 'trace -f apps/values/web.yaml --snapshot'
    expect(await run(cases, `${trace} patched-cluster --assume-complete`)).toMatchObject({ code: 1 })
    const archive = join(home, 'cluster.tar')
    writeFileSync(
      archive,
      await createTar({
        'policy.yaml': read('patched-cluster/policy.yaml'),
        'kustomization.yaml': read('patched-cluster/kustomization.yaml'),
      }),
    )
    expect(await run(cases, `${trace} ${archive} --assume-complete`)).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('was not applied'),
    })
    expect(await run(cases, `${trace} ${archive}`)).toMatchObject({ code: 3 })
  })

  it.each(['patch', 'values'])('reports no error in apps/%s', async name => {
    expect(await run(join(cases, 'apps', name), `findings ${complete}`)).toMatchObject({ code: 0 })
  })

  it('lists clusters, and opens the chosen one', async () => {
    const folder = write({
      'base/kustomization.yaml': { resources: ['a.yaml'] },
      'base/a.yaml': configMap('a'),
      'overlays/east/kustomization.yaml': { resources: ['../../base'], namePrefix: 'east-' },
      'overlays/west/kustomization.yaml': { resources: ['../../base'], namePrefix: 'west-' },
    })
    for (const command of ['findings', 'get cm', 'drift --context sample'])
      expect(await run(folder, `${command} --snapshot .`)).toMatchObject({
        code: 2,
        stderr: expect.stringMatching(/--cluster.*east.*west/s),
      })
    for (const source of ['. --cluster west', 'overlays/west --root .'])
      expect(await run(folder, `get cm -A -o name --snapshot ${source}`)).toMatchObject({
        code: 0,
        stdout: 'configmap/west-a\n',
      })
    expect(await run(folder, 'get cm --cluster west')).toMatchObject({ code: 2 })
  })

  it.each(['findings', 'audit', 'problems'])(
    'makes %s incomplete for a remote chart, unless that is assumed away',
    async command => {
      const folder = write({ 'policy.yaml': policy, 'release.yaml': read('apps/release/release.yaml') })
      expect(await run(folder, `${command} --snapshot .`)).toMatchObject({
        code: 3,
        stderr: expect.stringMatching(/incomplete: .*not built/),
      })
      const { code, stdout, stderr } = await run(folder, `${command} -o json ${complete}`)
      expect(stderr).toContain('assumption: The parts of the snapshot')
      expect(code).toBe(command === 'problems' ? 3 : 0)
      if (command === 'problems')
        expect(JSON.parse(stdout).incomplete).toEqual([expect.stringContaining('no status (HelmRelease)')])
      else
        expect(JSON.parse(stdout).snapshot.notChecked).toMatchObject([
          { code: 'remote', file: 'release.yaml' },
        ])
    },
  )

  it.each([
    ['a failed build', { 'app/kustomization.yaml': { resources: ['missing.yaml'] } }],
    [
      'a remote patch',
      {
        'app/kustomization.yaml': {
          resources: ['policy.yaml'],
          patches: [{ path: 'https://example.invalid/a.yaml' }],
        },
        'app/policy.yaml': policy,
      },
    ],
    [
      'a policy with unknown values',
      {
        'flux.yaml': fluxKustomization('app', unknownVariables),
        'app/policy.yaml': policy.replace('pin the image', variable),
      },
    ],
  ])('does not pass with %s', async (_name, files) => {
    const folder = write({ 'a.yaml': configMap('a'), ...files })
    expect(await run(folder, `findings ${complete}`)).toMatchObject({ code: 2 })
    expect(await run(folder, 'findings --snapshot .')).toMatchObject({ code: 3 })
  })

  it('does not pass the audit of an object with unknown values', async () => {
    const folder = write({
      'policy.yaml': policy,
      'flux.yaml': fluxKustomization('app', unknownVariables),
      'app/web.yaml': deployment({ image: variable }),
    })
    expect(await run(folder, `audit ${complete}`)).toMatchObject({ code: 3 })
  })

  it.each(['app', 'app/a.yaml'])('does not take the input %s for deployed', async input => {
    const folder = write({
      '.git/HEAD': '',
      'cluster/flux.yaml': fluxKustomization('app'),
      'app/a.yaml': configMap('a'),
    })
    const { stdout } = await run(folder, `plan -f ${input} --assume-complete --snapshot cluster`)
    expect(stdout).toMatch(/Plan: 1 change/)
  })

  it('finds lines among more than 2,000 files', async () => {
    const folder = write({
      ...Object.fromEntries(
        Array.from({ length: 2001 }, (_, index) => [`settings/${index}.yaml`, configMap(`a${index}`)]),
      ),
      'policy.yaml': policy,
      'README.md': 'Example:\nkind: [\n',
      'app/kustomization.yaml': read('apps/overlay/kustomization.yaml'),
      'app/web.yaml': read('apps/overlay/web.yaml'),
    })
    expect((await run(folder, `audit -o github ${complete}`)).stdout).toMatch(/file=app\/\w+.yaml,line=\d/)
  })
})

it('reads exported deliveries as they are, and skips documentation', async () => {
  const exported = { ...fluxKustomization('app'), metadata: { name: 'app', namespace: 'shop', uid: 'a' } }
  const folder = write({ 'flux.yaml': exported, 'README.md': 'Example:\nkind: [\n' })
  expect(await run(folder, `findings ${complete}`)).toMatchObject({ code: 0, stderr: '' })
})
