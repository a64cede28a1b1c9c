import { useEffect, useMemo, useState } from 'react'
import { UnifiedDiff } from '#renderer/components/diff/UnifiedDiff.tsx'
import { Button, Chip, Consequences, EmptyState } from '#renderer/components/ui/index.ts'
import { diffTexts } from '#shared/diff/index.ts'
import type { Plan } from '#shared/ipc/index.ts'
import { parseManifest } from '#shared/manifest/parse.ts'
import { ImpactSection } from './ImpactSection.tsx'
import { PatchMenu } from './PatchMenu.tsx'
import { Steps } from './StepTable.tsx'
import { listedSteps, mainStepOf, sendableOf } from './sendable.ts'
import type { OpenDraft } from './useDraft.ts'
import styles from './Writes.module.css'
import { stepState } from './words.ts'

export interface EditDiffProps {
  readonly open: OpenDraft
  /** The dry run plan for the current text. Null until a dry run completes. */
  readonly plan: Plan | null
  /** The text is a patch rather than a full object. */
  readonly isPatch: boolean
  /** The review is open and shows the impact itself. */
  readonly isReviewing: boolean
  /** Deletes and recreates the object in order to change an immutable field. */
  readonly onRecreate: () => void
  readonly onUpdateStatus: () => void
}

/** Shows the user's edits as a diff, or the dry run result once there is one. */
export function EditDiff({ open, plan, isPatch, isReviewing, onRecreate, onUpdateStatus }: EditDiffProps) {
  return (
    <section className={styles.side} aria-label="Preview">
      {plan !== null && (
        <Planned
          key={plan.id}
          plan={plan}
          isReviewing={isReviewing}
          onRecreate={open.draft?.ref === null ? null : onRecreate}
          onUpdateStatus={onUpdateStatus}
        />
      )}
      {plan === null && !isPatch && <Typed open={open} />}
      {plan === null && isPatch && (
        <EmptyState
          title="Patch mode"
          detail="Enter only the fields to change, then run a dry run to preview the result."
        />
      )}
    </section>
  )
}

interface PlannedProps extends Pick<EditDiffProps, 'onUpdateStatus' | 'isReviewing'> {
  readonly plan: Plan
  readonly onRecreate: (() => void) | null
}

function Planned({ plan, isReviewing, onRecreate, onUpdateStatus }: PlannedProps) {
  const main = mainStepOf(plan.steps)
  const states = Map.groupBy(
    listedSteps(plan.steps).map(step => stepState(step)),
    ({ text }) => text,
  )
  return (
    <>
      <div className={styles.sideHead}>
        <span>Dry run result</span>
        <span className="spacer" />
        {[...states].map(([text, all]) => (
          <Chip key={text} meaning={all[0]?.meaning}>
            {main === null ? `${text}: ${all.length}` : text}
          </Chip>
        ))}
        {plan.steps.some(step => step.isStatusIgnored) && !plan.isProtected && (
          <Button onPress={onUpdateStatus}>Update status…</Button>
        )}
        {onRecreate !== null && (main?.immutable.length ?? 0) > 0 && !plan.isProtected && (
          <Button onPress={onRecreate}>Delete and recreate…</Button>
        )}
      </div>
      <div className={styles.sideBody}>
        {!isReviewing && <ImpactSection plan={plan} steps={sendableOf(plan.steps)} />}
        {plan.canSend && <Consequences consequences={plan.consequences} />}
        <Steps steps={plan.steps} links={{ context: plan.context }} choice={null} />
      </div>
    </>
  )
}

/** Debounced so that diffing a long text does not slow down typing. */
const comparePause = 150

function Typed({ open: { draft, text, opened: base } }: { readonly open: OpenDraft }) {
  const [{ opened, typed }, setCompared] = useState({ opened: base, typed: text })
  useEffect(() => {
    const timer = setTimeout(() => setCompared({ opened: base, typed: text }), comparePause)
    return () => clearTimeout(timer)
  }, [base, text])
  const rows = useMemo(() => (typed === opened ? [] : diffTexts(opened, typed)), [opened, typed])
  if (draft?.ref === null && rows.length === 0)
    return (
      <EmptyState title="No preview yet" detail="Run a dry run to preview the result from the API server." />
    )
  return (
    <>
      <div className={styles.sideHead}>
        <span>Your changes</span>
        <span className="spacer" />
        {rows.length > 0 && (
          <PatchMenu
            rows={rows}
            file={draft?.file ?? ''}
            versions={draft?.ref === null ? null : () => [opened, typed].map(objectIn)}
          />
        )}
      </div>
      <UnifiedDiff
        rows={rows}
        beforeLabel="original"
        afterLabel="draft"
        sameDetail="Your edits appear here. Run a dry run to preview the result from the API server."
      />
    </>
  )
}

const objectIn = (text: string) => parseManifest(text).documents.find(({ isEmpty }) => !isEmpty)?.object
