import { CauseNotice } from '#renderer/components/problems/CauseNotice.tsx'
import { Section } from '#renderer/components/ui/index.ts'
import { urlFor } from '#renderer/routing/index.ts'
import { healthOf } from '#shared/kinds/index.ts'
import { ObjectAdmission } from '../../ObjectAdmission.tsx'
import { useCurrentObject } from '../currentObject.ts'
import { EventList } from '../EventList.tsx'
import styles from '../Object.module.css'
import { useObjectMap } from '../tree/useObjectMap.ts'
import { CausedProblems } from './CausedProblems.tsx'
import { ConditionList } from './ConditionList.tsx'
import { ContainerFailureList } from './ContainerFailureList.tsx'
import { getConditions } from './conditions.ts'
import { getContainerFailures, omitDuplicateMessages } from './containerFailures.ts'
import { DataSection } from './DataSection.tsx'
import { getDataEntries } from './data.ts'
import { FieldList, TableSection } from './FieldView.tsx'
import { KindSections } from './KindSections.tsx'
import { LabelList } from './LabelList.tsx'
import { RelatedList } from './RelatedList.tsx'
import { summarizeObject } from './summaries.ts'
import { NodeHeartbeat } from './usage/NodeHeartbeat.tsx'
import { NodeSections } from './usage/NodeSections.tsx'
import { getUsageScope } from './usage/scope.ts'
import { UsageSection } from './usage/UsageSection.tsx'
import { WorkloadPods } from './WorkloadPods.tsx'

/** The Events tab shows the rest. */
const maxEvents = 6

/** An overview of the object's key fields, problems, conditions and recent events. */
export function SummaryTab() {
  const { context, ref, object } = useCurrentObject()
  const { fields, tables, leadTable } = summarizeObject(object)
  const cause = useObjectMap()?.groups[0]?.nodes.find(node => node.isFocused)?.cause ?? null
  const dataEntries = getDataEntries(object)
  const usageScope = getUsageScope(object)
  const conditions = getConditions(object)
  const isFailing = healthOf(object).state !== 'healthy' && conditions.some(({ tone }) => tone === 'bad')
  return (
    <div className={styles.scrollArea}>
      <div className={styles.summary}>
        <div className="stack gap-5">
          {cause !== null && <CauseNotice context={context} cause={cause} />}
          <CausedProblems excludeId={cause?.id} />
          <ContainerFailureList failures={omitDuplicateMessages(getContainerFailures(object), cause)} />
          {usageScope?.type === 'workload' && <WorkloadPods labelSelector={usageScope.labelSelector} />}
          {isFailing && <ConditionList conditions={conditions} />}
          {leadTable && <TableSection table={leadTable} />}
          {fields.length > 0 && (
            <Section title={object.kind}>
              <div className={styles.facts}>
                <FieldList fields={fields} />
              </div>
            </Section>
          )}
          <ObjectAdmission context={context} objectRef={ref} />
          <KindSections />
          {usageScope !== null && <UsageSection target={usageScope} />}
          {usageScope?.type === 'node' && <NodeSections />}
          {dataEntries !== null && <DataSection entries={dataEntries} />}
          {tables.map(table => (
            <TableSection key={table.title} table={table} />
          ))}
          {!isFailing && <ConditionList conditions={conditions} />}
          <Section title="Events" actions={<a href={urlFor.object(context, ref, 'events')}>All events</a>}>
            <EventList limit={maxEvents} />
          </Section>
        </div>
        <div className="stack gap-5">
          {usageScope?.type === 'node' && <NodeHeartbeat />}
          <RelatedList />
          <LabelList title="Labels" values={object.metadata.labels} />
          <LabelList title="Annotations" values={object.metadata.annotations} />
        </div>
      </div>
    </div>
  )
}
