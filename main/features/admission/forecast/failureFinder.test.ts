import { expect, it } from 'vitest'
import { type Sources, withOverlay } from '#main/cluster/live/index.ts'
import { base64, createCertificate, getPrivateKeyPem } from '#main/offline/sample/certificates.ts'
import { runSteps } from '#shared/async/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { type ObjectChange, Overlay } from '#shared/overlay/index.ts'
import { ExpressionCache } from '#shared/policy/findings/cache.ts'
import {
  binding,
  endpointSlice,
  loadedList,
  namespace,
  policy,
  service,
  webhooks,
} from '#test/support/admission/cluster.ts'
import { createObject } from '#test/support/admission/engines.ts'
import { createDeployment } from '#test/support/admission/workloads.ts'
import { createModel } from '#test/support/clusterModel.ts'
import { withField } from '#test/support/forecast/edits.ts'
import { createBundleDecoder } from '../bundle.ts'
import { FailureFinder } from './failureFinder.ts'

const empty: Sources = { ...createModel([]).sources, read: () => loadedList(), readKind: () => loadedList() }
const createCa = (name: string, days = 365): string =>
  createCertificate({ name, issuer: name, notBefore: 0, notAfter: empty.now + days * 86_400_000 })
const target = { namespace: 'acme', name: 'hook' }
const client = { service: target, caBundle: base64(createCa('first')) }
const otherCa = { caBundle: base64(createCa('second')) }
const hook = (config: object = {}, rest: object = {}): KubeObject =>
  webhooks('Validating', 'check', { name: 'check', clientConfig: { ...client, ...config }, ...rest })
const apiService = (config: object = {}, status = 'True'): KubeObject =>
  createObject('apiregistration.k8s.io/v1', 'APIService', 'v1.metrics.test', {
    spec: { group: 'metrics.test', ...client, ...config },
    status: { conditions: [{ type: 'Available', status }] },
  })
const crd = (config: object = {}): KubeObject =>
  createObject('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'limits.acme.test', {
    spec: {
      group: 'acme.test',
      names: { kind: 'Limit', plural: 'limits' },
      versions: ['v1', 'v2'].map(name => ({ name, served: true })),
      conversion: {
        strategy: 'Webhook',
        webhook: { conversionReviewVersions: ['v1'], clientConfig: { ...client, ...config } },
      },
    },
  })
const backend = [
  namespace('acme'),
  ...['hook', 'alias'].flatMap(name => [service('acme', name), endpointSlice('acme', name, [true])]),
]

function setUp(
  objects: readonly KubeObject[],
  applied: readonly KubeObject[],
  deleted: readonly KubeObject[] = [],
  failing = new Map<string, string>(),
) {
  const stored = [...backend, ...objects]
  const toChange = (after: KubeObject): ObjectChange => ({
    before:
      stored.find(({ kind, metadata }) => kind === after.kind && metadata.name === after.metadata.name) ??
      null,
    after,
  })
  const current = withOverlay(empty, new Overlay(stored.map(after => ({ before: null, after }))))
  const overlay = new Overlay([...applied.map(toChange), ...deleted.map(before => ({ before, after: null }))])
  const finder = new FailureFinder({
    overlay,
    minor: 36,
    decodeCaBundle: createBundleDecoder(),
    expressions: Object.assign(new ExpressionCache(), { pendingCount: 0, completedCount: 0 }),
    getFailingWebhooks: () => failing,
    getCrdSummaries: () => [],
  })
  const findPlanned = () => runSteps(finder.find(current, withOverlay(current, overlay), 'after'))
  return {
    before: () => runSteps(finder.find(current, current, 'before')).failures,
    after: () => findPlanned().failures,
    gaps: () => findPlanned().gaps,
  }
}

const secret = createObject('v1', 'Secret', 'tls', { data: { 'tls.crt': 'eA==' } }, { namespace: 'acme' })
const servingSecret = (issuer: string, dnsName = 'hook.acme.svc', days = 30) => {
  const notAfter = empty.now + days * 86_400_000
  const pem = createCertificate({ name: 'hook', issuer, dnsNames: [dnsName], notBefore: 0, notAfter })
  return { ...secret, data: { 'tls.crt': base64(pem), 'tls.key': base64(getPrivateKeyPem('hook')) } }
}
const withData = (key: string, value: string) =>
  withField(servingSecret('first'), ['data', key], base64(value))
const certificate = createObject('cert-manager.io/v1', 'Certificate', 'tls', {}, { namespace: 'acme' })
const withInjector = (object: KubeObject): KubeObject => ({
  ...object,
  metadata: { ...object.metadata, annotations: { 'cert-manager.io/inject-ca-from': 'acme/tls' } },
})

