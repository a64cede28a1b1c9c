/** The access and network checks, as findings. `gatehouse findings` runs them only with `--include`. */

import type { OptionalFindingId } from '#shared/admission/findings/ids.ts'
import { optionalCheckTexts } from '#shared/admission/findings/texts/optional.ts'
import type { Finding } from '#shared/admission/findings/types.ts'
import { parseApiVersion, type SourceLoadState } from '#shared/kube/index.ts'
import type { NetworkRef } from '#shared/network/refs.ts'
import { rbacLabel } from '#shared/rbac/subjects.ts'
import { readStream } from './readStream.ts'
import type { OpenedSource } from './session.ts'

export interface OptionalFindings {
  readonly findings: readonly Finding[]
  readonly sources: readonly SourceLoadState[]
}

export const optionalChecks = { access: loadAccessFindings, network: loadNetworkFindings }

function createFinding(
  { api }: OpenedSource,
  id: OptionalFindingId,
  { apiVersion, kind, namespace, name }: NetworkRef,
  evidence: readonly string[],
  isCertain = true,
): Finding {
  const { severity, title, impact, fix } = optionalCheckTexts[id]
  const { group, version } = parseApiVersion(apiVersion)
  const resource = { group, version, resource: api.findKind(group, kind)?.resource ?? '' }
  return {
    id,
    key: [id, kind, namespace, name, evidence[0]].join(' '),
    severity: isCertain ? severity : 'medium',
    title,
    objects: [{ kind, ref: { resource, namespace, name } }],
    evidence,
    impact,
    fix: { description: fix },
    docs: `docs/findings.md#${id}`,
  }
}

/** Creates a load state that marks the result as incomplete. */
function createUnreadableState(kind: string, message: string): SourceLoadState {
  return { kind, state: 'unreadable', error: { kind: 'invalid', message } }
}

async function loadNetworkFindings(source: OpenedSource): Promise<OptionalFindings> {
  const { sources, result } = await readStream(source, 'network.view', { query: {} })
  const findingIds = {
    selectsNothing: 'network-selects-nothing',
    blocksDns: 'network-blocks-dns',
    servicePort: 'network-service-port',
    blocksWebhook: 'network-blocks-webhook',
    podsOnly: 'network-blocks-webhook',
  } as const
  const findings = (result?.problems ?? []).flatMap(({ check, policy, message }) => {
    if (check === 'malformed') return []
    return createFinding(source, findingIds[check], policy, [message], check !== 'podsOnly')
  })
  const incomplete = result?.incomplete ?? ['Timed out checking network policies.']
  const unreadable = incomplete.map(message => createUnreadableState('NetworkPolicy', message))
  return { findings, sources: [...sources, ...unreadable] }
}

async function loadAccessFindings(source: OpenedSource): Promise<OptionalFindings> {
  const query = { type: 'risks', verb: '', resource: '', name: '', namespace: '', subject: '' } as const
  const { sources, malformed, result } = await readStream(source, 'access.view', { query })
  if (typeof result === 'string' || result?.type !== 'risks') {
    const message = typeof result === 'string' ? result : 'Timed out checking roles and bindings.'
    return { findings: [], sources: [...sources, createUnreadableState('Role', message)] }
  }
  const escalations = result.paths.flatMap(({ steps, isDefault }) => {
    // Report a user-created binding if there is one. Otherwise report the built-in binding, since subjects
    // can be added to those too.
    const permissions = steps[0]?.permissions ?? []
    const binding = (permissions.find(({ grant }) => !grant.isDefault) ?? permissions[0])?.grant.binding
    const evidence = steps.map(
      ({ from, summary, to }) =>
        `${rbacLabel(from)} can ${summary}${to === null ? '' : ` ${rbacLabel(to)}`}.`,
    )
    if (isDefault || binding === undefined) return []
    return createFinding(source, 'rbac-escalation', binding, evidence)
  })
  const problems = result.problems.flatMap(({ check, ref, message, isDefault }) => {
    if (isDefault || check === 'malformed') return []
    const id = check === 'anonymous' ? 'rbac-anonymous' : 'rbac-missing-reference'
    return createFinding(source, id, ref, [message])
  })
  return {
    findings: [...escalations, ...problems],
    sources: [...sources, ...malformed.map(message => createUnreadableState('Role', message))],
  }
}
