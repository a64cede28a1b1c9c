import { useMemo, useState } from 'react'
import { DiffView } from '#renderer/components/diff/DiffView.tsx'
import { UnifiedDiff } from '#renderer/components/diff/UnifiedDiff.tsx'
import { LinkedMessage } from '#renderer/components/problems/LinkedMessage.tsx'
import { Banner, Button, Chip, CodeBlock, Section } from '#renderer/components/ui/index.ts'
import { podResults } from '#shared/admission/trace/headline.ts'
import {
  compare,
  diffLines,
  diffTexts,
  printYaml,
  withoutBookkeeping,
  withoutServerFields,
} from '#shared/diff/index.ts'
import type { AttributedChange, PlanStep } from '#shared/ipc/index.ts'
import type { ContextId, KubeObject } from '#shared/kube/index.ts'
import { counted } from '#shared/text/index.ts'
import { PatchMenu } from './PatchMenu.tsx'
import styles from './Writes.module.css'
import { causeText, excerpt, problemText } from './words.ts'

export interface StepLinks {
  readonly context: ContextId
  /** Called when the user follows a link to the rule that denied a request. */
  readonly onLeave?: () => void
}

export interface StepDetailProps {
  readonly links: StepLinks
  readonly step: PlanStep
  /** All requests for the object, in order, if some only change field ownership. */
  readonly requests?: readonly PlanStep[]
  /** True next to the editor, where space is limited and conflicts are listed separately. */
  readonly isBeside?: boolean
}

/** Previews one request: changed fields and their causes, server messages, the diff and the body. */
export function StepDetail({ step, links, requests = [step], isBeside = false }: StepDetailProps) {
  return (
    <div className={styles.detail}>
      <StepNotes step={step} links={links} isBeside={isBeside} />
      <ChangeList changes={step.changes} />
      <StepDiff step={step} isBeside={isBeside} />
      {requests.map(each => each.path !== '/' && <Request key={each.index} step={each} />)}
    </div>
  )
}