for (const [errorKey, create] of Object.entries({
  'webhook|check': hook,
  'APIService|v1.metrics.test': apiService,
  'CustomResourceDefinition|limits.acme.test': crd,
})) {
  it.each(
    Object.entries({
      'no ready endpoints': [endpointSlice('acme', 'hook', [false])],
      'a missing Service': [create({ service: { ...target, name: 'absent' } })],
      'a missing port': [create({ service: { ...target, port: 1 } })],
      'another Service name': [create({ service: { ...target, name: 'alias' } })],
      'no CA': [create({ caBundle: '' })],
      'an invalid CA': [create({ caBundle: 'eA==' })],
      'another CA': [create(otherCa)],
      'an injector without its Certificate': [withInjector(create({ caBundle: '' }))],
      'a certificate from another CA': [servingSecret('second')],
      'a certificate for another name': [servingSecret('first', 'other.acme.svc')],
      'a certificate that is encoded twice': [withData('tls.crt', servingSecret('first').data['tls.crt'])],
      'a certificate from another CA, followed by the right CA': [
        withData('tls.crt', atob(servingSecret('second').data['tls.crt']) + createCa('first')),
      ],
      'the key of another certificate': [withData('tls.key', getPrivateKeyPem('other'))],
      'an expired certificate': [servingSecret('first', undefined, -1)],
      'another CA and a certificate from a third': [create(otherCa), servingSecret('third')],
    }),
  )(`${errorKey} fails with %s`, (_, applied) => {
    const { before, after } = setUp([create(), servingSecret('first')], applied)
    expect(before()).toEqual([])
    expect(after()).toMatchObject([{ errorKey, effect: 'blocked' }])
  })

  it.each(
    Object.entries({
      'an added CA': [create({ caBundle: base64(createCa('second') + createCa('first')) })],
      'a renewed CA that expires soon': [create({ caBundle: base64(createCa('first', 2)) })],
      'a renewed certificate': [servingSecret('first', undefined, 90)],
      'another CA and its certificate': [create(otherCa), servingSecret('second')],
      'no CA and an injector': [withInjector(create({ caBundle: '' })), certificate],
    }),
  )(`${errorKey} works with %s`, (_, applied) => {
    const { after, gaps } = setUp([create(), servingSecret('first')], applied)
    expect([...after(), ...gaps()]).toEqual([])
  })

  it.each(
    Object.entries({
      'a certificate that cannot be read': secret,
      'new Pods': createDeployment({ namespace: 'acme' }),
    }),
  )(`${errorKey} is unknown with another CA and %s`, (_, applied) => {
    const { after, gaps } = setUp([create()], [create(otherCa), applied])
    expect(after()).toEqual([])
    expect(gaps()).toEqual([expect.stringContaining('hook.acme.svc')])
  })

  it(`${errorKey} gets its CA from a controller that is installed with it`, () => {
    expect(setUp([], [create({ caBundle: '' }), createDeployment({ namespace: 'acme' })]).after()).toEqual([])
    expect(setUp([], [create({ caBundle: '' })]).after()).toMatchObject([{ errorKey }])
  })
}

it('reports unsupported review versions, and an APIService without a Service', () => {
  const { after } = setUp(
    [hook(), apiService()],
    [hook({}, { admissionReviewVersions: ['v9'] }), apiService({ service: null })],
  )
  expect(after().map(({ code }) => code)).toEqual(['webhook', 'apiService'])
})

it('ignores the stored condition of an APIService only if its route changes', () => {
  const stored = [apiService({ service: { ...target, port: 1 } }, 'False')]
  expect(setUp(stored, [apiService({}, 'False')]).after()).toEqual([])
  expect(setUp([apiService({}, 'False')], [secret]).after()).toHaveLength(1)
})

it('keeps an observed failure until the call settings change', () => {
  const failing = new Map([['validating/check/check', 'certificate signed by unknown authority']])
  expect(setUp([hook()], [hook({}, { failurePolicy: 'Ignore' })], [], failing).after()).toMatchObject([
    { effect: 'bypassed' },
  ])
  expect(setUp([hook()], [hook(otherCa)], [], failing).after()).toEqual([])
})

it.each([
  ['certificate signed by unknown authority', 30, 1],
  ['context deadline exceeded', 5, 1],
  ['context deadline exceeded', 30, 0],
])('after “%s”, a timeout of %i s leaves %i failures', (reason, timeoutSeconds, count) => {
  const failing = new Map([['validating/check/check', reason]])
  expect(setUp([hook()], [hook({}, { timeoutSeconds })], [], failing).after()).toHaveLength(count)
})

const writtenBy = (manager: string): KubeObject =>
  withField(hook(), ['metadata', 'managedFields'], [{ manager, fieldsV1: { 'f:caBundle': {} } }])
const neighbor = createDeployment({ namespace: 'acme' })
const restarted = withField(neighbor, ['spec', 'template', 'metadata', 'annotations'], { restarted: 'now' })

it.each([
  ['a new password', [hook()], [hook(otherCa), { ...secret, data: { password: 'eA==' } }]],
  ['a new webhook name', [hook()], [hook(otherCa, { name: 'renamed' })]],
  ['a former injector', [withInjector(writtenBy('cainjector'))], [hook({ caBundle: '' })]],
  ['a restart', [writtenBy('kubectl'), neighbor], [hook({ caBundle: 'eA==' }), restarted]],
])('%s does not hide a wrong CA', (_, stored, applied) => {
  expect(setUp(stored, applied).after()).toMatchObject([{ code: 'webhook', effect: 'blocked' }])
})

const parameter = createObject('acme.test/v1', 'Limit', 'max')
const paramKind = { apiVersion: 'acme.test/v1', kind: 'Limit' }

it.each([
  ['parameter-missing', [], [parameter]],
  ['parameter-kind-not-served', [], [crd()]],
  ['expression-invalid', [policy('max', { paramKind, validations: [{ expression: '1 +' }] })], []],
])('reports %s', (code, applied, deleted) => {
  const paramRef = { name: 'max', parameterNotFoundAction: 'Deny' }
  const { before, after } = setUp(
    [crd(), parameter, policy('max', { paramKind }), binding('max', 'max', { paramRef })],
    applied,
    deleted,
  )
  expect(before()).toEqual([])
  expect(after()).toMatchObject([{ code, errorKey: 'policy|max', effect: 'blocked' }])
})

it('reuses the result of each state', () => {
  const { before, after } = setUp([hook()], [], [service('acme', 'hook')])
  const [failure] = after()
  expect(failure?.dependency).toMatchObject({ kind: 'Service', name: 'hook' })
  expect(before()).toEqual([])
  expect(after()[0]).toBe(failure)
})
