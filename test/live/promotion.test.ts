/** "Try in another cluster" between two real control planes. */

import { readFile, writeFile } from 'node:fs/promises'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { parse, parseAllDocuments, stringify } from 'yaml'
import { waitForSettled } from '#main/cluster/live/index.ts'
import type { AffectedObject, Draft, Impact, Plan } from '#shared/ipc/index.ts'
import { at, type KubeObject, type ObjectRef } from '#shared/kube/index.ts'
import { type Cluster, startCluster } from '../cluster/harness/index.ts'
import { seededRandom } from '../support/random.ts'
import { isSoak } from '../support/soak.ts'
import { reportFigure } from './figures.ts'
import { eventually } from './operationsEngine.ts'
import { manifest } from './rollout/manifests.ts'
import { startWriteHarness, type WriteHarness } from './writesEngine.ts'

const { signal } = new AbortController()
const seeds = Array.from({ length: isSoak ? 36 : 3 }, (_, index) => index + 1)
const admission = 'admissionregistration.k8s.io'
let source: Cluster
let target: Cluster
let app: WriteHarness
const contexts = new Map<string, string>()

const apply = (cluster: Cluster, objects: readonly object[]) =>
  cluster.apply(objects.map(object => JSON.stringify(object)).join('\n---\n'))
const toRef = (group: string, resource: string, name: string, namespace = ''): ObjectRef => ({
  resource: { group, version: 'v1', resource },
  namespace,
  name,
})
const policyRef = (name: string): ObjectRef => toRef(admission, 'validatingadmissionpolicies', name)
const crdRef = (name: string): ObjectRef => toRef('apiextensions.k8s.io', 'customresourcedefinitions', name)
const policy = (name: string, spec: object, metadata: object = {}) => {
  const resourceRules = [
    {
      apiGroups: [''],
      apiVersions: ['v1'],
      operations: ['CREATE', 'UPDATE'],
      resources: ['serviceaccounts'],
    },
  ]
  const matchConstraints = { resourceRules, objectSelector: { matchLabels: { policy: name } } }
  const expression = 'int(object.metadata.labels.size) <= int(params.data.max) || "off" in params.data'
  const validations = [{ expression, messageExpression: 'string(object.metadata.name)' }]
  const paramKind = { apiVersion: 'v1', kind: 'ConfigMap' }
  return manifest(
    `${admission}/v1`,
    'ValidatingAdmissionPolicy',
    name,
    { spec: { paramKind, matchConstraints, validations, ...spec } },
    metadata,
  )
}
const binding = (name: string, policyName: string, paramRef: object, spec: object = {}) =>
  manifest(`${admission}/v1`, 'ValidatingAdmissionPolicyBinding', name, {
    spec: {
      policyName,
      validationActions: ['Deny'],
      paramRef: { ...paramRef, parameterNotFoundAction: 'Allow' },
      ...spec,
    },
  })
const crd = (group: string, kind: string, properties: object | null, spec: object = {}) => {
  const plural = `${kind.toLowerCase().replace(/y$/, 'ie')}s`
  const openAPIV3Schema = properties
    ? { type: 'object', properties: { spec: { type: 'object', properties } } }
    : { type: 'object', 'x-kubernetes-preserve-unknown-fields': true }
  const versions = [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema } }]
  return manifest('apiextensions.k8s.io/v1', 'CustomResourceDefinition', `${plural}.${group}`, {
    spec: { group, scope: 'Namespaced', names: { kind, plural }, versions, ...spec },
  })
}

const clusterCrd = (group: string, kind: string, plural: string, name = 'v1') => {
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } }
  const spec = {
    group,
    scope: 'Cluster',
    names: { kind, plural },
    versions: [{ name, served: true, storage: true, schema }],
  }
  return manifest('apiextensions.k8s.io/v1', 'CustomResourceDefinition', `${plural}.${group}`, { spec })
}
const templates = clusterCrd('templates.gatekeeper.sh', 'ConstraintTemplate', 'constrainttemplates')
const constraints = clusterCrd('constraints.gatekeeper.sh', 'Small', 'small', 'v1beta1')

