/** Pod Security Admission, as configured by namespace labels. */

import type { Rule } from '#shared/admission/model/rules.ts'
import {
  formatLevel,
  type LevelVersion,
  labelPrefix,
  readPolicy,
} from '#shared/apiserver/plugins/podSecurity/levels.ts'
import type { Labels } from '#shared/kube/index.ts'
import { podSecurityKind } from '../audit/types.ts'
import type {
  CatalogBinding,
  CatalogNamespace,
  CatalogPolicy,
  CoverageOutcome,
  PolicyAction,
} from './types.ts'

const actionByMode = { enforce: 'Deny', warn: 'Warn', audit: 'Audit' } as const satisfies Record<
  string,
  PolicyAction
>
type Mode = keyof typeof actionByMode
const modeNames = Object.keys(actionByMode) as readonly Mode[]

const podRule: Rule = {
  operations: ['CREATE', 'UPDATE'],
  apiGroups: [''],
  apiVersions: ['v1'],
  resources: ['pods'],
  resourceNames: [],
  scope: '*',
}

const levelSummaries = {
  baseline:
    'Forbids privileged containers, host namespaces, host ports, hostPath volumes, unsafe capabilities and sysctls, and unconfined security profiles.',
  restricted:
    'Includes baseline. Containers must also run as non-root, drop all capabilities, disallow privilege escalation, set a seccomp profile and use only safe volume types.',
}

const exemptionsNote = 'Exemptions in the API server’s configuration cannot be read.'

const emptyPolicy = {
  engine: 'Pod Security',
  kind: podSecurityKind,
  ref: null,
  resourceRules: [podRule],
  excludedRules: [],
  rules: [],
  fields: [],
  problems: [],
  supportedTools: [],
} satisfies Partial<CatalogPolicy>

/** One policy for each level and version in use, with one binding for each mode. */
export function getPodSecurityEntries(namespaces: readonly CatalogNamespace[]): readonly CatalogPolicy[] {
  const activeModes = namespaces.flatMap(({ name, labels }) =>
    getActiveModes(labels ?? {}).map(entry => ({ ...entry, name })),
  )
  return [...Map.groupBy(activeModes, ({ level }) => formatLevel(level))].map(([name, group]) => {
    const level = group[0]?.level.level === 'baseline' ? 'baseline' : 'restricted'
    return {
      ...emptyPolicy,
      id: `pod-security/${name}`,
      name,
      description: `Pods must meet the ${level} Pod Security Standard.`,
      supportedTools: ['audit'],
      rules: [
        { path: 'level', title: `Level ${level}`, code: null, message: '', note: levelSummaries[level] },
      ],
      fields: [{ label: 'Exemptions', text: exemptionsNote }],
      bindings: modeNames.flatMap(mode => {
        const names = group.filter(entry => entry.mode === mode).map(entry => entry.name)
        const namespaces = [{ type: 'names', field: `${labelPrefix}${mode}`, names }] as const
        return names.length === 0 ? [] : [{ ...createModeBinding(mode, name), namespaces }]
      }),
    }
  })
}

/** Returns the namespace's Pod Security settings as one policy, with a binding for each active mode. */
export function getNamespacePodSecurity({ labels }: CatalogNamespace): CatalogPolicy {
  const bindings = getActiveModes(labels ?? {}).map(({ mode, level }): CatalogBinding => {
    const state = ({ enforce: 'enforced', warn: 'warned', audit: 'audited' } as const)[mode]
    // Without its own label, the warn mode inherits the enforce level.
    const labelMode = labels?.[`${labelPrefix}${mode}`] === undefined ? 'enforce' : mode
    const label = `${labelPrefix}${labelMode}`
    const reason = `The namespace has the label ${label}=${labels?.[label]}.`
    return { ...createModeBinding(mode, formatLevel(level)), outcomeOverride: { state, reason } }
  })
  return {
    ...emptyPolicy,
    id: 'pod-security',
    name: 'Pod Security',
    bindings,
    fallbackOutcome: getFallback(labels),
  }
}

function getFallback(labels: Labels | null): CoverageOutcome {
  if (labels === null) return { state: 'unknown', reason: 'The namespace’s labels are unknown.' }
  return labels[`${labelPrefix}enforce`] === 'privileged'
    ? { state: 'exempt', reason: `The namespace has the label ${labelPrefix}enforce=privileged.` }
    : {
        state: 'unknown',
        reason: `The namespace has no label ${labelPrefix}enforce. The cluster’s default applies, which is privileged unless the API server is configured otherwise.`,
      }
}

function getActiveModes(labels: Labels): readonly { readonly mode: Mode; readonly level: LevelVersion }[] {
  const policy = readPolicy(labels)
  return modeNames
    .map(mode => ({ mode, level: policy[mode] }))
    .filter(entry => entry.level.level !== 'privileged')
}

function createModeBinding(mode: Mode, level: string): CatalogBinding {
  return {
    id: `pod-security/${level}/${mode}`,
    name: `${mode}=${level}`,
    caption: 'Mode',
    ref: null,
    actions: [actionByMode[mode]],
    namespaces: [],
    restrictions: [],
    parameter: null,
    resourceRules: [],
    excludedRules: [],
    fields: [],
    problems: [],
  }
}
