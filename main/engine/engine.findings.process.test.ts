import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { stringify } from 'yaml'
import type { FindingsView } from '#shared/ipc/index.ts'
import { TestCa } from '#test/support/session/certificates.ts'
import { createEngine, type Engine } from './engine.ts'

let home: string
let engine: Engine
const ca = new TestCa('acme-ca')
const otherCa = new TestCa('other-ca')

beforeAll(async () => {
  home = await mkdtemp(path.join(tmpdir(), 'gatehouse-findings-'))
  const env = {
    HOME: home,
    XDG_CONFIG_HOME: home,
    KUBECONFIG: path.join(home, 'none'),
    PATH: process.env.PATH,
  }
  engine = await createEngine({ host: 'serve', version: 'test', env })
})
afterAll(async () => {
  await engine.close()
  await rm(home, { recursive: true, force: true })
})

/** Returns a context's findings once loading has finished. */
async function waitForFindings(context: string): Promise<FindingsView> {
  await engine.contexts.open(context)
  let onChange: () => void = () => undefined
  const stream = engine.handlers['admission.findings']({ context, readSecrets: true }, () => onChange())
  try {
    for (let view = stream.nextValue(); ; view = stream.nextValue()) {
      if (view !== undefined && view.pendingCount === 0 && view.sampleRuns.done === view.sampleRuns.total)
        return view
      await new Promise<void>(resolve => {
        onChange = resolve
      })
    }
  } finally {
    stream.close()
  }
}

const base64 = (text: string): string => Buffer.from(text).toString('base64')
const timestamp = '2026-01-01T00:00:00Z'

function createObject(apiVersion: string, kind: string, name: string, fields: object, namespace = '') {
  const scope = namespace === '' ? {} : { namespace }
  return {
    apiVersion,
    kind,
    metadata: { name, ...scope, uid: `${kind}-${name}`, creationTimestamp: timestamp },
    ...fields,
  }
}

