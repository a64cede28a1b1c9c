/** Objects with marked Secret values. Each value ends with where it was planted. */
import { gzipSync } from 'node:zlib'
import { boundPolicy, createRule, toManifest } from '../upgradeObjects.ts'

const marker = 'Zq7Xk2Vw9Jp4'
export const mark = (origin: string): string => `${marker}-${origin}`

/** The base64 of the marker depends on its offset in the encoded text. */
const markerForms = [marker, ...[0, 1, 2].map(offset => btoa(marker.slice(offset, offset + 9)))]

/** Returns an excerpt for each form of the marker that the text contains. */
export function findLeaks(text: string): readonly string[] {
  const indexes = markerForms.map(form => text.indexOf(form)).filter(index => index >= 0)
  return indexes.map(index => text.slice(Math.max(0, index - 120), index + 40))
}

const metadata = { name: 'planted', namespace: 'shop' }

export const createSecret = (origin: string) => ({
  apiVersion: 'v1',
  kind: 'Secret',
  metadata,
  data: { password: btoa(mark(origin)) },
})

function withLastApplied<Value extends { metadata: object }>(object: Value, applied: object): Value {
  const annotations = { 'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify(applied) }
  return { ...object, metadata: { ...object.metadata, annotations } }
}

export const quoteInError = (origin: string): string =>
  `cannot patch "planted" with kind Secret:  "" is invalid: patch: Invalid value: ${JSON.stringify(JSON.stringify(createSecret(origin)))}: bad port`

export function createKyvernoPolicy(variant: string) {
  const match = (kind: string) => ({ any: [{ resources: { kinds: [kind], names: ['planted'] } }] })
  const stringData = { password: mark(`kyverno-${variant}`) }
  const generated = { apiVersion: 'v1', kind: 'Secret', ...metadata, data: { stringData } }
  const patchesJson6902 = JSON.stringify([{ op: 'add', path: '/stringData', value: stringData }])
  const rules = [
    { name: 'generate', match: match('Namespace'), generate: generated },
    { name: 'each', match: match('Namespace'), generate: { foreach: [{ list: '[]', ...generated }] } },
    { name: 'merge', match: match('Secret'), mutate: { patchStrategicMerge: { stringData } } },
    { name: 'patch', match: match('Secret'), mutate: { patchesJson6902 } },
    {
      name: 'validate',
      match: match('Secret'),
      validate: { message: '{{request.object.data.password}}', deny: {} },
    },
  ]
  const policy = {
    apiVersion: 'kyverno.io/v1',
    kind: 'ClusterPolicy',
    metadata: { name: 'planted' },
    spec: { rules },
  }
  return withLastApplied(policy, policy)
}

function createRelease(version: number, status: string, description: string): object {
  const password = mark(`helm-${version}`)
  const manifest = toManifest(createSecret(`manifest-${version}`), createKyvernoPolicy(`helm-${version}`))
  const release = {
    ...metadata,
    version,
    manifest,
    info: { status, description, notes: password, last_deployed: new Date().toISOString() },
    chart: { metadata: { name: 'planted', version: '1.0.0' }, values: { password } },
    config: { password },
    hooks: [{ path: 'hook.yaml', manifest }],
  }
  const labels = { owner: 'helm', name: 'planted', status, version: String(version) }
  return {
    apiVersion: 'v1',
    kind: 'Secret',
    type: 'helm.sh/release.v1',
    metadata: { ...metadata, name: `sh.helm.release.v1.planted.v${version}`, labels },
    data: { release: btoa(gzipSync(JSON.stringify(release)).toString('base64')) },
  }
}

const owner = { apiVersion: 'kustomize.toolkit.fluxcd.io/v1', kind: 'Kustomization' }
const now = new Date().toISOString().replace(/\.\d+/, '')
const quotingPolicy = {
  matchConstraints: {
    resourceRules: [{ ...createRule(['v1'], '', 'secrets'), operations: ['CREATE', 'UPDATE'] }],
  },
  validations: [
    {
      expression: "object.metadata.name != 'planted'",
      messageExpression:
        "'got ' + string(object.data.password) + (oldObject == null ? '' : string(oldObject.data.password))",
    },
  ],
}

/** In the order in which they can be created. */
export const plantedObjects: readonly object[] = [
  withLastApplied(createSecret('live'), createSecret('last-applied')),
  createRelease(1, 'deployed', 'Install complete'),
  createRelease(2, 'failed', `Upgrade "planted" failed: ${quoteInError('helm-error')}`),
  createKyvernoPolicy('live'),
  {
    ...owner,
    metadata,
    spec: { interval: '1m', prune: true, sourceRef: { kind: 'GitRepository', name: 'planted' } },
    status: {
      conditions: [
        {
          type: 'Ready',
          status: 'False',
          reason: 'Failed',
          message: quoteInError('status'),
          lastTransitionTime: now,
        },
      ],
    },
  },
  {
    apiVersion: 'v1',
    kind: 'Event',
    metadata,
    type: 'Warning',
    reason: 'Failed',
    lastTimestamp: now,
    involvedObject: { ...owner, ...metadata, uid: 'planted' },
    message: quoteInError('event'),
  },
  {
    apiVersion: 'wgpolicyk8s.io/v1alpha2',
    kind: 'PolicyReport',
    metadata,
    scope: { apiVersion: 'v1', kind: 'Secret', ...metadata },
    results: [
      {
        source: 'kyverno',
        policy: 'planted',
        rule: 'merge',
        result: 'fail',
        message: quoteInError('report'),
      },
    ],
  },
  ...boundPolicy('planted', {}, { spec: quotingPolicy }),
]

export const changedManifest: string = toManifest(createSecret('input'), createKyvernoPolicy('input'))
