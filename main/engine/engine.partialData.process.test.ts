/**
 * Missing or late data may make a result unknown, but must never change a definite result. CI injects one
 * fault of each type; the soak run injects all. GATEHOUSE_SEED changes the selection, and GATEHOUSE_FAULTS
 * selects faults by a pattern such as `forbid pods`.
 */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import { createProgram } from '#main/cli/program.ts'
import { waitUntilReady } from '#main/cli/ready.ts'
import { seededRandom } from '#main/offline/sample/activity.ts'
import { type SampleServer, startSample } from '#main/offline/snapshot/start.ts'
import { once } from '#shared/async/index.ts'
import { contract } from '#shared/ipc/contract.ts'
import { apiVersionOf, type KubeObject, textAt } from '#shared/kube/index.ts'
import { commandProbes, exemptCommands } from '#test/support/partialData/commands.ts'
import { exemptStreams } from '#test/support/partialData/exemptStreams.ts'
import { type Fault, startProxy, writeSnapshot } from '#test/support/partialData/faults.ts'
import {
  findContradictions,
  findDelayEffects,
  type ProbeResult,
} from '#test/support/partialData/probeResult.ts'
import { addSelfBlockingWebhook } from '#test/support/partialData/selfBlockingWebhook.ts'
import { changeManifest, streamProbes } from '#test/support/partialData/streams.ts'
import { isSoak } from '#test/support/soak.ts'
import { warmCli } from '#test/support/warmCli.ts'
import { createEngine, type Engine } from './engine.ts'

const resources = `pods services endpointslices namespaces nodes secrets configmaps serviceaccounts events
  deployments replicasets networkpolicies clusterroles clusterrolebindings rolebindings customresourcedefinitions
  validatingwebhookconfigurations validatingadmissionpolicies validatingadmissionpolicybindings replicalimits
  clusterpolicies constrainttemplates allowedregistry policyreports certificates`.split(/\s+/)
const groups = `apps discovery.k8s.io networking.k8s.io rbac.authorization.k8s.io admissionregistration.k8s.io
  metrics.k8s.io kyverno.io constraints.gatekeeper.sh wgpolicyk8s.io cert-manager.io policy.lanternfish.example`.split(
  /\s+/,
)

const random = seededRandom(Number(process.env.GATEHOUSE_SEED ?? 1))
const pattern = process.env.GATEHOUSE_FAULTS ?? (isSoak ? '' : null)
const faults = (['forbid', 'outage', 'corrupt'] as const).flatMap(type => {
  const candidates = (type === 'outage' ? groups : resources).map((target): Fault => ({ type, target }))
  return pattern === null
    ? (candidates[Math.floor(random() * candidates.length)] ?? [])
    : candidates.filter(({ target }) => new RegExp(pattern).test(`${type} ${target}`))
})

const runCli = warmCli()
const folder = mkdtempSync(join(tmpdir(), 'partial-data-'))
const objects = new Map<string, readonly KubeObject[]>()
let sample: SampleServer

/** Runs a new engine whose kubeconfig has the contexts `reference` and `faulty`. */
async function withEngine<Result>(
  fault: Fault | undefined,
  run: (engine: Engine, home: string) => Promise<Result>,
) {
  const home = mkdtempSync(join(folder, 'home-'))
  const proxies = Object.entries({
    reference: await startProxy(sample.socketPath),
    faulty: await startProxy(sample.socketPath, fault),
  })
  const clusters = proxies.map(([name, { url }]) => ({ name, cluster: { server: url } }))
  const contexts = proxies.map(([name]) => ({ name, context: { cluster: name } }))
  const kubeconfig = join(home, 'kubeconfig')
  writeFileSync(kubeconfig, JSON.stringify({ apiVersion: 'v1', kind: 'Config', clusters, contexts }))
  const engine = await createEngine({ host: 'serve', version: '0', env: { HOME: home }, kubeconfig })
  try {
    return await run(engine, home)
  } finally {
    await engine.close()
    for (const [, proxy] of proxies) proxy.close()
  }
}

async function openContext(engine: Engine, name: string) {
  const api = await engine.contexts.open(
    engine.kubeconfig.list.get().contexts.find(entry => entry.name === name)?.id ?? name,
  )
  await waitUntilReady(api)
  return api
}

/** Runs every probe. A probe reads one stream or CLI command and reduces its output to keyed verdicts. */
function runProbes(isSnapshot: boolean, fault?: Fault): Promise<readonly ProbeResult[]> {
  return withEngine(fault, async (engine, home) => {
    const [snapshot, manifest] = [join(home, 'snapshot'), join(home, 'change.yaml')]
    writeFileSync(manifest, changeManifest)
    if (isSnapshot) writeSnapshot(snapshot, objects, fault)
    const { context } = await openContext(
      engine,
      isSnapshot ? await engine.snapshots.add([snapshot], { persist: false }) : 'faulty',
    )
    const reference = (await openContext(engine, 'reference')).context
    const involvedObject = objects.get('events')?.at(-1)?.involvedObject
    const eventSubject = {
      namespace: textAt(involvedObject, 'namespace'),
      uid: textAt(involvedObject, 'uid'),
    }
    const sourceArgs = isSnapshot
      ? ['--snapshot', snapshot]
      : ['--kubeconfig', join(home, 'kubeconfig'), '--context', 'faulty']
    const runCommands = async () => {
      const results: ProbeResult[] = []
      for (const { command, input = '', read } of commandProbes)
        results.push(read(await runCli([...command.split(' '), ...sourceArgs], { home: folder, input })))
      return results
    }
    const target = { engine, context, reference, manifest, eventSubject }
    // Run the audit probe last, because an open audit changes the violations probe's results.
    const nonAuditResults = streamProbes.map(({ name, run }) =>
      name === 'admission.audit' ? null : run(target),
    )
    const streams = streamProbes.map(
      ({ run }, index) => nonAuditResults[index] ?? Promise.all(nonAuditResults).then(() => run(target)),
    )
    return (await Promise.all([...streams, runCommands()])).flat()
  })
}

