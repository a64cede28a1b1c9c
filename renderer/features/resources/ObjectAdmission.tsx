import { type ReactNode, use } from 'react'
import { ViolationLine } from '#renderer/components/problems/ViolationLine.tsx'
import { Section } from '#renderer/components/ui/index.ts'
import type { Caveat } from '#renderer/components/view/CaveatChip.tsx'
import { toAssumption, toGap, useCaveats } from '#renderer/components/view/CaveatScope.tsx'
import type { ObjectProps } from '#renderer/components/view/props.ts'
import { useDiscovery, useStream } from '#renderer/platform/live/index.ts'
import { urlFor } from '#renderer/routing/index.ts'
import { podTemplatePath } from '#shared/apiserver/request/podTemplates.ts'
import type { Violation, ViolationsView } from '#shared/ipc/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { FeatureSlots } from './featureSlots.ts'

const firstPage = { start: 0, count: 200 }
const maxVisibleRows = 2

/** Reported results come from a policy engine's own reports. `gaps` describes data that could not be read. */
function getCaveats({ rows, gaps, total }: ViolationsView): readonly Caveat[] {
  const hasOnlyReportedResults = total > 0 && rows.every(({ source }) => source !== undefined)
  return [
    ...(hasOnlyReportedResults
      ? [
          toAssumption(
            'Only reported admission results are listed. The Admission tab shows all matching rules.',
          ),
        ]
      : []),
    ...(total > rows.length ? [toGap(`Showing ${rows.length} of ${total} admission results.`)] : []),
    ...(total > 0 ? gaps.map(toGap) : []),
  ]
}

/**
 * Shows an object's violations and the policies that apply to a workload's Pods. It never reports "no
 * violations", because the object may not have been checked.
 */
export function ObjectAdmission({ context, objectRef }: ObjectProps): ReactNode {
  const { PodAdmission } = use(FeatureSlots)
  const { namespace, name } = objectRef
  const { group, resource } = objectRef.resource
  const kind = useDiscovery(context)?.resources.find(
    info => info.group === group && info.resource === resource,
  )?.kind
  const view = useStream(
    'violations.view',
    kind ? { context, object: { group, kind, namespace, name }, query: firstPage } : null,
  ).value
  useCaveats(view ? getCaveats(view) : [])
  const isWorkload = podTemplatePath(resource, group)?.[0] === 'spec'
  if (!isWorkload && !view?.total) return null
  const { results = [], unevaluated = [] } = Object.groupBy(view?.rows ?? [], ({ effect }) =>
    effect === 'unknown' ? 'unevaluated' : 'results',
  )
  const renderRow = (row: Violation): ReactNode => (
    <ViolationLine key={JSON.stringify(row)} context={context} violation={row} omit="object" />
  )
  const renderCollapsed = (title: string, rows: readonly Violation[]): ReactNode =>
    rows.length > 0 && (
      <details>
        <summary className="help-text">{title}</summary>
        {rows.map(renderRow)}
      </details>
    )
  const auditUrl = urlFor.audit(context, { namespaces: namespace === '' ? [] : [namespace] })
  return (
    <Section title="Admission" actions={<a href={auditUrl}>All violations</a>}>
      {results.length > 0 && <div>{results.slice(0, maxVisibleRows).map(renderRow)}</div>}
      {renderCollapsed(
        pluralize(results.length - maxVisibleRows, 'more result'),
        results.slice(maxVisibleRows),
      )}
      {isWorkload && <PodAdmission context={context} objectRef={objectRef} />}
      {renderCollapsed(`${pluralize(unevaluated.length, 'rule')} not evaluated`, unevaluated)}
    </Section>
  )
}
