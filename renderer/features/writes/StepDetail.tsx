import { type ReactNode, useMemo, useState } from 'react'
import { DiffView } from '#renderer/components/diff/DiffView.tsx'
import { UnifiedDiff } from '#renderer/components/diff/UnifiedDiff.tsx'
import { LinkedMessage } from '#renderer/components/problems/LinkedMessage.tsx'
import { Banner, Button, Chip, CodeBlock, Section } from '#renderer/components/ui/index.ts'
import {
  compare,
  diffLines,
  diffTexts,
  printForDiff,
  withoutServerFields,
  withoutServerMetadata,
} from '#shared/diff/index.ts'
import type { AttributedChange, PlanStep } from '#shared/ipc/index.ts'
import type { ContextId, KubeObject } from '#shared/kube/index.ts'
import { containsSecretData } from '#shared/secrets/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { excerpt, formatChangeAuthor, formatErrorWithCauses } from './format.ts'
import { PatchMenu } from './PatchMenu.tsx'
import styles from './Writes.module.css'

export interface StepLinkOptions {
  readonly context: ContextId
  /** Called when the user follows a link to the rule that denied a request. */
  readonly onNavigate?: () => void
}

export interface StepDetailProps {
  readonly linkOptions: StepLinkOptions
  readonly step: PlanStep
  /** The step plus any ownership-only requests for the same object, in order. Defaults to just the step. */
  readonly requests?: readonly PlanStep[]
  /** True next to the editor, where space is limited. */
  readonly isSidePane?: boolean
  /** False if `children` list the ownership conflicts. */
  readonly showConflicts?: boolean
  /** Shown between the changed fields and the diff. */
  readonly children?: ReactNode
}

/** Previews one request: changed fields and their causes, server messages, the diff and the body. */
export function StepDetail({
  step,
  linkOptions,
  requests = [step],
  isSidePane = false,
  showConflicts = true,
  children,
}: StepDetailProps) {
  return (
    <div className="stack gap-3">
      <StepNotes step={step} linkOptions={linkOptions} showConflicts={showConflicts} />
      <ChangeList changes={step.changes} />
      {children}
      <StepDiff step={step} isSidePane={isSidePane} />
      {requests.map(request => request.path !== '/' && <RequestDetails key={request.index} step={request} />)}
    </div>
  )
}

/** Starts expanded only if the step has nothing more informative to show. */
function RequestDetails({
  step: { title, method, path, body, hasDryRun, isOwnershipOnly, problem },
}: Pick<StepDetailProps, 'step'>) {
  const [isOpen, setIsOpen] = useState(!hasDryRun && !isOwnershipOnly && problem === undefined)
  return (
    <details className={styles.request} open={isOpen} onToggle={event => setIsOpen(event.currentTarget.open)}>
      <summary>{`Request: ${title}`}</summary>
      <code>{`${method} ${path}`}</code>
      {isOpen && body !== '' && (
        <div className={styles.body}>
          <CodeBlock label="Request body">{body}</CodeBlock>
        </div>
      )}
    </details>
  )
}

/** Shows the step's banners, such as errors, immutable fields and server warnings. */
function StepNotes({ step, linkOptions, showConflicts }: StepDetailProps) {
  const namespace = step.ref?.namespace ?? ''
  const { problem, immutableChanges, conflicts, warnings, hasDryRun, position } = step
  return (
    <>
      {problem !== undefined && (
        <Banner tone="bad">
          {position === undefined ? '' : `Line ${position.line}: `}
          <LinkedMessage {...linkOptions} namespace={namespace} text={formatErrorWithCauses(problem)} />
        </Banner>
      )}
      {problem === undefined &&
        showConflicts &&
        [...Map.groupBy(conflicts, ({ managers }) => managers.join(', '))].map(([managers, group]) => (
          <Banner key={managers} tone="warning">
            {`Takes ownership of ${group.map(({ field }) => field).join(', ')} from ${managers}.`}
          </Banner>
        ))}
      {immutableChanges.map(({ field, before, after }) => (
        <div key={field} className={styles.change}>
          <ValueChange field={field} before={before} after={after} />
          <Chip tone="bad">immutable</Chip>
        </div>
      ))}
      {step.isStatusIgnored && (
        <Banner tone="warning">
          This request does not change <code>status</code>, because status is a subresource. To change the
          status, select “Update status…” in the editor. A controller may later overwrite the status that you
          set.
        </Banner>
      )}
      {warnings.map(warning => (
        <Banner key={warning} tone="warning">
          {warning}
        </Banner>
      ))}
      {!hasDryRun && !step.isDryRunRejected && problem === undefined && step.dependsOn.length === 0 && (
        <Banner tone="unknown">This request has no dry run, so its result cannot be previewed.</Banner>
      )}
    </>
  )
}