const probeNames = [
  ...streamProbes.map(({ name }) => name),
  ...commandProbes.map(({ command }) => command.split(' ')[0]),
]
const [getClusterBaseline, getSnapshotBaseline] = [once(() => runProbes(false)), once(() => runProbes(true))]

beforeAll(async () => {
  sample = await startSample({ isStatic: true })
  const proxy = await startProxy(sample.socketPath)
  const crdUrl = `${proxy.url}/apis/apiextensions.k8s.io/v1/customresourcedefinitions/kustomizations.kustomize.toolkit.fluxcd.io`
  const webhook = {
    conversionReviewVersions: ['v1'],
    clientConfig: { service: { namespace: 'cert-manager', name: 'cert-manager-webhook' } },
  }
  const body = JSON.stringify({ spec: { conversion: { strategy: 'Webhook', webhook } } })
  const response = await fetch(crdUrl, {
    method: 'PATCH',
    headers: { 'content-type': 'application/merge-patch+json' },
    body,
  })
  expect(response.ok, await response.text()).toBe(true)
  await addSelfBlockingWebhook(proxy.url)
  proxy.close()
  await withEngine(undefined, async engine => {
    const api = await openContext(engine, 'reference')
    for (const info of api.discovery.get().resources) {
      if (!info.preferred || !info.verbs.includes('watch') || objects.has(info.resource)) continue
      const { items } = await api.list(info, {})
      if (items.length > 0)
        objects.set(
          info.resource,
          items.map(item => ({ ...item, apiVersion: apiVersionOf(info), kind: info.kind })),
        )
    }
  })
})
afterAll(async () => {
  await sample.stop()
  rmSync(folder, { recursive: true, force: true })
})

it('covers or exempts every stream and command', () => {
  const streams = Object.entries(contract).flatMap(([name, { type }]) => (type === 'stream' ? name : []))
  const commands = createProgram().commands.map(command => command.name())
  const covered = [
    ...new Set(probeNames),
    ...Object.values(exemptStreams).flat(),
    ...Object.keys(exemptCommands),
  ]
  expect(covered.sort()).toEqual([...streams, ...commands].sort())
})

it('returns a definite result for every probe when no fault is injected', async () => {
  const results = await getClusterBaseline()
  const isDefinite = ([key, verdict]: [string, unknown]) =>
    key !== '0' && verdict != null && verdict !== 'unknown'
  expect(
    probeNames.filter((_, index) => !Object.entries(results[index]?.claims ?? {}).some(isDefinite)),
  ).toEqual([])
  expect(JSON.stringify(results[probeNames.indexOf('upgrade.kubernetes')]?.claims)).toContain('own-pods')
  expect(resources.filter(resource => !objects.has(resource))).toEqual([])
}, 180_000)

it.each(faults)(
  'does not contradict the full-data results under the fault $type on $target',
  async fault => {
    const isSnapshot = fault.type === 'corrupt'
    const fullResults = await (isSnapshot ? getSnapshotBaseline() : getClusterBaseline())
    const partialResults = await runProbes(isSnapshot, fault)
    const mismatches = partialResults.flatMap((result, index) =>
      findContradictions(fullResults[index] as ProbeResult, result)
        .slice(0, 2)
        .map(text => `${probeNames[index]}: ${text}`),
    )
    expect(mismatches).toEqual([])
    const toFinal = ({ claims, gaps }: ProbeResult): ProbeResult => ({ claims, gaps })
    expect(partialResults.map(toFinal)).not.toEqual(fullResults.map(toFinal))
  },
  180_000,
)

const delayedPaths = ['/metrics', '/apis/discovery.k8s.io', '/apis/kyverno.io']
// Views request EndpointSlices last, so CI always delays them.
const delayedTargets =
  pattern === null
    ? ['endpointslices']
    : [...resources, ...delayedPaths].filter(target => new RegExp(pattern).test(`delay ${target}`))

it.each(delayedTargets)(
  'gives the same results if responses for %s arrive late',
  async target => {
    const fullResults = await getClusterBaseline()
    const onDelay = vi.fn()
    const results = await runProbes(false, { type: 'delay', target, onDelay })
    const mismatches = results.flatMap((result, index) =>
      findDelayEffects(fullResults[index] as ProbeResult, result)
        .slice(0, 2)
        .map(text => `${probeNames[index]}: ${text}`),
    )
    expect(mismatches).toEqual([])
    expect(onDelay).toHaveBeenCalled()
  },
  180_000,
)

// Concurrent probes share their watches, so a slow one can start after the delayed kind has arrived.
it('finds a drain blocker if the upgrade check is the first to request the late EndpointSlices', async () => {
  const result = await withEngine({ type: 'delay', target: 'endpointslices' }, async engine => {
    const { context } = await openContext(engine, 'faulty')
    const eventSubject = { namespace: '', uid: '' }
    return streamProbes
      .find(({ name }) => name === 'upgrade.kubernetes')
      ?.run({ engine, context, reference: context, manifest: '', eventSubject })
  })
  expect(JSON.stringify(result?.claims)).toContain('own-pods')
})
