import { LRUCache } from 'lru-cache'
import type { Policy } from '#shared/admission/model/policies.ts'
import type { Webhook } from '#shared/admission/model/webhooks.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { PolicyCompiler } from '#shared/cel/kubernetes/index.ts'
import {
  type CompiledExpressions,
  compile,
  type ExpressionProvider,
  type ExpressionTexts,
  getPolicyExpressions,
  getWebhookExpressions,
} from './expressions.ts'
import { matchesConditions } from './probeConditions.ts'
import type { ProbeRequest } from './probeRequest.ts'

const maxEntries = 20_000

/** Caches compiled policies and webhooks, which change much less often than the rest of the cluster. */
export class ExpressionCache implements ExpressionProvider {
  readonly #compiled = new LRUCache<string, CompiledExpressions>({ max: maxEntries })
  readonly #compilers = new Map<string, PolicyCompiler>()
  readonly #conditionResults = new LRUCache<string, boolean>({ max: maxEntries })

  compilePolicy(policy: Policy, minor: number): CompiledExpressions {
    return this.compileExpressions(getPolicyExpressions(policy), minor)
  }

  compileWebhook(webhook: Webhook, minor: number): CompiledExpressions {
    return this.compileExpressions(getWebhookExpressions(webhook), minor)
  }

  compileExpressions({ texts, hasParams }: ExpressionTexts, minor: number): CompiledExpressions {
    const key = JSON.stringify([minor, hasParams, texts])
    return getOrCreate(this.#compiled, key, () =>
      compile(texts, this.#getCompiler({ texts, hasParams }, minor)),
    )
  }

  matchesRequest(webhook: Webhook, request: ProbeRequest, minor: number): boolean {
    const expressions = getWebhookExpressions(webhook)
    const key = JSON.stringify([request, expressions, minor])
    return getOrCreate(this.#conditionResults, key, () =>
      matchesConditions(this.compileExpressions(expressions, minor), request),
    )
  }

  // Creating a CEL environment is expensive, so expressions without variables share a compiler.
  #getCompiler({ texts, hasParams }: ExpressionTexts, minor: number): PolicyCompiler {
    const options = { minor, hasParams }
    if (texts.some(({ name }) => name !== undefined)) return new PolicyCompiler(options)
    return getOrCreate(this.#compilers, `${minor}/${hasParams}`, () => new PolicyCompiler(options))
  }
}
