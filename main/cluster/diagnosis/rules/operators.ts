/** Kubernetes does not record which workload removes a finalizer, so operators are recognized by name. */

import { byId, type GraphResource, internKind, toLinkedObject } from '#main/cluster/model/index.ts'
import { getOrCreate } from '#shared/async/index.ts'
import {
  extractKeywords,
  type GroupKind,
  isBuiltInGroup,
  type LinkedObject,
  longRunningWorkloads,
} from '#shared/kinds/index.ts'
import type { RuleContext } from './causes.ts'

export const operatorPattern = /operator|controller|manager|karpenter/
const helperPattern = /webhook|injector|dashboard|exporter/
export const builtInFinalizers: readonly string[] = ['foregroundDeletion', 'orphan']

export function isOperatorOf({ name }: GraphResource, { group, kind }: GroupKind): boolean {
  return (
    operatorPattern.test(name) &&
    !helperPattern.test(name) &&
    [kind.toLowerCase(), ...extractKeywords(group)].some(word => `-${name}-`.includes(`-${word}-`))
  )
}

interface StoppedOperator {
  readonly detail: string
  /** Empty if the operator was not found. */
  readonly workloads: readonly LinkedObject[]
}

/** Thousands of objects of one kind can wait for the same operator. */
const results = new WeakMap<RuleContext, Map<GroupKind, StoppedOperator | null>>()

/** Null if the operator of the kind may be running. */
export function findStoppedOperator(kind: GroupKind, context: RuleContext): StoppedOperator | null {
  if (isBuiltInGroup(kind.group)) return null
  const byKind = getOrCreate(results, context, () => new Map<GroupKind, StoppedOperator | null>())
  if (!byKind.has(kind)) byKind.set(kind, searchWorkloads(kind, context))
  return byKind.get(kind) ?? null
}

function searchWorkloads(kind: GroupKind, { model }: RuleContext): StoppedOperator | null {
  const lists = longRunningWorkloads.map(item => model.list(internKind(item), ''))
  if (lists.some(({ availability }) => availability === 'loading' || availability === 'unreadable'))
    return null
  const workloads = lists.flatMap(({ resources }) => resources)
  const operators = workloads.filter(item => isOperatorOf(item, kind)).sort(byId)
  const [first] = operators
  if (first !== undefined) {
    const detail = `${first.kind.kind} ${first.namespace}/${first.name} appears to be the operator, and has no ready Pod. Start it so that it can remove the finalizer.`
    return operators.every(({ health }) => health.ready.startsWith('0/'))
      ? { detail, workloads: [toLinkedObject(first)] }
      : null
  }
  // Projects shorten their names, as in argoproj.io and argocd.
  const prefixes = [kind.kind.toLowerCase(), ...extractKeywords(kind.group.replace(/\.\w+$/, ''))].map(word =>
    word.slice(0, 4),
  )
  const isSimilar = ({ namespace, name }: GraphResource): boolean =>
    prefixes.some(prefix => `-${namespace}-${name}`.includes(`-${prefix}`))
  const detail = `The operator of ${kind.kind} may be gone: no workload has a similar name. Reinstall it so that it can remove the finalizer.`
  return workloads.some(isSimilar) ? null : { detail, workloads: [] }
}
