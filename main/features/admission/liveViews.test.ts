import { describe, expect, it } from 'vitest'
import type { ApiClient } from '#main/cluster/api/index.ts'
import type { ObjectWatch, Watches, WatchTarget } from '#main/cluster/watch/index.ts'
import { type Clock, Observable } from '#shared/async/index.ts'
import { AppError } from '#shared/errors/index.ts'
import type { Discovery, PolicyInventory, SourcePhase, WebhookInventory } from '#shared/ipc/index.ts'
import { apiVersionOf, type KubeObject, type ResourceInfo, resourceKey } from '#shared/kube/index.ts'
import { createAdmission, createTraceService } from './index.ts'

/** In-memory fake that tracks open watches. */
class MemoryWatches implements Pick<Watches, 'objects'> {
  readonly open = new Map<ObjectWatch, { target: WatchTarget; notify: () => void }>()
  readonly store = new Map<string, KubeObject[]>()
  readonly phases = new Map<string, SourcePhase>()
  readonly openedTargets: string[] = []

  objects(_api: ApiClient, target: WatchTarget): ObjectWatch {
    const { store, phases, open } = this
    const key = resourceKey(target.resource)
    this.openedTargets.push(
      [key, target.namespace, target.labelSelector, target.fieldSelector].join(' ').trim(),
    )
    const listeners = new Set<() => void>()
    const watch: ObjectWatch = {
      phase: { get: () => phases.get(key) ?? { phase: 'live' } } as ObjectWatch['phase'],
      get objects() {
        const name = /^metadata\.name=(.*)$/.exec(target.fieldSelector)?.[1]
        const matching = (store.get(key) ?? []).filter(
          object =>
            (target.namespace === '' || object.metadata.namespace === target.namespace) &&
            (name === undefined || object.metadata.name === name),
        )
        return new Map(matching.map(item => [`${item.metadata.namespace ?? ''}/${item.metadata.name}`, item]))
      },
      isSynced: true,
      subscribe(listener) {
        listeners.add(listener)
        return () => listeners.delete(listener)
      },
      release() {
        if (listeners.size > 0) throw new Error('watch released while it still has listeners')
        if (!open.delete(watch)) throw new Error('released twice')
      },
    }
    open.set(watch, { target, notify: () => [...listeners].map(listener => listener()) })
    return watch
  }

  set(resource: string, ...objects: KubeObject[]): void {
    this.store.set(resource, objects)
    for (const { target, notify } of this.open.values()) {
      if (resourceKey(target.resource) === resource) notify()
    }
  }
}

/** A clock whose timers run on demand. */
class ManualClock implements Clock {
  time = 1_000_000
  readonly timers = new Set<{ at: number; run: () => void }>()
  now = () => this.time
  elapsed = () => this.time
  after(milliseconds: number, run: () => void) {
    const timer = { at: this.time + milliseconds, run }
    this.timers.add(timer)
    return { cancel: () => void this.timers.delete(timer) }
  }
  advance(milliseconds: number): void {
    this.time += milliseconds
    for (const timer of [...this.timers].filter(item => item.at <= this.time)) {
      this.timers.delete(timer)
      timer.run()
    }
  }
}

const admissionGroup = 'admissionregistration.k8s.io'
const resourceInfo = (group: string, version: string, resource: string, kind: string): ResourceInfo => ({
  group,
  version,
  resource,
  kind,
  singular: '',
  shortNames: [],
  categories: [],
  namespaced: resource !== 'namespaces' && group !== admissionGroup,
  verbs: [],
  preferred: true,
  subresources: [],
})
const allResources = [
  resourceInfo('', 'v1', 'namespaces', 'Namespace'),
  resourceInfo('', 'v1', 'configmaps', 'ConfigMap'),
  resourceInfo('', 'v1', 'pods', 'Pod'),
  resourceInfo('', 'v1', 'services', 'Service'),
  resourceInfo('discovery.k8s.io', 'v1', 'endpointslices', 'EndpointSlice'),
  resourceInfo(admissionGroup, 'v1', 'validatingadmissionpolicies', 'ValidatingAdmissionPolicy'),
  resourceInfo(admissionGroup, 'v1', 'validatingadmissionpolicybindings', 'ValidatingAdmissionPolicyBinding'),
  resourceInfo(admissionGroup, 'v1', 'validatingwebhookconfigurations', 'ValidatingWebhookConfiguration'),
  resourceInfo(admissionGroup, 'v1', 'mutatingwebhookconfigurations', 'MutatingWebhookConfiguration'),
]

