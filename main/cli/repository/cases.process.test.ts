import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { configMap, deployment, lacksBuildTools, tempFolders } from '#test/support/repository.ts'
import { warmCli } from '#test/support/warmCli.ts'

const runCli = warmCli()
const write = tempFolders()
const home = write({})
const cwd = join(import.meta.dirname, '../../../test/cases/gitops')
const run = (command: string, input = '') => runCli(command.split(' '), { home, cwd, input })
const cluster = '--assume-complete --snapshot cluster'

describe.skipIf(lacksBuildTools)('a repository as input', () => {
  it.each([
    ['target', 1, /in namespace shop.*Denied.*File: apps\/target\/web.yaml:10/s],
    ['variable', 1, /Denied.*pin the image/s],
    ['sops', 3, /Unknown.*encrypted with SOPS/s],
    ['release', 3, /No CRD was found for the kind HelmRelease/],
    ['overlay', 1, /Denied.*File: apps\/overlay\/kustomization.yaml:5/s],
    ['patch', 0, /Allowed.*1 object checked, 0 not checked/s],
    ['values', 1, /Denied.*not a manifest: apps.values.values.yaml/s],
    ['namespace', 1, /in namespace outlet.*Denied/s],
  ])('traces apps/%s', async (name, code, output) => {
    const result = await run(`trace -R -f apps/${name} --fail-on-pods ${cluster}`)
    expect(result.stdout + result.stderr).toMatch(output)
    expect(result.code).toBe(code)
  })

  it('does not call a HelmRelease allowed without its chart', async () => {
    const { code, stdout } = await run(`trace -R -f apps/release -o json ${cluster} live/crds.yaml`)
    expect(JSON.parse(stdout)).toMatchObject({
      verdict: 'incomplete',
      input: { checked: 1, notChecked: [{ code: 'remote' }] },
    })
    expect(code).toBe(3)
  })

  it('continues after a kind without a CRD on standard input', async () => {
    const objects = [
      { apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name: 'a' } },
      deployment({ image: 'web:latest' }),
    ]
    const { code, stderr } = await run(
      `trace -f - ${cluster}`,
      objects.map(item => JSON.stringify(item)).join('\n'),
    )
    expect(stderr).toContain('1 object checked, 1 not checked')
    expect(code).toBe(1)
  })

  it('builds -k with a file outside the overlay, but does not apply it', async () => {
    const folder = write({
      '.git/HEAD': '',
      'web.yaml': deployment({ image: 'web:latest' }),
      'app/kustomization.yaml': { resources: ['../web.yaml'] },
    })
    expect(await run(`trace -k ${folder}/app ${cluster}`)).toMatchObject({ code: 1 })
    expect(await run(`apply --yes -k ${folder}/app`)).toMatchObject({ code: 2 })
  })

  it('masks the values of a generated Secret', async () => {
    const checkOut = (value: string): string =>
      write({
        'kustomization.yaml': {
          namespace: 'new',
          resources: ['a.yaml'],
          secretGenerator: [
            { name: 'token', literals: [`a=${value}`], options: { disableNameSuffixHash: true } },
          ],
        },
        'a.yaml': { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'new' } },
      })
    const folder = checkOut('planted-one')
    for (const command of ['trace -o json', 'diff', `plan -o json --base ${checkOut('planted-two')}`]) {
      const { stdout, stderr } = await run(`${command} -f ${folder}`)
      expect(stdout).toMatch(/token|1 change/)
      expect(stdout + stderr).not.toMatch(new RegExp(`planted|${btoa('plante')}`))
    }
  })

  it('plans, diffs and audits what is built', async () => {
    expect(await run(`plan -R -f apps/overlay -o github ${cluster}`)).toMatchObject({
      code: 1,
      stdout: expect.stringContaining('file=apps/overlay/kustomization.yaml,line=5'),
    })
    const folder = write({
      'kustomization.yaml': { resources: ['a.yaml'], namePrefix: 'built-' },
      'a.yaml': configMap('a', {}, 'default'),
    })
    expect(await run(`diff -f ${folder}`)).toMatchObject({
      code: 1,
      stdout: expect.stringContaining('name: built-a'),
    })
    const snapshot = write({ 'web.yaml': deployment({ image: 'web:latest' }) })
    expect(
      await run(`audit -f patched-cluster --fail-on error --assume-complete --snapshot ${snapshot}`),
    ).toMatchObject({ code: 1 })
  })

  it.each([
    ['sops', 'encrypted with SOPS'],
    ['overlay', 'Use -k'],
    ['values', 'values.yaml'],
    ['variable', 'with spec.postBuild'],
    ['target', 'with spec.targetNamespace'],
  ])('does not apply apps/%s', async (name, message) => {
    expect(await run(`apply --yes -R -f apps/${name} ${cluster}`)).toMatchObject({
      code: 2,
      stderr: expect.stringContaining(message),
    })
  })
})