function ChangeList({ changes }: { readonly changes: readonly AttributedChange[] }) {
  if (changes.length === 0) return null
  return (
    <Section title="Changes" subtitle={pluralize(changes.length, 'field')}>
      <ul>
        {changes.slice(0, maxChanges).map(change => (
          <li key={`${change.kind} ${change.field}`} className={styles.change}>
            <ValueChange {...change} />
            <Chip tone={causeTones[change.cause.by]} title={formatChangeAuthor(change.cause)}>
              {formatChangeAuthor(change.cause)}
            </Chip>
          </li>
        ))}
        {changes.length > maxChanges && (
          <li className="hint-text">{`${pluralize(changes.length - maxChanges, 'more field')} in the diff`}</li>
        )}
      </ul>
    </Section>
  )
}

const causeTones = {
  mine: undefined,
  defaulting: undefined,
  admission: 'warning',
  other: 'warning',
  unknown: 'unknown',
} as const

function ValueChange({ field, before, after }: Pick<AttributedChange, 'field' | 'before' | 'after'>) {
  return (
    <span className={styles.values}>
      <code>{field}</code>
      {before !== undefined && <del className={styles.before}>{excerpt(before)}</del>}
      {after !== undefined && <ins className={styles.after}>{excerpt(after)}</ins>}
    </span>
  )
}

/** Limits only the list. The diff shows every change. */
const maxChanges = 200

function StepDiff({ step, isSidePane = false }: Omit<StepDetailProps, 'linkOptions'>) {
  const [isUnified, setIsUnified] = useState(isSidePane || step.live === null || step.result === null)
  const rows = useDiffRows(step.live, step.result)
  // A rejected or unpreviewed request has no result, which must not be shown as a deletion.
  const isDeletion = step.method === 'DELETE'
  if (rows === null || step.problem !== undefined || (step.result === null && !isDeletion)) return null
  if (step.isStatusIgnored && step.changes.length === 0) return null
  // A subresource response has a different kind, so it cannot be diffed against the object.
  if (step.live !== null && step.result !== null && step.live.kind !== step.result.kind) return null
  const Diff = isUnified ? UnifiedDiff : DiffView
  return (
    <Section
      title={isDeletion ? 'Object to delete' : step.live === null ? 'Object to create' : 'Diff'}
      actions={
        <>
          <Button variant="quiet" isPressed={isUnified} onPress={() => setIsUnified(!isUnified)}>
            Unified
          </Button>
          <PatchMenu rows={rows} file={getFileName(step)} getVersions={getPatchVersions(step)} />
        </>
      }
    >
      <div className={styles.diff}>
        <Diff
          rows={rows}
          beforeLabel="live"
          afterLabel="dry run result"
          emptyDetail="This request does not change any values."
        />
      </div>
    </Section>
  )
}

const getFileName = ({ kind, ref }: PlanStep): string => `${kind.toLowerCase()}-${ref?.name ?? 'new'}.yaml`

/** Omits server-set fields, which would cause the patch to be rejected. */
function getPatchVersions({ live, result, kind }: PlanStep) {
  // The patch would overwrite real Secret values with masked ones.
  return live === null || result === null || kind === 'Secret' || containsSecretData(result)
    ? null
    : () => [live, result].map(withoutServerFields)
}

function useDiffRows(live: KubeObject | null, result: KubeObject | null) {
  return useMemo(() => {
    if (live === null && result === null) return null
    if (live !== null && result !== null)
      return diffLines(compare(withoutServerMetadata(live), withoutServerMetadata(result)))
    return diffTexts(printForDiff(live), printForDiff(result))
  }, [live, result])
}