function createFixture(resources: readonly ResourceInfo[] = allResources) {
  const discovery = new Observable<Discovery>({ resources, failures: [], readAt: 1 })
  const api = {
    context: 'c',
    discovery,
    findKind: (group: string, kind: string) =>
      discovery.get().resources.find(item => item.group === group && item.kind === kind) ?? null,
  } as unknown as ApiClient
  const contexts = {
    get(context: string) {
      if (context === 'c') return api
      throw new AppError({ kind: 'notOpen', message: 'not open' })
    },
  }
  const watches = new MemoryWatches()
  const clock = new ManualClock()
  const isSnapshot = () => false
  const sourcesFor = <Sources>(_context: string, sources: Sources) => sources
  const traces = createTraceService({
    contexts,
    watches,
    clock,
    isSnapshot,
    sourcesFor,
  })
  const openPort = () => Promise.reject(new Error('unexpected openPort call'))
  const share = (): never => {
    throw new Error('unexpected share call')
  }
  const { handlers } = createAdmission({
    getCommandTarget: () => null,
    opa: { evaluate: async () => new Map() },
    contexts,
    watches: Object.assign(watches, { share }),
    clock,
    isSnapshot,
    sourcesFor,
    traces,
    releaseReader: () => {
      throw new Error('unexpected releaseReader call')
    },
    openPort,
  })
  return { discovery, watches, clock, handlers }
}

const object = (apiVersion: string, kind: string, name: string, overrides: object = {}): KubeObject => ({
  apiVersion,
  kind,
  metadata: { name },
  ...overrides,
})
const namespacedObject = (
  kind: string,
  namespace: string,
  name: string,
  overrides: object = {},
): KubeObject => object('v1', kind, name, { metadata: { name, namespace }, ...overrides })
const policyKey = `${admissionGroup}/v1/validatingadmissionpolicies`
const bindingKey = `${admissionGroup}/v1/validatingadmissionpolicybindings`
const webhookKey = `${admissionGroup}/v1/validatingwebhookconfigurations`
const policy = object(`${admissionGroup}/v1`, 'ValidatingAdmissionPolicy', 'p', {
  spec: { paramKind: { apiVersion: 'v1', kind: 'ConfigMap' } },
})
const bindingWithParam = (name: string) =>
  object(`${admissionGroup}/v1`, 'ValidatingAdmissionPolicyBinding', 'b', {
    spec: { policyName: 'p', paramRef: { name, namespace: 'shop', parameterNotFoundAction: 'Deny' } },
  })
const webhookInNamespace = (namespace: string) =>
  object(`${admissionGroup}/v1`, 'ValidatingWebhookConfiguration', 'v', {
    webhooks: [{ name: 'w', clientConfig: { service: { namespace, name: 'hook' } } }],
  })

describe('the policy view', () => {
  const open = (resources?: readonly ResourceInfo[]) => {
    const fixture = createFixture(resources)
    let notifyCount = 0
    const stream = fixture.handlers['admission.policies']({ context: 'c' }, () => {
      notifyCount += 1
    })
    return {
      ...fixture,
      stream,
      nextValue: () => stream.nextValue() as PolicyInventory | undefined,
      notifyCount: () => notifyCount,
    }
  }

  it('debounces changes for 50 ms and emits only changed values', () => {
    const { watches, clock, nextValue, notifyCount } = open()
    expect(nextValue()?.policies).toEqual([])
    watches.set(policyKey, policy)
    watches.set(policyKey, policy)
    clock.advance(49)
    expect(nextValue()).toBeUndefined()
    clock.advance(1)
    expect(nextValue()?.policies).toHaveLength(1)
    expect(notifyCount()).toBe(2)
    watches.set(policyKey, { ...policy })
    clock.advance(50)
    expect(nextValue()).toBeUndefined()
  })

  it('watches only the parameters that bindings currently reference', () => {
    const { watches, clock, nextValue, stream } = open()
    watches.set('/v1/configmaps', namespacedObject('ConfigMap', 'shop', 'one'))
    watches.set(policyKey, policy)
    watches.set(bindingKey, bindingWithParam('one'))
    clock.advance(50)
    expect(watches.openedTargets.at(-1)).toBe('/v1/configmaps shop  metadata.name=one')
    expect(nextValue()?.bindings[0]?.problems).toEqual([])
    const openCount = watches.open.size
    watches.set(bindingKey, bindingWithParam('two'))
    clock.advance(50)
    expect(watches.openedTargets.at(-1)).toBe('/v1/configmaps shop  metadata.name=two')
    expect(nextValue()?.bindings[0]?.problems[0]?.id).toBe('parameter-missing')
    expect(watches.open.size).toBe(openCount)
    stream.close()
  })

  it('reports a forbidden kind as unreadable, not empty', () => {
    const fixture = createFixture()
    const error = { kind: 'denied', message: 'Forbidden' } as const
    fixture.watches.phases.set(bindingKey, { phase: 'denied', error, readableNamespaces: [] })
    fixture.watches.set(policyKey, policy)
    const stream = fixture.handlers['admission.policies']({ context: 'c' }, () => undefined)
    const value = stream.nextValue()
    expect(value?.sources.find(item => item.kind.endsWith('PolicyBinding'))).toMatchObject({
      state: 'unreadable',
      error,
    })
    expect(value?.policies[0]?.problems.map(item => item.id)).toContain('unchecked')
  })

  it('reports unserved kinds and updates when discovery changes', () => {
    const { discovery, clock, nextValue, watches } = open(allResources.slice(0, 3))
    expect(nextValue()?.sources.map(item => item.state)).toEqual([
      'notServed',
      'notServed',
      'notServed',
      'notServed',
      'live',
    ])
    watches.store.set(policyKey, [policy])
    discovery.set({ resources: allResources, failures: [], readAt: 2 })
    clock.advance(50)
    expect(nextValue()?.policies).toHaveLength(1)
  })

  it('stays loading until discovery completes', () => {
    const { discovery, clock, nextValue } = open()
    discovery.set({ resources: [], failures: [], readAt: 0 })
    clock.advance(50)
    expect(nextValue()?.sources.map(item => item.state)).toEqual([
      'loading',
      'loading',
      'loading',
      'loading',
      'loading',
    ])
  })
})

