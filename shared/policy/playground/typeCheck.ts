import { readPolicy } from '#shared/admission/model/policies.ts'
import type { Rule } from '#shared/admission/model/rules.ts'
import { readWebhooks } from '#shared/admission/model/webhooks.ts'
import { getOrCreate } from '#shared/async/index.ts'
import type { CompiledExpression } from '#shared/cel/index.ts'
import {
  createTypeProvider,
  declareSchema,
  getCompatibilityMinor,
  PolicyCompiler,
  readSchema,
} from '#shared/cel/kubernetes/index.ts'
import type { SchemaSet } from '#shared/diff/index.ts'
import { type KubeObject, ownValue } from '#shared/kube/index.ts'
import {
  type ExpressionText,
  type ExpressionTexts,
  getPolicyExpressions,
  getWebhookExpressions,
} from '#shared/policy/findings/expressions.ts'

/** The expressions of one policy or webhook, which are type-checked against the same kinds. */
export interface ExpressionGroup extends ExpressionTexts {
  /** The start of the path of every expression in the group, such as `webhooks[0].`. */
  readonly prefix: string
  readonly rules: readonly Rule[]
  readonly paramKind: { readonly apiVersion: string; readonly kind: string } | null
}

export interface ExpressionIssue {
  readonly field: string
  readonly message: string
  /** Offset in the expression, or -1. */
  readonly offset: number
  /** The kinds for which type checking fails. Null for a compile error, which the API server rejects. */
  readonly kinds: readonly string[] | null
}

/** Empty unless the object is a policy or a webhook configuration. */
export function getExpressionGroups(object: KubeObject): readonly ExpressionGroup[] {
  if (!object.apiVersion.startsWith('admissionregistration.k8s.io/')) return []
  if (object.kind.endsWith('AdmissionPolicy')) {
    const policy = readPolicy(object)
    return [
      {
        ...getPolicyExpressions(policy),
        prefix: 'spec.',
        rules: policy.match.rules,
        paramKind: policy.paramKind,
      },
    ]
  }
  if (!object.kind.endsWith('WebhookConfiguration')) return []
  return readWebhooks(object).map(webhook => {
    const prefix = `webhooks[${webhook.index}].`
    const texts = getWebhookExpressions(webhook).texts.map(text => ({ ...text, field: prefix + text.field }))
    return { texts, hasParams: false, prefix, rules: webhook.rules, paramKind: null }
  })
}

export interface TypeCheckOptions {
  readonly minor: number // The Kubernetes minor version.
  readonly kinds: readonly { readonly kind: string; readonly schema: SchemaSet }[]
  readonly params: SchemaSet | null
}

/** Compiles the expressions as the API server does on a write, then type-checks them against each kind. */
export function checkExpressions(
  { texts, hasParams }: ExpressionTexts,
  { minor, kinds, params }: TypeCheckOptions,
): readonly ExpressionIssue[] {
  const options = { minor: getCompatibilityMinor(minor, 'new'), hasParams }
  const errors = findIssues(texts, new PolicyCompiler(options))
  const failedFields = new Set(errors.map(({ field }) => field))
  const paramTypes = params === null ? null : getSchemaTypes(params)
  const warnings = new Map<string, ExpressionIssue>()
  for (const { kind, schema } of kinds.length === 0 ? [{ kind: '', schema: null }] : kinds) {
    const objectTypes = schema === null ? null : getSchemaTypes(schema)
    const schemaTypes = {
      provider: createTypeProvider(
        new Map([...(objectTypes?.structs ?? []), ...(paramTypes?.structs ?? [])]),
        true,
      ),
      ...(objectTypes === null ? {} : { object: objectTypes.type }),
      ...(paramTypes === null ? {} : { params: paramTypes.type }),
    }
    for (const issue of findIssues(texts, new PolicyCompiler({ ...options, schemaTypes }))) {
      // The type checker does not declare authorizer.requestResource, although it exists at run time.
      const source = texts.find(({ field }) => field === issue.field)?.source ?? ''
      if (failedFields.has(issue.field) || source.startsWith('.requestResource', issue.offset)) continue
      const key = `${issue.field} ${issue.offset}`
      const existing = warnings.get(key)
      warnings.set(key, { ...(existing ?? issue), kinds: [...new Set([...(existing?.kinds ?? []), kind])] })
    }
  }
  return [...errors, ...warnings.values()]
}

function findIssues(texts: readonly ExpressionText[], compiler: PolicyCompiler): readonly ExpressionIssue[] {
  const compile = ({ role, source, name }: ExpressionText): CompiledExpression =>
    name === undefined
      ? compiler.compile(role === 'policyMatchCondition' ? 'newPolicyMatchCondition' : role, source)
      : compiler.addVariable(name, source)
  return texts.flatMap(text =>
    compile(text).issues.map(({ message, offset }) => ({ field: text.field, message, offset, kinds: null })),
  )
}

const typeCache = new WeakMap<SchemaSet, ReturnType<typeof declareSchema>>()

function getSchemaTypes(schemaSet: SchemaSet): ReturnType<typeof declareSchema> {
  return getOrCreate(typeCache, schemaSet, () => {
    const resolveRef = (reference: string): unknown =>
      ownValue(schemaSet.schemas, reference.slice(reference.lastIndexOf('/') + 1))
    return declareSchema(readSchema(resolveRef(schemaSet.root), resolveRef), schemaSet.root, true)
  })
}
