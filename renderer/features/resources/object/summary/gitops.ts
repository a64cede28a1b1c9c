/** Summaries of Argo CD Applications, Flux objects and Helm's storage objects. */

import { urlFor } from '#renderer/routing/index.ts'
import type { Tone } from '#shared/ipc/index.ts'
import { getDeployedChartVersion, type Reference, referencesOf } from '#shared/kinds/index.ts'
import { at, isSet, type KubeObject, listAt, textAt } from '#shared/kube/index.ts'
import { formatInline, summarizeGeneric } from './generic.ts'
import {
  chipPart,
  codePart,
  type FieldPart,
  linkPart,
  type Summary,
  scalarPart,
  textPart,
  time,
  toField,
  toFields,
  viewLink,
} from './summaryFields.ts'

const argoTones: ReadonlyMap<string, Tone> = new Map([
  ...['Healthy', 'Synced', 'Succeeded'].map(status => [status, 'good'] as const),
  ...['Progressing', 'Suspended', 'OutOfSync', 'Missing', 'Running'].map(
    status => [status, 'warning'] as const,
  ),
  ...['Degraded', 'Failed', 'Error'].map(status => [status, 'bad'] as const),
])

function toStatusChip(status: string): readonly FieldPart[] {
  return status === '' ? [] : [chipPart(status, argoTones.get(status) ?? 'unknown')]
}

function toFieldChips(parent: unknown, ...fields: readonly string[]): readonly FieldPart[] {
  return fields
    .filter(field => textAt(parent, field) !== '')
    .map(field => chipPart(`${field}: ${textAt(parent, field)}`))
}

export function summarizeArgoApplication(application: KubeObject): Summary {
  const { spec, status } = application
  const sources = isSet(spec, 'source') ? [at(spec, 'source')] : listAt(spec, 'sources')
  const operation = at(status, 'operationState')
  const automated = at(spec, 'syncPolicy', 'automated')
  const isAutomated = isSet(automated) && at(automated, 'enabled') !== false
  const options = ['prune', 'selfHeal'].filter(option => at(automated, option) === true)
  // An Application that deploys to another cluster has no references, and its resources must not be linked.
  const isLocal = referencesOf(application).length > 0
  const resources = listAt(status, 'resources').map(resource => {
    const [group = '', kind = '', namespace = '', name = ''] = ['group', 'kind', 'namespace', 'name'].map(
      field => textAt(resource, field),
    )
    return [
      [textPart(kind)],
      [isLocal ? linkPart({ group, kind }, namespace, name) : codePart(name)],
      [textPart(namespace)],
      toStatusChip(textAt(resource, 'status')),
      toStatusChip(textAt(resource, 'health', 'status')),
    ]
  })
  return {
    fields: [
      ...toField(
        'Resource health',
        ...toStatusChip(textAt(status, 'health', 'status')),
        scalarPart(at(status, 'health', 'message')),
      ),
      ...toField(
        'Sync',
        ...toStatusChip(textAt(status, 'sync', 'status')),
        scalarPart(at(status, 'sync', 'revision')),
        ...listAt(status, 'sync', 'revisions').map(scalarPart),
      ),
      ...toField(
        'Last sync',
        ...toStatusChip(textAt(operation, 'phase')),
        time(at(operation, 'finishedAt')),
        scalarPart(at(operation, 'message')),
      ),
      ...sources.flatMap((source, index) =>
        toField(
          sources.length > 1 ? `Source ${index + 1}` : 'Source',
          scalarPart(at(source, 'repoURL')),
          ...toFieldChips(source, 'chart', 'path', 'targetRevision'),
        ),
      ),
      ...toField(
        'Destination',
        scalarPart(at(spec, 'destination', 'server')),
        ...toFieldChips(at(spec, 'destination'), 'name', 'namespace'),
      ),
      ...toField('Sync policy', textPart(isAutomated ? ['Automated', ...options].join(', ') : 'Manual')),
      ...toField('Project', scalarPart(at(spec, 'project'))),
    ],
    tables: [
      { title: 'Resources', columns: ['Kind', 'Name', 'Namespace', 'Sync', 'Health'], rows: resources },
    ],
  }
}

const referenceLink = ({ kind, namespace, name }: Reference): FieldPart => linkPart(kind, namespace, name)

/** A Kustomization or a HelmRelease. */
export function summarizeFluxObject(object: KubeObject): Summary {
  const { spec, status } = object
  const references = referencesOf(object)
  const sources = references.filter(({ relation }) => relation === 'uses source')
  const inventory = references.filter(({ relation }) => relation === 'manages')
  const [release] = listAt(status, 'history')
  const appliedRevision = textAt(status, 'lastAppliedRevision') || getDeployedChartVersion(object)
  const attemptedRevision = textAt(status, 'lastAttemptedRevision')
  const isRemote = isSet(spec, 'kubeConfig')
  const releaseName = isRemote ? '' : textAt(release, 'name')
  const storageNamespace = textAt(status, 'storageNamespace') || textAt(release, 'namespace')
  const dependencies = references.filter(({ relation }) => relation === 'depends on').map(referenceLink)
  const rows = inventory.map(entry => [
    [textPart(entry.kind.kind)],
    [referenceLink(entry)],
    [textPart(entry.namespace)],
  ])
  return {
    fields: toFields({
      Source: sources.flatMap(source => [textPart(source.kind.kind), referenceLink(source)]),
      Path: scalarPart(at(spec, 'path')),
      Chart: [
        scalarPart(at(spec, 'chart', 'spec', 'chart')),
        scalarPart(at(spec, 'chart', 'spec', 'version')),
      ],
      'Applied revision': scalarPart(appliedRevision),
      'Attempted revision': attemptedRevision === appliedRevision ? null : scalarPart(attemptedRevision),
      'Helm release':
        releaseName === ''
          ? null
          : viewLink(releaseName, context => urlFor.helm(context, storageNamespace, releaseName)),
      'Target namespace': scalarPart(at(spec, 'targetNamespace')),
      'Target cluster': isRemote ? textPart('Another cluster, set by spec.kubeConfig') : null,
      'Depends on': dependencies,
      Interval: scalarPart(at(spec, 'interval')),
      Prune: scalarPart(at(spec, 'prune')),
    }),
    tables: [{ title: 'Inventory', columns: ['Kind', 'Name', 'Namespace'], rows }],
  }
}

/** A GitRepository, OCIRepository, HelmRepository or Bucket. */
export function summarizeFluxSource({ spec, status }: KubeObject): Summary {
  return {
    fields: toFields({
      URL: [scalarPart(at(spec, 'url') ?? at(spec, 'endpoint')), scalarPart(at(spec, 'bucketName'))],
      Reference: isSet(spec, 'ref') ? codePart(formatInline(at(spec, 'ref'))) : null,
      Revision: scalarPart(at(status, 'artifact', 'revision')),
      'Last update': time(at(status, 'artifact', 'lastUpdateTime')),
      Interval: scalarPart(at(spec, 'interval')),
    }),
    tables: [],
  }
}

/** Adds a link to the Helm release if the object stores one of its revisions. */
export function summarizeSecretOrConfigMap(object: KubeObject): Summary {
  const generic = summarizeGeneric(object)
  const { namespace = '', labels } = object.metadata
  const name = textAt(labels, 'name')
  if (textAt(labels, 'owner') !== 'helm' || name === '') return generic
  const release = viewLink(`Helm release ${name}`, context => urlFor.helm(context, namespace, name))
  return {
    ...generic,
    fields: [
      ...toField('Stores', release, textPart(`revision ${textAt(labels, 'version')}`)),
      ...generic.fields,
    ],
  }
}
