import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { Sources } from '#main/cluster/live/index.ts'
import { createEngineTestCluster } from '#test/support/admission/engines.ts'
import { createCauseReader } from './index.ts'

const cluster = createEngineTestCluster(
  ['kyverno', 'gatekeeper'].flatMap(
    engine =>
      JSON.parse(
        readFileSync(join(import.meta.dirname, `../../../../test/cases/engines/${engine}.json`), 'utf8'),
      ).objects,
  ),
)
const sources = {
  servedApis: cluster.servedApis,
  readKind: (group: string, kind: string) => {
    const list = cluster.objects({ group, kind, version: '', namespace: '', name: '' })
    if (list.state !== 'known') return list
    return { ...list, items: list.items.filter(({ apiVersion }) => apiVersion.startsWith(`${group}/`)) }
  },
} as unknown as Sources

/** Formats each cause as "policy binding rules", or as its type if it is not a policy. */
const describeCauses = (text: string): readonly string[] =>
  createCauseReader(text, '')(sources, {
    read: () => ({ lists: [], revisions: [] }),
  }).flatMap(({ targets }) =>
    targets.map(target =>
      target.type === 'policy'
        ? [target.selection.policy, target.selection.binding, ...target.selection.rules]
            .filter(Boolean)
            .join(' ')
        : target.type,
    ),
  )

const webhookDenial = (webhook: string, message: string): string =>
  `Error from server: admission webhook "${webhook}" denied the request: ${message}`

const kyvernoDenial = webhookDenial(
  'validate.kyverno.svc-fail',
  `

resource Deployment/shop/web was blocked due to the following policies 

host-access:
  autogen-no-host-network: 'hostNetwork: true is not allowed, because it exposes the
    network of the node to the Pod.'
always-deny-pattern:
  agent-services: 'validation error: Agents need an approval. rule agent-services failed at path /metadata/labels/'
`,
)
const kyvernoRules = [
  'ClusterPolicy/host-access rules[0].validate.cel.expressions[0]',
  'Policy/shop/always-deny-pattern rules[0]',
]
const sourcePath = 'targets[0].code[0].source'

test.each([
  ['a ClusterPolicy and a Policy', kyvernoDenial, kyvernoRules],
  ['a Kyverno denial in a JSON log line', JSON.stringify({ error: kyvernoDenial }), kyvernoRules],
  [
    'two ValidatingPolicies',
    webhookDenial(
      'vpol.validate.kyverno.svc-fail',
      'Policy no-debug failed: Trace mode is not allowed.; Policy keep-owned error: x',
    ),
    ['ValidatingPolicy/no-debug validations[1]', 'ValidatingPolicy/keep-owned validations[0]'],
  ],
  [
    'two constraints',
    webhookDenial(
      'validation.gatekeeper.sh',
      '[prod-labels] Label [team] is required.\n[pinned-images] hostNetwork is not allowed.',
    ),
    [
      expect.stringMatching(/^ConstraintTemplate\/needslabels NeedsLabels\/prod-labels targets\[0\].*rego$/),
      `ConstraintTemplate/pinnedimages PinnedImages/pinned-images ${sourcePath}.validations[1]`,
    ],
  ],
  [
    'warnings',
    'Warning: [dev-replicas] Too many.\nWarning: Policy prod-team failed: No.\nWarning: policy config-owner.team-label: No.',
    [
      `ConstraintTemplate/replicalimit ReplicaLimit/dev-replicas ${sourcePath}.validations[0]`,
      'ValidatingPolicy/prod-team validations[0]',
      'ClusterPolicy/config-owner rules[0].validate.cel.expressions[0]',
    ],
  ],
  [
    'a policy that Kyverno generated',
    "ValidatingAdmissionPolicy 'vpol-replica-limit' with binding 'vpol-replica-limit-binding' denied request: At most 5",
    ['ValidatingPolicy/replica-limit validations[0]'],
  ],
  [
    'a policy that Gatekeeper generated',
    "ValidatingAdmissionPolicy 'gatekeeper-replicalimit' with binding 'gatekeeper-replicalimit-replica-limit' denied request: No",
    [`ConstraintTemplate/replicalimit ReplicaLimit/replica-limit ${sourcePath}.validations[0]`],
  ],
  ['an unknown constraint', webhookDenial('validation.gatekeeper.sh', '[deleted] No.'), ['webhook']],
  ['a failed call', 'failed calling webhook "validation.gatekeeper.sh": [prod-labels] timeout', ['webhook']],
])('finds the cause for %s', (_, text, expected) => {
  expect(describeCauses(text)).toEqual(expected)
})
