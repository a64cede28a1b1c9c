import type { Sources } from '#main/cluster/live/index.ts'
import type { FlowResult } from '#shared/ipc/index.ts'
import {
  isLoading,
  itemsOf,
  type KubeObject,
  numberAt,
  type SourceLoadState,
  textAt,
  toStrictLoadState,
} from '#shared/kube/index.ts'
import { classifyRequest, orderFlowSchemas } from '#shared/rbac/flowControl.ts'
import { type AccessQueryInput, noSubjectMessage, resolveIdentity } from './queryInput.ts'

export const flowControlGroup = 'flowcontrol.apiserver.k8s.io'

export function evaluateFlowControl(
  sources: Sources,
  input: AccessQueryInput,
): { readonly loadStates: readonly SourceLoadState[]; readonly result: FlowResult | null } {
  const flowSchemas = sources.readKind(flowControlGroup, 'FlowSchema')
  const priorityLevels = sources.readKind(flowControlGroup, 'PriorityLevelConfiguration')
  const loadStates = [
    toStrictLoadState('FlowSchema', flowSchemas),
    toStrictLoadState('PriorityLevelConfiguration', priorityLevels),
  ]
  if (isLoading(loadStates)) return { loadStates, result: null }
  const orderedSchemas = orderFlowSchemas(itemsOf(flowSchemas), itemsOf(priorityLevels))
  const isReadable = loadStates.every(({ state }) => state === 'live' || state === 'stale')
  const identity = resolveIdentity(input)
  const classification = identity && classifyRequest(orderedSchemas, identity, input.request)
  const match =
    identity === null
      ? noSubjectMessage
      : classification && { name: classification.schema.name, rule: classification.rule }
  return {
    loadStates,
    result: {
      type: 'flow',
      schemas: orderedSchemas.map(({ rules: _rules, ...schema }) => {
        const level = itemsOf(priorityLevels).find(({ metadata }) => metadata.name === schema.priorityLevel)
        const limit = level ? formatLimit(level) : isReadable ? 'Ignored: no such priority level' : 'Unknown'
        return { ...schema, limit }
      }),
      match: isReadable ? match : 'Unknown: could not read all FlowSchemas and priority levels.',
    },
  }
}

function formatLimit({ spec }: KubeObject): string {
  if (textAt(spec, 'type') === 'Exempt') return 'Exempt'
  const shares = numberAt(spec, 'limited', 'nominalConcurrencyShares') ?? 30
  const isQueued = textAt(spec, 'limited', 'limitResponse', 'type') === 'Queue'
  return `${shares} shares, ${isQueued ? 'queues' : 'rejects'} excess requests`
}
