import { summarizePod } from '#shared/kinds/index.ts'
import { at, type KubeObject, listAt } from '#shared/kube/index.ts'
import { toText } from './cells.ts'
import { ageCell } from './duration.ts'
import type { Cell } from './print.ts'

export function printPod(pod: KubeObject, now: number): readonly Cell[] {
  const summary = summarizePod(pod)
  const lastRestartAge = ageCell(summary.lastRestart, now)
  const restarts =
    summary.restarts !== 0 && summary.lastRestart !== ''
      ? `${summary.restarts} (${lastRestartAge} ago)`
      : String(summary.restarts)
  return [
    summary.ready,
    summary.status,
    restarts,
    ageCell(pod.metadata.creationTimestamp, now),
    toText(at(listAt(pod, 'status', 'podIPs')[0], 'ip'), '<none>'),
    toText(at(pod, 'spec', 'nodeName'), '<none>'),
    toText(at(pod, 'status', 'nominatedNodeName'), '<none>'),
    summary.readinessGates,
  ]
}
