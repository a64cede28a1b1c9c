import { type Finding, toneOfFinding } from '#shared/admission/findings/types.ts'
import type { BackendEntry } from '#shared/admission/inventory/backendHealth.ts'
import type { StatusProps } from './Status.tsx'

export function getBackendStatus(
  { type, ref, problems, endpoint, unavailableReason }: BackendEntry,
  isOutdated: boolean,
  findings: readonly Finding[],
): StatusProps {
  const isFailing = findings.some(
    ({ id, objects: [first] }) =>
      id === 'webhook-failing' && first?.kind === 'CustomResourceDefinition' && first.ref.name === ref.name,
  )
  if (isFailing) return { tone: 'bad', label: 'Failing' }
  const worst = problems.find(({ severity }) => severity === 'high') ?? problems[0]
  if (unavailableReason !== null && worst?.severity !== 'high') return { tone: 'bad', label: 'Unavailable' }
  if (worst !== undefined) return { tone: toneOfFinding(worst), label: worst.title }
  if (isOutdated || endpoint.tone === 'unknown') return { tone: 'unknown', label: 'Unknown' }
  if (type !== 'APIService' && endpoint.tone === 'good') return { tone: 'unknown', label: 'Not verified' }
  return {
    tone: endpoint.tone,
    label: endpoint.tone === 'good' ? 'Endpoints ready' : 'Endpoints not ready',
  }
}