/** A webhook whose Pod mounts `servingCert`, and a policy whose expression fails on an existing ConfigMap. */
function clusterYaml(servingCert: string): string {
  const clientConfig = {
    service: { namespace: 'acme', name: 'hook', port: 443, path: '/x' },
    caBundle: base64(ca.pair.cert),
  }
  const rules = [{ operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'], resources: ['configmaps'] }]
  const webhook = {
    name: 'a.acme.io',
    rules,
    clientConfig,
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
    failurePolicy: 'Fail',
    timeoutSeconds: 5,
  }
  return [
    createObject('v1', 'Namespace', 'kube-system', {}),
    createObject('v1', 'Namespace', 'acme', {}),
    createObject('admissionregistration.k8s.io/v1', 'ValidatingWebhookConfiguration', 'acme', {
      webhooks: [webhook],
    }),
    createObject(
      'v1',
      'Service',
      'hook',
      { spec: { selector: { app: 'hook' }, ports: [{ port: 443 }] } },
      'acme',
    ),
    createObject(
      'discovery.k8s.io/v1',
      'EndpointSlice',
      'hook-1',
      {
        addressType: 'IPv4',
        endpoints: ['hook-0', 'hook-1'].map(name => ({
          addresses: ['10.0.0.1'],
          conditions: { ready: true },
          targetRef: { kind: 'Pod', namespace: 'acme', name },
        })),
        ports: [{ port: 8443 }],
      },
      'acme',
    ),
    createObject(
      'v1',
      'Pod',
      'hook-0',
      { spec: { containers: [], volumes: [{ secret: { secretName: 'tls' } }] } },
      'acme',
    ),
    createObject(
      'v1',
      'Secret',
      'tls',
      { type: 'kubernetes.io/tls', data: { 'tls.crt': base64(servingCert), 'tls.key': base64('key') } },
      'acme',
    ),
    createObject('admissionregistration.k8s.io/v1', 'ValidatingAdmissionPolicy', 'p', {
      spec: {
        failurePolicy: 'Fail',
        matchConstraints: { resourceRules: rules },
        validations: [{ expression: 'object.data.mode == "on"' }],
      },
    }),
    createObject('admissionregistration.k8s.io/v1', 'ValidatingAdmissionPolicyBinding', 'b', {
      spec: { policyName: 'p', validationActions: ['Deny'] },
    }),
    createObject('v1', 'ConfigMap', 'no-data', {}, 'acme'),
  ]
    .map(item => {
      const manifest = item as { metadata: { labels?: object }; kind: string }
      if (manifest.kind === 'EndpointSlice')
        manifest.metadata.labels = { 'kubernetes.io/service-name': 'hook' }
      return stringify(item)
    })
    .join('---\n')
}

async function addSnapshot(name: string, content: string): Promise<string> {
  const file = path.join(home, name, 'cluster.yaml')
  await mkdir(path.dirname(file), { recursive: true })
  await writeFile(file, content)
  return engine.snapshots.add([file], { persist: false })
}

describe('findings in a snapshot', () => {
  it.each([
    ['is valid', (): string => ca.issue('DNS:hook.acme.svc').cert, []],
    ['has the wrong name', (): string => ca.issue('DNS:hook.other.svc').cert, ['serving-certificate-name']],
    [
      'is signed by another CA',
      (): string => otherCa.issue('DNS:hook.acme.svc').cert,
      ['serving-certificate-untrusted'],
    ],
    [
      'has expired',
      (): string => ca.issue('DNS:hook.acme.svc', { isExpired: true }).cert,
      ['serving-certificate-expires'],
    ],
    ['is unrelated to the webhook', (): string => otherCa.issue('DNS:metrics.acme.svc').cert, []],
    ['is malformed', (): string => 'no certificate', []],
  ] as const)('checks a serving certificate that %s', async (name, issueCert, expected) => {
    const view = await waitForFindings(
      await addSnapshot(name.replaceAll(/\W/g, ''), clusterYaml(issueCert())),
    )
    expect(view.findings.map(({ id }) => id).filter(id => id.startsWith('serving-'))).toEqual(expected)
    expect(JSON.stringify(view)).not.toContain(base64('key'))
  })

  it('reports expressions that fail on existing objects', async () => {
    const view = await waitForFindings(
      await addSnapshot('failing-expression', clusterYaml(ca.issue('DNS:hook.acme.svc').cert)),
    )
    const [finding] = view.findings.filter(({ id }) => id === 'expression-fails')
    expect(finding?.evidence.join()).toContain('no such key: data')
    expect(finding?.objects.map(({ ref }) => ref.name)).toEqual(['p', 'no-data'])
    expect(view.sampleRuns).toEqual({ done: 1, total: 1 })
  })

  it('finds a failing expression in a namespace beyond the first page of objects', async () => {
    const otherConfigMaps = Array.from({ length: 60 }, (_, index) =>
      createObject('v1', 'ConfigMap', `c${index}`, {}, 'a'),
    )
    const scopedYaml = clusterYaml('')
      .replace('  policyName: p', '$&\n  matchResources: {namespaceSelector: {matchLabels: {team: acme}}}')
      .replace('  uid: Namespace-acme', '$&\n  labels: {team: acme}')
    const view = await waitForFindings(
      await addSnapshot(
        'namespace-selector',
        [
          scopedYaml,
          ...[createObject('v1', 'Namespace', 'a', {}), ...otherConfigMaps].map(item => stringify(item)),
        ].join('---\n'),
      ),
    )
    expect(view.findings.find(({ id }) => id === 'expression-fails')?.objects[1]?.ref.name).toBe('no-data')
  })

  it('notes kinds absent from the snapshot instead of reporting missing objects', async () => {
    const orphanBinding = stringify(
      createObject('admissionregistration.k8s.io/v1', 'ValidatingAdmissionPolicyBinding', 'b', {
        metadata: { name: 'b' },
        spec: { policyName: 'missing', validationActions: ['Deny'] },
      }),
    )
    const view = await waitForFindings(await addSnapshot('partial', orphanBinding))
    expect(view.findings).toEqual([])
    expect(view.notes.join()).toContain('Cannot check that the policy exists')
  })
})

/** Waits for the number of open watches to stabilize and returns it. */
async function settledWatchCount(): Promise<number> {
  for (let previousCount = -1; ; ) {
    if (engine.watches.openCount === previousCount) return previousCount
    previousCount = engine.watches.openCount
    await new Promise(resolve => setTimeout(resolve, 400))
  }
}

describe('findings in the sample cluster', () => {
  it('reports the known problems, engines and webhook health without leaking watches', async () => {
    await waitForFindings('sample')
    // Baseline: the watches that any open context has.
    const baselineWatchCount = await settledWatchCount()
    const view = await waitForFindings('sample')
    const ids = new Set<string>(view.findings.map(({ id }) => id))
    for (const id of ['webhook-deadlock', 'ca-bundle-expired', 'parameter-missing', 'binding-without-policy'])
      expect(ids).toContain(id)
    expect(view.engines.map(({ id }) => id)).toContain('cert-manager')
    expect(view.webhooks.find(({ id }) => id.includes('image-signatures'))?.status).toBe('failing')
    expect(view.metrics.state).toBe('unreadable')
    expect(await settledWatchCount()).toBe(baselineWatchCount)
  })
})

/** Returns the paths requested from a context, once it has been idle for a second. */
async function requestedPaths(context: string): Promise<readonly string[]> {
  let onChange: () => void = () => undefined
  const stream = engine.handlers['diagnostics.timings']({ context }, () => onChange())
  try {
    for (let previousCount = -1; ; ) {
      await new Promise<void>(resolve => {
        onChange = resolve
      })
      const detail = stream.nextValue()?.detail ?? null
      if (detail !== null && detail.total === previousCount)
        return [...detail.requests, ...detail.streams].map(({ path }) => path)
      previousCount = detail?.total ?? 0
    }
  } finally {
    stream.close()
  }
}

describe('requests made for findings', () => {
  it('reads metrics, but reads Secrets only after the user opts in', async () => {
    const context = await addSnapshot('reads', clusterYaml(ca.issue('DNS:hook.acme.svc').cert))
    await engine.contexts.open(context)
    const openStream = () => engine.handlers['admission.findings']({ context }, () => undefined)
    const stream = openStream()
    await expect
      .poll(() => requestedPaths(context))
      .toEqual(expect.arrayContaining(['/metrics', '/api/v1/configmaps?limit=50']))
    expect((await requestedPaths(context)).filter(path => /secrets|\/pods/.test(path))).toEqual([])
    const servingStates = () => stream.nextValue()?.webhooks.map(item => item.serving.state)
    expect(servingStates()).toEqual(['notChecked'])
    stream.update({ readSecrets: true })
    await expect.poll(servingStates).toEqual(['known'])
    expect((await requestedPaths(context)).filter(path => path.includes('/secrets'))).toHaveLength(1)
    stream.close()
    // The opt-in lasts until the context is closed.
    const secondStream = openStream()
    await expect.poll(() => secondStream.nextValue()?.readSecrets).toBe(true)
    secondStream.close()
    await engine.contexts.close(context)
    await engine.contexts.open(context)
    const reopenedStream = openStream()
    await expect.poll(() => reopenedStream.nextValue()?.readSecrets).toBe(false)
    reopenedStream.close()
  }, 60_000)
})
