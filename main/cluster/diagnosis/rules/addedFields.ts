/** Names the mutations that can have added the part of a Pod that admission rejects. */

import { type GraphResource, refOf, type Symptom } from '#main/cluster/model/index.ts'
import { formatNameList } from '#shared/admission/model/format.ts'
import type { StalledTrace } from '#shared/ipc/index.ts'
import { podSpecOf } from '#shared/kinds/index.ts'
import { type KubeObject, listAt, textAt } from '#shared/kube/index.ts'
import type { Explanation, RuleContext } from './causes.ts'
import { formatMutations, type Mutation, toAdmissionObjects } from './mutations.ts'

/** How quotas, Pod Security, Gatekeeper and most policies name containers, volumes and images. */
const partPatterns = [
  /\b(container|volume|image)s? ((?:["'<][\w.:@/-]+["'>](?:, )?)+)/gi,
  /(?:cpu|memory) for: ()([a-z\d,-]+)/g,
]
/** These denials are not predicted, or depend on usage that changes. */
const unpredictablePattern = /admission webhook|exceeded quota|status unknown for quota/

export function withAddedFields(
  explanation: Explanation,
  owner: GraphResource,
  { message, since }: Pick<Symptom, 'message' | 'since'>,
  context: RuleContext,
): Explanation {
  const { cause, errorKeys = [] } = explanation
  if (errorKeys.length > 0 || cause.code === 'retry') return explanation
  const trace = context.evidence.trace(`${owner.id}|${owner.uid}|${since}`, {
    type: 'pod',
    ref: refOf(owner),
    isOptional: true,
  })
  const mutations = trace?.matches.filter(({ kind }) => kind.startsWith('Mutating')) ?? []
  const workload = mutations.length > 0 ? context.model.readObject(owner) : undefined
  const addition = trace && workload && findAddition(message, workload, { ...trace, matches: mutations })
  if (!addition) return explanation
  return {
    ...explanation,
    cause: { ...cause, detail: addition.detail(cause.detail) },
    chain: [...toAdmissionObjects(addition.mutations, context), cause.responsibleObject],
  }
}

interface Addition {
  readonly mutations: readonly Mutation[]
  detail(error: string): string
}

function findAddition(
  message: string,
  workload: KubeObject,
  { matches, isAllowed }: StalledTrace,
): Addition | null {
  const words = new Set([...message.split(/[^\w-]+/), ...message.split(/[^\w.:@/-]+/)])
  const policies = matches.filter(({ addedTerms }) => addedTerms?.some(term => words.has(term)))
  const webhooks = matches.filter(({ webhook }) => webhook !== '')
  const parts = listAbsentParts(message, workload)
  const mutations = policies.length > 0 && !isAllowed ? policies : webhooks
  const names = formatMutations(mutations)
  if (mutations.length === 0) return null
  if (parts.length > 0)
    return {
      mutations,
      detail: error =>
        `The Pod template has no ${formatNameList(parts)}, which ${names} may have added.\n${error}\nChange what the mutation adds, or exclude these Pods from it.`,
    }
  if (mutations === policies)
    return {
      mutations,
      detail: error => `${error}\nThe error names a field or value that is set by ${names}.`,
    }
  if (!isAllowed || unpredictablePattern.test(message)) return null
  return {
    mutations,
    detail: error =>
      `${error}\nThe Pod template passes this check now. Unless the check has changed, the rejected value may come from ${names}.`,
  }
}

function listAbsentParts(message: string, workload: KubeObject): readonly string[] {
  const items = ['containers', 'initContainers', 'volumes'].flatMap(key => listAt(podSpecOf(workload), key))
  const claims = listAt(workload, 'spec', 'volumeClaimTemplates').map(item =>
    textAt(item, 'metadata', 'name'),
  )
  const names = [...items.map(item => textAt(item, 'name')), ...claims]
  const images = items.flatMap(item => textAt(item, 'image') || [])
  // A policy can print an image with its default registry, or without its tag.
  const isPresent = (type: string, name: string): boolean =>
    type === 'image'
      ? images.some(image => image.includes(name) || name.includes(image))
      : names.includes(name)
  const parts = partPatterns
    .flatMap(pattern => [...message.matchAll(pattern)])
    .flatMap(([, word, list = '']) => {
      const type = word?.toLowerCase() || 'container'
      return (list.match(/[\w.:@/-]+/g) ?? [])
        .filter(name => !isPresent(type, name))
        .map(name => `${type} ${name}`)
    })
  return [...new Set(parts)]
}