beforeAll(async () => {
  ;[source, target] = await Promise.all([startCluster({ nodes: 0 }), startCluster({ nodes: 0 })])
  const files = {
    prod: target.kubeconfig,
    staging: source.kubeconfig,
    limited: source.userKubeconfig('viewer'),
  }
  const entries = await Promise.all(
    Object.entries(files).map(async ([name, file]) => ({
      name,
      config: parse(await readFile(file, 'utf8')),
    })),
  )
  const kubeconfig = `${target.kubeconfig}.both`
  await writeFile(
    kubeconfig,
    stringify({
      clusters: entries.map(({ name, config }) => ({ ...config.clusters[0], name })),
      users: entries.map(({ name, config }) => ({ ...config.users[0], name })),
      contexts: entries.map(({ name }) => ({ name, context: { cluster: name, user: name } })),
    }),
  )
  for (const cluster of [source, target])
    await apply(
      cluster,
      ['a', 'b'].map(name => manifest('v1', 'Namespace', name)),
    )
  // The API server delays creating objects of a CRD that is less than five seconds old.
  await apply(source, [
    templates,
    constraints,
    clusterCrd('kyverno.io', 'ClusterPolicy', 'clusterpolicies'),
    crd('kyverno.io', 'PolicyException', null),
  ])
  await apply(target, [templates])
  app = await startWriteHarness(kubeconfig)
  for (const { id, name, origin } of app.engine.kubeconfig.list.get().contexts) {
    if (origin !== 'kubeconfig') continue
    contexts.set(name, id)
    await app.engine.contexts.open(id)
  }
})
afterAll(async () => {
  await app?.stop()
  await Promise.all([source?.stop(), target?.stop()])
})

const idOf = (name: string): string => contexts.get(name) ?? ''
const getApi = (name: string) => app.engine.contexts.get(idOf(name))

async function openDraft(object: ObjectRef, from = 'staging'): Promise<Draft> {
  const params = { context: idOf(from), object, target: idOf('prod') }
  return app.getDraft((await app.engine.handlers['promotion.openDraft'](params, signal)).id)
}
const planDraft = ({ id, text, context }: Draft): Promise<Plan> =>
  app.plan(text, { context, draft: id, method: { type: 'overwrite' } })
const getNotes = async (draft: Draft): Promise<readonly string[]> =>
  (await planDraft(draft)).consequences.filter(({ total }) => total === 0).map(({ text }) => text)
const getImpact = ({ id, steps }: Plan): Promise<Impact> =>
  waitForSettled(
    notify =>
      app.engine.handlers['impact.ofPlan']({ plan: id, steps: steps.map(({ index }) => index) }, notify),
    ({ state }) => state === 'done' || state === 'none',
    signal,
  )
const objectsOf = ({ text }: Draft): readonly KubeObject[] =>
  parseAllDocuments(text).map(document => document.toJS())
const namesOf = (draft: Draft): readonly string[] =>
  objectsOf(draft).map(({ kind, metadata }) => `${kind} ${metadata.name}`)

async function applyDraft(draft: Draft): Promise<void> {
  expect((await app.waitForRun(await app.send(await planDraft(draft)))).phase).toBe('done')
}

/** Uses kubectl, so that the result does not depend on Gatehouse. Returns the names in the errors. */
async function findRejected(
  objects: readonly object[],
  verb: 'create' | 'replace',
): Promise<readonly string[]> {
  const input = JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects })
  const { stderr } = await target.kubectl([verb, '--dry-run=server', '--validate=false', '-f', '-'], {
    input,
  })
  return [...stderr.matchAll(/"([\w-]+)" is (?:forbidden|invalid)/g)].map(([, name = '']) => name).sort()
}

function createPolicyCase(seed: number) {
  const random = seededRandom(seed * 7919)
  const pick = (count: number): number => Math.floor(random() * count)
  const name = `size-${seed}`
  const paramRef =
    [{ name, namespace: 'a' }, { name }, { namespace: 'b', selector: { matchLabels: { for: name } } }][
      seed % 3
    ] ?? {}
  const parameters = (extra: object = {}) =>
    ['a', 'b'].map(namespace =>
      manifest(
        'v1',
        'ConfigMap',
        `${namespace}/${name}`,
        { data: { max: String(2 + pick(5)), ...extra } },
        { labels: { for: name } },
      ),
    )
  const olderVersions = [
    [],
    // A server-side apply would keep the key and the condition that the source lacks.
    [...parameters({ off: 'yes' }), policy(name, {}), binding(name, name, paramRef)],
    [
      ...parameters(),
      policy(name, { matchConditions: [{ name: 'never', expression: 'false' }] }),
      binding(name, name, paramRef, { validationActions: ['Warn'] }),
    ],
  ]
  const accounts = Array.from({ length: 10 }, (_, size) =>
    manifest(
      'v1',
      'ServiceAccount',
      `${'ab'[pick(2)]}/${name}-${size}`,
      {},
      { labels: { policy: name, size: String(size) } },
    ),
  )
  const inSource = [...parameters(), policy(name, {}), binding(name, name, paramRef)]
  return { name, accounts, inSource, inTarget: olderVersions[(seed + Math.floor((seed - 1) / 3)) % 3] ?? [] }
}

