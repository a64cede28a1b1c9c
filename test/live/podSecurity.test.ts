import { spawnSync } from 'node:child_process'
import { describe, expect, it } from 'vitest'
import { finalPlugins, mutatingPlugins, validatingPlugins } from '#shared/apiserver/plugins/chain.ts'
import { findViolations, formatViolations } from '#shared/apiserver/plugins/podSecurity/evaluate.ts'
import { formatLevel, type LevelVersion, readPolicy } from '#shared/apiserver/plugins/podSecurity/levels.ts'
import { toCheckedPod } from '#shared/apiserver/plugins/podSecurity/pod.ts'
import type { JsonObject } from '#shared/kube/index.ts'
import { decideByRbac } from '#shared/rbac/authorize.ts'
import { createClusterState, createRequest } from '../support/admission/pluginCluster.ts'
import { reportFigure } from './figures.ts'
import { PodGenerator } from './podRandom.ts'
import { oraclePath, requireOracle } from './prerequisites.ts'
import { generateRbacQueries } from './rbacRandom.ts'

/** The test oracle: upstream admission code, built by `node test/cluster/build.mjs podsecurity`. */
const oracleBinary = oraclePath('podsecurity')

interface OracleResult {
  readonly detail?: string
  readonly policy?: string
  readonly errors?: readonly string[]
  readonly allowed?: boolean
  readonly reason?: string
  readonly pod?: { readonly metadata: JsonObject; readonly spec: JsonObject }
}

function queryOracle(queries: readonly unknown[]): readonly OracleResult[] {
  const input = queries.map(query => JSON.stringify(query)).join('\n')
  const { stdout, stderr, status } = spawnSync(oracleBinary, { input, maxBuffer: 1 << 30, encoding: 'utf8' })
  if (status !== 0) throw new Error(`the oracle exited with ${status}: ${stderr.slice(0, 2000)}`)
  return stdout
    .trim()
    .split('\n')
    .map(line => JSON.parse(line) as OracleResult)
}

/** Reports the match rate and asserts that there are no mismatches. */
function expectNoMismatches(id: string, unit: string, mismatches: readonly string[], count: number): void {
  reportFigure(id, `${count - mismatches.length}/${count}`, unit, 'all')
  expect(mismatches.slice(0, 5)).toEqual([])
  expect(count).toBeGreaterThanOrEqual(1000)
}

const serverMinorVersion = 36
const versions = [
  'latest',
  'v1.0',
  'v1.8',
  'v1.18',
  'v1.19',
  'v1.22',
  'v1.24',
  'v1.25',
  'v1.27',
  'v1.29',
  'v1.31',
  'v1.32',
  'v1.33',
  'v1.34',
  'v1.35',
  'v1.36',
  'v1.99',
]

function parseLevel(level: string, version: string): LevelVersion {
  const labels = {
    'pod-security.kubernetes.io/enforce': level,
    'pod-security.kubernetes.io/enforce-version': version,
  }
  return readPolicy(labels).enforce
}

