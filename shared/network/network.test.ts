import { describe, expect, it } from 'vitest'
import { parseCidrBlock, toCidrs } from './addresses.ts'
import { findNetworkProblems } from './checks.ts'
import { buildNamespaceMatrix, diffConnections } from './connections.ts'
import { NetworkModel } from './model.ts'
import { formatPorts, portRange } from './ports.ts'
import { intersect, subtract, union } from './ranges.ts'
import { checkReachability, findTargets } from './reachability.ts'
import { toWorkloadInfo } from './workloads.ts'

const kubeObject = (apiVersion: string, kind: string, namespacedName: string, rest: object) => {
  const [name = '', namespace] = namespacedName.split('/').reverse()
  return { apiVersion, kind, metadata: { name, ...(namespace ? { namespace } : {}) }, ...rest }
}
function pod(namespacedName: string, { labels = {}, owner = '', ip = '', spec = {} } = {}) {
  const base = kubeObject('v1', 'Pod', namespacedName, {
    spec: { containers: [{ ports: [{ name: 'http', containerPort: 8080 }] }], ...spec },
    status: { podIP: ip },
  })
  const ownerReferences =
    owner === '' ? [] : [{ apiVersion: 'apps/v1', kind: 'StatefulSet', name: owner, controller: true }]
  return {
    ...base,
    metadata: { ...base.metadata, labels: { app: owner || base.metadata.name, ...labels }, ownerReferences },
  }
}
const policy = (namespacedName: string, spec: object) =>
  kubeObject('networking.k8s.io/v1', 'NetworkPolicy', namespacedName, { spec })
const clusterPolicy = (name: string, tier: string, priority: number, rules: object) =>
  kubeObject('policy.networking.k8s.io/v1beta1', 'ClusterNetworkPolicy', name, {
    spec: { tier, priority, subject: { namespaces: {} }, ...rules },
  })
const service = (namespacedName: string, app: string, port: object) =>
  kubeObject('v1', 'Service', namespacedName, {
    spec: { selector: { app }, ports: [port], clusterIP: '10.96.0.9' },
  })
const ingressFromAll = (action: string, protocols?: object[]) => ({
  ingress: [{ action, from: [{ namespaces: {} }], protocols }],
})
const pods = [pod('a/web', { ip: '10.0.0.1' }), pod('b/db', { ip: '10.0.0.2' })]
const isolateDb = policy('b/deny', { podSelector: {} })

function createModel(objects: ReturnType<typeof kubeObject>[], workloads = pods) {
  return new NetworkModel({ objects, workloads: workloads.map(toWorkloadInfo) })
}

function checkFromWeb(
  objects: ReturnType<typeof kubeObject>[],
  { to = 'b/Pod/db', port = 80, workloads = pods } = {},
) {
  const model = createModel(objects, workloads)
  const [sources, targets] = [
    findTargets(model, 'a/pod/web'),
    findTargets(model, to, portRange('TCP', port, port) ?? []),
  ]
  if (typeof sources === 'string' || typeof targets === 'string') throw new Error(String(targets))
  return checkReachability(model, sources, targets)
}

it('computes the union, intersection and difference of ranges', () => {
  const rangesOf = (bits: number) =>
    [0, 1, 2, 3, 4].reduce<readonly bigint[]>(
      (all, bit) => ((bits >> bit) & 1 ? union(all, [BigInt(bit), BigInt(bit + 1)]) : all),
      [],
    )
  expect(rangesOf(0b11011)).toEqual([0n, 2n, 3n, 5n])
  for (let a = 0; a < 32; a++)
    for (let b = 0; b < 32; b++)
      expect([union, intersect, subtract].map(op => op(rangesOf(a), rangesOf(b)))).toEqual(
        [a | b, a & b, a & ~b].map(rangesOf),
      )
})

it('parses and formats CIDR blocks', () => {
  expect(toCidrs(subtract(parseCidrBlock('10.0.0.9/29') ?? [], parseCidrBlock('10.0.0.8') ?? []))).toEqual([
    '10.0.0.9/32',
    '10.0.0.10/31',
    '10.0.0.12/30',
  ])
  expect(toCidrs(union(parseCidrBlock('::/0') ?? [], parseCidrBlock('0.0.0.0/0') ?? []))).toEqual([
    '0.0.0.0/0',
    '::/0',
  ])
  expect(['10.0.0.0/33', '10.0.0/8', '10.0.0.0/', ''].map(parseCidrBlock)).toEqual([null, null, null, null])
})