it('predicts the denials of seeded policies with parameters, and leaves the target equal to the source', async () => {
  const cases = seeds.map(createPolicyCase)
  const accounts = cases.flatMap(item => item.accounts)
  await apply(
    source,
    cases.flatMap(({ inSource }) => inSource),
  )
  await apply(target, [...accounts, ...cases.flatMap(({ inTarget }) => inTarget)])
  expect(await findRejected(accounts, 'replace')).toEqual([])
  const predicted: string[] = []
  const drafts = await Promise.all(cases.map(({ name }) => openDraft(policyRef(name))))
  // A review also works in a read-only context.
  await app.engine.handlers['settings.change']({ protectedContexts: ['prod'] }, signal)
  for (const draft of drafts) {
    const { effects, gaps } = await getImpact(await planDraft(draft))
    expect(gaps).toEqual([])
    const causes = effects.find(({ id }) => id === 'denied')?.causes ?? []
    predicted.push(...causes.flatMap(({ examples }) => examples.map(({ ref }) => ref.name)))
  }
  await app.engine.handlers['settings.change']({ protectedContexts: [] }, signal)
  expect(predicted.length).toBeGreaterThan(seeds.length * 2)
  for (const draft of drafts) await applyDraft(draft)
  await expect.poll(() => findRejected(accounts, 'replace'), { timeout: 30_000 }).toEqual(predicted.sort())
  for (const { name } of cases) {
    const ref = policyRef(name)
    expect((await getApi('prod').get(ref)).spec).toEqual((await getApi('staging').get(ref)).spec)
  }
  const { steps } = await planDraft(await openDraft(policyRef('size-2')))
  expect(steps.map(({ isUnchanged }) => isUnchanged)).toEqual([true, true, true])
  reportFigure(
    'promotion.policies',
    predicted.length,
    `denied of ${accounts.length} objects`,
    'be as predicted',
  )
})

it('predicts the objects that seeded CRDs break', async () => {
  const cases = seeds.slice(0, isSoak ? 20 : 2).map(seed => {
    const random = seededRandom(seed * 104_729)
    const group = `s${seed}.example.com`
    const widgets = Array.from({ length: 8 }, (_, size) =>
      manifest(`${group}/v1`, 'Widget', `a/w-${seed}-${size}`, {
        spec: { size, ...(random() < 0.5 && { color: 'red' }) },
      }),
    )
    const newer = crd(group, 'Widget', { size: { type: 'integer', maximum: 1 + Math.floor(random() * 5) } })
    return {
      widgets,
      newer,
      older: crd(group, 'Widget', { size: { type: 'integer' }, color: { type: 'string' } }),
    }
  })
  const widgets = cases.flatMap(item => item.widgets)
  await apply(
    source,
    cases.map(({ newer }) => newer),
  )
  await apply(
    target,
    cases.map(({ older }) => older),
  )
  await target.kubectl(['wait', '--for=condition=Established', 'crd', '--all'])
  await apply(target, widgets)
  const affected: AffectedObject[] = []
  for (const { newer } of cases) {
    const draft = await openDraft(crdRef(newer.metadata.name))
    affected.push(
      ...(await getImpact(await planDraft(draft))).effects.flatMap(({ detail }) => detail?.objects ?? []),
    )
    await applyDraft(draft)
  }
  const namesWith = (effect: string): readonly string[] =>
    affected
      .filter(({ effects }) => JSON.stringify(effects).includes(`"${effect}"`))
      .map(({ object }) => object.name)
      .sort()
  expect(namesWith('cannotRecreate').length).toBeGreaterThan(cases.length)
  await expect
    .poll(() => findRejected(widgets, 'create'), { timeout: 30_000 })
    .toEqual(namesWith('cannotRecreate'))
  const { stdout } = await target.kubectl(['get', '-o', 'json', '-f', '-'], {
    input: JSON.stringify({ apiVersion: 'v1', kind: 'List', items: widgets }),
  })
  const stored: readonly KubeObject[] = JSON.parse(stdout).items
  const pruned = widgets.filter(
    (widget, index) => at(widget, 'spec', 'color') !== at(stored[index], 'spec', 'color'),
  )
  expect(pruned.length).toBeGreaterThan(0)
  expect(namesWith('losesData')).toEqual(pruned.map(({ metadata }) => metadata.name).sort())
  reportFigure('promotion.crds', affected.length, `affected of ${widgets.length} objects`, 'be as predicted')
})

