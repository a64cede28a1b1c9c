import { PodGenerator } from './podRandom.ts'

type Fields = Record<string, unknown>

/** An access request, with the roles and bindings to evaluate it against. */
export interface RandomAccess {
  readonly user: string
  readonly groups: readonly string[]
  readonly verb: string
  readonly group: string
  readonly resource: string
  readonly subresource: string
  readonly namespace: string
  readonly name: string
  readonly path: string
  readonly roles: readonly Fields[]
  readonly roleBindings: readonly Fields[]
  readonly clusterRoles: readonly Fields[]
  readonly clusterRoleBindings: readonly Fields[]
}

const users = ['ada', 'system:serviceaccount:shop:web', 'system:serviceaccount:b:web']
const groups = ['devs', 'system:authenticated', 'system:masters']
const verbs = ['get', 'list', 'create', 'update', '*']
const apiGroups = ['', 'apps', '*']
const resources = ['pods', 'deployments', '*', 'pods/*', 'pods/log', '*/log', '*/scale', 'deployments/scale']
const paths = ['*', '/healthz', '/api/*', '/api*', '/apis', '/metrics/**']

/** Generates seeded random access requests. */
export function generateRbacQueries(seed: number, count: number): readonly RandomAccess[] {
  const random = new PodGenerator(seed)
  const rule = (): Fields =>
    random.chance(0.2)
      ? { verbs: random.pickMany(verbs, 2), nonResourceURLs: random.pickMany(paths, 2) }
      : {
          verbs: random.pickMany(verbs, 3),
          apiGroups: random.pickMany(apiGroups, 2),
          resources: random.pickMany(resources, 3),
          ...random.maybe(0.2, 'resourceNames', () => random.pickMany(['a', 'b'], 2)),
        }
  const role = (name: string, namespace?: string): Fields => ({
    metadata: { name, ...(namespace === undefined ? {} : { namespace }) },
    rules: Array.from({ length: random.pick([0, 1, 2, 3]) }, rule),
  })
  const subject = (): Fields =>
    random.pick([
      () => ({ kind: 'User', name: random.pick(users) }),
      () => ({ kind: 'Group', name: random.pick(groups) }),
      () => ({
        kind: 'ServiceAccount',
        name: 'web',
        ...random.maybe(0.6, 'namespace', () => random.pick(['shop', 'b'])),
      }),
    ])()
  const binding = (name: string, namespace?: string): Fields => ({
    metadata: { name, ...(namespace === undefined ? {} : { namespace }) },
    subjects: Array.from({ length: random.pick([1, 1, 2]) }, subject),
    roleRef: {
      kind: namespace === undefined ? 'ClusterRole' : random.pick(['Role', 'ClusterRole']),
      name: random.pick(['r1', 'r2', 'gone']),
    },
  })
  return Array.from({ length: count }, () => {
    const isPath = random.chance(0.15)
    const namespace = isPath ? '' : random.pick(['', 'shop', 'shop', 'b'])
    return {
      user: random.pick(users),
      groups: random.pickMany(['devs', 'system:authenticated'], 2),
      verb: random.pick(['get', 'list', 'create', 'update', 'delete']),
      group: isPath ? '' : random.pick(['', 'apps']),
      resource: isPath ? '' : random.pick(['pods', 'deployments']),
      subresource: isPath ? '' : random.pick(['', '', 'log', 'scale']),
      namespace,
      name: isPath ? '' : random.pick(['', 'a', 'c']),
      path: isPath ? random.pick(['/healthz', '/api/v1', '/apis', '/metrics/x', '/api']) : '',
      roles: ['shop', 'b'].flatMap(ns => [role('r1', ns), role('r2', ns)]),
      roleBindings: ['b1', 'b2'].flatMap(name => ['shop', 'b'].map(ns => binding(name, ns))),
      clusterRoles: [role('r1'), role('r2')],
      clusterRoleBindings: random.chance(0.6) ? [binding('c1')] : [],
    }
  })
}
