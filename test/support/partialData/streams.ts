import { AppError } from '#shared/errors/index.ts'
import type { HelmRevisions } from '#shared/ipc/index.ts'
import { isBuiltInGroup } from '#shared/kinds/index.ts'
import { getPolicyStatus } from '#shared/policy/catalog/catalog.ts'
import { sampleCrdUpgrade } from '../upgradeObjects.ts'
import { clustersProbes } from './clustersProbes.ts'
import { driftProbes } from './driftProbes.ts'
import { forecastProbes } from './forecastProbes.ts'
import { type Probe, probe, type Target } from './probe.ts'
import { toClaims, toCountClaims } from './probeResult.ts'
import { reportProbes } from './reportProbes.ts'
import { timelineProbes } from './timelineProbes.ts'

const { signal } = new AbortController()
const contextParams = ({ context }: Target) => ({ context })
const coreResource = (resource: string) => ({ group: '', version: 'v1', resource })
const cartRef = {
  resource: { ...coreResource('deployments'), group: 'apps' },
  namespace: 'shop',
  name: 'cart',
}
const gapsOf = (sources: readonly { kind?: string; error?: { message: string } | null }[]) =>
  sources.flatMap(({ kind, error }) => (error ? `${kind}: ${error.message}` : []))
const isLoading = (items: readonly { state: string }[]): boolean =>
  items.some(({ state }) => state === 'loading')
const byId = ({ id }: { id: string }) => id
const nameOf = ({ namespace, name }: { namespace: string; name: string }) => `${namespace}/${name}`
const readRevisions = (value: HelmRevisions) =>
  !value.isLoading && {
    claims: toClaims(
      value.revisions,
      item => [item.name, item.revision],
      item => item.status,
    ),
    gaps: [value.gap],
  }
const ignoreRules = { serverFields: true, defaults: true, paths: [] }

export const deniedPod = JSON.stringify({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'probe', namespace: 'shop' },
  spec: { containers: [{ name: 'app', image: 'nginx' }] },
})
export const pastedError = `ValidatingAdmissionPolicy 'no-latest-tag' with binding 'no-latest-tag' denied request: no`
export const changeManifest = `---
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: probe, namespace: shop}, spec: {podSelector: {}}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: probe}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
subjects: [{kind: User, name: probe}]
`

