/** Fixes for a request that admission blocks. Most of them relax a rule, so a repair is proposed first. */

import { applyJsonPatch } from '#shared/apiserver/patch/jsonPatch.ts'
import { withValue } from '#shared/diff/index.ts'
import { namespaceOf } from '#shared/kinds/index.ts'
import {
  at,
  isEqual,
  itemsOf,
  type Json,
  type KubeObject,
  listAt,
  stringsOf,
  textAt,
} from '#shared/kube/index.ts'
import { addNamespaceExclusions } from '#shared/policy/findings/fixes.ts'
import { type FixContext, labelOf, type Proposal, proposeEdit, toUpdate } from './proposal.ts'

const denialCodes = new Set(['policy', 'podSecurity', 'limitRange', 'quota'])
const enforcePath = ['metadata', 'labels', 'pod-security.kubernetes.io/enforce']

export function proposeAdmissionFixes(context: FixContext): readonly Proposal[] {
  const { problem, responsible, workloads, objects } = context
  const [workload] = workloads
  const isDenial = denialCodes.has(problem.code)
  const edits =
    isDenial && workload
      ? [proposeEdit(workload, 'Edit workload', `Edit ${labelOf(workload)} so that it is allowed`)]
      : []
  if (responsible === undefined) return edits
  switch (problem.code) {
    case 'webhook':
      return proposeCaBundle(responsible)
    case 'podSecurity':
      return [...edits, ...proposePodSecurityLevel(responsible)]
    case 'policy':
      return [...edits, ...proposeWarning(context, responsible)]
    case 'limitRange':
    case 'quota':
      return [
        ...edits,
        { ...proposeEdit(responsible, 'Edit limits', `Edit ${labelOf(responsible)}`), weakens: true },
      ]
    default:
      return /^(expression|parameter|mutation)-/.test(problem.code)
        ? objects
            .filter(item => item === responsible || !/^(apps|batch)\//.test(item.apiVersion))
            .map(item => proposeEdit(item, 'Edit', `Edit ${labelOf(item)}`))
        : []
  }
}

/** Lets a webhook's own Pods start while it is down. */
export function proposeExclusions({ problem, objects, workloads }: FixContext): readonly Proposal[] {
  const needsNewPods =
    problem.blocksRequests && !['selector', 'targetPort', 'networkPolicy'].includes(problem.code)
  if (problem.code !== 'webhookRecovery' && !needsNewPods) return []
  const namespaces = workloads
    .filter(({ kind, metadata }) =>
      problem.chain.some(item => item.kind === kind && item.name === metadata.name),
    )
    .map(namespaceOf)
  const isDeadlock = problem.code === 'webhookRecovery' || problem.finding.startsWith('webhook-deadlock')
  return objects
    .filter(({ kind }) => kind.endsWith('WebhookConfiguration'))
    .flatMap(configuration => proposeExclusion(configuration, namespaces))
    .map(proposal => ({ ...proposal, isGuess: !isDeadlock, needsRetry: isDeadlock && needsNewPods }))
}

function proposeExclusion(configuration: KubeObject, namespaces: readonly string[]): readonly Proposal[] {
  const webhooks = listAt(configuration, 'webhooks')
  const own = [...new Set(namespaces)].filter(name =>
    webhooks.some(item => at(item, 'clientConfig', 'service', 'namespace') === name),
  )
  const operations = webhooks.flatMap((webhook, index) => {
    const resources = listAt(webhook, 'rules').flatMap(rule => stringsOf(at(rule, 'resources')))
    const blocksPods =
      at(webhook, 'failurePolicy') !== 'Ignore' && resources.some(name => /^(pods|\*|\*\/\*)$/.test(name))
    return blocksPods && own.length > 0
      ? addNamespaceExclusions(configuration, ['webhooks', index, 'namespaceSelector'], own)
      : []
  })
  const result = applyJsonPatch(configuration as unknown as Json, operations)
  if (result.type !== 'patched') return []
  const title = `Exclude ${own.join(', ')} from the Pod webhooks of ${configuration.metadata.name}`
  return [
    {
      label: 'Exclude its namespace',
      title,
      change: toUpdate(configuration, result.document),
      weakens: true,
    },
  ]
}

/** Copies the CA of another webhook that calls the same Service. */
function proposeCaBundle(configuration: KubeObject): readonly Proposal[] {
  const webhooks = listAt(configuration, 'webhooks')
  const serviceOf = (webhook: unknown): readonly string[] =>
    ['namespace', 'name'].map(field => textAt(webhook, 'clientConfig', 'service', field))
  const bundleOf = (webhook: unknown): string => textAt(webhook, 'clientConfig', 'caBundle')
  return webhooks.flatMap((webhook, index): Proposal | [] => {
    const other = webhooks.find(
      item =>
        isEqual(serviceOf(item), serviceOf(webhook)) && ![bundleOf(webhook), ''].includes(bundleOf(item)),
    )
    if (other === undefined || serviceOf(webhook).includes('')) return []
    return {
      label: 'Fix CA bundle',
      title: `Copy caBundle from webhook ${textAt(other, 'name')} to ${textAt(webhook, 'name')}`,
      change: toUpdate(
        configuration,
        withValue(configuration, ['webhooks', index, 'clientConfig', 'caBundle'], bundleOf(other)),
      ),
      isGuess: true,
    }
  })
}

function proposePodSecurityLevel(namespace: KubeObject): readonly Proposal[] {
  const level = textAt(namespace, ...enforcePath) === 'baseline' ? 'privileged' : 'baseline'
  return [
    {
      label: 'Lower level',
      title: `Enforce only the Pod Security level ${level} in ${namespace.metadata.name}`,
      change: toUpdate(namespace, withValue(namespace, enforcePath, level)),
      weakens: true,
      isGuess: true,
    },
  ]
}

function proposeWarning({ model }: FixContext, policy: KubeObject): readonly Proposal[] {
  if (policy.kind !== 'ValidatingAdmissionPolicy') return []
  return itemsOf(model.sources.readKind('admissionregistration.k8s.io', 'ValidatingAdmissionPolicyBinding'))
    .filter(binding => at(binding, 'spec', 'policyName') === policy.metadata.name)
    .map(binding => {
      const actions = listAt(binding, 'spec', 'validationActions').map(action =>
        action === 'Deny' ? 'Warn' : action,
      )
      return {
        label: 'Switch to Warn',
        title: `Make binding ${binding.metadata.name} warn instead of deny, wherever it applies`,
        change: toUpdate(binding, withValue(binding, ['spec', 'validationActions'], actions)),
        weakens: true,
        isGuess: true,
      }
    })
}
