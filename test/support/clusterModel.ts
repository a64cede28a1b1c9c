/** Builds a cluster model from plain objects, without a server. */
import { Diagnosis } from '#main/cluster/diagnosis/index.ts'
import { listProblems } from '#main/cluster/diagnosis/rules/problems.ts'
import type { Sources } from '#main/cluster/live/index.ts'
import { toGraphResource } from '#main/cluster/model/graphResource.ts'
import { ClusterModel, IndexedGraph } from '#main/cluster/model/index.ts'
import { getBuiltInResources } from '#main/offline/simulator/catalog/builtIn.ts'
import { runSteps } from '#shared/async/index.ts'
import { type KubeObject, parseApiVersion } from '#shared/kube/index.ts'

const resources = getBuiltInResources()
/** Lets tests summarize a custom resource. Discovery does not list it. */
const ledgers = resources
  .filter(({ kind }) => kind === 'ConfigMap')
  .map(info => ({ ...info, group: 'books.example.com', kind: 'Ledger', resource: 'ledgers' }))
const knownResources = [...resources, ...ledgers]
const apis = {
  findKind: (group: string, kind: string) =>
    knownResources.find(info => info.preferred && info.group === group && info.kind === kind) ?? null,
}
const now = Date.parse('2026-01-02T00:00:00Z')

export function summarize(object: KubeObject) {
  const info = apis.findKind(parseApiVersion(object.apiVersion).group, object.kind)
  const resource = info && toGraphResource(apis, info, object)
  if (resource === null) throw new Error(`Cannot summarize ${object.kind} ${object.metadata.name}`)
  return resource
}

interface ModelOptions {
  /** Kinds that are not loaded. */
  readonly hidden?: Readonly<Record<string, 'loading' | 'unreadable'>>
  /** Collects the kinds that were asked for. */
  readonly required?: Set<string>
  readonly graph?: IndexedGraph
  readonly scope?: ClusterModel['scope']
}

export function createModel(
  objects: readonly KubeObject[],
  { hidden = {}, required, graph = new IndexedGraph(), scope = null }: ModelOptions = {},
) {
  for (const resource of objects.filter(({ kind }) => !hidden[kind]).map(summarize))
    graph.set(resource.id, resource)
  const require = ({ group, kind }: { group: string; kind: string }) => {
    required?.add(kind)
    return hidden[kind] ?? (apis.findKind(group, kind) ? 'known' : 'notServed')
  }
  const readKind: Sources['readKind'] = (group, kind, { namespace, labelSelector, fieldSelector } = {}) => {
    if (labelSelector) throw new Error('This model does not evaluate label selectors')
    const state = require({ group, kind })
    if (state === 'unreadable') return { state, error: { kind: 'denied', message: `${kind} is forbidden.` } }
    const items = objects.filter(
      item =>
        item.kind === kind &&
        (!fieldSelector || fieldSelector === `metadata.name=${item.metadata.name}`) &&
        (!namespace || item.metadata.namespace === namespace),
    )
    return state === 'known' ? { state, items, staleSince: null } : { state }
  }
  return new ClusterModel({
    apis,
    graph,
    scope,
    sources: {
      servedApis: { resources, failedGroups: new Set() },
      // Certificates are generated when the test runs.
      now: Date.now(),
      readKind,
      read: query => readKind(query.info.group, query.info.kind, query),
    },
    requirements: { require, isLoaded: ({ kind }) => !hidden[kind], findOwnedKinds: () => [] },
  })
}

export function diagnose(model: ClusterModel, candidates?: Diagnosis['candidates']) {
  const evidence = { reports: [], trace: () => undefined }
  const diagnosis = new Diagnosis({ model, evidence, now, ...(candidates && { candidates }) })
  return { diagnosis, ...runSteps(listProblems(diagnosis, diagnosis.candidates, true)) }
}

/** The problems of exported lists at their newest timestamp. A kind without a list is unreadable. */
export function diagnoseLists(lists: readonly { kind: string; items: readonly KubeObject[] }[]) {
  const absent = resources.filter(info => !lists.some(({ kind }) => kind === `${info.kind}List`))
  const hidden = Object.fromEntries(absent.map(({ kind }) => [kind, 'unreadable' as const]))
  const objects = lists
    .flatMap(({ items }) => items)
    .filter(item => {
      const info = apis.findKind(parseApiVersion(item.apiVersion).group, item.kind)
      return info && (item.kind !== 'Event' || (item.type === 'Warning' && toGraphResource(apis, info, item)))
    })
  const times = JSON.stringify(lists).match(/(?<=(?:Time|[^n]Timestamp|creationTimestamp)":")[^"]+/g) ?? []
  const diagnosis = new Diagnosis({
    model: createModel(objects, { hidden }),
    evidence: { reports: [], trace: () => undefined },
    now: Math.max(...times.map(Date.parse)),
  })
  return runSteps(listProblems(diagnosis, diagnosis.candidates, true)).problems
}