describe('ClusterNetworkPolicy', () => {
  const allowDb = policy('b/allow', { podSelector: {}, ingress: [{}] })
  it.each([
    [
      'Admin Deny overrides a NetworkPolicy',
      [clusterPolicy('x', 'Admin', 1, ingressFromAll('Deny')), allowDb],
      'denied',
    ],
    [
      'Admin Accept overrides isolation',
      [clusterPolicy('x', 'Admin', 1, ingressFromAll('Accept')), isolateDb],
      'allowed',
    ],
    [
      'the lower priority value wins',
      [
        clusterPolicy('x', 'Admin', 2, ingressFromAll('Deny')),
        clusterPolicy('y', 'Admin', 1, ingressFromAll('Accept')),
      ],
      'allowed',
    ],
    [
      'Pass skips the rest of its tier',
      [
        clusterPolicy('x', 'Admin', 1, ingressFromAll('Pass')),
        clusterPolicy('y', 'Admin', 2, ingressFromAll('Deny')),
      ],
      'allowed',
    ],
    [
      'Baseline applies without a NetworkPolicy',
      [clusterPolicy('x', 'Baseline', 1, ingressFromAll('Deny'))],
      'denied',
    ],
    [
      'a NetworkPolicy overrides Baseline',
      [clusterPolicy('x', 'Baseline', 1, ingressFromAll('Deny')), allowDb],
      'allowed',
    ],
    [
      'a priority tie gives an unknown verdict',
      [
        clusterPolicy('x', 'Admin', 1, ingressFromAll('Deny')),
        clusterPolicy('y', 'Admin', 1, ingressFromAll('Accept')),
      ],
      'unknown',
    ],
    [
      'a port range includes its end port',
      [
        clusterPolicy(
          'x',
          'Admin',
          1,
          ingressFromAll('Deny', [{ tcp: { destinationPort: { range: { start: 70, end: 80 } } } }]),
        ),
      ],
      'denied',
    ],
    [
      'another protocol does not match',
      [
        clusterPolicy(
          'x',
          'Admin',
          1,
          ingressFromAll('Deny', [{ udp: { destinationPort: { number: 80 } } }]),
        ),
      ],
      'allowed',
    ],
    [
      'a networks peer matches Pod IPs',
      [clusterPolicy('x', 'Admin', 1, { egress: [{ action: 'Deny', to: [{ networks: ['10.0.0.2/32'] }] }] })],
      'denied',
    ],
  ])('%s', (_, objects, verdict) => {
    expect(checkFromWeb(objects).verdict).toBe(verdict)
  })
})

it('reports the egress and ingress rules that determine the verdict', () => {
  const allow = policy('b/allow', { ingress: [{ ports: [{ port: 443 }] }, { ports: [{ port: 80 }] }] })
  expect(checkFromWeb([isolateDb, allow]).paths).toMatchObject([
    {
      egress: [{ action: 'allow', policies: [] }],
      ingress: [{ action: 'allow', policies: [{ name: 'allow' }], field: 'spec.ingress[1]' }],
    },
  ])
  expect(checkFromWeb([isolateDb, allow], { port: 81 }).paths[0]?.ingress).toMatchObject([
    { action: 'deny', policies: [{ name: 'allow' }, { name: 'deny' }], field: '' },
  ])
})

it('translates the port of a Service, given by name or by address', () => {
  const objects = [
    service('b/db', 'db', { port: 80, targetPort: 'http' }),
    policy('b/allow', { ingress: [{ ports: [{ port: 8080 }] }] }),
  ]
  expect(['b/Service/db', '10.96.0.9', '10.0.0.2'].map(to => checkFromWeb(objects, { to }).verdict)).toEqual([
    'allowed',
    'allowed',
    'denied',
  ])
  expect(() => checkFromWeb(objects, { to: 'b/Service/db', port: 81 })).toThrow('does not expose')
})

