import { PolicyCache } from '#shared/admission/evaluation/compiled.ts'
import { finalPlugins, mutatingPlugins, validatingPlugins } from '#shared/apiserver/plugins/chain.ts'
import { getPluginAssumptions } from '#shared/apiserver/plugins/unsimulatedPlugins.ts'
import type { ClusterState, Trace, TraceRequest } from '#shared/apiserver/request/types.ts'
import { runConversion } from './conversionStep.ts'
import { finishTrace } from './engineSteps.ts'
import { runMutatingPolicies } from './mutatingPolicies.ts'
import { runMutatingWebhooks } from './mutatingWebhooks.ts'
import { runAuthorization, runPlugins } from './pluginSteps.ts'
import { checkMutatedMetadata, prepareObject, pruneForStorage, warnOnJobDelete } from './prepare.ts'
import { createReinvocationState } from './reinvocationTracker.ts'
import { decodeObject, validateObject, warnIfDeprecated } from './schemaSteps.ts'
import { rejectTerminatingCrd } from './terminatingCrd.ts'
import { TraceRun, type TraceRunOptions } from './traceRun.ts'
import { runValidatingPolicies } from './validatingPolicies.ts'
import { runValidatingWebhooks } from './validatingWebhooks.ts'

export interface TraceOptions extends Partial<TraceRunOptions> {
  /** Replaces the authorization step. */
  readonly authorize?: (run: TraceRun) => void
}

/**
 * Simulates a request: authorization, decoding, mutating admission, schema validation and validating
 * admission. Never throws on malformed objects. Data that is still needed is listed in the trace's
 * `dependencies`.
 */
export function traceRequest(
  request: TraceRequest,
  cluster: ClusterState,
  options: TraceOptions = {},
): Trace {
  const { policyCache = new PolicyCache(), authorize = runAuthorization } = options
  const run = new TraceRun(request, cluster, { ...options, policyCache })
  authorize(run)
  warnIfDeprecated(run)
  if (rejectDryRunConnect(run)) return run.finish()
  decodeObject(run)
  warnOnJobDelete(run)
  rejectTerminatingCrd(run)
  const decoded = run.object
  runMutatingChain(run)
  checkMutatedMetadata(run, decoded)
  prepareObject(run)
  validateObject(run)
  runPlugins(validatingPlugins, run, 0)
  runValidatingPolicies(run)
  runValidatingWebhooks(run)
  runPlugins(finalPlugins, run, 0)
  runConversion(run)
  pruneForStorage(run)
  for (const assumption of getPluginAssumptions(request)) run.addAssumption(assumption)
  run.addAssumption(
    'The trace assumes that the API server has loaded the latest admission configuration. Policy changes take about a second to take effect. Webhook changes take less time.',
  )
  return finishTrace(run)
}

// The API server rejects a dry-run CONNECT before admission.
function rejectDryRunConnect(run: TraceRun): boolean {
  const { operation, dryRun } = run.request
  if (operation !== 'CONNECT' || !dryRun || run.denial !== null) return false
  const status = { code: 400, reason: 'BadRequest', message: 'dryRun is not supported' }
  const reason = 'CONNECT requests do not support dry run.'
  run.addStep({
    phase: 'builtIn',
    kind: 'dryRun',
    name: '',
    round: 0,
    outcome: 'denied',
    certainty: 'predicted',
    reason,
    status,
  })
  run.deny(status, 'the dry-run check')
  return true
}

/** If a webhook or policy changes the object, the whole chain runs once more. The rounds are 0 and 1. */
export function runMutatingChain(run: TraceRun): void {
  const reinvocation = createReinvocationState()
  runPlugins(mutatingPlugins, run, 0, true)
  runMutatingPolicies(run, reinvocation, 0)
  runMutatingWebhooks(run, reinvocation, 0)
  if (!reinvocation.needsSecondRound || run.denial !== null) return
  runPlugins(mutatingPlugins, run, 1, true)
  if (run.denial === null) runMutatingPolicies(run, reinvocation, 1)
  if (run.denial === null) runMutatingWebhooks(run, reinvocation, 1)
}
