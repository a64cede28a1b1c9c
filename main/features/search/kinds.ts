/** Which kinds are searched, and how their objects rank. */

import { longRunningWorkloads } from '#shared/kinds/index.ts'
import {
  formatGroupResource,
  guessResourceName,
  kindNames,
  type Resource,
  type ResourceInfo,
} from '#shared/kube/index.ts'
import type { ObjectEntry } from './protobuf.ts'

/** Objects of one kind and rank. */
export interface EntryGroup {
  /** Null for Helm releases. */
  readonly resource: Resource | null
  readonly kind: string
  /** Lowercase words that narrow a query to this kind. */
  readonly names: readonly string[]
  /** Lower ranks come first. */
  readonly kindRank: number
  readonly entries: readonly ObjectEntry[]
}

const rank = { workload: 0, application: 1, common: 2, other: 3, pod: 4, generated: 5 } as const

const ranksByResource: ReadonlyMap<string, number> = new Map(
  Object.entries({
    workload: [
      ...longRunningWorkloads.map(({ group, kind }) => `${guessResourceName(kind)}.${group}`),
      'cronjobs.batch',
      'rollouts.argoproj.io',
    ],
    application: [
      'applications.argoproj.io',
      'helmreleases.helm.toolkit.fluxcd.io',
      'kustomizations.kustomize.toolkit.fluxcd.io',
    ],
    common: ['namespaces', 'nodes', 'services'],
    pod: ['pods'],
    generated: [
      'replicasets.apps',
      'controllerrevisions.apps',
      'endpoints',
      'endpointslices.discovery.k8s.io',
      'leases.coordination.k8s.io',
    ],
  }).flatMap(([category, names]) => names.map(name => [name, rank[category as keyof typeof rank]] as const)),
)

/** Excluded from search, because their names duplicate those of other objects. */
const excludedPattern = /^(events|events\.events\.k8s\.io|componentstatuses|.*\.metrics\.k8s\.io)$/

function rankOf(info: Resource): number {
  return ranksByResource.get(formatGroupResource(info)) ?? rank.other
}

/**
 * Returns the best rank that a search result from this resource can have. Secrets and ConfigMaps can store
 * Helm releases, which rank as applications.
 */
export function bestPossibleRank(info: Resource): number {
  return storesHelmReleases(info) ? rank.application : rankOf(info)
}

/**
 * Returns the preferred version of each listable kind, in loading order. Pods are loaded early because they
 * take the longest.
 */
export function getSearchableKinds(resources: readonly ResourceInfo[]): readonly ResourceInfo[] {
  const loadOrder = (info: Resource): number =>
    rankOf(info) === rank.pod ? rank.common : bestPossibleRank(info)
  return resources
    .filter(
      info =>
        info.preferred && info.verbs.includes('list') && !excludedPattern.test(formatGroupResource(info)),
    )
    .sort((a, b) => loadOrder(a) - loadOrder(b))
}

/**
 * Groups one page of a list, and adds the Helm releases that are stored in it.
 * @param seenReleases releases from earlier pages; updated in place
 */
export function groupEntries(
  info: ResourceInfo,
  entries: readonly ObjectEntry[],
  seenReleases: Set<string>,
): readonly EntryGroup[] {
  const resource = { group: info.group, version: info.version, resource: info.resource }
  const names = [...kindNames(info), formatGroupResource(info)]
  const group = { resource, kind: info.kind, names, kindRank: rankOf(info), entries }
  if (!storesHelmReleases(info)) return [group]
  const revisions = entries.filter(isHelmRevision)
  const releases = revisions.flatMap(({ namespace, labels: { name = '' } }) => {
    if (seenReleases.has(`${namespace}/${name}`)) return []
    seenReleases.add(`${namespace}/${name}`)
    return [{ name, namespace, labels: {} }]
  })
  const releaseGroup = { resource: null, kind: 'Helm release', names: ['helm', 'release', 'releases'] }
  return [
    { ...group, entries: entries.filter(entry => !isHelmRevision(entry)) },
    { ...group, kindRank: rank.generated, entries: revisions },
    { ...releaseGroup, kindRank: rank.application, entries: releases },
  ]
}

function isHelmRevision({ labels }: ObjectEntry): boolean {
  return labels.owner === 'helm' && Boolean(labels.name)
}

function storesHelmReleases(info: Resource): boolean {
  return ['secrets', 'configmaps'].includes(formatGroupResource(info))
}