it('copies no fields that belong to the source, and keeps those of the target', async () => {
  const protections = {
    'kustomize.toolkit.fluxcd.io/prune': 'disabled',
    'argocd.argoproj.io/sync-options': 'Prune=false',
    'helm.sh/resource-policy': 'keep',
  }
  const create = async (cluster: Cluster, release: string) => {
    const { caBundle } = cluster.webhook.clientConfig('/')
    const webhook = {
      conversionReviewVersions: ['v1'],
      clientConfig: { caBundle, service: { namespace: release, name: 'hook' } },
    }
    const object = crd('local.example.com', 'Gadget', null, { conversion: { strategy: 'Webhook', webhook } })
    const { uid } = (await getApi(release).get(toRef('', 'namespaces', 'a'))).metadata
    const metadata = {
      ...object.metadata,
      labels: {
        [release]: 'yes',
        'app.kubernetes.io/managed-by': 'Helm',
        ...(release === 'staging' && { 'applyset.kubernetes.io/part-of': 'staging' }),
      },
      annotations: { 'meta.helm.sh/release-name': release, ...(release === 'prod' && protections) },
      finalizers: [`example.com/${release}`],
      ownerReferences: [{ apiVersion: 'v1', kind: 'Namespace', name: 'a', uid }],
    }
    await cluster.kubectl(['apply', '-f', '-'], { input: JSON.stringify({ ...object, metadata }) })
    return { caBundle, metadata }
  }
  await create(source, 'staging')
  const { caBundle, metadata } = await create(target, 'prod')
  const draft = await openDraft(crdRef(metadata.name))
  expect(objectsOf(draft)[0]?.metadata).toEqual({ name: metadata.name, labels: { staging: 'yes' } })
  expect(draft.text).not.toMatch(/caBundle|^status/m)
  expect(await getNotes(draft)).toEqual([
    expect.stringContaining('CA bundle is left out'),
    expect.stringContaining('prod has no namespace staging'),
  ])
  await applyDraft(draft)
  const stored = await getApi('prod').get(crdRef(metadata.name))
  const { finalizers, ownerReferences, annotations } = metadata
  expect(stored.metadata).toMatchObject({ finalizers, ownerReferences, annotations })
  expect(stored.metadata.labels).toEqual({ staging: 'yes', 'app.kubernetes.io/managed-by': 'Helm' })
  expect(at(stored, 'spec', 'conversion', 'webhook', 'clientConfig')).toMatchObject({
    caBundle,
    service: { namespace: 'staging' },
  })
})

it('leaves out Secrets, and names what only the target has', async () => {
  const paramRef = { name: 'key', namespace: 'a' }
  const secretPolicy = policy('secret', { paramKind: { apiVersion: 'v1', kind: 'Secret' } })
  await apply(source, [
    manifest('v1', 'Secret', 'a/key', { stringData: { max: 'hunter2' } }),
    secretPolicy,
    binding('secret', 'secret', paramRef),
  ])
  await apply(target, [secretPolicy, binding('legacy', 'secret', paramRef)])
  const draft = await openDraft(toRef(admission, 'validatingadmissionpolicybindings', 'secret'))
  expect(namesOf(draft)).toEqual([
    'ValidatingAdmissionPolicy secret',
    'ValidatingAdmissionPolicyBinding secret',
  ])
  expect(await getNotes(draft)).toEqual([
    expect.stringContaining('The Secret a/key is left out'),
    expect.stringContaining('prod also has the binding legacy'),
  ])
  const plan = await planDraft(draft)
  expect(JSON.stringify([draft, plan])).not.toMatch(/hunter2|aHVudGVyMg/)
})

