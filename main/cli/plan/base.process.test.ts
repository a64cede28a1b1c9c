import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import {
  argoApplication,
  configMap,
  deployment,
  encryptedSecret,
  fluxKustomization,
  lacksBuildTools,
  type RepositoryFiles,
  tempFolders,
  writeFiles,
} from '#test/support/repository.ts'
import { sharedFolder } from '#test/support/sharedFolder.ts'
import { warmCli } from '#test/support/warmCli.ts'

const runCli = warmCli()
const write = tempFolders()
const home = write({})
const policyFile = join(import.meta.dirname, '../../../test/cases/gitops/cluster/policy.yaml')

async function plan(cwd: string, base: string, ...flags: string[]) {
  const { code, stdout, stderr } = await runCli(['plan', '-R', '-f', '.', '--base', base, ...flags], {
    home,
    cwd,
  })
  return { code, stdout, output: stdout + stderr }
}

const web = (fields = {}, key = 'token') =>
  deployment({
    ports: [{ name: 'http', containerPort: 8080 }],
    env: [
      { name: 'A', valueFrom: { configMapKeyRef: { name: 'settings', key: 'a' } } },
      { name: 'B', valueFrom: { secretKeyRef: { name: 'not-in-git', key } } },
    ],
    ...fields,
  })
const service = (spec = {}) => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: 'web', namespace: 'shop' },
  spec: { selector: { app: 'web' }, ports: [{ port: 80, targetPort: 'http' }], ...spec },
})
const release = (values = {}) => ({
  apiVersion: 'helm.toolkit.fluxcd.io/v2',
  kind: 'HelmRelease',
  metadata: { name: 'cache', namespace: 'shop' },
  spec: { chartRef: { kind: 'OCIRepository', name: 'cache' }, values },
})
const apps = (spec = {}) => fluxKustomization('apps', { decryption: { provider: 'sops' }, ...spec })
/** Already has a violation, a failing build, a remote chart, an encrypted Secret and a Secret from elsewhere. */
const base: RepositoryFiles = {
  'clusters/prod/root.yaml': [
    fluxKustomization('root', { path: './clusters/prod' }),
    fluxKustomization('broken'),
  ],
  'clusters/prod/apps.yaml': apps(),
  'clusters/prod/policy.yaml': readFileSync(policyFile, 'utf8'),
  'broken/kustomization.yaml': { resources: ['missing.yaml'] },
  'apps/web.yaml': web(),
  'apps/old.yaml': deployment({ image: 'old:latest' }, 'old'),
  'apps/service.yaml': service(),
  'apps/settings.yaml': configMap('settings', { a: '1', b: '2' }),
  'apps/release.yaml': release(),
  'apps/secret.yaml': encryptedSecret(),
}

