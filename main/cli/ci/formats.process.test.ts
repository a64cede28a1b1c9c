import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { stringify } from 'yaml'
import { listSarifResults, parseSarif } from '#test/support/sarif.ts'
import { findTool } from '#test/support/tools.ts'
import {
  boundPolicy,
  createRule,
  gadget,
  gadgetCrd,
  webhookConfiguration,
} from '#test/support/upgradeObjects.ts'
import { warmCli } from '#test/support/warmCli.ts'

const runCli = warmCli()
const folder = realpathSync(mkdtempSync(join(tmpdir(), 'ci-formats-')))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const files = new Map<string, string>()
function write(path: string, text: string): void {
  files.set(path, text)
  mkdirSync(dirname(join(folder, path)), { recursive: true })
  writeFileSync(join(folder, path), text)
}
/** `path:line` of the last line that contains the text. */
const lineOf = (path: string, text: string) =>
  `${encodeURI(path)}:${(files.get(path) ?? '').split('\n').findLastIndex(line => line.includes(text)) + 1}`
const toYaml = (...objects: object[]) =>
  objects.map(object => `---\n${stringify(object, { aliasDuplicateObjects: false })}`).join('')

const deployment = (name: string, replicas: number, image = 'app:1') => ({
  ...{ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name, namespace: 'default' } },
  spec: {
    selector: { matchLabels: { app: name } },
    replicas,
    template: { metadata: { labels: { app: name } }, spec: { containers: [{ name: 'app', image }] } },
  },
})
const replicaPolicy = (max: number) =>
  boundPolicy('replicas', createRule(['v1'], 'apps', 'deployments'), {
    expression: `object.spec.replicas <= ${max}`,
  })
const imagePolicy = boundPolicy('images', createRule(['v1'], '', 'pods'), {
  expression: "object.spec.containers.all(c, c.image != 'app:latest')",
})
const brokenWebhook = webhookConfiguration('gone', createRule(['v1']), {
  service: { namespace: 'default', name: 'gone' },
})
const remoteWebhook = webhookConfiguration('remote', createRule(['v1'], '', 'configmaps'), {
  url: 'https://hook.invalid',
})
write('cluster/policies.yaml', toYaml(...replicaPolicy(5), ...imagePolicy, remoteWebhook))
write('cluster/webhook.yaml', toYaml(brokenWebhook))
write(
  'cluster/objects.yaml',
  toYaml(deployment('small', 3), gadgetCrd(), gadget('g', { size: 9 }), deployment('large', 6)),
)
write('draft.yaml', toYaml(...replicaPolicy(2)))
write('relaxed.yaml', toYaml(...replicaPolicy(8)))
write(
  'crd.yaml',
  toYaml(gadgetCrd({ fields: { size: { type: 'integer', maximum: 5 }, color: { type: 'string' } } })),
)
write('unknown.yaml', toYaml({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'settings' } }))

const objects = [deployment('fine', 1), deployment('big', 7)]
const list = { apiVersion: 'v1', kind: 'List', items: objects }
const variants = {
  'apps/multi.yaml': `# comment\n---\n${toYaml(...objects)}`,
  'apps/crlf.yaml': `\uFEFF${toYaml(...objects).replaceAll('\n', '\r\n')}`,
  'apps/list.yaml': toYaml(list),
  'apps/nested/my list.json': JSON.stringify(list, null, 2),
  'apps/stream.json': objects.map(object => JSON.stringify(object, null, '\t')).join('\n'),
}
for (const [path, text] of Object.entries(variants)) write(path, text)

const run = (command: string, input = '') => runCli(command.split(' '), { home: folder, cwd: folder, input })
const complete = '--snapshot cluster --assume-complete'
const sarif = async (command: string, input = '') =>
  listSarifResults((await run(`${command} ${complete} -o sarif`, input)).stdout)
const replicas = 'ValidatingAdmissionPolicy/replicas'