/** Starts collapsed if there is a dry run result, which is more informative. */
function Request({
  step: { title, method, path, body, isPreviewed, isOwnershipOnly, problem },
}: Pick<StepDetailProps, 'step'>) {
  const [isOpen, setIsOpen] = useState(!isPreviewed && !isOwnershipOnly && problem === undefined)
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

/** Shows errors, immutable fields and server warnings. */
function StepNotes({ step, links, isBeside }: StepDetailProps) {
  const namespace = step.ref?.namespace ?? ''
  const { problem, immutable, conflicts, warnings, isPreviewed, at, pods } = step
  return (
    <>
      {problem !== undefined && (
        <Banner meaning="bad">
          {at === undefined ? '' : `Line ${at.line}: `}
          <LinkedMessage {...links} namespace={namespace} text={problemText(problem)} />
        </Banner>
      )}
      {problem === undefined &&
        !isBeside &&
        [...Map.groupBy(conflicts, ({ managers }) => managers.join(', '))].map(([managers, all]) => (
          <Banner key={managers} meaning="warning">
            {`Takes ownership of ${all.map(({ field }) => field).join(', ')} from ${managers}.`}
          </Banner>
        ))}
      {pods !== undefined && pods.outlook !== 'allowed' && (
        <Banner meaning={pods.outlook === 'denied' ? 'bad' : 'unknown'}>
          {`${podResults[pods.outlook].sentence} ${pods.cause}`}
        </Banner>
      )}
      {immutable.map(({ field, before, after }) => (
        <div key={field} className={styles.change}>
          <Values field={field} before={before} after={after} />
          <Chip meaning="bad">immutable</Chip>
        </div>
      ))}
      {step.isStatusIgnored && (
        <Banner meaning="warning">
          This request does not change <code>status</code>, because status is a subresource. To change the
          status, select “Update status…” in the editor. A controller may later overwrite the status that you
          set.
        </Banner>
      )}
      {warnings.map(warning => (
        <Banner key={warning} meaning="warning">
          {warning}
        </Banner>
      ))}
      {!isPreviewed && !step.isDryRunRejected && problem === undefined && step.after.length === 0 && (
        <Banner meaning="unknown">
          This request does not support dry run, so its result cannot be previewed.
        </Banner>
      )}
    </>
  )
}

function ChangeList({ changes }: { readonly changes: readonly AttributedChange[] }) {
  if (changes.length === 0) return null
  return (
    <Section title="Changes" aside={counted(changes.length, 'field')}>
      <ul className={styles.changes}>
        {changes.slice(0, mostChanges).map(change => (
          <li key={`${change.kind} ${change.field}`} className={styles.change}>
            <Values {...change} />
            <Chip meaning={causeMeanings[change.cause.by]} title={causeText(change.cause)}>
              {causeText(change.cause)}
            </Chip>
          </li>
        ))}
        {changes.length > mostChanges && (
          <li
            className={styles.quiet}
          >{`${counted(changes.length - mostChanges, 'more field')} in the diff`}</li>
        )}
      </ul>
    </Section>
  )
}

const causeMeanings = {
  mine: undefined,
  defaulting: undefined,
  admission: 'warning',
  other: 'warning',
  unknown: 'unknown',
} as const

function Values({ field, before, after }: Pick<AttributedChange, 'field' | 'before' | 'after'>) {
  return (
    <span className={styles.values}>
      <code>{field}</code>
      {before !== undefined && <del className={styles.before}>{excerpt(before)}</del>}
      {after !== undefined && <ins className={styles.after}>{excerpt(after)}</ins>}
    </span>
  )
}

/** Limits only the list. The diff shows every change. */
const mostChanges = 200

function StepDiff({ step, isBeside = false }: Omit<StepDetailProps, 'links'>) {
  const [isUnified, setIsUnified] = useState(isBeside || step.live === null || step.result === null)
  const rows = useRows(step.live, step.result)
  // A rejected or unpreviewed request has no result, which must not be shown as a deletion.
  const isRemoval = step.method === 'DELETE'
  if (rows === null || step.problem !== undefined || (step.result === null && !isRemoval)) return null
  if (step.isStatusIgnored && step.changes.length === 0) return null
  // A subresource response has a different kind, so it cannot be diffed against the object.
  if (step.live !== null && step.result !== null && step.live.kind !== step.result.kind) return null
  const Diff = isUnified ? UnifiedDiff : DiffView
  return (
    <Section
      title={isRemoval ? 'Object to delete' : step.live === null ? 'Object to create' : 'Diff'}
      actions={
        <>
          <Button look="quiet" isPressed={isUnified} onPress={() => setIsUnified(!isUnified)}>
            Unified
          </Button>
          <PatchMenu rows={rows} file={fileOf(step)} versions={versionsOf(step)} />
        </>
      }
    >
      <div className={styles.diff}>
        <Diff
          rows={rows}
          beforeLabel="live"
          afterLabel="dry run result"
          sameDetail="This request does not change any values."
        />
      </div>
    </Section>
  )
}

const fileOf = ({ kind, ref }: PlanStep): string => `${kind.toLowerCase()}-${ref?.name ?? 'new'}.yaml`

/** Omits server-set fields, which would cause the patch to be rejected. */
function versionsOf({ live, result, kind }: PlanStep) {
  // A Secret's patch would overwrite the real values with masked ones.
  return live === null || result === null || kind === 'Secret'
    ? null
    : () => [live, result].map(withoutServerFields)
}

function useRows(live: KubeObject | null, result: KubeObject | null) {
  return useMemo(() => {
    if (live === null && result === null) return null
    if (live !== null && result !== null)
      return diffLines(compare(withoutBookkeeping(live), withoutBookkeeping(result)))
    return diffTexts(textOf(live), textOf(result))
  }, [live, result])
}

const textOf = (object: KubeObject | null): string =>
  object === null ? '' : printYaml(withoutBookkeeping(object))
