/** Reviews and fixes of managed objects. The real kustomize builds each patch, and kubectl applies it as Flux would. */

import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import type { Commit } from '#shared/gitops/index.ts'
import { guessResourceName, type KubeObject, parseApiVersion } from '#shared/kube/index.ts'
import type { Cluster } from '../../cluster/harness/index.ts'
import type { runCli } from '../../support/cli.ts'
import { configMap, deployment as createDeployment, writeFiles } from '../../support/repository.ts'
import { findTool } from '../../support/tools.ts'
import { deployment, nativeCase, scopeLabel } from '../rollout/objects.ts'
import type { WriteHarness } from '../writesEngine.ts'

type GetFixture = () => {
  readonly cluster: Cluster
  readonly app: WriteHarness
  readonly runCli: typeof runCli
}

const { signal } = new AbortController()
const readCase = (name: string): string =>
  readFileSync(join(import.meta.dirname, '../../cases/gitops/live', name), 'utf8')
const labelsOf = (tool: string, name: string) => [
  {
    pairs: { [`${tool}.toolkit.fluxcd.io/name`]: name, [`${tool}.toolkit.fluxcd.io/namespace`]: 'delivery' },
  },
]

const workload = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 0
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      nodeSelector: {disk: tape}
      containers:
      - {name: proxy, image: proxy}
      - {name: app, image: app, args: [a], env: [{name: A, value: a}, {name: B, value: b}, {name: C, value: c}]}`
const service = `
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {type: NodePort, selector: {app: galleryx}, ports: [{name: a, port: 80}, {name: b, port: 81}]}`
const webhooks = `
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: guard}
webhooks:
- {name: a.example.com, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {service: {name: a, namespace: shop}}}
- {name: b.example.com, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {service: {name: b, namespace: shop}}}`
const appPath = '/spec/template/spec/containers/1'
const set = (path: string, value: unknown) => ({ op: 'add', path, value })
const remove = (path: string) => ({ op: 'remove', path })
const workloadPatch = [
  set(`${appPath}/image`, 'app:2'),
  set(`${appPath}/env/1/value`, 'on'),
  remove(`${appPath}/env/2`),
  set(`${appPath}/args/1`, 'b'),
  set(`${appPath}/resources/limits`, { memory: '1Gi' }),
  remove('/spec/template/spec/nodeSelector'),
  set('/spec/strategy/rollingUpdate/maxSurge', 3),
]

function createTools(getFixture: GetFixture) {
  const kubectl = async (command: string, input = ''): Promise<string> => {
    const { code, stdout, stderr } = await getFixture().cluster.kubectl(command.split(' '), { input })
    expect(code, stderr).toBe(0)
    return stdout
  }
  const gatehouse = async (command: string, input = '', kubeconfig = getFixture().cluster.kubeconfig) => {
    const { app, runCli } = getFixture()
    return runCli([...command.split(' '), '--kubeconfig', kubeconfig], { home: app.home, input })
  }
  const deploy = async (
    source: string,
    options: object,
    commits: readonly (Commit | null)[] = [],
    tool = 'kustomize',
  ): Promise<KubeObject> => {
    const folder = mkdtempSync(join(getFixture().app.home, 'source-'))
    const save = (format: string): string[] =>
      commits.flatMap((commit, index) => {
        if (commit?.format !== format) return []
        writeFileSync(join(folder, `${index}.yaml`), commit.text)
        return `${index}.yaml`
      })
    const patches = commits.flatMap(commit =>
      commit?.format === 'postRenderer' ? parse(commit.text)[0].kustomize.patches : [],
    )
    const kustomization = {
      labels: labelsOf(tool, tool === 'helm' ? 'search' : 'backend'),
      resources: ['source.yaml', ...save('manifest')],
      transformers: save('kustomize'),
      patches,
      ...options,
    }
    writeFileSync(join(folder, 'source.yaml'), source)
    writeFileSync(join(folder, 'kustomization.yaml'), JSON.stringify(kustomization))
    const built = execFileSync(findTool('kustomize') ?? '', ['build', folder], { encoding: 'utf8' })
    return JSON.parse(
      await kubectl(
        `apply --server-side --force-conflicts --field-manager=${tool}-controller -n shop -o json -f -`,
        built,
      ),
    )
  }
  const findCommit = (
    { apiVersion, kind, metadata: { name, namespace = '' } }: KubeObject,
    operations: readonly object[],
  ) => {
    const { engine, context } = getFixture().app
    const ref = {
      resource: { ...parseApiVersion(apiVersion), resource: guessResourceName(kind) },
      namespace,
      name,
    }
    return engine.handlers['fixes.commit']({ context, ref, operations }, signal)
  }
  return { kubectl, gatehouse, deploy, findCommit }
}

export function testManagedObjects(getFixture: GetFixture): void {
  const { kubectl, gatehouse } = createTools(getFixture)
  beforeAll(async () => {
    await kubectl('apply -f -', readCase('crds.yaml'))
    await kubectl('wait --for=condition=Established -f -', readCase('crds.yaml'))
    await kubectl('create namespace shop')
    await kubectl('apply -f -', readCase('objects.yaml'))
    const { engine, context } = getFixture().app
    await engine.contexts.get(context).refreshDiscovery()
  })

  it('forecasts a key that a commit removes after a client-side apply, and writes nothing', async () => {
    const env = [{ name: 'A', valueFrom: { configMapKeyRef: { name: 'pull-request', key: 'a' } } }]
    const checkOut = (data: object): string =>
      writeFiles(mkdtempSync(join(getFixture().app.home, 'checkout-')), {
        'all.yaml': [configMap('pull-request', data), createDeployment({ env }, 'pull-request')],
      })
    const base = checkOut({ a: '1', b: '2' })
    await kubectl(`apply -f ${base}`)
    const stored = await kubectl('get configmap pull-request -n shop -o json')
    const findBreaks = async (data: object) =>
      JSON.parse((await gatehouse(`plan -f ${checkOut(data)} --base ${base} -o json`)).stdout).breaks
    expect(await findBreaks({ a: '1' })).toEqual([])
    expect(JSON.stringify(await findBreaks({ b: '2' }))).toMatch(/key a\b/i)
    expect(await kubectl('get configmap pull-request -n shop -o json')).toBe(stored)
    await kubectl(`delete -f ${base}`)
  })

  it.each(['apply --dry-run server', 'diff', 'plan', 'plan -o json'])(
    '%s says when a change is reverted, and what to edit',
    async command => {
      const { stdout, stderr } = await gatehouse(`${command} --force-conflicts -f -`, readCase('scale.yaml'))
      expect(stdout + stderr).toMatch(
        /delivery\/frozen\. .* when the suspended Kustomization is resumed.* Edit \.\/frozen in https:\/\/git\.invalid\/config instead/,
      )
      expect(stdout + stderr).toMatch(
        /delivery\/mirrored\. The change to spec.replicas will be reverted by self-heal.* Edit mirrored in https:\/\/git\.invalid\/config instead/,
      )
    },
  )

  it('tells a user with one namespace that the outcome is unknown', async () => {
    await kubectl('create rolebinding team --clusterrole=edit --user=team -n shop')
    const { stderr } = await gatehouse(
      'apply --dry-run server --no-forecast --force-conflicts -f -',
      readCase('scale.yaml'),
      getFixture().cluster.userKubeconfig('team'),
    )
    for (const kind of ['Kustomization', 'Application'])
      expect(stderr).toContain(`unknown, because the ${kind} could not be read`)
    const checkOut = (value: string): string =>
      writeFiles(mkdtempSync(join(getFixture().app.home, 'checkout-')), {
        'a.yaml': configMap('a', { value }),
      })
    const plan = await gatehouse(
      `plan -f ${checkOut('b')} --base ${checkOut('a')}`,
      '',
      getFixture().cluster.userKubeconfig('team'),
    )
    expect(plan).toMatchObject({
      code: 3,
      stderr: expect.stringMatching(/not checked: .*Could not list all Flux/),
    })
  })

  describe.skipIf(findTool('kustomize') === undefined)('a patch to commit', () => {
    testPatches(getFixture)
    testProposals(getFixture)
  })
}

function testPatches(getFixture: GetFixture): void {
  const { kubectl, deploy, findCommit } = createTools(getFixture)
  const overlay = { namespace: 'shop', namePrefix: 'prod-', images: [{ name: 'app', newTag: '1' }] }
  it.each([
    ['a Deployment with a prefix and an image override', workload, overlay, workloadPatch, 'kustomize'],
    ['a chart', workload, {}, workloadPatch, 'helm'],
    [
      'ports',
      service,
      overlay,
      [
        set('/spec/ports/1/port', 82),
        set('/spec/ports/0/protocol', 'UDP'),
        set('/spec/selector', { a: 'b' }),
      ],
      'kustomize',
    ],
    ['a webhook', webhooks, overlay, [set('/webhooks/1/clientConfig/service/port', 8443)], 'kustomize'],
  ])('has the effect of the direct write for %s', async (_name, source, options, operations, tool) => {
    const live = await deploy(source, options, [], tool)
    const expected = JSON.parse(
      await kubectl(
        `patch ${live.kind} ${live.metadata.name} -n shop --dry-run=server -o json --type=json -p ${JSON.stringify(operations)}`,
      ),
    )
    const commit = await findCommit(live, operations)
    expect(commit?.text).not.toMatch(/nodePort|terminationMessage/)
    const { spec, webhooks } = await deploy(source, options, [commit], tool)
    expect(spec ?? webhooks).toEqual(expected.spec ?? expected.webhooks)
  })

  it('matches a generated ConfigMap', async () => {
    const options = {
      ...overlay,
      resources: [],
      configMapGenerator: [{ name: 'app.env', literals: ['a=1'] }],
    }
    const commit = await findCommit(await deploy('', options), [set('/data/a', '2')])
    expect((await deploy('', options, [commit])).data).toEqual({ a: '2' })
  })

  it('is not offered for a Secret, or to undo a manual edit', async () => {
    const secret = await deploy(
      '---\n{apiVersion: v1, kind: Secret, metadata: {name: db}, data: {a: YQ==}}',
      overlay,
    )
    expect(await findCommit(secret, [set('/data/a', 'Yg==')])).toBeNull()
    const live = await deploy(workload.replace('replicas: 0', 'replicas: 1'), overlay)
    await kubectl('set image -n shop deployment/prod-web app=typo')
    await kubectl('scale -n shop deployment/prod-web --replicas=0')
    for (const operation of [set(`${appPath}/image`, 'app:1'), set('/spec/replicas', 1)])
      expect(await findCommit(live, [operation])).toBeNull()
  })
}

function testProposals(getFixture: GetFixture): void {
  const { kubectl, gatehouse, deploy } = createTools(getFixture)
  it('leads the fix of a problem', async () => {
    const options = { namespace: 'shop' }
    await deploy(service, options)
    await kubectl('create ingress web -n shop --default-backend=web:80')
    expect((await gatehouse('problems -n shop')).stdout).toMatch(
      /Commit to \.\/backend in https:.*PatchTransformer.*Or change only the cluster:\s+kubectl/s,
    )
    const { problems }: { problems: { fixes: { commit?: Commit }[] }[] } = JSON.parse(
      (await gatehouse('problems -n shop -o json')).stdout,
    )
    const commits = problems.flatMap(({ fixes }) => fixes[0]?.commit ?? [])
    expect(await deploy(service, options, commits)).toHaveProperty('spec.selector', { app: 'gallery' })
  })

  it('enforces a policy in a namespace, and exempts a workload', async () => {
    const {
      cluster,
      app: { engine, context },
    } = getFixture()
    const source = nativeCase.objects.map(item => `---\n${JSON.stringify(item)}\n`).join('')
    const isDenied = async (name: string) =>
      (
        await cluster.kubectl(['create', '--dry-run=server', '-f', '-'], {
          input: JSON.stringify(deployment('shop', name)),
        })
      ).stderr.includes('denied request')
    await kubectl(`label namespace shop ${scopeLabel}=true`)
    await deploy(source, {})
    const target = { context, policy: nativeCase.policy }
    const enforced = await engine.handlers['rollout.commits'](
      { ...target, change: { type: 'denyIn', namespaces: ['shop'] } },
      signal,
    )
    expect(enforced.omitted).toEqual([])
    await deploy(source, {}, enforced.commits)
    await expect.poll(() => isDenied('old')).toBe(true)
    const object = { apiVersion: 'apps/v1', kind: 'Deployment', namespace: 'shop', name: 'old' }
    const change = {
      type: 'exempt',
      scope: 'workload',
      object,
      manifest: { ...deployment('shop', 'old') },
      reason: 'a: "b"',
    } as const
    const exempted = await engine.handlers['rollout.commits']({ ...target, change }, signal)
    await deploy(source, {}, [...enforced.commits, ...exempted.commits])
    await expect.poll(() => isDenied('old')).toBe(false)
    expect(await isDenied('other')).toBe(true)
  })
}
