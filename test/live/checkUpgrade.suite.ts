/** Runs `check-upgrade`, `diff` and `apply`, and confirms their predictions on the API server. */

import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { createKeyPair, startConversionWebhook } from '../support/realistic/conversion.ts'
import { runHelm } from '../support/realistic/index.ts'
import {
  boundPolicy,
  createRule,
  gadget,
  gadgetCrd,
  gadgetFields,
  toManifest,
  webhookConfiguration,
} from '../support/upgradeObjects.ts'
import { warmCli } from '../support/warmCli.ts'
import { sharedCluster } from './sharedCluster.ts'
import { startWriteHarness } from './writesEngine.ts'

const runCli = warmCli()
const eventually = (run: () => Promise<unknown>) => vi.waitFor(run, { timeout: 60_000, interval: 200 })
const apply = (...objects: object[]) => eventually(() => sharedCluster().apply(toManifest(...objects)))
const kubectl = (command: string, input?: object) =>
  sharedCluster().kubectl(command.split(' '), { input: input ? JSON.stringify(input) : '' })
const expectOutput = (text: string, command: string, input?: object) =>
  eventually(async () => expect(Object.values(await kubectl(command, input)).join()).toContain(text))
const summarize = (issues: { code: string; object: { name: string }; isBreaking?: boolean }[]) =>
  issues
    .map(
      ({ code, object, isBreaking }) => `${code} ${object.name}${isBreaking === false ? ' (warning)' : ''}`,
    )
    .sort()

function gatehouse(command: string, ...objects: object[]) {
  const { dir, kubeconfig } = sharedCluster()
  return runCli([...command.split(' '), '--kubeconfig', kubeconfig], {
    home: dir,
    input: toManifest(...objects),
  })
}

async function check(flags: string, ...objects: object[]) {
  const { code, stdout } = await gatehouse(`check-upgrade -o json ${flags}`, ...objects)
  return { code, ...JSON.parse(stdout) }
}

async function installChart(name: string, template: string) {
  const chart = join(sharedCluster().dir, name)
  await mkdir(join(chart, 'templates'), { recursive: true })
  await writeFile(join(chart, 'Chart.yaml'), `{apiVersion: v2, name: ${name}, version: 1.0.0}`)
  await writeFile(join(chart, 'templates/object.yaml'), template)
  return runHelm(sharedCluster(), ['upgrade', '--install', name, chart])
}

describe('Kubernetes upgrades', () => {
  it('does not count its own reads as use', async () => {
    expect(await gatehouse('get servicecidrs.v1beta1.networking.k8s.io')).toMatchObject({ code: 0 })
    await expectOutput('removed_release="1.37",resource="servicecidrs"', 'get --raw /metrics')
    await check('--to 1.37')
    expect(await check('--to 1.37')).toMatchObject({ code: 0, blockers: [], incomplete: [] })
  })

  it('is incomplete without permissions', async () => {
    expect(await check('--to 1.37 --as nobody')).toMatchObject({ code: 3, blockers: [] })
  })

  it('finds a removed API in Helm releases, rules, metrics and managedFields', async () => {
    await installChart(
      'volumes',
      'apiVersion: storage.k8s.io/v1beta1\nkind: VolumeAttributesClass\nmetadata: {name: fast}\ndriverName: a.example.com\nparameters: {iops: "5"}',
    )
    const rule = (...versions: string[]) => createRule(versions, 'storage.k8s.io', 'volumeattributesclasses')
    await apply(
      ...boundPolicy('beta-class', rule('v1beta1')),
      ...boundPolicy('any-class', rule('v1beta1', 'v1')),
    )
    await kubectl('get servicecidrs.v1beta1.networking.k8s.io')
    const { code, blockers, warnings } = await check('--to 1.37')
    expect(code).toBe(1)
    expect(summarize(blockers)).toEqual([
      'helm-removed-api volumes',
      'requested-removed-api v1beta1.networking.k8s.io',
      'requested-removed-api v1beta1.storage.k8s.io',
      'rule-removed-api beta-class',
    ])
    expect(summarize(warnings)).toContain('field-manager fast')
  })

  it('finds the PodDisruptionBudget and the webhook that deny an eviction', async () => {
    const pdb = (app: string) => ({
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata: { name: app },
      spec: { minAvailable: 1, selector: { matchLabels: { app } } },
    })
    const evict = (text: string) =>
      expectOutput(text, 'create --raw /api/v1/namespaces/default/pods/only/eviction?dryRun=All -f -', {
        apiVersion: 'policy/v1',
        kind: 'Eviction',
        metadata: { name: 'only' },
      })
    await kubectl('run only --image=app:1 --labels=app=only')
    await apply(pdb('only'), pdb('unused'))
    await expectOutput('currentHealthy: 1', 'get pdb only -o yaml')
    await evict('disruption budget')
    const rule = createRule(['v1'], '', 'pods/eviction')
    const missing = { service: { namespace: 'default', name: 'missing' } }
    await apply(
      webhookConfiguration('closed', rule, missing),
      webhookConfiguration('open', rule, missing, 'Ignore'),
    )
    await evict('failed calling webhook "closed')
    const { blockers, warnings } = await check('--to 1.37')
    expect(summarize(blockers).filter(text => text.includes('drain'))).toEqual([
      'pdb-blocks-drain only',
      'webhook-blocks-drain closed',
    ])
    expect(summarize(warnings)).toContain('admission-matches-eviction open')
  })
})

