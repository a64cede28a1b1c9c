/** Names the fields of the Pod template that a rollout changed. */
import { formatNameList } from '#shared/admission/model/format.ts'
import type { TimelineChange } from '#shared/ipc/index.ts'
import { at, fieldsOf, type KubeObject, listOf, numberAt, textAt } from '#shared/kube/index.ts'
import { hashText } from '#shared/text/index.ts'
import { keyOf } from './objects.ts'

export interface RevisionDigest {
  /** Oldest first. A rollback gives a ReplicaSet another number. */
  readonly numbers: readonly number[]
  /** A hash for each field of the Pod and its containers, because whole templates are too large to keep. */
  readonly hashes: Readonly<Record<string, string>>
}

interface Rollout extends TimelineChange {
  readonly digest?: RevisionDigest | undefined
}

export function digestRevision(item: KubeObject): RevisionDigest {
  const template = at(at(item, 'data') ?? item, 'spec', 'template')
  const { containers, ...spec } = fieldsOf(at(template, 'spec'))
  const { 'pod-template-hash': _hash, ...labels } = fieldsOf(at(template, 'metadata', 'labels'))
  const { 'kubectl.kubernetes.io/restartedAt': _time, ...annotations } = fieldsOf(
    at(template, 'metadata', 'annotations'),
  )
  const hashes = new Map<string, string>()
  for (const part of [{ labels, annotations, ...spec }, ...listOf(containers)])
    for (const [field, value] of Object.entries(fieldsOf(part)))
      hashes.set(
        field,
        `${hashes.get(field) ?? ''}${hashText(JSON.stringify(value, (_key, item) => (typeof item === 'bigint' ? String(item) : item)))}`,
      )
  const numbers = ['revision-history', 'revision']
    .flatMap(key => textAt(item, 'metadata', 'annotations', `deployment.kubernetes.io/${key}`).split(','))
    .filter(Boolean)
    .map(Number)
  return {
    numbers: numbers.length > 0 ? numbers : [numberAt(item, 'revision') ?? 0],
    hashes: Object.fromEntries(hashes),
  }
}

/** @param rollouts all rollouts that the cluster still has, including those before the time span */
export function describeRollouts<Item extends Rollout>(
  facts: readonly Item[],
  rollouts: readonly Rollout[],
): readonly Item[] {
  const byWorkload = Map.groupBy(rollouts, ({ object }) => keyOf(object))
  return facts.map(fact => {
    if (fact.digest === undefined) return fact
    const {
      numbers: [first = 0],
      hashes,
    } = fact.digest
    const previous = byWorkload
      .get(keyOf(fact.object))
      ?.find(({ digest, time }) => time <= fact.time && digest?.numbers.includes(first - 1))
    const before = previous?.digest?.hashes ?? hashes
    const fields = Object.keys({ ...before, ...hashes }).filter(field => before[field] !== hashes[field])
    return { ...fact, summary: summarize(fact.summary, fields), digest: undefined }
  })
}

function summarize(withImages: string, fields: readonly string[]): string {
  const others = fields.filter(field => field !== 'image')
  if (others.length === 0) return withImages
  return others.length === fields.length
    ? `Started a rollout that changes ${formatNameList(others)}`
    : `${withImages}. Also changed ${formatNameList(others)}`
}
