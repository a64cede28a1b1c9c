import { expect, it } from 'vitest'
import type { KubeObject } from '#shared/kube/index.ts'
import { detectDrift } from './drift.ts'

const createObject = (apiVersion: string, kind: string, fields: object): KubeObject => ({
  apiVersion,
  kind,
  metadata: { name: 'web' },
  ...fields,
})
const pod = (container: object, spec: object = {}): KubeObject =>
  createObject('v1', 'Pod', { spec: { containers: [{ name: 'app', ...container }], ...spec } })
const role = (...rules: readonly object[]): KubeObject =>
  createObject('rbac.authorization.k8s.io/v1', 'Role', { rules })
const binding = (...names: readonly string[]): KubeObject =>
  createObject('rbac.authorization.k8s.io/v1', 'RoleBinding', {
    subjects: names.map(name => ({ kind: 'User', name })),
  })
const customResource = (spec: object): KubeObject => createObject('example.com/v1', 'Database', { spec })
const configMap = (data: object): KubeObject => createObject('v1', 'ConfigMap', { data })
const secret = (fields: object): KubeObject => createObject('v1', 'Secret', fields)
const cpuLimit = (value: unknown): object => ({ resources: { limits: { cpu: value } } })
const [envA, envB] = ['A', 'B'].map(name => ({ name, value: name }))

it.each([
  [
    'defaulted fields',
    pod({ ports: [{ containerPort: 80 }] }),
    pod({ ports: [{ containerPort: 80, protocol: 'TCP' }] }),
  ],
  ['equivalent quantities', pod(cpuLimit(0.5)), pod(cpuLimit('500m'))],
  ['empty values', pod({ args: [], tty: false }, { nodeSelector: {}, affinity: null }), pod({})],
  ['a defaulted empty string', pod({ imagePullPolicy: '' }), pod({ imagePullPolicy: 'Always' })],
  ['list order', pod({ env: [envA, envB] }), pod({ env: [envB, envA] })],
  ['an injected item', pod({ env: [envA] }), pod({ env: [envB, envA] })],
  [
    'the order of items without keys',
    role({ verbs: ['get', 'list'] }, { verbs: ['get', 'list'], resources: ['pods'] }),
    role({ verbs: ['list', 'get'], resources: ['pods'] }, { verbs: ['get', 'list'] }),
  ],
  [
    'an empty selector and list',
    customResource({ selector: { matchLabels: {} }, ingress: [] }),
    customResource({ selector: {} }),
  ],
  ['stringData', secret({ stringData: { a: 'é' } }), secret({ data: { a: 'w6k=' } })],
  [
    'a custom resource written back by its operator',
    customResource({ paused: false, ...cpuLimit(1) }),
    customResource(cpuLimit('1000m')),
  ],
])('reports no drift for %s', (_, manifest, live) => {
  expect(detectDrift(manifest, live, true)).toEqual({ state: 'inSync' })
})

it.each([
  ['a changed value', pod({ image: 'a' }), pod({ image: 'b' })],
  ['a changed quantity', pod(cpuLimit(0.5)), pod(cpuLimit('5'))],
  ['a removed item', pod({ env: [envA, envB] }), pod({ env: [envA] })],
  ['a removed explicit false', pod({ securityContext: { allowPrivilegeEscalation: false } }), pod({})],
  ['false changed to true', pod({}, { hostNetwork: false }), pod({}, { hostNetwork: true })],
  ['reordered arguments', pod({ args: ['a', 'b'] }), pod({ args: ['b', 'a'] })],
  ['an added verb', role({ verbs: ['get'] }), role({ verbs: ['get', 'delete'] })],
  ['an added rule', role({ verbs: ['get'] }), role({ verbs: ['get'] }, { verbs: ['*'] })],
  ['a rule added to an empty Role', role(), role({ verbs: ['*'] })],
  ['a subject added to an empty binding', binding(), binding('a')],
  [
    'a narrowed empty selector',
    customResource({ selector: {} }),
    customResource({ selector: { matchLabels: { a: 'b' } } }),
  ],
  ['an added subject', binding('a'), binding('a', 'b')],
  ['text that looks like a quantity', configMap({ size: '1' }), configMap({ size: '1000m' })],
  ['a changed custom resource', customResource({ paused: false }), customResource({ paused: true })],
])('reports drift for %s', (_, manifest, live) => {
  const drift = detectDrift(manifest, live, false)
  expect(drift.state === 'drifted' && drift.rows.some(({ kind }) => kind !== 'same')).toBe(true)
})

it('shows which Secret key drifted, and hides its value unless revealed', () => {
  const manifest = secret({ data: { a: 'b25l', b: 'c2FtZQ==' } })
  const live = secret({ data: { a: 'dHdv', b: 'c2FtZQ==' } })
  const text = JSON.stringify(detectDrift(manifest, live, false))
  expect(text).toContain('a: (hidden, changed)')
  expect(text).not.toMatch(/b25l|dHdv|c2FtZQ|b: \(hidden, changed/)
  expect(JSON.stringify(detectDrift(manifest, live, true))).toContain('a: dHdv')
})