describe('trace', () => {
  it('marks the failing field in multi-document, CRLF, List and JSON files, relative to the working folder', async () => {
    const expected = Object.keys(variants).map(path => `error ${replicas} ${lineOf(path, 'replicas')}`)
    const args = ['trace', '-R', '-f', join(folder, 'apps'), ...complete.split(' '), '-o', 'sarif']
    const { stdout } = await runCli(args, { home: folder, cwd: folder })
    expect(listSarifResults(stdout).toSorted()).toEqual(expected.toSorted())
  })

  it('marks invalid and unknown fields, and the Pod template', async () => {
    const typo = deployment('typo', 1)
    const invalid = [deployment('latest', 1, 'app:latest'), deployment('negative', -1)]
    write(
      'fields.yaml',
      toYaml(
        ...invalid,
        { ...typo, spec: { ...typo.spec, pause: true } },
        { ...typo, spec: { minReadySeconds: 'soon' } },
      ),
    )
    const pods = `ValidatingAdmissionPolicy/images ${lineOf('fields.yaml', 'app:latest')}`
    expect(await sarif('trace -f fields.yaml')).toEqual([
      `warning ${pods}`,
      `error Schema ${lineOf('fields.yaml', 'replicas: -1')}`,
      `warning Schema ${lineOf('fields.yaml', 'pause')}`,
      `error Schema ${lineOf('fields.yaml', 'soon')}`,
    ])
    expect(await sarif('trace -f fields.yaml --fail-on-pods')).toContain(`error ${pods}`)
  })

  it('uses the Helm template or a virtual path for standard input', async () => {
    write('charts/shop/templates/big.yaml', '{{ toYaml .Values.big }}')
    const rendered = toYaml(deployment('big', 7)).replace('\n', '\n# Source: shop/templates/big.yaml\n')
    expect(await sarif('trace -f -', rendered + toYaml(deployment('piped', 7)))).toEqual([
      `error ${replicas} charts/shop/templates/big.yaml:1`,
      `error ${replicas} kubernetes-objects/apps/v1/Deployment/default/piped:1`,
    ])
  })

  it.skipIf(!findTool('kustomize'))('uses the kustomization file for -k', async () => {
    write('overlay/app.yaml', toYaml(...objects))
    write('overlay/kustomization.yaml', 'resources: [app.yaml]')
    expect(await sarif('trace -k overlay')).toEqual([`error ${replicas} overlay/kustomization.yaml:1`])
  })

  it('shows an unknown verdict in every format', async () => {
    expect(await sarif('trace -f unknown.yaml')).toEqual(['warning unknown unknown.yaml:2'])
    const print = (format: string) => run(`trace -f unknown.yaml ${complete} -o ${format}`)
    expect(await print('markdown')).toMatchObject({
      code: 3,
      stdout: expect.stringContaining('0 of 1 request allowed · 1 result (Unknown: 1)'),
    })
    expect((await print('github')).stdout).toMatch(
      /^::warning file=unknown.yaml,line=2,title=Unknown.*remote.example.com/m,
    )
  })
})

describe('audit', () => {
  it('marks the object in the snapshot', async () => {
    const line = Number(lineOf('cluster/objects.yaml', 'kind: Deployment').split(':')[1]) - 1
    expect(await sarif('audit')).toEqual([`error ${replicas} cluster/objects.yaml:${line}`])
  })

  it('marks the rule of a draft, and reports a resolved finding as a note', async () => {
    expect(await sarif('audit -f draft.yaml')).toContain(
      `error ${replicas} ${lineOf('draft.yaml', 'expression')}`,
    )
    expect(await sarif('audit -f relaxed.yaml')).toEqual([
      `note ${replicas} ${lineOf('relaxed.yaml', 'expression')}`,
    ])
  })
})

it('marks the field of a finding in the snapshot', async () => {
  expect(await sarif('findings')).toContain(
    `error service-missing ${lineOf('cluster/webhook.yaml', 'service:')}`,
  )
})

it('marks the changed field of a CRD for each object that breaks', async () => {
  const results = await sarif('check-upgrade -f crd.yaml')
  const line = (files.get('crd.yaml') ?? '').split('\n').findIndex(text => text.includes('size:')) + 1
  expect(results).toContain(`error cannotRecreate crd.yaml:${line}`)
})

it.each([
  ['trace -f apps/multi.yaml', 3],
  ['audit -f draft.yaml --fail-on error', 1],
  ['findings', 3],
  ['check-upgrade --to 1.37', 3],
])(
  '%s reports a partial snapshot as incomplete in every format, with exit code %i',
  async (command, code) => {
    const print = async (format: string) => {
      const result = await run(`${command} --snapshot cluster -o ${format}`)
      expect(result.code, format).toBe(code)
      return result.stdout
    }
    await print('json')
    expect(parseSarif(await print('sarif')).invocations[0]?.toolExecutionNotifications).toContainEqual(
      expect.objectContaining({ level: 'warning' }),
    )
    expect(await print('markdown')).toContain('**Incomplete**')
    expect(await print('github')).toContain('::warning title=Incomplete::')
  },
)

it.each(['audit', 'findings', 'check-upgrade --to 1.37'])(
  '%s gives each live object a location',
  async command => {
    const { results } = parseSarif((await run(`${command} -o sarif`)).stdout)
    const uris = results.flatMap(({ locations }) =>
      locations.map(item => item.physicalLocation.artifactLocation.uri),
    )
    expect(uris.length).toBeGreaterThan(2)
    expect(uris.filter(uri => !uri.startsWith('kubernetes-objects/'))).toEqual([])
  },
)
