/**
 * Finds known rules in the denials and warnings of Kyverno and Gatekeeper. Names are searched for, not parsed,
 * because a pasted message has lost the line breaks and indentation of Kyverno's YAML.
 */
import { type CompactText, compactText, readableText } from '#shared/admission/model/errorText.ts'
import type { PolicyOrigin } from '#shared/apiserver/request/types.ts'

export interface Mention<Rule> {
  readonly rule: Rule
  /** The rule's own message. */
  readonly message: string
  /** The position of the rule's name. Rules with equal names share it. */
  readonly start: number
}

interface Mark<Rule> {
  /** Null for the name of a policy in Kyverno's YAML. */
  readonly rule: Rule | null
  readonly start: number
  readonly end: number
}

type Named = { readonly origin?: PolicyOrigin }

const maxOccurrences = 50
const squeezed = (text: string): string => compactText(text).text

function positions(text: string, phrase: string): readonly number[] {
  const found: number[] = []
  for (
    let at = text.indexOf(phrase);
    at >= 0 && found.length < maxOccurrences;
    at = text.indexOf(phrase, at + 1)
  )
    found.push(at)
  return found
}

const ruleNames = (rule: string): readonly string[] =>
  ['', 'autogen-', 'autogen-cronjob-'].map(prefix => `${squeezed(`${prefix}${rule}`.slice(0, 63))}:`)

function phrasesOf({ engine, name, rule, constraint }: PolicyOrigin): readonly string[] {
  if (engine === 'gatekeeper') return constraint === undefined ? [] : [`[${constraint.name}]`]
  if (rule === undefined) return [`Policy${name}failed:`, `Policy${name}error:`]
  return ruleNames(rule).map(each => `policy${name}.${each}`)
}

/** The denial of a ClusterPolicy or Policy is a map from policy to rule to message. */
function yamlMarks<Rule extends Named>(
  { text, offsets }: CompactText,
  rules: readonly Rule[],
): readonly Mark<Rule>[] {
  if (!text.includes('wasblockedduetothefollowingpolicies')) return []
  const keys = (key: string): readonly number[] =>
    positions(text, key).filter(at => (offsets[at] ?? 0) - (offsets[at - 1] ?? 0) > 1)
  const legacy = rules.flatMap(rule => {
    const { name = '', rule: ruleName } = rule.origin ?? {}
    return ruleName === undefined ? [] : [{ rule, policy: `${name}:`, names: ruleNames(ruleName) }]
  })
  // A rule often has the name of its policy, so a policy's key must be followed by one of its rules.
  const headers = legacy
    .flatMap(({ policy, names }) =>
      keys(policy)
        .filter(at => names.some(name => text.startsWith(name, at + policy.length)))
        .map(start => ({ rule: null, policy, start, end: start + policy.length })),
    )
    .sort((one, other) => one.start - other.start)
  const marks = legacy.flatMap(({ rule, policy, names }) =>
    names.flatMap(name =>
      keys(name)
        .filter(at => {
          const header = headers.findLast(({ start }) => start <= at)
          return header?.policy === policy && header.end <= at
        })
        .map(start => ({ rule, start, end: start + name.length })),
    ),
  )
  return [...headers, ...marks]
}

/** The rules that a message names, in order. */
export function findMentions<Rule extends Named>(
  message: string,
  rules: readonly Rule[],
): readonly Mention<Rule>[] {
  const readable = readableText(message)
  const compact = compactText(readable)
  const plain = rules.flatMap(rule =>
    (rule.origin === undefined ? [] : phrasesOf(rule.origin)).flatMap(phrase =>
      positions(compact.text, phrase).map(start => ({ rule, start, end: start + phrase.length })),
    ),
  )
  const marks = [...plain, ...yamlMarks(compact, rules)].sort((one, other) => one.start - other.start)
  return marks.flatMap(({ rule, start, end }) => {
    if (rule === null) return []
    const next = marks.find(other => other.start >= end)
    const own = readable
      .slice((compact.offsets[end - 1] ?? 0) + 1, next && compact.offsets[next.start])
      .trim()
    return [{ rule, start, message: own.replace(/;$/, '').replace(/^(['"])(.*)\1$/, '$2') }]
  })
}
