/** Separates builds that cannot be meant for the same cluster. */

import { getOrCreate } from '#shared/async/index.ts'
import { isEqual, type KubeObject } from '#shared/kube/index.ts'
import { keyOf } from './objects.ts'
import type { BuildResult } from './renderer.ts'

export interface ClusterBuilds {
  readonly name: string
  readonly results: readonly BuildResult[]
}

const joinNames = (parent: string, name: string): string => (parent === '' ? name : `${parent}:${name}`)

export function splitClusters(cluster: ClusterBuilds): readonly ClusterBuilds[] {
  return splitByDestination(cluster).flatMap(splitAlternatives)
}

function splitByDestination({ name, results }: ClusterBuilds): readonly ClusterBuilds[] {
  const groups = Map.groupBy(results, ({ deployer }) => deployer.destination)
  if (groups.size <= 1) return [{ name, results }]
  return [...groups].map(([destination, group]) => ({
    name: joinNames(name, destination || 'in-cluster'),
    results: group,
  }))
}

/** Entries that define one object differently are alternatives. Each is combined with the entries that are not. */
function splitAlternatives({ name, results }: ClusterBuilds): readonly ClusterBuilds[] {
  const definitions = new Map<string, { readonly entry: string; readonly object: KubeObject }[]>()
  // Applications often declare the Namespace that they share.
  for (const { deployer, objects } of results)
    for (const { object } of objects)
      if (object.kind !== 'Namespace')
        getOrCreate(definitions, keyOf(object), () => []).push({ entry: deployer.entry, object })
  const alternatives = new Set(
    definitions.values().flatMap(items => {
      const [first] = items
      const isConflict = items.some(
        ({ entry, object }) => entry !== first?.entry && !isEqual(object, first?.object),
      )
      return isConflict ? items.map(({ entry }) => entry) : []
    }),
  )
  if (alternatives.size === 0) return [{ name, results }]
  return [...alternatives].sort().map(entry => ({
    name: joinNames(name, entry),
    results: results.filter(({ deployer }) => deployer.entry === entry || !alternatives.has(deployer.entry)),
  }))
}
