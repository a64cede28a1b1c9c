/** Obstacles to CRD and Kubernetes upgrades. */
import { printYaml } from '#shared/diff/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { addReleaseSecret } from './applications.ts'
import type { SampleBuilder } from './builder.ts'
import { base64 } from './certificates.ts'
import { makeCrd } from './crds.ts'
import { withDefaultManagers } from './managedFields.ts'
import { dayMs, makeObject, toTimestamp } from './objects.ts'
import { addBinding, addPolicy, matchConstraints, podRule } from './validatingPolicies.ts'

const group = 'ops.example.com'
const release = { namespace: 'platform', name: 'backup-operator' }
const volumeClass = { driverName: 'block.csi.lanternfish.example', parameters: { iops: '500' } }

/** Namespace, name, the version in managedFields, and spec. */
const schedules = [
  ['payments', 'daily', 'v1alpha1', { schedule: '0 1 * * *', retentionDays: 35, compression: 'gzip' }],
  ['payments', 'monthly', 'v1alpha1', { schedule: '0 3 1 * *', retentionDays: 365 }],
  ['platform', 'weekly', 'v1', { schedule: '0 4 * * 0', retentionDays: 60 }],
  ['shop', 'daily', 'v1', { schedule: '0 2 * * *', retentionDays: 14, compression: 'zstd' }],
  ['shop', 'hourly', 'v1', { schedule: '0 * * * *', retentionDays: 2 }],
] as const

export function addUpgradeExamples(builder: SampleBuilder): void {
  const installed = makeScheduleCrd(builder, 365, { compression: { type: 'string' } })
  builder.apply(installed, { manager: 'helm', controller: 'kube-apiserver' })
  addRevision(builder, 1, installed)
  addRevision(builder, 2, makeScheduleCrd(builder, 90, { timeZone: { type: 'string' } }))
  const createdAt = builder.ago(320 * dayMs)
  builder.apply(makeObject('VolumeAttributesClass', '', 'backups', createdAt, volumeClass), {
    manager: 'helm',
  })
  for (const [namespace, name, version, spec] of schedules) {
    const object = makeObject('BackupSchedule', namespace, name, createdAt, { generation: 1, spec })
    const { metadata } = withDefaultManagers({ ...object, apiVersion: `${group}/${version}` })
    builder.add({ ...object, metadata })
  }
  addRetentionPolicy(builder)
  // Blocks drains.
  builder.create('PodDisruptionBudget', 'platform', 'tenant-quota', createdAt, {
    generation: 1,
    spec: { minAvailable: 2, selector: { matchLabels: { 'app.kubernetes.io/name': 'tenant-quota' } } },
    status: {
      observedGeneration: 1,
      disruptionsAllowed: 0,
      currentHealthy: 2,
      desiredHealthy: 2,
      expectedPods: 2,
    },
  })
}

function makeScheduleCrd(builder: SampleBuilder, maxRetentionDays: number, fields: object): KubeObject {
  const retentionDays = { type: 'integer', minimum: 1, maximum: maxRetentionDays }
  const properties = { schedule: { type: 'string' }, retentionDays, ...fields }
  return makeCrd(builder, {
    group,
    deprecatedVersion: 'v1alpha1',
    plural: 'backupschedules',
    kind: 'BackupSchedule',
    shortNames: ['bks'],
    columns: [{ name: 'Schedule', type: 'string', jsonPath: '.spec.schedule' }],
    spec: { type: 'object', required: ['schedule'], properties },
  })
}

/** The manifest uses an API that Kubernetes 1.37 removes. */
function addRevision(builder: SampleBuilder, version: 1 | 2, crd: KubeObject): void {
  const { apiVersion, kind, metadata, spec } = crd
  const file = printYaml({
    apiVersion,
    kind,
    metadata: { name: metadata.name, labels: metadata.labels },
    spec,
  })
  const type = { apiVersion: 'storage.k8s.io/v1beta1', kind: 'VolumeAttributesClass' }
  const isInstall = version === 1
  addReleaseSecret(builder, {
    ...release,
    version,
    info: {
      last_deployed: toTimestamp(builder.ago((isInstall ? 340 : 45) * dayMs)),
      status: isInstall ? 'superseded' : 'deployed',
      description: isInstall ? 'Install complete' : 'Upgrade complete',
    },
    chart: {
      metadata: { name: release.name, version: `${version}.0.0`, appVersion: `${version}.0.0` },
      files: [{ name: 'crds/backupschedules.yaml', data: base64(file) }],
    },
    manifest: `---\n${printYaml({ ...type, metadata: { name: 'backups' }, ...volumeClass })}`,
  })
}

/** Names only a version that the CRD does not have. */
function addRetentionPolicy(builder: SampleBuilder): void {
  const name = 'backup-retention'
  const rule = { ...podRule, apiGroups: [group], apiVersions: ['v1beta1'], resources: ['backupschedules'] }
  const validations = [{ expression: 'has(object.spec.retentionDays)', message: 'retentionDays is required' }]
  addPolicy(builder, { name, ageDays: 310, spec: { matchConstraints: matchConstraints(rule), validations } })
  addBinding(builder, name, 310, { policyName: name, validationActions: ['Deny'] })
}