describe('the webhook view', () => {
  it("watches Services and EndpointSlices only in the webhooks' namespaces", () => {
    const { watches, clock, handlers } = createFixture()
    watches.store.set(webhookKey, [webhookInNamespace('acme')])
    const stream = handlers['admission.webhooks']({ context: 'c' }, () => undefined)
    const watchedTargets = () =>
      [...watches.open.values()].map(({ target }) => `${target.resource.resource} ${target.namespace}`)
    expect(watchedTargets()).toEqual(expect.arrayContaining(['services acme', 'endpointslices acme']))
    watches.set(webhookKey, webhookInNamespace('shop'))
    clock.advance(50)
    expect(watchedTargets()).toEqual(expect.arrayContaining(['services shop', 'endpointslices shop']))
    expect(watchedTargets()).not.toContain('services acme')
    stream.close()
  })

  it('reschedules the certificate expiry check without notifying when nothing has expired', () => {
    const { watches, clock, handlers } = createFixture()
    let notifyCount = 0
    watches.store.set(webhookKey, [webhookInNamespace('acme')])
    handlers['admission.webhooks']({ context: 'c' }, () => {
      notifyCount += 1
    })
    expect(notifyCount).toBe(1)
    clock.advance(60_000)
    clock.advance(50)
    expect(notifyCount).toBe(1) // Nothing expired.
    expect(clock.timers.size).toBe(1)
  })

  it('ignores a Service with the same name in another namespace', () => {
    const { watches, handlers } = createFixture()
    watches.store.set(webhookKey, [webhookInNamespace('acme')])
    watches.store.set('/v1/services', [namespacedObject('Service', 'shop', 'hook')])
    const stream = handlers['admission.webhooks']({ context: 'c' }, () => undefined)
    const value = stream.nextValue() as WebhookInventory
    expect(value.webhooks[0]?.path.service?.state).toBe('missing')
  })
})

it.each(['admission.policies', 'admission.webhooks'] as const)('%s leaves nothing open after close', name => {
  const { watches, clock, discovery, handlers } = createFixture()
  watches.store.set(policyKey, [policy])
  watches.store.set(bindingKey, [bindingWithParam('one')])
  watches.store.set(webhookKey, [webhookInNamespace('acme')])
  const stream = handlers[name]({ context: 'c' }, () => undefined)
  clock.advance(50)
  expect(watches.open.size).toBeGreaterThan(0)
  stream.close()
  expect(watches.open.size).toBe(0)
  expect(clock.timers.size).toBe(0)
  expect(discovery.listenerCount).toBe(0)
})

it('throws for a context that is not open', () => {
  const { handlers } = createFixture()
  expect(() => handlers['admission.policies']({ context: 'x' }, () => undefined)).toThrow(AppError)
})

it('formats the API version of the admission group', () => {
  expect(apiVersionOf({ group: admissionGroup, version: 'v1' })).toBe(`${admissionGroup}/v1`)
})