describe('admission plugins compared with upstream', () => {
  requireOracle('podsecurity')
  it('reports the same Pod Security violations for every level and version', () => {
    const generator = new PodGenerator(20_260)
    const queries = Array.from({ length: 6000 }, () => ({
      pod: generator.pod(),
      level: generator.pick(['baseline', 'restricted', 'restricted', 'privileged']),
      version: generator.pick(versions),
    }))
    const results = queryOracle(queries)
    const mismatches = queries.flatMap(({ pod, level, version }, index) => {
      const fields = pod as { readonly metadata: JsonObject; readonly spec: JsonObject }
      const podViolations = findViolations(
        parseLevel(level, version),
        toCheckedPod(fields.metadata, fields.spec),
        serverMinorVersion,
      )
      const actual = formatViolations(podViolations)
      const upstream = results[index]?.detail ?? ''
      return actual === upstream ? [] : [`${level}:${version} ${JSON.stringify(pod)}\n${upstream}\n${actual}`]
    })
    expectNoMismatches('admission.podsecurity.oracle', 'pods', mismatches, queries.length)
  })

  it('parses namespace labels identically', () => {
    const generator = new PodGenerator(7)
    const levels = ['privileged', 'baseline', 'restricted', 'Restricted', '']
    const queries = Array.from({ length: 2000 }, () => ({
      labels: Object.fromEntries(
        ['enforce', 'audit', 'warn'].flatMap(mode => [
          ...(generator.chance(0.6) ? [[`pod-security.kubernetes.io/${mode}`, generator.pick(levels)]] : []),
          ...(generator.chance(0.3)
            ? [
                [
                  `pod-security.kubernetes.io/${mode}-version`,
                  generator.pick(['latest', 'v1.2', 'v1.02', 'v2.0', '']),
                ],
              ]
            : []),
        ]),
      ) as Record<string, string>,
    }))
    const results = queryOracle(queries)
    const mismatches = queries.flatMap(({ labels }, index) => {
      const { enforce, audit, warn, errors } = readPolicy(labels)
      const actual = [[enforce, audit, warn].map(formatLevel).join(' '), errors]
      const upstream = [results[index]?.policy, results[index]?.errors ?? []]
      return JSON.stringify(actual) === JSON.stringify(upstream)
        ? []
        : [`${JSON.stringify(labels)}\n${JSON.stringify(upstream)}\n${JSON.stringify(actual)}`]
    })
    expectNoMismatches('admission.podsecurity.labels', 'namespaces', mismatches, queries.length)
  })

  it('makes the same RBAC decisions for the same reasons', () => {
    const queries = generateRbacQueries(11, 4000)
    const results = queryOracle(queries.map(access => ({ access })))
    const mismatches = queries.flatMap((access, index) => {
      const cluster = createClusterState(
        ['Role', access.roles],
        ['RoleBinding', access.roleBindings],
        ['ClusterRole', access.clusterRoles],
        ['ClusterRoleBinding', access.clusterRoleBindings],
      )
      const subject = { username: access.user, groups: access.groups }
      const { verb, path, group, resource, subresource, namespace, name } = access
      const { result } = decideByRbac(
        cluster,
        path === ''
          ? {
              kind: 'resource',
              subject,
              verb,
              resource: {
                group,
                resource,
                subresource,
                namespace,
                name,
                fieldSelector: '',
                labelSelector: '',
              },
            }
          : { kind: 'path', subject, verb, path },
      )
      const actual = {
        allowed: result?.decision === 'allow',
        reason: result?.decision === 'allow' ? result.reason : '',
      }
      const expected = results[index]
      const upstream = {
        allowed: expected?.allowed === true,
        reason: expected?.allowed === true ? expected.reason : '',
      }
      return JSON.stringify(actual) === JSON.stringify(upstream)
        ? []
        : [`${JSON.stringify(access)}\n${JSON.stringify(upstream)}\n${JSON.stringify(actual)}`]
    })
    expectNoMismatches('admission.rbac.oracle', 'requests', mismatches, queries.length)
  })

  it('applies the same LimitRange defaults and denials', () => {
    const generator = new PodGenerator(33)
    const quantities = () =>
      Object.fromEntries(
        ['cpu', 'memory'].filter(() => generator.chance(0.5)).map(name => [name, generator.quantity()]),
      )
    const queries = Array.from({ length: 3000 }, () => ({
      pod: generator.podWithResources(),
      limitRange: {
        metadata: { name: 'limits', namespace: 'shop' },
        spec: {
          limits: generator.pickMany(['Container', 'Pod'], 2).map(type => ({
            type,
            ...generator.maybe(0.5, 'min', quantities),
            ...generator.maybe(0.5, 'max', quantities),
            ...(type === 'Container' ? generator.maybe(0.5, 'default', quantities) : {}),
            ...(type === 'Container' ? generator.maybe(0.5, 'defaultRequest', quantities) : {}),
            ...generator.maybe(0.2, 'maxLimitRequestRatio', quantities),
          })),
        },
      },
    }))
    const results = queryOracle(queries)
    const plugins = [mutatingPlugins, validatingPlugins].flatMap(list =>
      list.filter(plugin => plugin.name === 'LimitRanger'),
    )
    const mismatches = queries.flatMap((query, index) => {
      const cluster = createClusterState(['LimitRange', [query.limitRange]])
      const request = createRequest(query.pod as JsonObject)
      let object = request.object
      let denialMessage = ''
      for (const plugin of plugins) {
        const result = plugin.run(request, object, cluster)
        object = result.object
        denialMessage = result.denied?.message.replace('pods "p" is forbidden: ', '') ?? ''
      }
      // The server reports the violations of one limit in random map order.
      const actual = [sortViolations(denialMessage), extractMutatedFields(object)]
      const upstream = [
        sortViolations(results[index]?.detail ?? ''),
        extractMutatedFields(results[index]?.pod as unknown as JsonObject),
      ]
      return JSON.stringify(actual) === JSON.stringify(upstream)
        ? []
        : [`${JSON.stringify(query)}\n${JSON.stringify(upstream)}\n${JSON.stringify(actual)}`]
    })
    expectNoMismatches('admission.limits.oracle', 'pods', mismatches, queries.length)
  })

  it('returns the same ResourceQuota denials for Pods', () => {
    const generator = new PodGenerator(44)
    const quotaResources = [
      'pods',
      'count/pods',
      'cpu',
      'requests.cpu',
      'limits.cpu',
      'memory',
      'limits.memory',
      'requests.memory',
      'requests.example.com/gpu',
      'hugepages-2Mi',
      'services',
      'requests.ephemeral-storage',
    ]
    const scopes = ['Terminating', 'NotTerminating', 'BestEffort', 'NotBestEffort']
    const queries = Array.from({ length: 3000 }, () => {
      const names = generator.pickMany(quotaResources, 3)
      const used = names.filter(() => generator.chance(0.95))
      return {
        pod: generator.podWithResources(),
        quota: {
          metadata: { name: 'q', namespace: 'shop' },
          spec: {
            ...generator.maybe(0.2, 'scopes', () => generator.pickMany(scopes, 1)),
            ...generator.maybe(0.2, 'scopeSelector', () => ({
              matchExpressions: [
                {
                  scopeName: 'PriorityClass',
                  ...generator.pick<object>([
                    { operator: 'Exists' },
                    { operator: 'DoesNotExist' },
                    { operator: 'In', values: ['high'] },
                    { operator: 'NotIn', values: ['high'] },
                  ]),
                },
              ],
            })),
          },
          status: {
            hard: Object.fromEntries(
              names.map(name => [name, generator.pick(['1', '2', '5', '2Gi', '1500m'])]),
            ),
            used: Object.fromEntries(used.map(name => [name, generator.pick(['0', '1', '500m', '1Gi'])])),
          },
        },
      }
    })
    const results = queryOracle(queries)
    const [plugin] = finalPlugins
    const mismatches = queries.flatMap((query, index) => {
      const request = createRequest(query.pod as JsonObject)
      const result = plugin?.run(
        request,
        request.object,
        createClusterState(['ResourceQuota', [query.quota]]),
      )
      const actual = result?.denied?.message ?? ''
      const upstream = results[index]?.detail ?? ''
      return actual === upstream ? [] : [`${JSON.stringify(query)}\n${upstream}\n${actual}`]
    })
    expectNoMismatches('admission.quota.oracle', 'pods', mismatches, queries.length)
  })
})

const sortViolations = (text: string): string =>
  text
    .replace(/^\[(.*)\]$/, '$1')
    .split(/, (?=minimum|maximum|cpu max|memory max)/)
    .toSorted()
    .join(' | ')

/** Extracts the fields that LimitRanger mutates: container resources and its annotation. */
function extractMutatedFields(pod: JsonObject | null): unknown {
  const { metadata, spec } = pod as unknown as {
    readonly metadata: { readonly annotations?: Record<string, string> }
    readonly spec: Record<string, readonly { readonly resources?: Record<string, Record<string, string>> }[]>
  }
  const sortedEntries = (quantities: Record<string, string> | undefined): unknown =>
    Object.entries(quantities ?? {}).toSorted()
  const resourcesOf = (field: string): unknown =>
    (spec[field] ?? []).map(({ resources }) => [
      sortedEntries(resources?.requests),
      sortedEntries(resources?.limits),
    ])
  return [
    metadata.annotations?.['kubernetes.io/limit-ranger'] ?? '',
    resourcesOf('containers'),
    resourcesOf('initContainers'),
  ]
}
