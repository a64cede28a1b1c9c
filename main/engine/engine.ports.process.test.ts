import { expect, it } from 'vitest'
import {
  deployment,
  findNode,
  getProblems,
  object,
  objectMap,
  openSnapshot,
  podSpec,
  running,
  setUpEngine,
} from '#test/support/snapshotMaps.ts'

setUpEngine()

const spec = podSpec({ containers: [{ name: 'app', ports: [{ name: 'http', containerPort: 8080 }] }] })
const workload = deployment('web', [running], { spec })
const service = (fields: object) => object('Service/web', { spec: { selector: { app: 'web' }, ...fields } })
const typo = { port: 80, targetPort: 'htp' }

it('reports a named targetPort that no selected Pod declares', async () => {
  const context = await openSnapshot([...workload, service({ ports: [typo] })])
  const title = 'targetPort htp of Service web is not a port of its Pods'
  expect(await getProblems(context)).toMatchObject([{ code: 'targetPort', title }])
  const node = findNode(await objectMap(context, 'Service/web'), 'Service', 'web')
  expect(node).toMatchObject({ detail: '0 endpoints', cause: { title } })
})

it.each([
  ['a declared name', { ports: [{ port: 80, targetPort: 'http' }] }, []],
  ['an undeclared number', { ports: [{ port: 80, targetPort: 9000 }] }, ['targetPort']],
  ['one unknown name of two', { ports: [typo, { port: 81, targetPort: 'http' }] }, []],
  ['a headless Service', { clusterIP: 'None', ports: [{ port: 80, targetPort: 'metrics' }] }, []],
  ['a misspelled name in a headless Service', { clusterIP: 'None', ports: [typo] }, ['targetPort']],
  ['another protocol', { ports: [{ port: 80, targetPort: 'http', protocol: 'UDP' }] }, ['targetPort']],
  ['no selected Pod', { selector: { app: 'wbe' }, ports: [typo] }, ['selector']],
])('checks the targetPort with %s', async (_name, fields, codes) => {
  const problems = await getProblems(await openSnapshot([...workload, service(fields)]))
  expect(problems.map(({ code }) => code)).toEqual(codes)
})

it('reports a webhook and the unknown targetPort of its Service as one problem', async () => {
  const webhook = {
    name: 'check.example.com',
    clientConfig: { service: { namespace: 'shop', name: 'web', port: 80 } },
    rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['configmaps'] }],
  }
  const context = await openSnapshot([
    ...workload,
    service({ ports: [typo] }),
    object('EndpointSlice/web', {
      labels: { 'kubernetes.io/service-name': 'web' },
      endpoints: [{ addresses: ['10.0.0.1'], targetRef: { kind: 'Pod', name: 'web-1-0' } }],
      ports: null,
    }),
    object('ValidatingWebhookConfiguration/check', { webhooks: [webhook] }),
  ])
  expect(await getProblems(context)).toMatchObject([{ code: 'targetPort', blocksRequests: true }])
})

it('does not judge a targetPort without the Pods', async () => {
  const withoutPods = workload.filter(({ kind }) => kind !== 'Pod')
  expect(await getProblems(await openSnapshot([...withoutPods, service({ ports: [typo] })]))).toEqual([])
})

const web = service({ ports: [{ name: 'web', port: 80, targetPort: 8080 }] })
const ingress = (port: object, ingressClassName = 'traefik') =>
  object('Ingress/site', { spec: { ingressClassName, defaultBackend: { service: { name: 'web', port } } } })
const route = (backend: object) =>
  object('HTTPRoute/site', { spec: { rules: [{ backendRefs: [{ name: 'web', ...backend }] }] } })

it.each([
  ['an unknown number', [web, ingress({ number: 9999 })], ['Service web has no port 9999']],
  ['an unknown name', [web, ingress({ name: 'http' })], ['Service web has no port http']],
  ['a targetPort', [web, ingress({ number: 8080 })], ['Service web has no port 8080']],
  ['a targetPort in ingress-nginx', [web, ingress({ number: 8080 }, 'nginx')], []],
  ['a known number', [web, ingress({ number: 80 })], []],
  ['a known name', [web, ingress({ name: 'web' })], []],
  ['an AWS action', [web, ingress({ name: 'use-annotation' })], []],
  ['an ExternalName Service', [service({ type: 'ExternalName' }), ingress({ number: 80 })], []],
  ['unreadable Services', [ingress({ number: 80 })], []],
  ['an unknown port in an HTTPRoute', [web, route({ port: 9999 })], ['Service web has no port 9999']],
  ['a known port in an HTTPRoute', [web, route({ port: 80 })], []],
  ['a backend without traffic', [web, route({ port: 9999, weight: 0 })], []],
])('checks the backend port with %s', async (_name, objects, titles) => {
  const problems = await getProblems(await openSnapshot([...workload, ...objects]))
  expect(problems.map(({ title }) => title)).toEqual(titles)
})
