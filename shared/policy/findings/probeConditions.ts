import { costBudgets, EvaluationGroup } from '#shared/cel/kubernetes/index.ts'
import { fieldsOf } from '#shared/kube/index.ts'
import type { CompiledExpressions } from './expressions.ts'
import type { ProbeRequest } from './probeRequest.ts'

/** Whether a probe (a synthetic request) meets all match conditions. Errors and authorizer checks fail. */
export function matchesConditions(compiled: CompiledExpressions, probe: ProbeRequest): boolean {
  if (compiled.skippedFields.length > 0) return false
  const { group, version, kind } = probe.kind
  const object = {
    apiVersion: group === '' ? version : `${group}/${version}`,
    kind,
    metadata: fieldsOf({
      name: probe.name,
      ...(probe.namespace === '' ? {} : { namespace: probe.namespace }),
    }),
    spec: {},
  }
  const request = {
    kind: probe.kind,
    resource: probe.resource,
    requestKind: probe.kind,
    requestResource: probe.resource,
    subResource: '',
    name: probe.name,
    namespace: probe.namespace,
    operation: probe.operation,
    user: probe.user,
    dryRun: false,
    options: null,
  }
  const input = {
    object,
    oldObject: probe.operation === 'UPDATE' ? object : null,
    params: null,
    request,
    namespaceObject: null,
    authorize: () => undefined,
  }
  const evaluator = new EvaluationGroup({
    input,
    variables: compiled.variables,
    budget: costBudgets.matchConditions,
  })
  return compiled.expressions.every(expression => {
    const outcome = evaluator.evaluate(expression.compiled)
    return outcome.kind === 'value' && outcome.value === true
  })
}