it('reports a workload or CIDR block that is only partly reachable', () => {
  const workloads = [
    pods[0],
    pod('b/db-0', { owner: 'db', labels: { role: 'primary' } }),
    pod('b/db-1', { owner: 'db' }),
  ]
  const primary = policy('b/primary', { podSelector: { matchLabels: { role: 'primary' } } })
  expect(checkFromWeb([primary], { to: 'b/StatefulSet/db', workloads }).verdict).toBe('partial')
  const egress = policy('a/out', {
    egress: [{ to: [{ ipBlock: { cidr: '8.0.0.0/8', except: ['8.8.0.0/16'] } }] }],
  })
  expect(['8.1.1.1', '8.8.8.8', '8.0.0.0/8'].map(to => checkFromWeb([egress], { to }).verdict)).toEqual([
    'allowed',
    'denied',
    'partial',
  ])
})

it.each([
  [
    'an ipBlock that contains the Pod',
    [policy('b/p', { ingress: [{ from: [{ ipBlock: { cidr: '10.0.0.0/8' } }] }] })],
    pods,
  ],
  ['a host network Pod', [isolateDb], [pods[0], pod('b/db', { spec: { hostNetwork: true } })]],
  [
    'an unknown Pod address',
    [clusterPolicy('x', 'Admin', 1, { egress: [{ action: 'Deny', to: [{ networks: ['10.0.0.0/8'] }] }] })],
    [pod('a/web'), pod('b/db')],
  ],
])('returns an unknown verdict for %s', (_, objects, workloads) => {
  expect(checkFromWeb(objects, { workloads }).verdict).toBe('unknown')
})

it.each([
  policy('b/p', { ingress: [{ from: [{ ipBlock: { cidr: 'x' } }] }] }),
  policy('b/p', { ingress: [{ from: [{ podSelector: { app: 'web' } }] }] }),
  policy('b/p', { ingress: [{ from: [{ podSelector: { matchExpressions: [null] } }] }] }),
  policy('b/p', { ingress: [{ ports: [{ port: 90, endPort: 80 }] }] }),
  policy('b/p', { ingress: 'all' }),
  policy('b/p', { podSelector: { matchExpressions: [{ key: 'a', operator: 'Like' }] } }),
  clusterPolicy('p', 'Admin', 1, ingressFromAll('Drop')),
  clusterPolicy('p', 'Admin', 1, { ingress: [{ action: 'Deny', from: [{ future: {} }] }] }),
])('reports a malformed policy and returns an unknown verdict: %j', malformed => {
  expect(checkFromWeb([malformed]).verdict).toBe('unknown')
  expect(findNetworkProblems(createModel([malformed]), [])).toMatchObject([
    { check: 'malformed', message: expect.stringMatching(/^spec\./) },
  ])
})

it('counts connections by namespace and lists added and removed connections', () => {
  const after = createModel([
    policy('b/p', { ingress: [{ from: [{ namespaceSelector: {} }], ports: [{ port: 80 }] }] }),
  ])
  const { namespaces, cells } = buildNamespaceMatrix(after)
  // The empty name represents addresses outside the cluster.
  expect(namespaces).toEqual(['a', 'b', ''])
  expect([cells[0]?.[1], cells[1]?.[0], cells[2]?.[1]]).toMatchObject([{ some: 1 }, { all: 1 }, { none: 1 }])
  const changes = [...diffConnections(createModel([isolateDb]), after)]
  expect(
    changes.map(({ from, to, gained, lost }) => [from, to, formatPorts(gained), formatPorts(lost)]),
  ).toMatchObject([[{ name: 'web' }, { name: 'db' }, 'TCP 80', 'None']])
})

