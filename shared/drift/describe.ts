/** Says in a few words how two versions of an object differ. */

import { type Change, compare, listChanges } from '#shared/diff/index.ts'
import { at, type Fields, formatPath, isScalar, textAt } from '#shared/kube/index.ts'
import { hashText, pluralize, truncate } from '#shared/text/index.ts'
import { describeCrds, withExample } from './crds.ts'
import { defaultOf } from './normalize.ts'
import { contentOf, type Part } from './part.ts'
import { describeRbac } from './rbac.ts'
import type { PartDifference } from './subject.ts'

const maxPhrases = 3
const maxValueLength = 32
const actionFields = /^(validationActions|enforcementAction|validationFailureAction|failureAction)$/

/** Returns one difference, or none if the parts are equal. */
export function describeParts(reference: Part, part: Part, referenceName: string): readonly PartDifference[] {
  if (reference.json === part.json) return []
  const [before, after] = [contentOf(reference), contentOf(part)]
  const changes = listChanges(compare(before, after))
  const { phrases, rest } = describeKind(part, before, after)
  const isMasked = hasMaskedValues(part)
  const otherChanges = rest[0] === before ? changes : listChanges(compare(...rest))
  const all = [
    ...new Set([...phrases, ...otherChanges.map(change => describeChange(change, referenceName, isMasked))]),
  ]
  const more = all.length > maxPhrases ? ` and ${all.length - maxPhrases} more` : ''
  const summary = all.slice(0, maxPhrases).join(', ') + more || 'different content'
  const unmaskedChanges =
    reference.unmaskedJson || part.unmaskedJson
      ? listChanges(compare(contentOf(unmask(reference)), contentOf(unmask(part))))
      : changes
  // The masks of Secrets and Helm values change with every start, so only their paths count.
  const digest = hashText(
    JSON.stringify([phrases, isMasked ? changes.map(({ path }) => path) : unmaskedChanges]),
  )
  return [{ summary, digest, reference, part }]
}

export function describeAbsence(reference: Part | null, part: Part | null, summary: string): PartDifference {
  if (part === null) return { summary, digest: `${summary} missing`, reference, part }
  const toDigest = (extra: Part): string =>
    `${summary} ${hasMaskedValues(extra) ? 'extra' : hashText(unmask(extra).json)}`
  return {
    summary,
    digest: toDigest(part),
    ...(part.released && { releasedDigest: toDigest(part.released) }),
    reference,
    part,
  }
}

function unmask({ link, json, unmaskedJson }: Part): Part {
  return { link, json: unmaskedJson ?? json }
}

function hasMaskedValues({ link: { kind, ref } }: Part): boolean {
  return kind === 'Secret' || (kind === 'HelmRelease' && ref === null)
}

function describeKind({ link }: Part, reference: Fields, content: Fields): ReturnType<typeof describeCrds> {
  if (link.kind === 'CustomResourceDefinition') return describeCrds(reference, content)
  if (link.ref?.resource.group === 'rbac.authorization.k8s.io') return describeRbac(reference, content)
  if (link.ref !== null) return { phrases: [], rest: [reference, content] }
  const [expected, actual] = [textAt(reference, 'version'), textAt(content, 'version')]
  const paths = listChanges(compare(reference.values, content.values)).map(({ path }) => formatPath(path))
  const toRest = ({ chart, status, appVersion }: Fields): Fields => ({
    chart,
    status,
    ...(expected === actual && { appVersion }),
  })
  const phrases = [
    expected === actual ? '' : `chart ${actual}, reference ${expected}`,
    withExample(pluralize(paths.length, 'value differs', 'values differ'), paths),
  ]
  return { phrases: phrases.filter(Boolean), rest: [toRest(reference), toRest(content)] }
}

function describeChange(change: Change, referenceName: string, isMasked: boolean): string {
  const last = change.path.at(-1)
  const field = change.path.findLast(element => typeof element === 'string') ?? 'content'
  if (change.kind === 'moved') return `different order of ${field}`
  if (typeof last !== 'string') {
    const item = formatPath([field, ...change.path.slice(-1)])
    return { added: `extra ${item}`, removed: `lacks ${item}`, changed: `different ${item}` }[change.kind]
  }
  const [actual, expected] = ['after', 'before'].map(side =>
    formatValue(at(change, side) ?? defaultOf(field)),
  )
  if (isMasked && change.path.length > 1) return `different ${field}`
  if (actual === null || expected === null) return `different ${field}`
  return `${actionFields.test(field) ? '' : `${field} `}${actual} here, ${expected} in ${referenceName}`
}

/** Null for a value that is too long or complex for a cell. */
function formatValue(value: unknown): string | null {
  if (value === undefined) return 'unset'
  const items = Array.isArray(value) ? value : [value]
  if (!items.every(isScalar)) return null
  const text = items.join('+') || 'empty'
  return text === truncate(text, maxValueLength) && !/\s/.test(text) ? text : null
}
