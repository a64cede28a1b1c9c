import { expect, test } from 'vitest'
import { type ContextEntry, defaultSettings, type Settings } from '#shared/ipc/index.ts'
import { applyContextSettings } from './list.ts'

type Input = string | Partial<ContextEntry>

function buildEntries(inputs: readonly Input[], settings: Partial<Settings> = {}): readonly ContextEntry[] {
  const entries = inputs.map((input, index) => ({
    id: String(index),
    name: 'team',
    origin: 'kubeconfig',
    source: '',
    server: '',
    user: '',
    namespace: '',
    ...(typeof input === 'string' ? { name: input } : input),
  }))
  return applyContextSettings(entries as ContextEntry[], { ...defaultSettings, ...settings })
}

const eks = (name: string, region = 'us-east-1', account = '111'): string =>
  `arn:aws:eks:${region}:${account}:cluster/${name}`
const openShift = (namespace: string, user: string): Input => ({
  name: `${namespace}/api-ocp-prod-example-com:6443/${user}`,
  server: 'https://api.ocp-prod.example.com:6443',
  namespace,
})
const longName = (middle: string, end = 'primary'): string =>
  `payments-platform-shared-${middle}-europe-west-${end}`

test.each<[Input, string, string]>([
  [eks('prod'), 'prod', 'EKS · us-east-1 · 111'],
  ['arn:aws-cn:eks:cn-north-1:1:cluster/prod', 'prod', 'EKS · cn-north-1 · 1'],
  ['arn:aws-us-gov:eks:us-gov-west-1:1:cluster/prod', 'prod', 'EKS · us-gov-west-1 · 1'],
  ['arn:aws-iso-b:eks:us-isob-east-1:1:cluster/prod', 'prod', 'EKS · us-isob-east-1 · 1'],
  ['ann@example.com@prod.eu-west-1.eksctl.io', 'prod', 'EKS · eu-west-1'],
  ['gke_shop_europe-west1-b_prod', 'prod', 'GKE · europe-west1-b · shop'],
  ['connectgateway_shop_global_prod', 'prod', 'GKE · global · shop'],
  [
    { name: 'prod-admin', server: 'https://p-1.hcp.eastus.azmk8s.io:443', user: 'clusterAdmin_my_rg_prod' },
    'prod-admin',
    'AKS · eastus · my_rg',
  ],
  [openShift('shop', 'kube:admin'), 'ocp-prod', 'OpenShift · example.com'],
  ['shop/10-0-0-1:6443/dev', '10-0-0-1', 'OpenShift'],
  ['gke_my_own_name', 'gke_my_own_name', ''],
  ['kubernetes-admin@kind', 'kubernetes-admin@kind', ''],
  ['pr\u200Bod', 'pr⟨U+200B⟩od', ''],
])('shows %j as %s', (input, label, subtitle) => {
  expect(buildEntries([input])).toMatchObject([{ label, subtitle }])
})

test.each<[string, Input[], string[]]>([
  ['region', [eks('p'), eks('p', 'eu-west-1')], ['p · us-east-1', 'p · eu-west-1']],
  ['account', [eks('p'), eks('p', 'us-east-1', '222')], ['p · 111', 'p · 222']],
  ['provider', [eks('p'), 'gke_a_us-east1_p'], ['p · EKS', 'p · GKE']],
  ['user', ['ann@p.r.eksctl.io', 'bob@p.r.eksctl.io'], ['p · ann', 'p · bob']],
  ['namespace', [openShift('a', 'me'), openShift('b', 'me')], ['ocp-prod · a', 'ocp-prod · b']],
  ['server', [{ server: 'https://a:1' }, { server: 'https://b:1' }], ['team · a:1', 'team · b:1']],
  [
    'file',
    [{ source: '/k/one/config' }, { source: '/k/two/config' }],
    ['team · one/config', 'team · two/config'],
  ],
  [
    'several fields',
    [{ server: 'a' }, { server: 'b', user: 'me' }, { server: 'b', user: 'root' }],
    ['team · a', 'team · b, me', 'team · b, root'],
  ],
  ['origin', [{}, { origin: 'snapshot' }], ['team', 'team · snapshot']],
  ['number', [{}, {}], ['team', 'team · #2']],
  [
    'the end of a long name',
    [longName('prod', '1'), longName('prod', '2')],
    ['payments-platform…prod-europe-west-1', 'payments-platform…prod-europe-west-2'],
  ],
  [
    'the middle of a long name',
    [longName('prod'), longName('dev')],
    [
      'payments-platform…urope-west-primary · prod-europe-west-primary',
      'payments-platform…urope-west-primary · dev-europe-west-primary',
    ],
  ],
])('distinguishes contexts by %s', (_title, inputs, labels) => {
  expect(buildEntries(inputs).map(({ label }) => label)).toEqual(labels)
})

