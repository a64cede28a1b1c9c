// biome-ignore-all lint/suspicious/noTemplateCurlyInString: Flux variables have this form.
import { readFileSync, symlinkSync } from 'node:fs'
import { basename, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { findProgram } from '#main/platform/programs/run.ts'
import {
  argoApplication,
  configMap,
  deployment,
  encryptedSecret,
  fluxKustomization,
  lacksBuildTools,
  type RepositoryFiles,
  tempFolders,
} from '#test/support/repository.ts'
import { BuildTools, type Rendering, Repository } from './index.ts'

const write = tempFolders()
const render = (files: RepositoryFiles, options = {}) =>
  new Repository([write(files)]).render({ tools: new BuildTools(), ...options })
const ofKind = ({ objects }: Rendering, kind: string) => objects.filter(({ object }) => object.kind === kind)
const dataOf = (rendering: Rendering) => ofKind(rendering, 'ConfigMap').map(({ object }) => object.data)
const chart = {
  'chart/Chart.yaml': { apiVersion: 'v2', name: 'demo', version: '1.0.0' },
  'chart/values.yaml': { a: 'default', b: 'default', c: 'default' },
  'chart/templates/map.yaml':
    'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: {{ .Release.Name }}\ndata: {{ toJson .Values }}\n',
}
const overlays = (one: string, two: string, field: string) => ({
  'base/kustomization.yaml': { resources: ['map.yaml'] },
  'base/map.yaml': configMap('settings'),
  [`${one}/kustomization.yaml`]: `resources: [../../base]\n${field.replace('X', 'one')}`,
  [`${two}/kustomization.yaml`]: `resources: [../../base]\n${field.replace('X', 'two')}`,
})

describe.skipIf(lacksBuildTools)('clusters', () => {
  it.each<[string, RepositoryFiles, string[]]>([
    ['overlays', overlays('overlays/eu', 'overlays/us', 'namespace: X'), ['eu', 'us']],
    ['variants of the same objects', overlays('x/a', 'x/b', 'commonAnnotations: {a: X}'), ['x/a', 'x/b']],
    [
      'Flux folders',
      {
        'clusters/eu/a.yaml': fluxKustomization('apps'),
        'clusters/us/a.yaml': fluxKustomization('apps'),
        'apps/map.yaml': configMap('a'),
      },
      ['eu', 'us'],
    ],
    [
      'Argo CD destinations',
      {
        'argo/a.yaml': [
          argoApplication('a', { path: 'apps' }),
          argoApplication('b', { path: 'apps' }, { destination: { name: 'edge' } }),
        ],
        'apps/map.yaml': configMap('a'),
      },
      ['in-cluster', 'edge'],
    ],
  ])('lists %s, and renders one at a time', async (_, files, names) => {
    await expect(render(files)).rejects.toMatchObject({ body: { causes: names } })
    await expect(render(files, { cluster: 'other' })).rejects.toThrow('no cluster named other')
    for (const cluster of names) expect(dataOf(await render(files, { cluster }))).toHaveLength(1)
  })

  it('keeps applications that only share a base together', async () => {
    expect(dataOf(await render(overlays('apps/a', 'apps/b', 'namePrefix: X-')))).toHaveLength(2)
  })
})

describe.skipIf(lacksBuildTools)('Flux', () => {
  it('lets a Kustomization of its own folder patch the others', async () => {
    const patches = [
      { target: { name: 'apps' }, patch: '- {op: add, path: /spec/targetNamespace, value: moved}' },
    ]
    const rendering = await render({
      'root/all.yaml': [fluxKustomization('root', { patches }), fluxKustomization('apps')],
      'apps/map.yaml': configMap('a'),
    })
    expect(rendering.omissions).toEqual([])
    expect(ofKind(rendering, 'ConfigMap').map(({ object }) => object.metadata.namespace)).toEqual(['moved'])
  })

  it.each([
    ['ConfigMap', 'missing'],
    ['Secret', 'vars'],
  ])('marks a variable from %s %s as unknown, even with a default', async (kind, name) => {
    const rendering = await render({
      'root/all.yaml': [
        fluxKustomization('apps', {
          postBuild: { substituteFrom: [{ kind, name }], substitute: { B: 'known' } },
        }),
        {
          apiVersion: 'v1',
          kind: 'Secret',
          metadata: { name: 'vars', namespace: 'flux-system' },
          stringData: { A: 'planted' },
        },
      ],
      'apps/maps.yaml': [configMap('a', { a: '${A:=x}' }), configMap('b', { b: '${B}' })],
    })
    expect(dataOf(rendering)).toEqual([{ a: '${A}' }, { b: 'known' }])
    expect(ofKind(rendering, 'ConfigMap').map(({ unknown }) => unknown?.scope)).toEqual(['object', undefined])
  })

  it.each<[string, RepositoryFiles]>([
    ['spec.decryption is not set', { 'apps/a.yaml': encryptedSecret() }],
    ['has no namespace', { 'apps/a.yaml': configMap('a', {}, '') }],
    [
      'excluded from the Flux source',
      {
        '.sourceignore': 'a.yaml',
        'apps/a.yaml': configMap('a'),
        'apps/kustomization.yaml': { resources: ['a.yaml'] },
      },
    ],
    [
      'deliveries form a cycle',
      { 'apps/a.yaml': fluxKustomization('other'), 'other/a.yaml': fluxKustomization('apps') },
    ],
    [
      'dependsOn forms a cycle',
      {
        'apps/a.yaml': fluxKustomization('other', { dependsOn: [{ name: 'other' }] }),
        'other/a.yaml': configMap('a'),
      },
    ],
  ])('fails if %s', async (message, files) => {
    const { omissions } = await render({ 'root/a.yaml': fluxKustomization('apps'), ...files })
    expect(omissions).toMatchObject([{ code: 'buildFailed', message: expect.stringContaining(message) }])
  })

  it('renders a local chart with the values and patches of its HelmRelease', async () => {
    const spec = {
      chart: { spec: { chart: './chart', sourceRef: { kind: 'GitRepository', name: 'flux-system' } } },
      targetNamespace: 'web',
      valuesFrom: [{ kind: 'ConfigMap', name: 'values' }],
      values: { b: 'inline' },
      postRenderers: [
        {
          kustomize: {
            patches: [{ target: { kind: 'ConfigMap' }, patch: '- {op: add, path: /data/c, value: patched}' }],
          },
        },
      ],
    }
    const release = {
      apiVersion: 'helm.toolkit.fluxcd.io/v2',
      kind: 'HelmRelease',
      metadata: { name: 'demo', namespace: 'shop' },
      spec,
    }
    const rendering = await render({
      ...chart,
      'root/a.yaml': [release, configMap('values', { 'values.yaml': '{a: map, b: map}' })],
    })
    expect(ofKind(rendering, 'ConfigMap').slice(1)).toMatchObject([
      {
        object: {
          metadata: { name: 'web-demo', namespace: 'web' },
          data: { a: 'map', b: 'inline', c: 'patched' },
        },
      },
    ])
  })
})

describe.skipIf(lacksBuildTools)('Argo CD', () => {
  it('gives parameters precedence over values, and values over files', async () => {
    const helm = {
      valueFiles: ['../prod.yaml'],
      valuesObject: { b: 'inline', c: 'inline' },
      parameters: [{ name: 'c', value: 'x,y' }],
    }
    const rendering = await render({
      ...chart,
      'prod.yaml': { a: 'file', b: 'file' },
      'argo/a.yaml': argoApplication('a', { path: 'chart', helm }),
    })
    expect(dataOf(rendering)).toEqual([{ a: 'file', b: 'inline', c: 'x,y' }])
  })

  it('fills in only missing namespaces, and skips excluded files', async () => {
    const rendering = await render({
      'argo/a.yaml': argoApplication('a', {
        path: 'apps',
        directory: { recurse: true, exclude: '{old/*,x.yaml}' },
      }),
      'apps/a.yaml': configMap('a', {}, ''),
      'apps/deep/b.yaml': configMap('b', {}, 'own'),
      'apps/old/c.yaml': configMap('c'),
      'apps/d.yaml': '# +argocd:skip-file-rendering\napiVersion: v1\n',
    })
    expect(rendering.omissions).toEqual([])
    expect(ofKind(rendering, 'ConfigMap').map(({ object }) => object.metadata.namespace)).toEqual([
      'shop',
      'own',
    ])
  })

  it('applies Kustomize overrides', async () => {
    const kustomize = {
      namePrefix: 'x-',
      images: ['example.com/web=mirror:5000/web:2'],
      replicas: [{ name: 'web', count: '4' }],
    }
    const rendering = await render({
      'argo/a.yaml': argoApplication('a', { path: 'apps', kustomize }),
      'apps/kustomization.yaml': { resources: ['a.yaml'] },
      'apps/a.yaml': deployment(),
    })
    expect(ofKind(rendering, 'Deployment')).toMatchObject([
      {
        object: {
          metadata: { name: 'x-web' },
          spec: { replicas: 4, template: { spec: { containers: [{ image: 'mirror:5000/web:2' }] } } },
        },
      },
    ])
  })

  it.each([
    { repoURL: 'https://user:planted@example.com/team/other' },
    { targetRevision: 'v1.0' },
    { plugin: { name: 'x' } },
    { helm: { fileParameters: [{}] } },
  ])('does not guess with %j', async source => {
    const rendering = await render({
      '.git/config': '[remote "origin"]\n\turl = git@example.com:team/deploy.git\n',
      'argo/a.yaml': argoApplication('a', { path: 'apps', ...source }),
      'apps/a.yaml': configMap('a'),
    })
    expect(dataOf(rendering)).toEqual([])
    expect(rendering.omissions).toMatchObject([{ message: expect.not.stringContaining('planted') }])
  })
})

describe.skipIf(lacksBuildTools)('tools and positions', () => {
  const files = {
    'base/kustomization.yaml': { resources: ['web.yaml'] },
    'base/web.yaml': deployment({ workingDir: '/a', imagePullPolicy: 'Always' }),
    'app/patch.yaml': deployment({ workingDir: '/b' }),
    'app/kustomization.yaml': {
      resources: ['../base'],
      namePrefix: 'x-',
      patches: [{ path: 'patch.yaml' }],
      images: [{ name: 'example.com/web', newTag: 'v2' }],
    },
  }

  it('points to the last line that sets a field', async () => {
    const { objects } = await render(files)
    const lines = ['imagePullPolicy', 'workingDir', 'image'].map(field => {
      const { file = '', line = 0 } = objects[0]?.locate(`spec.template.spec.containers[0].${field}`) ?? {}
      return `${basename(file)} ${readFileSync(file, 'utf8').split('\n')[line - 1]?.trim()}`
    })
    expect(lines).toEqual([
      'web.yaml imagePullPolicy: Always',
      'patch.yaml workingDir: /b',
      'kustomization.yaml newTag: v2',
    ])
  })

  it('says how to install a missing tool', async () => {
    const { omissions } = await render({ ...files, ...chart }, { tools: new BuildTools({ env: {} }) })
    expect(omissions.map(({ message }) => /To install.*https:\/\/([^/]+)/.exec(message)?.[1])).toEqual([
      'kubernetes.io',
      'helm.sh',
    ])
  })

  const kubectl = findProgram('kubectl', process.env.PATH ?? '')
  it.skipIf(kubectl === null || process.platform === 'win32')('builds with kubectl alone', async () => {
    const PATH = write({})
    symlinkSync(kubectl ?? '', join(PATH, 'kubectl'))
    expect(await render(files, { tools: new BuildTools({ env: { PATH } }) })).toMatchObject({
      omissions: [],
      objects: [{ object: { metadata: { name: 'x-web' } } }],
    })
  })
})