describe('CRD upgrades', () => {
  const withoutColor = gadgetCrd({ fields: { size: gadgetFields.size } })
  const createGadget = (text: string, name: string) =>
    expectOutput(text, 'create --dry-run=server -f -', gadget(name, {}))

  beforeAll(async () => {
    await apply(gadgetCrd())
    await apply(gadget('plain', { size: 1 }))
    await eventually(() =>
      installChart('gadgets', JSON.stringify(gadget('red', { color: 'red' }, 'v1beta1'))),
    )
    await apply(
      ...boundPolicy('beta', createRule(['v1beta1']), { expression: 'object.metadata.name != "denied"' }),
      ...boundPolicy('exact', createRule(['v1beta1']), { matchPolicy: 'Exact' }),
      ...boundPolicy('color', createRule(['v1beta1', 'v1']), {
        expression: 'object.spec.?color.orValue("") != "blue"',
      }),
      webhookConfiguration('hook', createRule(['v1beta1']), sharedCluster().webhook.clientConfig('/')),
    )
  })

  it('lists what depends on a removed field', async () => {
    const result = await check('-f -', withoutColor)
    expect(result).toMatchObject({ code: 1, summary: 'Breaks 1 of 2 objects', incomplete: [] })
    expect(summarize(result.dependents)).toEqual([
      'field-manager red',
      'helm-removed-field gadgets',
      'rule-removed-field color',
    ])
  })

  it.each(['diff', 'diff --force-conflicts', 'apply --dry-run=server --force-conflicts'])(
    'shows the impact in %s',
    async command => {
      const { stderr } = await gatehouse(`${command} -f -`, withoutColor)
      expect(stderr).toMatch(
        /danger: Breaks 1 of 2 objects\n +Loses data \(1\)\n +Gadget default\/red: spec.color/,
      )
    },
  )

  it('does not blame a policy that the same plan repairs', async () => {
    const repaired = boundPolicy('color', createRule(['v1beta1', 'v1']), { expression: 'true' })
    const diff = async (...objects: object[]) =>
      (await gatehouse('diff --force-conflicts -f -', withoutColor, ...objects)).stderr
    expect(await diff()).toContain('The policy reads spec.color')
    const output = await diff(...repaired)
    expect(output).toContain('Breaks 1 of 2 objects')
    expect(output).not.toContain('The policy reads spec.color')
  })

  it('is unknown without permissions', async () => {
    expect(await check('-f - --as nobody', withoutColor)).toMatchObject({
      code: 3,
      summary: 'Impact unknown',
    })
  })

  it('predicts that a policy matches an unserved version, but not a removed one', async () => {
    const [unserved, removed] = [gadgetCrd({ unserved: 'v1beta1' }), gadgetCrd({ versions: ['v1'] })]
    expect(summarize((await check('-f -', unserved)).dependents)).toEqual([
      'field-manager red (warning)',
      'helm-removed-api gadgets',
      'requested-removed-api gadgets.upgrade.example.com (warning)',
      'rule-removed-api exact',
      'rule-unserved-api beta (warning)',
      'rule-unserved-api hook (warning)',
    ])
    await apply(unserved)
    await createGadget("Policy 'beta'", 'denied')
    const { stderr } = await gatehouse('apply --yes --force-conflicts -f -', removed)
    expect(stderr).toContain('ValidatingAdmissionPolicy beta: The policy stops matching')
    await createGadget('created', 'denied')
  })

  it('checks other versions through the conversion webhook, and is unknown if it fails', async () => {
    const cluster = sharedCluster()
    const conversion = await startConversionWebhook(
      { ...cluster, webhook: { ...cluster.webhook, serviceAddress: '' } },
      await createKeyPair(cluster.dir),
    )
    const buildCrd = (maximum: number, clientConfig: object) => {
      const versions = [
        gadgetCrd({ fields: { replicas: { type: 'integer' } } }).spec.versions[0],
        gadgetCrd({ fields: { size: { type: 'integer', maximum } } }).spec.versions[1],
      ]
      const spec = {
        group: 'converted.example.com',
        versions,
        conversion: { strategy: 'Webhook', webhook: { conversionReviewVersions: ['v1'], clientConfig } },
      }
      return { ...gadgetCrd({ spec }), metadata: { name: 'gadgets.converted.example.com' } }
    }
    await apply(buildCrd(10, conversion.clientConfig))
    await apply({ ...gadget('large', { replicas: 8 }), apiVersion: 'converted.example.com/v1' })
    expect(await check('-f -', buildCrd(5, conversion.clientConfig))).toMatchObject({
      code: 1,
      objects: [{ paths: ['spec.size'] }],
      incomplete: [],
    })
    const failing = cluster.webhook.clientConfig('/error')
    await apply(buildCrd(10, failing))
    await expectOutput('conversion webhook', 'get gadgets.v1beta1.converted.example.com large')
    expect(await check('-f -', buildCrd(5, failing))).toMatchObject({ code: 3, objects: [] })
  })

  it('finds the clients that read or watch a version, but not its own reads', async () => {
    const group = 'readers.example.com'
    const name = `gadgets.${group}`
    const buildCrd = (unserved = '') => ({ ...gadgetCrd({ unserved, spec: { group } }), metadata: { name } })
    const checkUnserved = () => check('-f -', buildCrd('v1beta1'))
    await apply(buildCrd())
    await eventually(async () =>
      expect(await gatehouse(`get gadgets.v1beta1.${group}`)).toMatchObject({ code: 0 }),
    )
    expect(await checkUnserved()).toMatchObject({ code: 0, summary: '1 breaking change, none in use' })
    const path = `/apis/${group}/v1beta1/gadgets`
    await kubectl(`get --raw ${path}`)
    expect(summarize((await checkUnserved()).dependents)).toEqual([`requested-removed-api ${name} (warning)`])
    const { engine, context, stop } = await startWriteHarness(sharedCluster().kubeconfig)
    onTestFinished(stop)
    const watch = () =>
      engine.contexts
        .get(context)
        .session.request({ method: 'GET', path, query: { watch: true }, purpose: 'watch gadgets' })
    const firstWatch = await watch()
    expect(await checkUnserved()).toMatchObject({ code: 1, dependents: [{ code: 'watched-removed-api' }] })
    firstWatch.dispose()
    // After an edit of the CRD, a single watch can be a leftover of the garbage collector.
    await kubectl(`patch crd ${name} --type=merge -p {"spec":{"names":{"shortNames":["rd"]}}}`)
    await watch()
    expect(await checkUnserved()).toMatchObject({
      code: 3,
      incomplete: [expect.stringContaining('kube-controller-manager')],
    })
  })

  it('is unknown if an unavailable API hides owner references', async () => {
    const group = 'owners.example.com'
    const buildCrd = (unserved = '') => ({
      ...gadgetCrd({ unserved, spec: { group } }),
      metadata: { name: `gadgets.${group}` },
    })
    await apply(buildCrd())
    await apply({ ...gadget('owner', {}), apiVersion: `${group}/v1` })
    await eventually(async () =>
      expect(await check('-f -', buildCrd('v1beta1'))).toMatchObject({ code: 0, incomplete: [] }),
    )
    await apply({
      apiVersion: 'apiregistration.k8s.io/v1',
      kind: 'APIService',
      metadata: { name: 'v1.down.example.com' },
      spec: {
        group: 'down.example.com',
        version: 'v1',
        groupPriorityMinimum: 100,
        versionPriority: 100,
        insecureSkipTLSVerify: true,
        service: { namespace: 'default', name: 'missing' },
      },
    })
    await eventually(async () =>
      expect(await check('-f -', buildCrd('v1beta1'))).toMatchObject({
        code: 3,
        incomplete: [expect.stringContaining('down.example.com/v1')],
      }),
    )
  })
})