describe('findNetworkProblems', () => {
  const getFailedChecks = (
    objects: ReturnType<typeof kubeObject>[],
    webhooks: Parameters<typeof findNetworkProblems>[1] = [],
  ) => findNetworkProblems(createModel(objects), webhooks).map(({ check }) => check)

  it('finds a policy that selects nothing', () => {
    expect(getFailedChecks([policy('a/p', { podSelector: { matchLabels: { app: 'db' } } })])).toEqual([
      'selectsNothing',
    ])
    expect(getFailedChecks([isolateDb])).toEqual([])
  })

  it('finds egress isolation that blocks DNS', () => {
    const dns = service('b/dns', 'db', { port: 53, protocol: 'UDP' })
    const egress = (peer: object) =>
      policy('a/p', { egress: [{ to: [peer], ports: [{ port: 53, protocol: 'UDP' }] }] })
    expect(getFailedChecks([policy('a/p', { policyTypes: ['Egress'] })])).toEqual(['blocksDns'])
    expect(getFailedChecks([dns, egress({ podSelector: {} })])).toEqual(['blocksDns'])
    expect(getFailedChecks([dns, egress({ namespaceSelector: {} })])).toEqual([])
  })

  it('finds isolated webhook Pods with no rule for their port', () => {
    const backend = service('b/hook', 'db', { port: 443, targetPort: 8080 })
    const webhooks = [{ webhook: 'check.example.com', namespace: 'b', name: 'hook', port: 443 }]
    const allow = (port: number | string) => policy('b/p', { ingress: [{ ports: [{ port }] }] })
    expect([443, 8080, 'http'].map(port => getFailedChecks([backend, allow(port)], webhooks))).toEqual([
      ['blocksWebhook', 'servicePort'],
      [],
      [],
    ])
  })

  it.each([8080, 'http'])('finds a rule for a Service’s port instead of its target port %s', targetPort => {
    const backend = service('b/db', 'db', { port: 80, targetPort })
    const allow = (...ports: number[]) =>
      policy('b/p', { ingress: [{ ports: ports.map(port => ({ port })) }] })
    expect(findNetworkProblems(createModel([backend, allow(80)]), [])).toMatchObject([
      {
        message:
          'spec.ingress[0] allows TCP 80, the port of Service db. Policies apply to the Pods’ port, TCP 8080.',
      },
    ])
    expect(
      [allow(80, 8080), allow(9000), isolateDb].flatMap(networkPolicy =>
        getFailedChecks([backend, networkPolicy]),
      ),
    ).toEqual([])
  })
})

it.each([
  [{ policyTypes: 'Egress' }, 'spec.policyTypes'],
  [{ policyTypes: ['Egres'] }, 'spec.policyTypes'],
  [{ egress: { to: [] } }, 'spec.egress[0]'],
  [{ egress: [{ ports: [{ port: '80' }] }] }, 'spec.egress[0]'],
  [{ egres: [] }, 'spec.egres: unknown field'],
  [{ egress: [{ from: [{ podSelector: {} }] }] }, 'a rule has no field "from"'],
  [{ egress: [{ to: [{ namespaceSelector: {}, podselector: {} }] }] }, 'a peer has no field "podselector"'],
  [
    { egress: [{ to: [{ ipBlock: { cidr: '0.0.0.0/0', exclude: [] } }] }] },
    'an ipBlock has no field "exclude"',
  ],
  [
    { egress: [{ to: [{ ipBlock: { cidr: '0.0.0.0/0' }, podSelector: {} }] }] },
    'either a selector or an ipBlock',
  ],
  [{ egress: [{ ports: [{ targetPort: 80 }] }] }, 'a port has no field "targetPort"'],
])('returns an unknown verdict for the malformed policy %j', (spec, message) => {
  const objects = [policy('a/malformed', spec)]
  expect(checkFromWeb(objects).verdict).toBe('unknown')
  expect(createModel(objects).policies[0]?.problems).toEqual([expect.stringContaining(message)])
})

it('resolves the second address of a dual-stack Service', () => {
  const spec = {
    selector: { app: 'db' },
    ports: [{ port: 80 }],
    clusterIP: '10.96.0.9',
    clusterIPs: ['10.96.0.9', 'fd00::9'],
  }
  expect(
    checkFromWeb([isolateDb, kubeObject('v1', 'Service', 'b/db', { spec })], { to: 'fd00::9' }).verdict,
  ).toBe('denied')
})

it('suggests the owner when an owned Pod is queried', () => {
  expect(findTargets(createModel([], [pod('b/db-0', { owner: 'db' })]), 'b/pod/db-0')).toBe(
    'b/pod/db-0 is listed under its owner. Use b/StatefulSet/db.',
  )
})
