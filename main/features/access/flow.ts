import type { Sources } from '#main/cluster/live/index.ts'
import type { FlowAnswer } from '#shared/ipc/index.ts'
import {
  itemsOf,
  type KubeObject,
  numberAt,
  type SourceNote,
  strictNote,
  textAt,
} from '#shared/kube/index.ts'
import { classifyRequest, orderFlowSchemas } from '#shared/rbac/flowControl.ts'
import { isLoading } from './inputs.ts'
import { identityOf, noSubject, type Question } from './question.ts'

export const flowGroup = 'flowcontrol.apiserver.k8s.io'

export function flowControl(
  sources: Sources,
  question: Question,
): { readonly notes: readonly SourceNote[]; readonly answer: FlowAnswer | null } {
  const schemas = sources.readKind(flowGroup, 'FlowSchema')
  const levels = sources.readKind(flowGroup, 'PriorityLevelConfiguration')
  const notes = [strictNote('FlowSchema', schemas), strictNote('PriorityLevelConfiguration', levels)]
  if (isLoading(notes)) return { notes, answer: null }
  const ordered = orderFlowSchemas(itemsOf(schemas), itemsOf(levels))
  const isRead = notes.every(({ state }) => state === 'live' || state === 'stale')
  const identity = identityOf(question)
  const found = identity && classifyRequest(ordered, identity, question.request)
  const match = identity === null ? noSubject : found && { name: found.schema.name, rule: found.rule }
  return {
    notes,
    answer: {
      type: 'flow',
      schemas: ordered.map(({ rules: _rules, ...schema }) => {
        const level = itemsOf(levels).find(({ metadata }) => metadata.name === schema.priorityLevel)
        return {
          ...schema,
          limit: level ? limitOf(level) : isRead ? 'Ignored: no such priority level' : 'Unknown',
        }
      }),
      match: isRead ? match : 'Unknown: could not read all FlowSchemas and priority levels.',
    },
  }
}

function limitOf({ spec }: KubeObject): string {
  if (textAt(spec, 'type') === 'Exempt') return 'Exempt'
  const shares = numberAt(spec, 'limited', 'nominalConcurrencyShares') ?? 30
  const isQueued = textAt(spec, 'limited', 'limitResponse', 'type') === 'Queue'
  return `${shares} shares, ${isQueued ? 'queues' : 'rejects'} excess requests`
}
