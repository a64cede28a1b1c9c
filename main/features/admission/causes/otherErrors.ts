/** Explains errors that do not come from an admission rule, by the objects that they name. */

import { formatNameList } from '#shared/admission/model/format.ts'
import { describeKnownError } from '#shared/admission/trace/knownErrors.ts'
import type { DenialCause } from '#shared/ipc/index.ts'
import { selectorAt } from '#shared/kinds/index.ts'
import {
  apiVersionOf,
  itemsOf,
  matchesLabels,
  numberAt,
  parseApiVersion,
  textAt,
} from '#shared/kube/index.ts'
import { explainInvalid } from './invalidObjects.ts'
import { toLookupResult } from './lookup.ts'
import {
  createKindResolver,
  type ErrorInput,
  findMentions,
  type NamedObjects,
  readMentions,
  toNamedTarget,
} from './namedObjects.ts'

type Explainer = (input: ErrorInput, match: readonly string[]) => DenialCause

const explainers: readonly (readonly [RegExp, Explainer])[] = [
  [/violate the pod's disruption budget|more than one PodDisruptionBudget/, explainEviction],
  [/Apply failed with \d+ conflict/, explainConflict],
  [/exists and cannot be imported into the current release/, explainOwnership],
  [/no matches for kind "(\w{1,63})" in version "([\w./-]{1,317})"/, explainUnservedKind],
  [
    /is invalid: .{0,8192}?(?:is immutable|may not change|updates to \w+ spec for fields other than|cannot change roleRef)/,
    explainImmutable,
  ],
  [
    /(?<![\w.-])([\w.-]{1,317}) "([\w.:-]{0,253})" is invalid: [[* ]{0,3}([\w.[\]/-]{1,317}): ([A-Z][a-z ]{1,30})/,
    explainInvalid,
  ],
]

export function findOtherCause(input: ErrorInput): DenialCause {
  const known = describeKnownError(input.text)
  if (known !== '') return withExplanation(readNamed(input), known)
  for (const [pattern, explain] of explainers) {
    const match = pattern.exec(input.text)
    if (match !== null) return explain(input, match.slice(1))
  }
  const { lists, items } = readNamed(input)
  const cause = toLookupResult(
    'the objects that the error names',
    lists,
    items.map(item => toNamedTarget(item, 'Named in the error')),
  )
  if (cause.state === 'missing')
    return { ...cause, note: 'Error not recognized, and it names no object in this context.' }
  return { ...cause, note: cause.state === 'found' ? '' : cause.note, isUnrecognized: true }
}

const readNamed = (input: ErrorInput): NamedObjects => readMentions(findMentions(input), input.sources)

/** The explanation comes from the text, so it holds even if the object is not found. */
function withExplanation({ lists, items }: NamedObjects, explanation: string): DenialCause {
  const cause = toLookupResult(
    'named in the error',
    lists,
    items.map(item => toNamedTarget(item, explanation)),
  )
  return cause.state === 'loading' || cause.state === 'found'
    ? cause
    : { state: 'found', targets: [], note: explanation }
}

function explainEviction(input: ErrorInput): DenialCause {
  const { sources } = input
  const mentions = findMentions(input).filter(({ info }) => info.kind === 'Pod')
  const { lists, items: pods } = readMentions(mentions, sources)
  const info = createKindResolver(sources)('poddisruptionbudgets.policy')
  const budgets = sources.readKind('policy', 'PodDisruptionBudget', {
    namespace: input.namespace,
    allowPartial: true,
  })
  const targets = itemsOf(budgets).flatMap(object => {
    const count = (field: string): number => numberAt(object, 'status', field) ?? 0
    const selector = selectorAt(object, 'spec', 'selector')
    const isMatch =
      pods.length === 0
        ? count('disruptionsAllowed') === 0 && count('expectedPods') > 0
        : pods.some(
            ({ object: { metadata } }) =>
              selector &&
              metadata.namespace === object.metadata.namespace &&
              matchesLabels(selector, metadata.labels ?? {}),
          )
    const detail = `Allowed disruptions: ${count('disruptionsAllowed')}. Healthy Pods: ${count('currentHealthy')}, required: ${count('desiredHealthy')}. Repair or add replicas, or relax the PodDisruptionBudget.`
    return info && isMatch ? toNamedTarget({ info, object }, detail) : []
  })
  const cause = toLookupResult('PodDisruptionBudget of the Pod', [...lists, budgets], targets)
  const note = 'The Pod was not found, so every PodDisruptionBudget that allows no disruption is listed.'
  return cause.state === 'found' && pods.length === 0 ? { ...cause, note } : cause
}

function formatCaptures(text: string, pattern: RegExp): string {
  return formatNameList([...new Set([...text.matchAll(pattern)].map(([, capture = '']) => capture))])
}

function explainConflict(input: ErrorInput): DenialCause {
  const managers = formatCaptures(input.text, /conflicts? with ("[^"]{1,128}")/g)
  const fields = formatCaptures(input.text, /[:-] (\.[a-z]\S{1,256})/g) || 'a field of the manifest'
  return withExplanation(
    readNamed(input),
    `Field manager ${managers} owns ${fields}. Remove the field from your manifest, set the same value to share it, or take it over with --force-conflicts.`,
  )
}

function explainImmutable(input: ErrorInput): DenialCause {
  const pattern = /([\w.[\]]{1,128}): (?:Invalid value|Forbidden): /g
  const parts = input.text.split(pattern)
  const fields = parts.filter(
    (_, index) => index % 2 === 1 && /immutable|(may |can)not change|updates to/.test(parts[index + 1] ?? ''),
  )
  return withExplanation(
    readNamed(input),
    `The update changes an immutable value in ${formatNameList([...new Set(fields)]) || 'the object'}. Keep the current value, or delete the object and create it again.`,
  )
}

function explainOwnership(input: ErrorInput): DenialCause {
  const { lists, items } = readNamed(input)
  const targets = items.map(item => {
    const [namespace, name] = ['namespace', 'name'].map(key =>
      textAt(item.object.metadata.annotations, `meta.helm.sh/release-${key}`),
    )
    return toNamedTarget(
      item,
      name
        ? `The object belongs to Helm release ${namespace}/${name}. Use another name, or remove it from that release.`
        : 'The object exists and belongs to no Helm release. Use another name, or adopt it with --take-ownership.',
    )
  })
  return toLookupResult('The existing object', lists, targets)
}

function explainUnservedKind(
  { sources }: ErrorInput,
  [kind, apiVersion = '']: readonly string[],
): DenialCause {
  const { group } = parseApiVersion(apiVersion)
  const { resources, failedGroups, mayLackCrds } = sources.servedApis
  // The kinds of the extensions group moved to other groups.
  const served = resources.filter(
    info => info.kind === kind && (info.group === group || group === 'extensions'),
  )
  const [first] = served
  if (failedGroups.has(group) || (first === undefined && mayLackCrds))
    return {
      state: 'unknown',
      targets: [],
      note: `Could not check which versions of ${kind} the cluster serves.`,
    }
  if (first === undefined)
    return {
      state: 'found',
      targets: [],
      note: `The cluster does not serve ${kind} in this API group. Install its CRD first, or correct apiVersion and kind.`,
    }
  const versions = served.map(apiVersionOf)
  const info = createKindResolver(sources)('customresourcedefinitions')
  return withExplanation(
    readMentions(info ? [{ info, namespace: '', name: `${first.resource}.${first.group}` }] : [], sources),
    versions.includes(apiVersion)
      ? `The cluster now serves ${kind} as ${apiVersion}. Try again.`
      : `The cluster serves ${kind} as ${formatNameList(versions)}, not ${apiVersion}. Update the manifest to a served version.`,
  )
}
