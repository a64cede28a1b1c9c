import { runSteps } from '#shared/async/index.ts'
import { buildMatrix, type Column } from '#shared/drift/matrix.ts'
import { buildProfile, reduceCrd } from '#shared/drift/profile.ts'
import type { DriftQuery } from '#shared/drift/reader.ts'
import { type DriftMatrix, driftInclusions } from '#shared/drift/types.ts'
import { reduceWorkload } from '#shared/drift/workloads.ts'
import {
  guessResourceName,
  type KubeObject,
  type ObjectListState,
  parseApiVersion,
  type ResourceInfo,
} from '#shared/kube/index.ts'
import { create, type Edits } from './driftFamilies.ts'

export interface Options {
  readonly lists?: Readonly<Record<string, ObjectListState>>
  readonly serverVersion?: string
  readonly failedGroups?: readonly string[]
  readonly expected?: readonly string[]
}

export function toColumn(name: string, objectsByRole: Edits, options: Options = {}): Column {
  const { lists = {}, serverVersion = 'v1.36.3', failedGroups, expected = [] } = options
  const objects = Object.values(objectsByRole) as KubeObject[]
  const resources = [...objects, create('v1', 'ConfigMap', '', {}, { namespace: 'a' }) as KubeObject].map(
    ({ apiVersion, kind, metadata }) =>
      ({
        ...parseApiVersion(apiVersion),
        kind,
        resource: guessResourceName(kind),
        namespaced: 'namespace' in metadata,
        preferred: true,
      }) as ResourceInfo,
  )
  const read = ({ kind, name, isReduced }: DriftQuery): ObjectListState => {
    const items = objects.filter(object => object.kind === kind && (!name || object.metadata.name === name))
    return (
      lists[kind] ?? {
        state: 'known',
        items:
          kind === 'CustomResourceDefinition'
            ? items.map(reduceCrd)
            : isReduced
              ? items.map(reduceWorkload)
              : items,
        staleSince: null,
      }
    )
  }
  const servedApis = { resources, failedGroups: new Set(failedGroups) }
  return {
    context: name,
    name,
    expected,
    profile: runSteps(buildProfile({ servedApis, serverVersion, now: 1000, read }, driftInclusions)),
  }
}

export const toMatrix = (...columns: readonly Column[]): DriftMatrix =>
  runSteps(buildMatrix(columns, { includeSame: false }))