it('says when bindings or parameters cannot be read', async () => {
  const allow = async (resource: string): Promise<void> => {
    await source.kubectl([
      'create',
      'clusterrole',
      resource,
      '--verb=get,list,watch',
      `--resource=${resource}`,
    ])
    await source.kubectl([
      'create',
      'clusterrolebinding',
      resource,
      `--clusterrole=${resource}`,
      '--user=viewer',
    ])
    await eventually(
      'the role applies',
      async () => (await source.kubectl(['get', resource], { user: 'viewer' })).code === 0,
    )
    app.engine.contexts.close(idOf('limited'))
    await app.engine.contexts.open(idOf('limited'))
  }
  await apply(source, [policy('hidden', {}), binding('hidden', 'hidden', { name: 'limits', namespace: 'a' })])
  await expect(openDraft(policyRef('hidden'), 'limited')).rejects.toThrow(
    'Could not find the policy hidden in limited',
  )
  await allow('validatingadmissionpolicies')
  expect(await getNotes(await openDraft(policyRef('hidden'), 'limited'))).toEqual([
    'Could not list the policy’s bindings or constraints in limited.',
  ])
  await allow('validatingadmissionpolicybindings')
  expect(await getNotes(await openDraft(policyRef('hidden'), 'limited'))).toEqual([
    'Could not read the parameter of binding hidden (ConfigMap limits) in limited.',
  ])
})

it('copies Kyverno and Gatekeeper policies, and creates a constraint after Gatekeeper serves its kind', async () => {
  const code = [
    {
      engine: 'K8sNativeValidation',
      source: { validations: [{ expression: 'object.metadata.name != "big"' }] },
    },
  ]
  const context = [
    { name: 'x', configMap: { name: 'registries', namespace: 'a' } },
    { name: 'y', configMap: { name: '{{request.name}}' } },
  ]
  const rule = {
    name: 'check',
    context,
    match: { any: [{ resources: { kinds: ['Pod'] } }] },
    validate: { pattern: {} },
  }
  await apply(source, [
    manifest('templates.gatekeeper.sh/v1', 'ConstraintTemplate', 'small', {
      spec: {
        crd: { spec: { names: { kind: 'Small' } } },
        targets: [{ target: 'admission.k8s.gatekeeper.sh', code }],
      },
    }),
    manifest('constraints.gatekeeper.sh/v1beta1', 'Small', 'no-big', {
      spec: { match: { kinds: [{ apiGroups: [''], kinds: ['ConfigMap'] }] } },
    }),
    manifest('v1', 'ConfigMap', 'a/registries'),
    manifest('kyverno.io/v1', 'ClusterPolicy', 'images', { spec: { rules: [rule] } }),
    manifest('kyverno.io/v1', 'PolicyException', 'a/legacy', {
      spec: { exceptions: [{ policyName: 'images', ruleNames: ['check'] }], match: rule.match },
    }),
  ])
  await apply(target, [manifest('v1', 'ConfigMap', 'a/big')])
  await getApi('staging').refreshDiscovery()

  const kyverno = await openDraft(toRef('kyverno.io', 'clusterpolicies', 'images'))
  expect(namesOf(kyverno)).toEqual(['ClusterPolicy images', 'PolicyException legacy', 'ConfigMap registries'])
  expect(await getNotes(kyverno)).toEqual([
    expect.stringContaining('its name depends on the request'),
    expect.stringContaining('prod does not serve ClusterPolicy (kyverno.io/v1)'),
    expect.stringContaining('prod does not serve PolicyException'),
  ])

  const gatekeeper = await openDraft(toRef('templates.gatekeeper.sh', 'constrainttemplates', 'small'))
  expect([namesOf(gatekeeper), await getNotes(gatekeeper)]).toEqual([
    ['ConstraintTemplate small', 'Small no-big'],
    [],
  ])
  const plan = await planDraft(gatekeeper)
  expect((await getImpact(plan)).effects.map(({ headline }) => headline)).toContain(
    'Would deny 1 existing ConfigMap',
  )
  const run = await app.send(plan)
  await eventually('the constraint waits for its kind', () => app.getRun(run).counts.blocked === 1)
  await apply(target, [constraints])
  expect((await app.waitForRun(run)).counts.done).toBe(2)
})

it('warns that a new object gets the instance label of the source', async () => {
  await apply(source, [policy('tracked', {}, { labels: { 'app.kubernetes.io/instance': 'guards' } })])
  await expect
    .poll(async () => getNotes(await openDraft(policyRef('tracked'))))
    .toContainEqual(expect.stringContaining('app.kubernetes.io/instance=guards'))
})