test('qualifies an alias that equals another name, and ignores a blank alias', () => {
  const entries = buildEntries([eks('prod'), eks('dev')], { contextAliases: { 0: ' ', 1: 'prod' } })
  expect(entries.map(({ label }) => label)).toEqual(['prod · prod', 'prod · dev'])
})

test('matches read-only patterns against the full name, not the alias', () => {
  // `protectedContexts` holds the read-only patterns.
  const settings = { contextAliases: { 0: 'dev' }, protectedContexts: ['*prod'] }
  expect(buildEntries([eks('prod')], settings)).toMatchObject([{ name: eks('prod'), isReadOnly: true }])
})

test.each([
  [['staging-eu', eks('shop-prod'), 'admin@kind', 'k3d', 'ärger', '---'], 'ST SH KI K3 ÄR ?'],
  [['prod-eu', 'prod-us', 'stage'], 'PE PU ST'],
  [['node-7', 'node12', 'cluster-104', 'cluster-105'], 'N7 N12 C04 C05'],
  [['dev', 'demo', 'team', 'team'], 'D1 D2 T1 T2'],
])('gives %j the initials %s', (names, letters) => {
  expect(buildEntries(names).map(({ initials }) => initials)).toEqual(letters.split(' '))
})

test('reassigns only the conflicting context when the user chooses a color', () => {
  const names = ['a', 'b', 'c', 'd']
  const [, b = 0, c, d] = buildEntries(names).map(({ color }) => color)
  // `colours` is the key's spelling in the settings file.
  const after = buildEntries(names, { colours: { 0: b } }).map(({ color }) => color)
  expect(after).toEqual([b, expect.any(Number), c, d])
  expect(new Set(after).size).toBe(4)
})

test('keeps labels, initials and colors distinct, short and stable in 200 random kubeconfigs', () => {
  let seed = 29
  const pick = <T>(...values: T[]): T => {
    seed = (seed * 48_271) % 2_147_483_647
    return values[seed % values.length] as T
  }
  const randomName = (): string =>
    pick(
      'p',
      'P',
      'p ',
      'p · EKS',
      'p · #2',
      'p-1',
      '',
      '日本',
      longName(pick('a', 'b'), pick('1', 'primary')),
    )
  for (let round = 0; round < 200; round++) {
    const inputs = Array.from({ length: round === 0 ? 300 : pick(2, 5, 12, 40) }, () => ({
      name: pick(
        randomName(),
        eks(randomName(), pick('r1', 'r2'), pick('1', '2')),
        `gke_a_r1_${randomName()}`,
        `${randomName()}@p.r1.eksctl.io`,
        `n/api-p:1/${randomName()}`,
      ),
      server: pick('https://a', 'https://p.hcp.eastus.azmk8s.io'),
      user: randomName(),
    }))
    const contextAliases = { 0: randomName(), 1: pick(...buildEntries(inputs)).label }
    const entries = buildEntries(inputs, { contextAliases })
    const countDistinct = (key: (entry: ContextEntry) => unknown): number => new Set(entries.map(key)).size
    expect(countDistinct(({ label }) => label.toLowerCase().replace(/\s+/g, ' ').trim())).toBe(inputs.length)
    expect(countDistinct(({ shortName, subtitle }) => `${shortName}\n${subtitle}`)).toBe(inputs.length)
    expect(countDistinct(({ initials }) => initials)).toBe(inputs.length)
    expect(countDistinct(({ color }) => color)).toBe(Math.min(12, inputs.length))
    expect(Math.max(...entries.map(({ label }) => label.length))).toBeLessThanOrEqual(74)
    // Adding a snapshot or opening a context must not change the existing entries.
    const withSnapshot = buildEntries([...inputs, { name: randomName(), origin: 'snapshot' }], {
      contextAliases,
      lastOpened: { 1: 5 },
      rail: ['1'],
    })
    expect(withSnapshot.slice(0, -1)).toMatchObject(
      entries.map(({ label, initials, color }) => ({ label, initials, color })),
    )
  }
})