export const streamProbes: readonly Probe[] = [
  ...[...clustersProbes, ...driftProbes, ...forecastProbes, ...reportProbes, ...timelineProbes],
  ...(['whoCan', 'permissions', 'risks', 'flow'] as const).map(type =>
    probe(
      'access.view',
      ({ context }) => ({
        context,
        query: {
          type,
          verb: 'get',
          resource: 'secrets',
          name: '',
          namespace: '',
          subject: 'Group:sample:visitors',
        },
      }),
      ({ result, sources, malformed }) => {
        if (result === null || typeof result === 'string') return false
        const items: readonly unknown[] =
          result.type === 'whoCan'
            ? result.subjects.map(nameOf)
            : result.type === 'risks'
              ? [...result.paths.map(item => item.subject), ...result.problems]
              : result.type === 'permissions'
                ? result.rules
                : result.type === 'flow'
                  ? [result.match]
                  : []
        return { claims: toClaims(items, item => item), gaps: [...gapsOf(sources), ...malformed] }
      },
    ),
  ),
  probe('apis.list', contextParams, value => ({
    claims: toClaims(value.entries, item => [item.ref, item.versions]),
    gaps: gapsOf(value.sources),
  })),
  probe(
    'apis.scan',
    ({ context }) => ({ context, withCounts: true }),
    value =>
      value.pendingCount === 0 && {
        claims: { ...toCountClaims(value.usage), ...toClaims(value.findings, item => item.key) },
        gaps: value.notes,
      },
  ),
  probe('admission.policies', contextParams, value => ({
    claims: toClaims([...value.policies, ...value.bindings], byId),
    gaps: gapsOf(value.sources),
  })),
  probe(
    'admission.catalog',
    contextParams,
    value =>
      !value.policies.some(item => item.isChecking) && {
        claims: {
          ...toClaims(value.policies, item => [item.id, item.bindings.length]),
          ...toClaims(value.policies, byId, item => getPolicyStatus(item).tone),
        },
        gaps: gapsOf(value.sources),
      },
  ),
  probe('admission.webhooks', contextParams, value => ({
    claims: toClaims(value.webhooks, byId, item => item.endpoint.tone),
    gaps: gapsOf(value.sources),
  })),
  probe('admission.backends', contextParams, value => ({
    claims: toClaims(
      value.backends,
      item => item.ref,
      item => item.endpoint.tone,
    ),
    gaps: gapsOf(value.sources),
  })),
  probe(
    'admission.backend',
    ({ context }) => ({
      context,
      backend: {
        clientConfig: { service: { namespace: 'platform', name: 'image-verifier' } },
        skipTlsVerify: true,
        hasCaInjection: false,
        isFromManifest: false,
      },
    }),
    ({ endpoint }) =>
      !endpoint.label.endsWith('…') && {
        claims: { endpoint: endpoint.tone },
        gaps: [],
      },
  ),
  probe(
    'admission.findings',
    ({ context }) => ({ context }),
    value =>
      value.pendingCount === 0 &&
      value.sampleRuns.done === value.sampleRuns.total && {
        claims: {
          ...toClaims(value.findings, item => item.key),
          ...toClaims(value.webhooks, byId, item => item.status === 'working' || undefined),
        },
        gaps: [...gapsOf(value.sources), ...value.notes],
      },
  ),
  probe(
    'admission.trace',
    ({ context }) => ({
      context,
      query: {
        operation: 'CREATE',
        resource: coreResource('pods'),
        subresource: '',
        namespace: '',
        name: '',
        object: { type: 'text', text: deniedPod },
        user: null,
        assumeWebhooks: 'allow',
      } as const,
    }),
    value =>
      value.state !== 'loading' && {
        claims: { verdict: value.state === 'traced' ? value.trace.verdict : null },
        gaps: [],
      },
  ),
  probe(
    'admission.audit',
    contextParams,
    value =>
      !['loading', 'running'].includes(value.state) && {
        claims: { [JSON.stringify(Object.entries(value.totals.byEffect).sort())]: true },
        gaps: [...value.gaps, value.error, value.totals.byEffect.unknown],
      },
  ),
  probe(
    'admission.causes',
    ({ context }) => ({ contexts: [context], text: pastedError, namespace: '' }),
    ([value]) =>
      value !== undefined &&
      !isLoading(value.causes) && { claims: { cause: value.causes[0]?.state }, gaps: [] },
  ),
  probe(
    'compare.kind',
    ({ context, reference }) => ({
      before: reference,
      after: context,
      resource: coreResource('pods'),
      namespaces: [],
      ignore: ignoreRules,
    }),
    value =>
      value.phase !== 'loading' && {
        claims: { differences: value.error ? null : value.rows.length },
        gaps: [],
      },
  ),
  probe(
    'compare.drift',
    ({ context, manifest }) => ({
      context,
      path: manifest,
      namespace: '',
      rules: { ...ignoreRules, paths: {} },
    }),
    value =>
      ['done', 'failed'].includes(value.phase) && {
        claims: toClaims(
          value.rows,
          item => item.index,
          item => (['refused', 'unread'].includes(item.state) ? null : item.state),
        ),
        gaps: [value.error],
      },
  ),
  probe(
    'events.groups',
    ({ context }) => ({ context, filter: { types: [], reasons: [], kinds: [], namespaces: [], text: '' } }),
    value => ({ claims: { [value.eventCount]: true }, gaps: gapsOf([value.source]) }),
  ),
  probe(
    'events.object',
    ({ context, eventSubject }) => ({ context, ...eventSubject }),
    value => ({ claims: { [value.events.length]: true }, gaps: gapsOf([value.source]) }),
  ),
  ...(
    [
      { type: 'namespace', namespace: '' },
      { type: 'object', ref: cartRef },
    ] as const
  ).map(scope =>
    probe(
      'graph.map',
      ({ context }) => ({
        context,
        scope,
        options: {
          groupBy: 'namespace' as const,
          expanded: [],
          collapsed: [],
          find: '',
          problemsOnly: false,
          group: '',
        },
      }),
      value =>
        value.complete && {
          claims: {
            [value.objectCount]: true,
            ...toClaims(
              value.groups.flatMap(group => group.nodes).filter(node => node.type !== 'stack'),
              byId,
              node => (node.type === 'object' ? node.health.state : node.type),
            ),
          },
          gaps: gapsOf(value.unreadable),
        },
    ),
  ),
  probe(
    'graph.problems',
    ({ context }) => ({ context, isBackground: false }),
    value =>
      value.complete && {
        claims: {
          ...toClaims(value.problems, byId),
          ...toClaims(
            value.problems.filter(item => /not found/.test(item.title)),
            item => item.title,
            () => 'missing',
          ),
        },
        gaps: gapsOf(value.unreadable),
      },
  ),
  probe(
    'upgrade.crds',
    ({ context }) => ({
      context,
      namespace: '',
      input: { files: [{ file: 'crd.yaml', text: sampleCrdUpgrade }] },
    }),
    ({ isDone, objects, dependents, incomplete }) =>
      isDone && { claims: toClaims([...objects, ...dependents], item => item), gaps: incomplete },
  ),
  probe(
    'upgrade.kubernetes',
    ({ context }) => ({ context, namespace: '', to: '1.37' }),
    ({ issues, incomplete }) => ({
      claims: toClaims(issues, ({ code, object }) => [code, object]),
      gaps: incomplete,
    }),
  ),
  probe('helm.releases', contextParams, readRevisions),
  probe('helm.history', ({ context }) => ({ context, namespace: 'shop', name: 'cart' }), readRevisions),
  probe(
    'helm.resources',
    ({ context }) => ({
      context,
      reveal: false,
      storage: { resource: coreResource('secrets'), namespace: 'shop', name: 'sh.helm.release.v1.cart.v2' },
    }),
    value =>
      !value.isLoading && {
        claims: toClaims(
          value.resources,
          item => [item.kind, item.name],
          item => item.drift.state,
        ),
        gaps: [value.error],
      },
  ),
  probe(
    'impact.ofPlan',
    async ({ engine, context }) => {
      const plan = await engine.handlers['writes.plan'](
        {
          context,
          text: changeManifest,
          draft: null,
          method: { type: 'create' },
          namespace: 'shop',
          fieldValidation: 'Strict',
          leave: [],
        },
        signal,
      )
      if (plan.steps.some(step => step.problem))
        throw new AppError({ kind: 'invalid', message: 'The review shows that a step cannot be sent.' })
      return { plan: plan.id, steps: [0, 1] }
    },
    value =>
      ['none', 'done'].includes(value.state) && {
        claims: { ...toClaims(value.effects, item => item.headline), ...toClaims(value.breaks, byId) },
        gaps: value.gaps,
      },
  ),
  probe(
    'network.view',
    ({ context }) => ({ context, query: { matrix: true } }),
    ({ result, sources }) => {
      if (!result?.matrix) return false
      const { namespaces, cells } = result.matrix
      const pairs = cells.flatMap((row, from) =>
        row.map((cell, to) => ({ key: [namespaces[from], namespaces[to]], cell })),
      )
      return {
        claims: toClaims(
          pairs,
          item => item.key,
          ({ cell }) => (cell.all + cell.some + cell.none === 0 ? null : JSON.stringify(cell)),
        ),
        gaps: gapsOf(sources),
      }
    },
  ),
  probe(
    'objects.watch',
    ({ context }) => ({ context, ref: cartRef }),
    ({ status }) =>
      status.phase !== 'loading' && {
        claims: { exists: status.phase !== 'failed' || (status.error.kind === 'gone' ? false : null) },
        gaps: [],
      },
  ),
  probe(
    'overview.view',
    contextParams,
    ({ nodes, claims, workloads }) =>
      !isLoading([nodes, claims, ...workloads].map(item => item.source)) && {
        claims: toClaims(
          [nodes, claims, ...workloads],
          item => item.source.kind,
          item => (item.source.error ? null : item.total),
        ),
        gaps: [],
      },
  ),
  probe(
    'overview.controlPlane',
    contextParams,
    ({ certificates, health }) =>
      !isLoading([...certificates.sources, ...health]) && {
        claims: {
          ...toClaims(certificates.items, item => item.name),
          ...toClaims(
            health,
            item => item.path,
            item => item.state,
          ),
        },
        gaps: gapsOf(certificates.sources),
      },
  ),
  probe(
    'resources.discovery',
    contextParams,
    value =>
      value.readAt > 0 && {
        claims: toClaims(
          value.resources.filter(item => isBuiltInGroup(item.group)),
          item => [item.group, item.resource],
        ),
        gaps: value.failures,
      },
  ),
  probe(
    'resources.namespaces',
    contextParams,
    value =>
      (value.complete || value.error !== undefined) && {
        claims: toClaims(value.names, String),
        gaps: [value.error],
      },
  ),
  probe(
    'search.objects',
    ({ context }) => ({ context, text: 'cart', limit: 200, namespaces: [], kind: null }),
    value =>
      value.pending === 0 && {
        claims: toClaims(value.hits, item => [item.kind, nameOf(item)]),
        gaps: value.skipped.map(item => [item.resource, item.code]),
      },
  ),
  probe(
    'tables.view',
    ({ context }) => ({
      sources: [{ context, resource: coreResource('pods'), namespaces: [] }],
      labelSelector: '',
      fieldSelector: '',
      filter: '',
      sort: { column: 'Name', descending: false },
      window: { start: 0, count: 1 },
    }),
    ({ total, sources }) =>
      sources.every(({ status }) => !['waiting', 'loading'].includes(status.phase)) && {
        claims: { [total]: true },
        gaps: sources.map(({ status }) => (status.phase === 'live' ? status.partialError : status.phase)),
      },
  ),
  probe('usage.cluster', contextParams, value => ({
    claims: toClaims([...value.nodes, ...value.namespaces], item => [
      item.name,
      item.podCount,
      item.cpu.requests,
    ]),
    gaps: gapsOf([...value.sources, value.metrics]),
  })),
  probe(
    'usage.object',
    ({ context }) => ({ context, ref: cartRef, labelSelector: 'app.kubernetes.io/name=cart' }),
    value => ({ claims: { [value.totalPods]: true }, gaps: gapsOf([value.podSource]) }),
  ),
  probe(
    'usage.rows',
    ({ context }) => ({ context, kind: 'pods' as const, namespaces: [], rows: [] }),
    ({ metrics }) => ({ claims: { [metrics.state]: true }, gaps: gapsOf([metrics]) }),
  ),
  probe(
    'violations.view',
    ({ context }) => ({ context, query: { start: 0, count: 0 } }),
    value => !value.isLoading && { claims: { [value.total]: true }, gaps: value.gaps },
  ),
  probe(
    'violations.summary',
    contextParams,
    value =>
      !value.isLoading && {
        claims: toClaims(
          value.counts.filter(item => item.reported > 0),
          item => [item.policy, item.namespace, item.reported],
        ),
        gaps: value.gaps,
      },
  ),
]
