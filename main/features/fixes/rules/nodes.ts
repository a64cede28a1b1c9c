/** Lets a workload's Pods be scheduled again. */

import { withValue } from '#shared/diff/index.ts'
import { podSpecOf } from '#shared/kinds/index.ts'
import { at, itemsOf, type KubeObject, listAt, stringMapAt, textAt } from '#shared/kube/index.ts'
import { tolerates } from '#shared/scheduling/index.ts'
import { findIntendedName } from '#shared/text/index.ts'
import { type FixContext, labelOf, type Proposal, podSpecPath, toUpdate } from './proposal.ts'

/** Controllers and cloud providers set these taints. */
const managedTaintPattern = /\/|Autoscaler$|^CriticalAddonsOnly$/

export function proposeNodeFixes({ model, problem, objects, workloads }: FixContext): readonly Proposal[] {
  if (problem.code !== 'scheduling') return []
  const nodes = itemsOf(model.sources.readKind('', 'Node', { format: 'metadata' }))
  return [
    ...workloads.map(workload => proposeNodeSelector(workload, nodes)),
    ...objects.filter(({ kind }) => kind === 'Node').flatMap(node => proposeOpening(node, workloads)),
  ]
}

function proposeNodeSelector(workload: KubeObject, nodes: readonly KubeObject[]): Proposal {
  const correct = (text: string, known: readonly string[]): string =>
    known.includes(text) ? text : (findIntendedName(text, known) ?? text)
  const keys = nodes.flatMap(({ metadata }) => Object.keys(metadata.labels ?? {}))
  const pairs = Object.entries(stringMapAt(podSpecOf(workload), 'nodeSelector') ?? {}).map(
    ([typed, value]) => {
      const key = correct(typed, keys)
      return [
        key,
        correct(
          value,
          nodes.flatMap(node => textAt(node, 'metadata', 'labels', key) || []),
        ),
      ]
    },
  )
  const after =
    pairs.length === 0
      ? workload
      : withValue(workload, [...podSpecPath(workload), 'nodeSelector'], Object.fromEntries(pairs))
  return {
    label: 'Fix node selector',
    title: `Set the node selector of ${labelOf(workload)} to ${pairs.map(pair => pair.join('=')).join(',')}`,
    change: toUpdate(workload, after),
  }
}

function proposeOpening(node: KubeObject, workloads: readonly KubeObject[]): readonly Proposal[] {
  if (node.metadata.deletionTimestamp) return []
  if (at(node, 'spec', 'unschedulable') === true) {
    const change = toUpdate(node, withValue(node, ['spec', 'unschedulable'], false))
    return [
      {
        label: 'Uncordon',
        title: `Uncordon ${labelOf(node)}`,
        change,
        isGuess: true,
        caveat: 'Check that its maintenance is over.',
      },
    ]
  }
  return listAt(node, 'spec', 'taints').flatMap((taint, index): Proposal | [] => {
    const key = textAt(taint, 'key')
    if (managedTaintPattern.test(key) || workloads.every(item => tolerates({ spec: podSpecOf(item) }, taint)))
      return []
    const change = toUpdate(
      node,
      withValue(node, ['spec', 'taints'], listAt(node, 'spec', 'taints').toSpliced(index, 1)),
    )
    return {
      label: 'Remove taint',
      title: `Remove taint ${key} from ${labelOf(node)}`,
      change,
      isGuess: true,
      weakens: true,
    }
  })
}