describe.skipIf(lacksBuildTools)('plan --base without a cluster', () => {
  it.each<[string, RepositoryFiles, number, RegExp]>([
    ['a README', { 'README.md': 'Hello' }, 0, /0 changes, nothing breaks/],
    ['a new image', { 'apps/web.yaml': web({ image: 'web:2' }) }, 0, /1 change, nothing breaks/],
    [
      'a moved object',
      { 'apps/settings.yaml': null, 'clusters/prod/settings.yaml': base['apps/settings.yaml'] ?? null },
      3,
      /settings may be deleted and recreated/,
    ],
    [
      'a violation',
      { 'apps/web.yaml': web({ image: 'web:latest' }) },
      1,
      /pin the image\n {2}File: apps\/web.yaml:17/,
    ],
    [
      'a removed key',
      { 'apps/settings.yaml': configMap('settings', { b: '2' }) },
      1,
      /Breaks later: Deployment web/,
    ],
    [
      'a pruned ConfigMap',
      { 'apps/settings.yaml': null },
      1,
      /Breaks later.*File: apps\/web.yaml.*will be deleted by Kustomization/s,
    ],
    [
      'a wrong selector',
      { 'apps/service.yaml': service({ selector: { app: 'www' } }) },
      1,
      /Breaks now: Service web/,
    ],
    [
      'a renamed port',
      { 'apps/web.yaml': web({ ports: [{ name: 'web', containerPort: 8080 }] }) },
      1,
      /Breaks now: targetPort http/,
    ],
    ['a pruned backend', { 'apps/web.yaml': null }, 1, /Breaks now: Service web/],
    [
      'a DaemonSet with a broken reference',
      {
        'apps/agent.yaml': {
          ...deployment({ envFrom: [{ configMapRef: { name: 'typo' } }] }, 'agent'),
          kind: 'DaemonSet',
        },
      },
      1,
      /ConfigMap typo not found/,
    ],
    [
      'a failing build',
      { 'apps/kustomization.yaml': { resources: ['typo.yaml'] } },
      1,
      /0 changes, 1 rejected.*File: apps\/kustomization.yaml:2/s,
    ],
    [
      'a wrong path',
      { 'clusters/prod/apps.yaml': apps({ path: './app' }) },
      1,
      /1 change, 1 rejected.*The path .\/app /s,
    ],
    [
      'a missing dependency',
      { 'clusters/prod/apps.yaml': apps({ dependsOn: [{ name: 'typo' }] }) },
      1,
      /needs Kustomization flux-system\/typo/,
    ],
    [
      'a removed delivery',
      { 'clusters/prod/apps.yaml': null },
      3,
      /Deployment shop\/web will be deleted.*may delete objects/s,
    ],
    [
      'new values of a remote chart',
      { 'apps/release.yaml': release({ a: 1 }) },
      3,
      /not checked: .*chart’s objects/,
    ],
    ['a new encrypted value', { 'apps/secret.yaml': encryptedSecret('BBBB') }, 3, /not checked: .*SOPS/],
    [
      'another key of a Secret from elsewhere',
      { 'apps/web.yaml': web({}, 'other') },
      3,
      /contents of Secret shop\/not-in-git/,
    ],
    ['an unknown namespace', { 'apps/new.yaml': configMap('a', {}, 'shpo') }, 3, /needs Namespace shpo/],
  ])('checks %s', async (_, change, code, output) => {
    const result = await plan(write({ ...base, ...change }), write(base))
    expect(result.output).toMatch(output)
    expect(result.code, result.output).toBe(code)
  })

  const invalid = { 'apps/web.yaml': deployment({ name: 'Not valid' }) }
  const set = {
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'ApplicationSet',
    metadata: { name: 'all' },
    spec: { generators: [{ git: { directories: [{ path: 'app*' }] } }] },
  }
  const chart = {
    'chart/Chart.yaml': { apiVersion: 'v2', name: 'a', version: '1.0.0' },
    'chart/templates/a.yaml': configMap('a'),
  }
  const sources = [{ chart: 'a', helm: { valueFiles: ['$git/apps/values.yaml'] } }, { ref: 'git' }]
  const local = (spec = {}) => ({
    'release.yaml': {
      ...release(),
      spec: {
        chart: { spec: { chart: 'chart', sourceRef: { kind: 'GitRepository', name: 'flux-system' } } },
        ...spec,
      },
    },
  })
  const automated = (prune: boolean) => ({
    'argo/a.yaml': argoApplication('a', { path: 'apps' }, { syncPolicy: { automated: { prune } } }),
  })
  const flux = (spec = {}) => ({ 'clusters/a/apps.yaml': fluxKustomization('apps', spec) })
  it.each<[string, RepositoryFiles, RepositoryFiles, number, string]>([
    [
      'a reinstalled release',
      { ...chart, ...local() },
      local({ storageNamespace: 'other' }),
      3,
      'Flux uninstalls',
    ],
    [
      'a chart without a new version',
      { ...chart, ...local() },
      { 'chart/templates/a.yaml': configMap('b') },
      3,
      'keeps the old chart',
    ],
    ['a chart’s crds folder', chart, { 'chart/crds/a.yaml': configMap('b') }, 3, 'does not upgrade CRDs'],
    ['pruning that is turned on', automated(false), automated(true), 3, 'cannot be previewed'],
    ['JSON that Argo CD rejects', automated(false), { 'apps/list.json': '[1]' }, 1, 'one object in each'],
    [
      'a pruned Namespace that is still used',
      { ...flux(), 'apps/ns.yaml': { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop' } } },
      { 'apps/ns.yaml': null },
      1,
      'needs Namespace shop, which this change deletes',
    ],
    [
      'a pruned object without a CRD',
      { ...flux(), 'apps/a.yaml': { ...configMap('a'), apiVersion: 'example.com/v1', kind: 'Widget' } },
      { 'apps/a.yaml': null },
      0,
      '1 change',
    ],
    [
      'an unknown project',
      {},
      { 'argo/a.yaml': argoApplication('a', { path: 'apps' }, { project: 'typo' }) },
      3,
      'needs AppProject argocd/typo',
    ],
    [
      'a removal under an ApplicationSet',
      { 'set.yaml': set },
      { 'apps/web.yaml': null },
      3,
      'not checked: set.yaml',
    ],
    [
      'a change elsewhere than an ApplicationSet',
      { 'set.yaml': set },
      { 'other/a.yaml': configMap('a') },
      0,
      'Unchanged',
    ],
    [
      'a folder beside an environment',
      { 'argo/prod/a.yaml': argoApplication('a', { path: 'x' }), 'x/a.yaml': configMap('a') },
      invalid,
      1,
      'Rejected',
    ],
    [
      'a manifest beside a values file',
      { 'apps/a.yaml': argoApplication('a', {}, { sources }), 'apps/values.yaml': { a: 1 } },
      invalid,
      1,
      'Rejected',
    ],
    [
      'values that nothing applies',
      chart,
      { 'chart/values-prod.yaml': { a: 1 } },
      3,
      'values-prod.yaml:1: The file changed',
    ],
    [
      'a file that no kustomization lists',
      { 'apps/kustomization.yaml': { resources: ['web.yaml'] } },
      { 'apps/a.yaml': configMap('a') },
      3,
      'The file changed',
    ],
    [
      'an overlay that another extends',
      {
        'prod/kustomization.yaml': { resources: ['../apps/web.yaml'] },
        'dev/kustomization.yaml': { resources: ['../prod'] },
      },
      invalid,
      1,
      '[prod]',
    ],
    [
      'a removed delivery whose parent is unknown',
      { ...flux(), 'clusters/a/b.yaml': fluxKustomization('b'), 'b/a.yaml': configMap('a') },
      { 'clusters/a/apps.yaml': null },
      3,
      'The removal of',
    ],
    ['an unknown ServiceAccount', flux(), flux({ serviceAccountName: 'typo' }), 3, 'needs ServiceAccount'],
    [
      'a variable that nothing replaces',
      flux(),
      { 'apps/web.yaml': deployment({ image: `web:\${TAG}` }) },
      3,
      'has a variable',
    ],
    [
      'a change beside a remote base',
      { 'apps/kustomization.yaml': { resources: ['web.yaml', 'https://example.invalid/a.yaml'] } },
      { 'apps/web.yaml': deployment({ image: 'web:2' }) },
      0,
      'Unchanged',
    ],
    [
      'a forced change of a selector',
      flux({ force: true }),
      { 'apps/web.yaml': { ...deployment({}, 'www'), metadata: { name: 'web', namespace: 'shop' } } },
      3,
      'recreated',
    ],
    [
      'a huge error of a chart',
      chart,
      { 'chart/templates/a.yaml': '{{ fail (repeat 400000 "a") }}' },
      1,
      'helm failed',
    ],
  ])('checks %s', async (_, layout, change, code, text) => {
    const files = { 'apps/web.yaml': deployment(), ...layout }
    const result = await plan(write({ ...files, ...change }), write(files), '--all-clusters')
    expect(result.output).toContain(text)
    expect(result.code, result.output).toBe(code)
  })

  it('deletes nothing that is not pruned', async () => {
    const kept = { ...base, 'clusters/prod/apps.yaml': apps({ prune: false }) }
    expect(await plan(write({ ...kept, 'apps/settings.yaml': null }), write(kept))).toMatchObject({
      code: 0,
      output: expect.stringContaining('no known delivery prunes it'),
    })
  })

  it('takes policies from a snapshot, and ignores a base inside the checkout', async () => {
    const head = write({ 'web.yaml': deployment({ image: 'web:latest' }), 'base/web.yaml': deployment() })
    const { code, stdout } = await plan(
      head,
      'base',
      '--assume-complete',
      '-o',
      'json',
      '--snapshot',
      policyFile,
    )
    expect(JSON.parse(stdout)).toMatchObject({
      rejections: [{ file: 'web.yaml', line: 17 }],
      incomplete: [],
      input: { checked: 1 },
    })
    expect(code).toBe(1)
  })
})

const archive = join(sharedFolder, 'data/repositories.tar.gz')
const plantedPolicy = [
  {
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: 'ValidatingAdmissionPolicy',
    metadata: { name: 'planted' },
    spec: {
      matchConstraints: {
        resourceRules: [
          {
            apiGroups: ['*'],
            apiVersions: ['*'],
            operations: ['CREATE', 'UPDATE'],
            resources: ['namespaces', 'deployments'],
          },
        ],
      },
      validations: [
        { expression: "!('forbidden' in object.metadata.?labels.orValue({}))", message: 'planted violation' },
      ],
    },
  },
  {
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: 'ValidatingAdmissionPolicyBinding',
    metadata: { name: 'planted' },
    spec: { policyName: 'planted', validationActions: ['Deny'] },
  },
]

describe.skipIf(lacksBuildTools || !existsSync(archive)).each([
  [
    'flux2-kustomize-helm-example',
    'clusters/staging',
    'apps/base/podinfo/namespace.yaml',
    'apps/base/podinfo/release.yaml',
    /kind: HelmRepository\s+name: /,
  ],
  [
    'flux2-multi-tenancy',
    'clusters/staging',
    'tenants/base/dev-team/rbac.yaml',
    'tenants/base/dev-team/sync.yaml',
    /kind: GitRepository\s+name: /,
  ],
  [
    'microservices-demo',
    'policies',
    'kubernetes-manifests/adservice.yaml',
    'kubernetes-manifests/frontend.yaml',
    /serviceAccountName: /,
  ],
])('the public repository %s', (name, policyFolder, labeledFile, referringFile, reference) => {
  const checkOut = (): string => {
    const folder = write({})
    execFileSync('tar', ['xzf', archive, '-C', folder])
    return writeFiles(join(folder, 'repositories', name), { [`${policyFolder}/planted.yaml`]: plantedPolicy })
  }
  const edit = (root: string, file: string, pattern: RegExp, addition: string): string =>
    writeFiles(root, { [file]: readFileSync(join(root, file), 'utf8').replace(pattern, `$&${addition}`) })

  it('reports nothing for a harmless commit', async () => {
    const { code, output } = await plan(
      edit(checkOut(), labeledFile, /labels:\n/, '    team: web\n'),
      checkOut(),
      '--all-clusters',
    )
    expect(output).toContain('1 change, nothing breaks')
    expect(code, output).toBe(0)
  })

  it('finds a violation and a broken reference', async () => {
    const head = edit(
      edit(checkOut(), labeledFile, /labels:\n/, '    forbidden: web\n'),
      referringFile,
      reference,
      'typo-',
    )
    const { code, stdout } = await plan(head, checkOut(), '--all-clusters', '-o', 'github')
    expect(stdout).toMatch(new RegExp(`::error file=${labeledFile}.*planted violation`))
    expect(stdout).toMatch(new RegExp(`::error file=${referringFile}.*typo-`))
    expect(code).toBe(1)
  })
})
