import { useMemo } from 'react'
import { DiffView } from '#renderer/components/diff/DiffView.tsx'
import { Banner, CodeBlock, Section } from '#renderer/components/ui/index.ts'
import { compare, diffLines, printYaml } from '#shared/diff/index.ts'
import type { DebugPlan } from '#shared/ipc/index.ts'
import styles from './Terminal.module.css'

/** Shows the planned request, its dry run result and any warnings. */
export function DebugPlanView({ plan }: { readonly plan: DebugPlan }) {
  const rows = useMemo(() => diffLines(compare(plan.object, plan.result)), [plan])
  return (
    <>
      <p>{plan.summary}</p>
      {plan.problem !== undefined && (
        <Banner tone="bad">
          The API server rejected the dry run: {plan.problem.message} {(plan.problem.causes ?? []).join(' ')}
        </Banner>
      )}
      {plan.warnings.map(warning => (
        <Banner key={warning} tone="warning">
          {warning}
        </Banner>
      ))}
      <Section title="Request">
        <p className={styles.hint}>
          <code>{`${plan.method} ${plan.path}`}</code>
        </p>
        <div className={styles.requestBody}>
          <CodeBlock label="Request body">{printYaml(plan.object)}</CodeBlock>
        </div>
      </Section>
      {plan.result !== null && (
        <Section title="Dry run result">
          <div className={styles.diff}>
            <DiffView
              rows={rows}
              beforeLabel="request"
              afterLabel="dry run result"
              emptyDetail="The API server would store the submitted object unchanged."
            />
          </div>
        </Section>
      )}
    </>
  )
}
