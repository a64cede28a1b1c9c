/**
 * Finds known rules in the denials and warnings of Kyverno and Gatekeeper. The search ignores whitespace,
 * because a pasted message has lost the line breaks and indentation of Kyverno's YAML.
 */
import { type CompactText, compactText, toUnescapedLine } from '#shared/admission/model/errorText.ts'
import type { PolicyOrigin } from '#shared/apiserver/request/types.ts'

export interface Mention<Rule> {
  readonly rule: Rule
  /** The rule's own message. */
  readonly message: string
  /** The position of the rule's name. Rules with equal names share it. */
  readonly start: number
}

interface NameMatch<Rule> {
  /** Null if the match is a policy name in Kyverno's YAML, rather than a rule name. */
  readonly rule: Rule | null
  readonly start: number
  readonly end: number
}

type HasOrigin = { readonly origin?: PolicyOrigin }

const maxOccurrences = 50
const stripWhitespace = (text: string): string => compactText(text).text

function findOffsets(text: string, phrase: string): readonly number[] {
  const offsets: number[] = []
  for (
    let offset = text.indexOf(phrase);
    offset >= 0 && offsets.length < maxOccurrences;
    offset = text.indexOf(phrase, offset + 1)
  )
    offsets.push(offset)
  return offsets
}

const getRuleKeys = (rule: string): readonly string[] =>
  ['', 'autogen-', 'autogen-cronjob-'].map(prefix => `${stripWhitespace(`${prefix}${rule}`.slice(0, 63))}:`)

function getSearchPhrases({ engine, name, rule, constraint }: PolicyOrigin): readonly string[] {
  if (engine === 'gatekeeper') return constraint === undefined ? [] : [`[${constraint.name}]`]
  if (rule === undefined) return [`Policy${name}failed:`, `Policy${name}error:`]
  return getRuleKeys(rule).map(ruleName => `policy${name}.${ruleName}`)
}

/** Finds rule names in a Kyverno denial formatted as YAML: `policy: { rule: message }`. */
function findYamlMatches<Rule extends HasOrigin>(
  { text, offsets }: CompactText,
  rules: readonly Rule[],
): readonly NameMatch<Rule>[] {
  if (!text.includes('wasblockedduetothefollowingpolicies')) return []
  const findKeyOffsets = (key: string): readonly number[] =>
    findOffsets(text, key).filter(offset => (offsets[offset] ?? 0) - (offsets[offset - 1] ?? 0) > 1)
  const namedRules = rules.flatMap(rule => {
    const { name = '', rule: ruleName } = rule.origin ?? {}
    return ruleName === undefined ? [] : [{ rule, policy: `${name}:`, names: getRuleKeys(ruleName) }]
  })
  // A rule often has the name of its policy, so a policy's key must be followed by one of its rules.
  const headers = namedRules
    .flatMap(({ policy, names }) =>
      findKeyOffsets(policy)
        .filter(offset => names.some(name => text.startsWith(name, offset + policy.length)))
        .map(start => ({ rule: null, policy, start, end: start + policy.length })),
    )
    .sort((left, right) => left.start - right.start)
  const matches = namedRules.flatMap(({ rule, policy, names }) =>
    names.flatMap(name =>
      findKeyOffsets(name)
        .filter(offset => {
          const header = headers.findLast(({ start }) => start <= offset)
          return header?.policy === policy && header.end <= offset
        })
        .map(start => ({ rule, start, end: start + name.length })),
    ),
  )
  return [...headers, ...matches]
}

/** Returns the rules that a message mentions, in order of appearance. */
export function findMentions<Rule extends HasOrigin>(
  message: string,
  rules: readonly Rule[],
): readonly Mention<Rule>[] {
  const readable = toUnescapedLine(message)
  const compact = compactText(readable)
  const phraseMatches = rules.flatMap(rule =>
    (rule.origin === undefined ? [] : getSearchPhrases(rule.origin)).flatMap(phrase =>
      findOffsets(compact.text, phrase).map(start => ({ rule, start, end: start + phrase.length })),
    ),
  )
  const matches = [...phraseMatches, ...findYamlMatches(compact, rules)].sort(
    (match, other) => match.start - other.start,
  )
  return matches.flatMap(({ rule, start, end }) => {
    if (rule === null) return []
    const next = matches.find(other => other.start >= end)
    const ruleMessage = readable
      .slice((compact.offsets[end - 1] ?? 0) + 1, next && compact.offsets[next.start])
      .trim()
    return [{ rule, start, message: ruleMessage.replace(/;$/, '').replace(/^(['"])(.*)\1$/, '$2') }]
  })
}
