import { type ReactNode, useEffect, useMemo, useState } from 'react'
import { UnifiedDiff } from '#renderer/components/diff/UnifiedDiff.tsx'
import type { OriginLocator } from '#renderer/components/forecast/BreakChain.tsx'
import { PlanForecast } from '#renderer/components/forecast/PlanForecast.tsx'
import { Button, Chip, Consequences, EmptyState } from '#renderer/components/ui/index.ts'
import { formatNameList } from '#shared/admission/model/format.ts'
import { diffTexts } from '#shared/diff/index.ts'
import type { Consequence, Plan } from '#shared/ipc/index.ts'
import { parseManifest } from '#shared/manifest/parse.ts'
import { getStepStatus, splitDangers } from './format.ts'
import { PatchMenu } from './PatchMenu.tsx'
import { PlanSteps } from './StepTable.tsx'
import { getListedSteps, getMainStep, getSendableSteps } from './sendable.ts'
import type { DraftState } from './useDraft.ts'
import { useForecast } from './useForecast.ts'
import styles from './Writes.module.css'

export interface EditDiffProps {
  readonly draftState: DraftState
  /** The dry run plan for the current text. Null until a dry run completes. */
  readonly plan: Plan | null
  /** The text is a patch rather than a full object. */
  readonly isPatch: boolean
  /** The fields that the plan leaves out, because the user kept their live values. */
  readonly keptFields: readonly string[]
  /** The review is open and shows the forecast itself. */
  readonly isReviewing: boolean
  readonly locate: OriginLocator
  /** Deletes and recreates the object in order to change an immutable field. */
  readonly onRecreate: () => void
  readonly onUpdateStatus: () => void
}

/** Shows the user's edits as a diff, or the dry run result once there is one. */
export function EditDiff(props: EditDiffProps) {
  const { draftState, plan, isPatch, onRecreate } = props
  return (
    <section className="pane" aria-label="Preview">
      {plan !== null && (
        <DryRunResult
          key={plan.id}
          {...props}
          plan={plan}
          onRecreate={draftState.draft?.ref === null ? null : onRecreate}
        />
      )}
      {plan === null && !isPatch && <LocalDiff draftState={draftState} />}
      {plan === null && isPatch && (
        <EmptyState
          title="Patch mode"
          detail="Enter only the fields to change, then run a dry run to preview the result."
        />
      )}
    </section>
  )
}

interface DryRunResultProps
  extends Pick<EditDiffProps, 'onUpdateStatus' | 'isReviewing' | 'locate' | 'keptFields'> {
  readonly plan: Plan
  readonly onRecreate: (() => void) | null
}

function DryRunResult({
  plan,
  isReviewing,
  locate,
  keptFields,
  onRecreate,
  onUpdateStatus,
}: DryRunResultProps) {
  const mainStep = getMainStep(plan.steps)
  const { dangers, others } = splitDangers(
    plan.consequences.filter(item => plan.canSend || isDraftNote(item)),
  )
  const statusGroups = Map.groupBy(
    getListedSteps(plan.steps).map(step => getStepStatus(step)),
    ({ text }) => text,
  )
  return (
    <>
      <div className={styles.sideHeader}>
        <span>Dry run result</span>
        <span className="spacer" />
        {[...statusGroups].map(([text, group]) => (
          <Chip key={text} tone={group[0]?.tone}>
            {mainStep === null ? `${text}: ${group.length}` : text}
          </Chip>
        ))}
        {plan.steps.some(step => step.isStatusIgnored) && !plan.isReadOnly && (
          <Button onPress={onUpdateStatus}>Update status…</Button>
        )}
        {onRecreate !== null && (mainStep?.immutableChanges.length ?? 0) > 0 && !plan.isReadOnly && (
          <Button onPress={onRecreate}>Delete and recreate…</Button>
        )}
      </div>
      <div className="scroll-page gap-2">
        {!isReviewing && <DraftForecast plan={plan} locate={locate} dangers={dangers} />}
        {keptFields.length > 0 && (
          <p className="hint-text">{`Keeps the live value of ${formatNameList(keptFields)}. You can change this in the review.`}</p>
        )}
        <PlanSteps steps={plan.steps} links={{ context: plan.context }} selection={null}>
          <Consequences consequences={others} />
        </PlanSteps>
      </div>
    </>
  )
}

interface DraftForecastProps extends Pick<DryRunResultProps, 'plan' | 'locate'> {
  readonly dangers: readonly Consequence[]
}

function DraftForecast({ plan, locate, dangers }: DraftForecastProps): ReactNode {
  const { impact, error, isApplicable } = useForecast(plan, new Set(getSendableSteps(plan.steps)))
  // The plan is gone once it is applied.
  if (!isApplicable || error?.reason === 'NoPlan') return <Consequences consequences={dangers} />
  return <PlanForecast context={plan.context} {...{ impact, error, locate, dangers }} />
}

/** Debounced so that diffing a long text does not slow down typing. */
const diffDebounceMs = 150

function LocalDiff({ draftState: { draft, text, baseText } }: { readonly draftState: DraftState }) {
  const [{ original, edited }, setCompared] = useState({ original: baseText, edited: text })
  useEffect(() => {
    const timer = setTimeout(() => setCompared({ original: baseText, edited: text }), diffDebounceMs)
    return () => clearTimeout(timer)
  }, [baseText, text])
  const rows = useMemo(() => (edited === original ? [] : diffTexts(original, edited)), [original, edited])
  if (draft?.ref === null && rows.length === 0)
    return (
      <EmptyState title="No preview yet" detail="Run a dry run to preview the result from the API server." />
    )
  return (
    <>
      <div className={styles.sideHeader}>
        <span>Your changes</span>
        <span className="spacer" />
        {rows.length > 0 && (
          <PatchMenu
            rows={rows}
            file={draft?.file ?? ''}
            getVersions={draft?.ref === null ? null : () => [original, edited].map(parseFirstObject)}
          />
        )}
      </div>
      <UnifiedDiff
        rows={rows}
        beforeLabel="original"
        afterLabel="draft"
        emptyDetail="Your edits appear here. Run a dry run to preview the result from the API server."
      />
    </>
  )
}

const parseFirstObject = (text: string) =>
  parseManifest(text).documents.find(({ isEmpty }) => !isEmpty)?.object

const isDraftNote = ({ severity, total }: Consequence): boolean => severity === 'warning' && total === 0
