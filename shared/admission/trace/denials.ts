/** Finds the API server's denials inside other text, such as the output of kubectl or Helm. */

import {
  type CompactText,
  compactText,
  cutAtUnrelatedLine,
  maxErrorLength,
  toUnescapedLine,
} from '#shared/admission/model/errorText.ts'
import { maskExcerpt } from '#shared/secrets/index.ts'
import {
  type Attribution,
  engineWarningPatterns,
  type MessagePattern,
  pastedErrorPatterns,
  warningPatterns,
} from './attribution.ts'
import { failurePatterns, helmPattern } from './failurePatterns.ts'
import { withoutLinePrefix } from './linePrefix.ts'

/** A range of the original text. */
interface Span {
  readonly start: number
  readonly end: number
}

export interface Denial {
  readonly attribution: Attribution
  /** The request was allowed with a warning. */
  readonly isWarning: boolean
  /** The words that identify the denial, without whitespace. */
  readonly compactPhrase: string
  /** The text after the phrase, up to the next denial, without Secret data. It can end with unrelated output. */
  readonly message: string
  /** The namespace of the request. Empty if the text does not name it. */
  readonly namespace: string
  /** The name of the requested object. Empty if the text does not name it. */
  readonly name: string
  /** The user that RBAC denied. Empty if the text has no user or the name may be line-wrapped. */
  readonly user: string
  /** Locations of the policy, webhook, quota and binding names, or else of the whole phrase. */
  readonly spans: readonly Span[]
}

type Match = Span & Pick<Denial, 'attribution' | 'isWarning' | 'spans'>

const maxDenials = 50
const maxMessageLength = 8192
/** The longest phrase has two names of 253 characters. */
const maxPhraseLength = 640

/**
 * The first 50 denials and warnings in the text, in order. Takes linear time and never throws.
 * Text longer than `maxErrorLength` has no results.
 */
export function findDenials(original: string): readonly Denial[] {
  if (original.length > maxErrorLength) return []
  const rawDenials = parse(original)
  const stripped = withoutLinePrefix(original)
  const strippedDenials = stripped === original ? rawDenials : parse(stripped)
  // If several errors start with the same text, it can be mistaken for a log prefix and stripped. Use
  // whichever version yields more information.
  const score = (denials: readonly Denial[]): number =>
    denials.length + denials.filter(denial => denial.namespace).length
  return score(strippedDenials) >= score(rawDenials) ? strippedDenials : rawDenials
}

/** Whether a failing webhook, policy or API caused the denial, rather than a rule working as intended. */
export function isMalfunction({ attribution: { failure, kind }, compactPhrase, message }: Denial): boolean {
  return failure
    ? !['storedVersions', 'helmRemovedApi'].includes(failure.type)
    : compactPhrase.startsWith('failedcalling') ||
        (kind.endsWith('AdmissionPolicy') &&
          /failed to configure|resulted in error|compilation|error applying/.test(message))
}

function parse(original: string): readonly Denial[] {
  const compact = compactText(original) // Removes whitespace, so that line-wrapped phrases still match.
  const errors = findMatches(compact.text, [...pastedErrorPatterns, ...failurePatterns], false)
  const matches = dropNestedMatches(compact.text, [
    ...findMatches(compact.text, [...warningPatterns, ...engineWarningPatterns], true),
    ...(errors.length > 0 ? errors : findMatches(compact.text, [helmPattern], false)),
  ])
  let commandNamespace = ''
  return matches.slice(0, maxDenials).map((match, index) => {
    const { start, end } = toOriginalSpan(compact, match)
    const [previous, next] = [matches[index - 1], matches[index + 1]]
    const before = toUnescapedLine(
      original.slice(previous ? toOriginalSpan(compact, previous).end : 0, start),
    )
    const after = original.slice(end, next && toOriginalSpan(compact, next).start).slice(0, maxMessageLength)
    commandNamespace = lastCapture(before, namespaceFlagPattern) || commandNamespace
    return {
      attribution: match.attribution,
      isWarning: match.isWarning,
      compactPhrase: compact.text.slice(match.start, match.end),
      message: readMessage(after, original).replace(/^: ?/, ''),
      namespace: lastCapture(before.replaceAll(' ', ''), objectNamespacePattern) || commandNamespace,
      name:
        objectNamePattern.exec(
          compact.text.slice(Math.max(0, match.start - maxPhraseLength), match.start),
        )?.[1] ?? '',
      user: parseUser(original.slice(start, end)),
      spans: match.spans.map(span => toOriginalSpan(compact, span)),
    }
  })
}

