import { symlink } from 'node:fs/promises'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import {
  configMap,
  createTgz,
  createZip,
  setUpTempFolder,
  type TestReadResult,
} from '#test/support/snapshotReader.ts'
import { LogSection } from './logSection.ts'

const folder = setUpTempFolder()
const pod = { metadata: { name: 'web', namespace: 'shop' } }
const typedPod = { apiVersion: 'v1', kind: 'Pod', ...pod }
const log =
  '==== START logs for container app of pod shop/web ====\n{"a": 1}==== END logs for container app of pod shop/web ====\n'
const closing = 'Cluster info dumped to standard output\n'
const podsYaml = 'apiVersion: v1\nitems:\n- metadata: {name: web, namespace: shop}\nkind: PodList\n'
const bundle = { 'cluster-resources/pods/shop.json': [pod] }

describe.each(['folder', 'tgz', 'zip'])('%s', form => {
  async function read(files: Readonly<Record<string, unknown>>): Promise<TestReadResult> {
    const texts = Object.fromEntries(
      Object.entries(files).map(([name, value]) => [
        name,
        typeof value === 'string' ? value : JSON.stringify(value),
      ]),
    )
    if (form !== 'folder')
      await folder.write(`a.${form}`, form === 'zip' ? createZip(texts) : await createTgz(texts))
    else for (const [name, text] of Object.entries(texts)) await folder.write(name, text)
    return folder.read([folder.path])
  }

  it.each([
    {
      name: 'troubleshoot.sh',
      logCount: 2,
      files: {
        'analysis.json': [{ name: 'check' }],
        'app/output.txt': 'started\n{"kind": "x"',
        'app/empty.json': '',
        'version.yaml': 'apiVersion: troubleshoot.sh/v1beta2\nkind: SupportBundle\n',
        'secrets/shop/db.json': { name: 'db', secretExists: true },
        'cluster-resources/auth-cani-list/shop.json': [{ verbs: ['*'] }],
        'cluster-resources/resources.json': [{ kind: 'APIResourceList' }],
        ...bundle,
        'cluster-resources/pods/empty.json': null,
        'cluster-resources/pods/none.json': { metadata: {}, items: null },
        'cluster-resources/pods-errors.json': {},
        'cluster-resources/pods/logs/shop/web/app.log': 'a',
        'cluster-resources/pods/logs/shop/web/app-previous.log': 'b',
        'cluster-resources/pods/logs/shop/web/app-logs-errors.log': 'c',
      },
    },
    {
      name: 'Sonobuoy',
      logCount: 1,
      files: {
        'meta/query-time.json': [{ queryobj: 'pods' }],
        'plugins/e2e/sonobuoy_results.yaml': 'name: e2e\nitems:\n- name: a\n',
        'resources/ns/shop/core_v1_pods.json': [typedPod],
        'podlogs/shop/web/logs/app.txt': '{"kind": "x"}',
      },
    },
    {
      name: 'Sonobuoy from 2017',
      files: {
        'config.json': { Filters: { LabelSelector: '' } },
        'resources/ns/shop/Pods.json': [pod],
        'resources/non-ns/Nodes.json': [],
      },
    },
    {
      name: 'Sonobuoy with a label selector',
      selections: ['*'],
      files: {
        'meta/config.json': { Filters: { LabelSelector: 'a=b' } },
        'resources/ns/shop/Pods.json': [pod],
      },
    },
    {
      name: 'Insights',
      logCount: 2,
      selections: ['*'],
      files: {
        'config/ingress.json': { metadata: { name: 'cluster' } },
        'events/shop.json': { items: [{ reason: 'Failed' }] },
        'config/pod/shop/web.json': pod,
        'config/pod/shop/logs/web/app_current.log': 'a',
        'config/pod/shop/logs/web/app_previous.log': 'b',
      },
    },
    {
      name: 'Velero',
      selections: ['*'],
      files: {
        'metadata/version': '1.1.0',
        'resources/pods/namespaces/shop/web.json': typedPod,
        'resources/pods/v1-preferredversion/namespaces/shop/web.json': typedPod,
      },
    },
    { name: 'Ark', selections: ['*'], files: { 'resources/pods/namespaces/shop/web.json': pod } },
    {
      name: 'cluster-info dump as JSON',
      logCount: 1,
      files: {
        'dump.json': `{"kind": "NodeList", "apiVersion": "v1", "items": []}\n${log}${JSON.stringify(typedPod)}\n${closing}`,
      },
    },
    {
      name: 'cluster-info dump as YAML',
      logCount: 1,
      files: { 'dump.yaml': podsYaml + log + podsYaml + closing },
    },
    {
      name: 'cluster-info dump without kinds',
      files: {
        'shop/pods.json': {
          items: [{ metadata: { ...pod.metadata, selfLink: '/api/v1/namespaces/shop/pods/web' } }],
        },
      },
    },
  ])('reads $name', async ({ files, logCount = 0, selections = [] }) => {
    const result = await read(files)
    expect([result.problems, result.failedLists, result.objectCount]).toEqual([[], {}, 1])
    expect(result.object('web')).toMatchObject(typedPod)
    expect(Object.keys(result.selections)).toEqual(selections)
    expect(result.logs.size).toBe(logCount)
    expect(
      [false, true].map(isPrevious => result.logs.find('shop', 'web', 'app', isPrevious) !== null),
    ).toEqual([logCount > 0, logCount > 1])
  })

  it.each(['[{"metadata": {"na', '', '[{"a": 1}]', podsYaml + log.slice(0, 60)])(
    'names the damaged file %j',
    async text => {
      const { problems } = await read({ ...bundle, 'cluster-resources/services/shop.json': text })
      expect(problems).toEqual([expect.stringContaining('services/shop.json')])
    },
  )

  it('tells empty, failed and selected lists apart', async () => {
    const result = await read({
      ...bundle,
      'cluster-resources/pvcs/shop.json': [],
      'cluster-resources/pvs.json': '',
      'cluster-resources/pvs-errors.json': ['forbidden'],
      'app/settings.json': configMap('settings'),
    })
    expect(result.problems).toEqual([])
    expect(result.includedKinds).toContain('/persistentvolumeclaims')
    expect(Object.keys(result.failedLists)).toEqual(['/persistentvolumes'])
    expect(Object.keys(result.selections)).toEqual(['/configmaps'])
  })

  it('reports an invalid manifest next to a bundle', async () => {
    const { problems } = await read({ 'b/cluster-resources/pods/shop.json': [pod], 'policy.json': pod })
    expect(problems).toEqual([expect.stringContaining('policy.json')])
  })
})

it.skipIf(process.platform === 'win32')('matches a log that a symlink also points to', async () => {
  await symlink(
    await folder.write('cluster-resources/pods/logs/shop/web/app.log', 'a'),
    join(folder.path, 'app.log'),
  )
  expect((await folder.read([folder.path])).logs.find('shop', 'web', 'app', false)).not.toBeNull()
})

it('reads a log section at any chunk size', () => {
  const text = Buffer.from('a=b\n=====\nlast==== END logs ====\n')
  for (let size = 1; size <= text.length; size++) {
    const chunks: Buffer[] = []
    const section = new LogSection({ write: chunk => chunks.push(chunk), end: () => undefined })
    for (let from = 0; from < text.length; from += size) section.consume(text.subarray(from, from + size), 0)
    expect([chunks.join(''), section.isOpen, section.lineCount]).toEqual(['a=b\n=====\nlast', false, 3])
  }
})
