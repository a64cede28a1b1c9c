/**
 * Defaulting and conversion logic beyond static defaults, keyed by struct. Each rule mirrors the struct's
 * SetDefaults_* or Convert_* function in k8s.io/kubernetes pkg/apis.
 */
import { autoscalerRules } from './autoscalers.ts'
import { otherRules } from './others.ts'
import { podRules } from './pods.ts'
import type { DefaultingRule } from './rule.ts'
import { workloadRules } from './workloads.ts'

export { convertHpaToV1, convertHpaToV2 } from './autoscalers.ts'

export const defaultingRules: ReadonlyMap<string, DefaultingRule> = new Map([
  ...podRules,
  ...workloadRules,
  ...autoscalerRules,
  ...otherRules,
])