/** Terraform ends an error with the resource's address and source lines. */
const terraformTrailerPattern =
  /(?:^| )(?:with \S{1,512}, )?on \S{1,512}\.(?:tf|tofu)(?:\.json)? line \d.*| ?╵.*/

/** Masks twice: YAML is recognized by its line breaks, and wrapped JSON only without them. */
export function readMessage(excerpt: string, text: string): string {
  return maskExcerpt(
    toUnescapedLine(maskExcerpt(cutAtUnrelatedLine(excerpt), text)).replace(terraformTrailerPattern, ''),
    text,
  )
}

function findMatches(
  text: string,
  patterns: readonly MessagePattern[],
  isWarning: boolean,
): readonly Match[] {
  return patterns.flatMap(([{ source }, toAttribution]) => {
    const unanchored = new RegExp(source.replace(/^\^|\$$| /g, ''), 'dg')
    return [...text.matchAll(unanchored)]
      .filter(match => match[0].length <= maxPhraseLength)
      .map(match => {
        const phraseSpan = { start: match.index, end: match.index + match[0].length }
        const nameSpans = (match.indices ?? [])
          .slice(1)
          .flatMap(range => (range ? [{ start: range[0], end: range[1] }] : []))
        return {
          ...phraseSpan,
          attribution: toAttribution(match.slice(1)),
          isWarning,
          spans: nameSpans.length ? nameSpans : [phraseSpan],
        }
      })
  })
}

/** Drops overlapping matches, and phrases of built-in plugins that a policy or webhook only quotes. */
function dropNestedMatches(text: string, matches: readonly Match[]): readonly Match[] {
  const result: Match[] = []
  for (const match of matches.toSorted((a, b) => a.start - b.start || b.end - a.end)) {
    const last = result.at(-1)
    if (last !== undefined && match.start < last.end) continue
    const isQuoted =
      last !== undefined &&
      /Policy|Webhook/.test(last.attribution.phase) &&
      match.attribution.phase === 'builtIn' &&
      match.attribution.failure === undefined &&
      !/(?:forbidden|Warning):\[?[\w./-]*$/.test(text.slice(Math.max(0, match.start - 64), match.start))
    if (!isQuoted) result.push(match)
  }
  return result
}

function toOriginalSpan({ offsets }: CompactText, { start, end }: Span): Span {
  return { start: offsets[start] ?? 0, end: (offsets[end - 1] ?? 0) + 1 }
}

/** In wrapped text, a space in the name cannot be distinguished from indentation. */
function parseUser(phrase: string): string {
  return /\n|\\n|"system:/.test(phrase)
    ? ''
    : (/^User "([^"]*)" cannot /.exec(toUnescapedLine(phrase))?.[1] ?? '')
}

/** The start of a Forbidden error, such as `secrets "db" is forbidden:`, without whitespace. */
const objectNamePattern = /"([^"]{1,253})"isforbidden:$/
/** How `kubectl apply`, Flux and Helm name the object of a failed request, without whitespace. */
const objectNamespacePattern =
  /Namespace:"([a-z\d-]{1,63})"|[A-Z]\w{1,63}\/([a-z\d-]{1,63})\/[\w.:-]{1,253}(?:dry-run|apply)failed|object([a-z\d-]{1,63})\/[\w.:/-]{1,573},Kind=|newcontentinnamespace([a-z\d-]{1,63})$/g
/** A command line that was pasted with its output. */
const namespaceFlagPattern = / (?:-n|--namespace)[ =]([a-z\d-]{1,63})(?= |$)/g

/** The namespace of an error that has no denial. Empty if the text does not name it. */
export function findNamespace(text: string): string {
  const line = toUnescapedLine(text)
  return (
    lastCapture(line.replaceAll(' ', ''), objectNamespacePattern) || lastCapture(line, namespaceFlagPattern)
  )
}

function lastCapture(text: string, pattern: RegExp): string {
  return [...text.matchAll(pattern)].at(-1)?.slice(1).join('') ?? ''
}
