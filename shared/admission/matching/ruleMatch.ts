/** Finds the rule of a policy that produced a denial message. */

import { tokenizeCel } from '#shared/admission/model/celTokens.ts'
import { compactText } from '#shared/admission/model/errorText.ts'
import { type Policy, readPolicy } from '#shared/admission/model/policies.ts'
import type { KubeObject } from '#shared/kube/index.ts'

interface PolicyRule {
  /** The rule's path under `spec`, such as `validations[1]`. */
  readonly path: string
  /** For example `Validation 2 of 3`. */
  readonly title: string
}

/** `score` is the number of message characters that match the rule. */
type ScoredRule = PolicyRule & { readonly score: number }

/** The score of a rule that can produce any message. It loses against every other match. */
const fallbackScore = 0.5
/** The shortest truncated message that still identifies a rule. */
const minTruncatedLength = 12

/** Removes whitespace and escapes, so that line wrapping does not affect matching. */
const compact = (text: string): string => compactText(text).text

/** Returns the rules that best match the message: several for a tie, or none. */
export function matchRules(object: KubeObject, message: string): readonly PolicyRule[] {
  const text = compact(message)
  if (text.startsWith('failedtoconfigure')) return []
  const rules = scoreRules(readPolicy(object), text)
  const bestScore = rules.reduce((max, { score }) => Math.max(max, score), fallbackScore)
  return rules.filter(({ score }) => score === bestScore).map(({ path, title }) => ({ path, title }))
}

function scoreRules(policy: Policy, text: string): readonly ScoredRule[] {
  const { matchConditions, validations, mutations, auditAnnotations, variables } = policy
  const scoreEvalError = (expression: string): number => {
    const error = compact(`'${expression}' resulted in`)
    return text.includes(error) ? text.length + 1 : scorePrefix(`expression${error}`, text)
  }
  // A message expression is often only a reference to a variable.
  const inlineVariable = (expression: string): string =>
    variables.find(({ name }) => expression.trim() === `variables.${name}`)?.expression ?? expression
  // A patch that cannot be applied is reported without its expression.
  const patchType = text.startsWith('JSONPatch') ? 'JSONPatch' : ''
  return [
    ...matchConditions.map(({ name, expression }, index) => ({
      path: `matchConditions[${index}]`,
      title: `Match condition ${name}`,
      score: scoreEvalError(expression),
    })),
    ...validations.map(({ expression, message, messageExpression }, index) => ({
      path: `validations[${index}]`,
      title: `Validation ${index + 1} of ${validations.length}`,
      score: Math.max(
        scoreEvalError(expression),
        scorePrefix(compact(message || `failed expression: ${expression}`), text),
        messageExpression === '' ? 0 : scoreTemplate(inlineVariable(messageExpression), text),
      ),
    })),
    ...mutations.map((mutation, index) => ({
      path: `mutations[${index}]`,
      title: `Mutation ${index + 1} of ${mutations.length}`,
      score:
        scoreEvalError(mutation.expression) || (mutation.patchType.startsWith(patchType) ? fallbackScore : 0),
    })),
    ...auditAnnotations.map(({ key, valueExpression }, index) => ({
      path: `auditAnnotations[${index}]`,
      title: `Audit annotation ${key}`,
      score: scoreEvalError(valueExpression),
    })),
  ]
}

/** The text can continue after the expected message, or be cut off. A complete message scores higher. */
function scorePrefix(expected: string, text: string): number {
  if (text.startsWith(expected)) return expected.length
  const truncated = text.replace(/(?:\.\.\.|…)$/, '')
  return truncated.length >= minTruncatedLength && expected.startsWith(truncated) ? truncated.length - 1 : 0
}

/** Compares the text with the string literals that a `messageExpression` joins or formats. */
function scoreTemplate(expression: string, text: string): number {
  const tokens = tokenizeCel(expression).filter(({ type }) => type !== 'space' && type !== 'comment')
  const parts: string[] = []
  let depth = 0
  let isConditional = false
  for (const [index, token] of tokens.entries()) {
    if ('([{'.includes(token.text)) depth++
    else if (')]}'.includes(token.text)) depth--
    else if (depth === 0 && token.text === '?' && tokens[index - 1]?.text !== '.') isConditional = true
    else if (depth === 0 && token.type === 'string') {
      const literal = token.text.replace(/^[rR]?("""|'''|["'])([\s\S]*)\1$/, '$2')
      const isFormat = tokens[index + 2]?.text === 'format'
      parts.push(...(isFormat ? literal.split(/%(?:\.\d+)?[a-zA-Z%]/) : [literal]).map(compact))
    }
  }
  if (isConditional) return parts.filter(part => text.includes(part)).join('').length || fallbackScore
  if (tokens[0]?.type === 'string' && !text.startsWith(parts[0] ?? '')) return 0
  let position = 0
  for (const part of parts) {
    const offset = text.indexOf(part, position)
    if (offset < 0) return 0
    position = offset + part.length
  }
  return parts.join('').length || fallbackScore
}
