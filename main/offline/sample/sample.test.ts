import { X509Certificate } from 'node:crypto'
import { describe, expect, it } from 'vitest'
import type { Clock } from '#shared/async/index.ts'
import {
  type KubeObject,
  type LabelSelectorObject,
  matchesLabels,
  toLabelSelector,
} from '#shared/kube/index.ts'
import { classifyRequest, orderFlowSchemas } from '#shared/rbac/flowControl.ts'
import { accessRequest, identityOfSubject, userSubject } from '#shared/rbac/subjects.ts'
import { startSampleActivity } from './activity.ts'
import { createSampleStore, sampleObjects } from './build.ts'
import { createCertificate } from './certificates.ts'
import { getStoredResource, kinds } from './kinds.ts'
import { dayMs, minuteMs } from './objects.ts'

function required<T>(value: T | null | undefined): T {
  if (value === null || value === undefined) throw new Error('expected a value')
  return value
}

const now = Date.parse('2026-12-01T10:00:00Z')
const objects = sampleObjects(now)
const ofKind = (kind: string) => objects.filter(object => object.kind === kind)
const findObject = (kind: string, name: string, namespace?: string) =>
  ofKind(kind).find(({ metadata }) => metadata.name === name && metadata.namespace === namespace)

describe('sample cluster', () => {
  it('has more than 60 objects of more than 25 kinds, in the namespaces of three teams', () => {
    expect(objects.length).toBeGreaterThan(60)
    expect(new Set(objects.map(({ kind }) => kind)).size).toBeGreaterThan(25)
    const teams = new Set(ofKind('Namespace').map(({ metadata }) => metadata.labels?.team))
    expect([...teams].filter(team => team !== undefined).sort()).toEqual(['payments', 'platform', 'shop'])
  })

  it('is deterministic for a given time', () => {
    expect(sampleObjects(now)).toEqual(objects)
  })

  it('has unique names and UIDs', () => {
    const keys = objects.map(({ kind, metadata }) => `${kind}|${metadata.namespace}|${metadata.name}`)
    expect(new Set(keys).size).toBe(keys.length)
    const uids = objects.map(({ metadata }) => metadata.uid)
    expect(new Set(uids).size).toBe(uids.length)
    for (const uid of uids)
      expect(uid).toMatch(/^[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$/)
  })

  it('has no dangling owner references', () => {
    const byUid = new Map(objects.map(object => [object.metadata.uid, object]))
    for (const { metadata } of objects)
      for (const owner of metadata.ownerReferences ?? [])
        expect(byUid.get(owner.uid)?.metadata.name, `${metadata.name} → ${owner.name}`).toBe(owner.name)
  })

  it('has no missing namespaces or future timestamps', () => {
    const namespaces = new Set(ofKind('Namespace').map(({ metadata }) => metadata.name))
    for (const { metadata } of objects) {
      if (metadata.namespace !== undefined) expect(namespaces).toContain(metadata.namespace)
      expect(Date.parse(metadata.creationTimestamp ?? ''), metadata.name).toBeLessThanOrEqual(now)
    }
  })

  it('keeps old ReplicaSets scaled to zero', () => {
    const replicaSets = ofKind('ReplicaSet').filter(
      ({ metadata }) => metadata.labels?.['app.kubernetes.io/name'] === 'web',
    )
    expect(replicaSets.length).toBe(3)
    expect(
      replicaSets.map(({ metadata }) => metadata.annotations?.['deployment.kubernetes.io/revision']).sort(),
    ).toEqual(['1', '2', '3'])
    expect(
      replicaSets.filter(({ spec }) => (spec as { readonly replicas: number }).replicas > 0).length,
    ).toBe(1)
    expect(ofKind('ControllerRevision').length).toBeGreaterThan(5)
  })

  it('records multiple field managers', () => {
    const managersOf = ({ metadata }: KubeObject) =>
      (metadata.managedFields ?? []).map(({ manager }) => manager)
    expect(managersOf(findObject('Deployment', 'web', 'shop') as KubeObject)).toEqual([
      'argocd-controller',
      'kube-controller-manager',
    ])
    expect(managersOf(findObject('ValidatingWebhookConfiguration', 'policy-guard') as KubeObject)).toEqual([
      'argocd-controller',
      'cert-manager-cainjector',
    ])
    expect(new Set(objects.flatMap(managersOf)).size).toBeGreaterThan(6)
  })
})

it.each([
  ['system:serviceaccount:kube-system:coredns', 'events', 'control-plane'],
  ['system:serviceaccount:shop:web', 'events', 'bulk-reads'],
  ['system:serviceaccount:shop:web', 'pods', 'workloads'],
  ['ada', 'pods', 'interactive'],
  ['system:anonymous', 'pods', 'catch-all'],
])('assigns a request by %s to list %s to priority level %s', (username, resource, level) => {
  const schemas = orderFlowSchemas(ofKind('FlowSchema'), ofKind('PriorityLevelConfiguration'))
  const match = classifyRequest(
    schemas,
    identityOfSubject(userSubject(username)),
    accessRequest('list', resource, 'shop'),
  )
  expect(match?.schema.priorityLevel).toBe(level)
})

interface Webhook {
  readonly name: string
  readonly failurePolicy: string
  readonly clientConfig: {
    readonly caBundle?: string
    readonly url?: string
    readonly service?: { readonly namespace: string; readonly name: string }
  }
  readonly namespaceSelector: LabelSelectorObject
  readonly matchConditions?: readonly object[]
  readonly objectSelector: object
}

const allWebhooks = objects
  .filter(({ kind }) => kind.endsWith('WebhookConfiguration'))
  .flatMap(({ webhooks }) => webhooks as readonly Webhook[])
const findWebhook = (name: string): Webhook =>
  allWebhooks.find(webhook => webhook.name.startsWith(name)) as Webhook
const parseCaBundle = ({ clientConfig }: Webhook) =>
  new X509Certificate(Buffer.from(clientConfig.caBundle ?? '', 'base64'))
const daysLeft = (bundle: X509Certificate): number => (Date.parse(bundle.validTo) - now) / dayMs

describe('sample webhooks', () => {
  it('include at least eight, covering each misconfiguration', () => {
    expect(allWebhooks.length).toBeGreaterThanOrEqual(8)
    expect(daysLeft(parseCaBundle(findWebhook('namespaces.quota')))).toBeCloseTo(-12)
    expect(daysLeft(parseCaBundle(findWebhook('webhook.cert-manager')))).toBeCloseTo(8)
    expect(daysLeft(parseCaBundle(findWebhook('images.guard')))).toBeGreaterThan(1000)
    expect(findWebhook('changes.audit').clientConfig.url).toMatch(/^https:/)
    expect(findWebhook('images.guard').matchConditions?.length).toBe(2)
    expect(findWebhook('images.guard').objectSelector).toMatchObject({
      matchExpressions: [{ operator: 'DoesNotExist' }],
    })
  })

  it('reference a missing Service whose name exists in another namespace', () => {
    const { service } = findWebhook('volumes.ledger').clientConfig
    expect(service).toMatchObject({ namespace: 'payments', name: 'ledger-guard' })
    expect(findObject('Service', 'ledger-guard', 'payments')).toBeUndefined()
    expect(findObject('Service', 'ledger-guard', 'platform')).toBeDefined()
  })

  it('include a fail-closed webhook that blocks its own unready backend', () => {
    const blockingWebhook = findWebhook('signatures.images')
    const namespace = findObject('Namespace', blockingWebhook.clientConfig.service?.namespace ?? '')
    const selector = toLabelSelector(blockingWebhook.namespaceSelector)
    expect([
      blockingWebhook.failurePolicy,
      selector.ok && matchesLabels(selector.selector, namespace?.metadata.labels),
    ]).toEqual(['Fail', true])
    const slice = ofKind('EndpointSlice').find(
      ({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === 'image-verifier',
    )
    const endpoints = required(slice).endpoints as readonly {
      readonly conditions: { readonly ready: boolean }
    }[]
    expect(endpoints.map(({ conditions }) => conditions.ready)).toEqual([false, false])
  })

  it('have serving certificates with the right host name, signed by their CA', () => {
    for (const [name, namespace, webhook] of [
      ['policy-guard', 'platform', findWebhook('images.guard')],
      ['cert-manager-webhook', 'cert-manager', findWebhook('webhook.cert-manager')],
    ] as const) {
      const secret = findObject('Secret', `${name}-tls`, namespace)
      const certificate = new X509Certificate(
        Buffer.from((required(secret).data as Readonly<Record<string, string>>)['tls.crt'] ?? '', 'base64'),
      )
      expect(certificate.checkHost(`${name}.${namespace}.svc`)).toBe(`${name}.${namespace}.svc`)
      expect(certificate.verify(parseCaBundle(webhook).publicKey)).toBe(true)
    }
  })
})

interface Policy {
  readonly spec: { readonly paramKind?: object }
  readonly status: {
    readonly observedGeneration: number
    readonly typeChecking: { readonly expressionWarnings?: readonly object[] }
  }
  readonly metadata: { readonly generation: number }
}
interface Binding {
  readonly spec: {
    readonly policyName: string
    readonly paramRef?: {
      readonly name?: string
      readonly namespace?: string
      readonly selector?: object
      readonly parameterNotFoundAction: string
    }
  }
}

describe('sample policies', () => {
  const bindings = ofKind('ValidatingAdmissionPolicyBinding') as unknown as readonly Binding[]
  const findPolicy = (name: string) => findObject('ValidatingAdmissionPolicy', name) as unknown as Policy
  const bindingsOf = (name: string) => bindings.filter(({ spec }) => spec.policyName === name)

  it('cover valid, unbound and dangling policies and each kind of parameter reference', () => {
    expect(bindingsOf('replica-limits').length).toBe(2)
    expect(bindingsOf('no-host-network')).toEqual([])
    expect(bindings.filter(({ spec }) => findPolicy(spec.policyName) === undefined).length).toBe(1)
    const paramRef = bindingsOf('deploy-window')[0]?.spec.paramRef
    expect(paramRef?.parameterNotFoundAction).toBe('Deny')
    expect(findObject('ConfigMap', paramRef?.name ?? '', paramRef?.namespace)).toBeUndefined()
    expect(bindingsOf('ingress-hosts')[0]?.spec.paramRef?.selector).toBeDefined()
    expect(
      ofKind('ConfigMap').filter(({ metadata }) => metadata.labels?.purpose === 'ingress-hosts').length,
    ).toBe(2)
    expect(ofKind('ReplicaLimit').length).toBe(2)
  })

  it('have both current and stale type-check warnings', () => {
    const countWarnings = (name: string) => findPolicy(name).status.typeChecking.expressionWarnings?.length
    const generationLag = (name: string) =>
      findPolicy(name).metadata.generation - findPolicy(name).status.observedGeneration
    expect([countWarnings('resource-hygiene'), generationLag('resource-hygiene')]).toEqual([2, 0])
    expect([countWarnings('no-latest-tag'), generationLag('no-latest-tag')]).toEqual([1, 1])
    expect([countWarnings('replica-limits'), generationLag('replica-limits')]).toEqual([undefined, 0])
  })

  it('include bound mutating policies of both patch types', () => {
    const names = ofKind('MutatingAdmissionPolicy').map(({ metadata }) => metadata.name)
    expect(
      (ofKind('MutatingAdmissionPolicyBinding') as unknown as readonly Binding[])
        .map(({ spec }) => spec.policyName)
        .sort(),
    ).toEqual(names.sort())
    expect(JSON.stringify(ofKind('MutatingAdmissionPolicy'))).toMatch(
      /"JSONPatch".*"ApplyConfiguration"|"ApplyConfiguration".*"JSONPatch"/,
    )
  })
})

it('creates a self-signed CA that expires after 2050', () => {
  const parsed = new X509Certificate(
    createCertificate({
      name: 'Long-lived CA',
      issuer: 'Long-lived CA',
      notBefore: now,
      notAfter: Date.parse('2061-02-03T04:05:06Z'),
    }),
  )
  expect([parsed.ca, parsed.validTo, parsed.verify(parsed.publicKey)]).toEqual([
    true,
    'Feb  3 04:05:06 2061 GMT',
    true,
  ])
})

class TestClock implements Clock {
  time = now
  readonly timers: { dueAt: number; run: () => void }[] = []

  now(): number {
    return this.time
  }

  elapsed(): number {
    return this.time
  }

  after(ms: number, run: () => void) {
    const timer = { dueAt: this.time + ms, run }
    this.timers.push(timer)
    return { cancel: () => void this.timers.splice(this.timers.indexOf(timer), 1) }
  }

  advance(ms: number): void {
    const end = this.time + ms
    for (;;) {
      const [next] = this.timers.filter(({ dueAt }) => dueAt <= end).sort((a, b) => a.dueAt - b.dueAt)
      if (next === undefined) break
      this.timers.splice(this.timers.indexOf(next), 1)
      this.time = next.dueAt
      next.run()
    }
    this.time = end
  }
}

function simulate(durationMs: number, seed = 1) {
  const clock = new TestClock()
  const store = createSampleStore(now)
  const activity = startSampleActivity(store, clock, { seed })
  clock.advance(durationMs)
  return { clock, store, activity }
}

const listAll = (store: ReturnType<typeof createSampleStore>) =>
  Object.values(kinds).map(kind => store.collection(kind).list())

describe('sample activity', () => {
  it('is deterministic and cancels its timers when stopped', () => {
    const first = simulate(30 * minuteMs)
    expect(listAll(simulate(30 * minuteMs).store)).toEqual(listAll(first.store))
    expect(listAll(simulate(30 * minuteMs, 2).store)).not.toEqual(listAll(first.store))
    first.activity.stop()
    expect(first.clock.timers).toEqual([])
    const { version } = first.store
    first.clock.advance(60 * minuteMs)
    expect(first.store.version).toBe(version)
  })

  it.each([{}, undefined])("does not throw if every object's status is reset to %j", status => {
    const { store, clock } = simulate(0)
    for (const kind of Object.values(kinds))
      for (const object of [...store.collection(kind).list()]) store.put(kind, { ...object, status })
    expect(() => clock.advance(2 * minuteMs)).not.toThrow()
  })

  it('schedules no Pods on cordoned nodes', () => {
    const { store, clock } = simulate(0)
    const podNames = () =>
      store
        .collection(kinds.Pod)
        .list('shop')
        .map(({ metadata }) => metadata.name)
    const before = podNames()
    for (const node of [...store.collection(kinds.Node).list()])
      store.put(kinds.Node, { ...node, spec: { unschedulable: true } })
    clock.advance(2 * minuteMs)
    expect(podNames()).toEqual(before)
  })

  it('keeps restarting the crashing Pod and increments its Event count', () => {
    const { store } = simulate(10 * minuteMs)
    const pod = store
      .collection(kinds.Pod)
      .list('payments')
      .find(({ metadata }) => metadata.name.startsWith('fraud-check'))
    const [status] = (
      required(pod).status as { readonly containerStatuses: readonly { readonly restartCount: number }[] }
    ).containerStatuses
    // The Pod starts with 17 restarts and 41 BackOff Events, and crashes 13 times in 10 minutes.
    expect(status?.restartCount).toBe(17 + 13)
    const events = store
      .collection(kinds.Event)
      .list('payments')
      .filter(({ reason }) => reason === 'BackOff')
    expect(events.map(({ count }) => count)).toEqual([41 + 2 * 13])
  })

  it('replaces Pods, updates endpoints and prunes old ReplicaSets in a rollout', () => {
    const { store } = simulate(3 * 60 * minuteMs)
    const pods = store
      .collection(kinds.Pod)
      .list('shop')
      .filter(({ metadata }) => metadata.name.startsWith('web-'))
    const replicaSets = store
      .collection(kinds.ReplicaSet)
      .list('shop')
      .filter(({ metadata }) => metadata.name.startsWith('web-'))
    expect([pods.length, replicaSets.length]).toEqual([3, 4])
    const slice = store
      .collection(kinds.EndpointSlice)
      .list('shop')
      .find(({ metadata }) => metadata.name.startsWith('web-'))
    const targets = (
      required(slice).endpoints as readonly { readonly targetRef: { readonly name: string } }[]
    ).map(({ targetRef }) => targetRef.name)
    expect(targets.sort()).toEqual(pods.map(({ metadata }) => metadata.name).sort())
    expect(store.collection(kinds.Event).size).toBeLessThan(120)
    const uids = new Set(replicaSets.map(({ metadata }) => metadata.uid))
    for (const { metadata } of pods) expect(uids).toContain(metadata.ownerReferences?.[0]?.uid)
  })

  it('renews node Leases', () => {
    const { store } = simulate(1 * minuteMs)
    const lease = store.get(
      getStoredResource(findObject('Lease', 'mill-a1', 'kube-node-lease') as KubeObject),
      'kube-node-lease',
      'mill-a1',
    )
    expect((lease as KubeObject & { readonly spec: { readonly renewTime: string } }).spec.renewTime).toBe(
      '2026-12-01T10:01:00.000000Z',
    )
  })
})
