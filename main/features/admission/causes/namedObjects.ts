/** Finds the objects that an error names. They are listed by kind, so that no name is sent to the cluster. */

import type { Sources } from '#main/cluster/live/index.ts'
import type { CauseTarget } from '#shared/ipc/index.ts'
import { isBuiltInGroup } from '#shared/kinds/index.ts'
import {
  itemsOf,
  type KubeObject,
  type ObjectListState,
  type ResourceInfo,
  toRef,
} from '#shared/kube/index.ts'
import { toObjectTarget } from './lookup.ts'

export interface ErrorInput {
  /** On one line, without escapes. */
  readonly text: string
  /** Empty if unknown. */
  readonly namespace: string
  readonly sources: Sources
}

export interface Mention {
  readonly info: ResourceInfo
  readonly namespace: string
  readonly name: string
}

export interface NamedObject {
  readonly info: ResourceInfo
  readonly object: KubeObject
}

export interface NamedObjects {
  readonly lists: readonly ObjectListState[]
  readonly items: readonly NamedObject[]
}

const maxMentions = 20
const kindPart = String.raw`(?<![\w./-])(?<kind>[A-Za-z][\w.-]{1,316})`
const namespacePart = String.raw`(?<namespace>[a-z\d-]{1,63})`
const namePart = String.raw`(?<name>[a-z\d](?:[\w.-]{0,251}\w)?)`
const mentionPatterns = [
  // Deployment/shop/web, deployment.apps/web, Deployment "web", pods/"web", Deployment shop/web
  `${kindPart}(?=(?:/| | is not ready: )["']?(?:${namespacePart}/)?${namePart}["']?(?: (?:in namespace|-n) "?(?<scope>[a-z\\d-]{1,63}))?)`,
  // Helm
  `"${namePart}" with kind ${kindPart}`,
  `name: ${namePart}, kind: ${kindPart}`,
  `object ${namespacePart}/${namePart} \\S{1,317}, Kind=${kindPart}`,
].map(source => new RegExp(source, 'g'))

/** Resolves a kind or resource name, with or without its group. Built-in kinds win. */
export function createKindResolver({ servedApis }: Sources): (word: string) => ResourceInfo | undefined {
  const entries = servedApis.resources
    .filter(({ preferred, verbs }) => preferred && verbs.includes('watch'))
    .sort((a, b) => Number(isBuiltInGroup(a.group)) - Number(isBuiltInGroup(b.group)))
    .flatMap(info =>
      [info.kind.toLowerCase(), info.resource].flatMap(name => [
        [name, info] as const,
        [`${name}.${info.group}`, info] as const,
      ]),
    )
  const byName = new Map(entries)
  return word => byName.get(word.toLowerCase())
}

export function findMentions({ text, namespace, sources }: ErrorInput): readonly Mention[] {
  const resolve = createKindResolver(sources)
  const mentions = new Map<string, Mention>()
  for (const { groups = {}, index } of mentionPatterns.flatMap(pattern => [...text.matchAll(pattern)])) {
    const { kind = '', name = '' } = groups
    const info = resolve(kind)
    // "in namespace shop" only locates another object.
    if (
      info === undefined ||
      (info.kind === 'Namespace' && /in (the )?$/.test(text.slice(Math.max(0, index - 7), index)))
    )
      continue
    const scope = info.namespaced ? (groups.namespace ?? groups.scope ?? namespace) : ''
    mentions.set(`${info.group}/${info.kind}|${scope}/${name}`, { info, namespace: scope, name })
  }
  return [...mentions.values()].slice(0, maxMentions)
}

export function readMentions(mentions: readonly Mention[], sources: Sources): NamedObjects {
  const results = mentions.map(({ info, namespace, name }) => {
    const list = sources.read({ info, namespace, format: 'metadata', allowPartial: true })
    const objects = itemsOf(list).filter(({ metadata }) => metadata.name === name)
    return { list, items: objects.map(object => ({ info, object })) }
  })
  return { lists: results.map(({ list }) => list), items: results.flatMap(({ items }) => items) }
}

export function toNamedTarget(
  { info: { group, version, resource, kind }, object: { metadata } }: NamedObject,
  detail: string,
): CauseTarget {
  return toObjectTarget(
    kind,
    toRef({ group, version, resource }, metadata.namespace ?? '', metadata.name),
    detail,
  )
}
