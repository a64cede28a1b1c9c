import { useCallback, useEffect, useMemo } from 'react'
import { Banner, Button, SplitPane } from '#renderer/components/ui/index.ts'
import { formatPath } from '#shared/kube/index.ts'
import type { FieldMark } from './fields.ts'
import { ObjectPane } from './ObjectPane.tsx'
import { StageDiagram } from './StageDiagram.tsx'
import { StepDetail } from './StepDetail.tsx'
import { StepList } from './StepList.tsx'
import { TraceNotes } from './TraceNotes.tsx'
import { formatManifestError, TracePlaceholder } from './TracePlaceholder.tsx'
import styles from './TraceResult.module.css'
import { useManifestEditor } from './useManifestEditor.ts'
import { useTraceModel } from './useTraceModel.ts'
import type { RequestProps } from './useTraceRequest.ts'
import { VerdictBanner } from './VerdictBanner.tsx'
import { WorkloadTabs } from './WorkloadTabs.tsx'

interface TraceResultProps extends RequestProps {
  /** Identifies the traced object. The selection is reset when it changes. */
  readonly resetKey: string
  /** The manifest, or null if the object is read from the cluster. */
  readonly text: string | null
  /** Starts on the Pod's tab if the object is a workload. */
  readonly isPodFirst?: boolean
  /** Shown in place of the object if the trace is for a kind. */
  readonly kindOnlyHint?: string
  /** Receives typed and pasted manifests. Absent if the object cannot be replaced. */
  readonly onTextChange?: (text: string) => void
}

/** Renders a trace's verdict and stages, with the step list next to the object. */
export function TraceResult({
  context,
  request,
  resetKey,
  text,
  isPodFirst,
  kindOnlyHint = 'To trace an object, select it in the Name menu.',
  onTextChange,
}: TraceResultProps) {
  const { trace, discovery, resolved, state, dryRun, isKindOnly } = request
  const model = useTraceModel(request, resetKey, isPodFirst)
  const { verdict, activeTrace, selectedIndex, selectStep, manifestMarks } = model
  const editor = useManifestEditor(request, text, onTextChange)
  const { setEditing } = editor
  const webhookCalls = dryRun.result?.webhookCalls
  useEffect(() => {
    if (webhookCalls !== undefined) setEditing(false)
  }, [webhookCalls, setEditing])
  const namespace = state.lastTrace?.request.namespace ?? ''
  const links = useMemo(() => ({ context, discovery, namespace }), [context, discovery, namespace])
  const onSelect = useCallback(
    (index: number | null) => {
      selectStep(index)
      if (activeTrace?.steps[index ?? -1]?.change !== undefined) setEditing(false)
    },
    [selectStep, activeTrace, setEditing],
  )
  const invalidView = state.view?.state === 'invalid' ? state.view : null
  const stepList = activeTrace !== null && (
    <StepList
      groups={model.groups}
      links={links}
      selected={selectedIndex}
      onSelect={onSelect}
      renderDetail={compared => (
        <StepDetail compared={compared} links={links}>
          <FieldList
            marks={manifestMarks.filter(({ step }) => step === compared.step)}
            onEdit={editor.manifest === null ? undefined : () => editor.setEditingAndFocus(true)}
          />
        </StepDetail>
      )}
    >
      <TraceNotes trace={activeTrace} differences={dryRun.result?.differences ?? []} />
    </StepList>
  )
  return (
    <div className={styles.result}>
      {trace !== null && invalidView !== null && (
        <Banner tone="warning">{`${formatManifestError(resolved, invalidView)} Showing the trace for the previous input.`}</Banner>
      )}
      {trace !== null && verdict !== null && (
        <div
          className={styles.summary}
          data-outdated={invalidView !== null}
          aria-busy={state.isOutdated && invalidView === null}
        >
          <VerdictBanner
            verdict={verdict}
            request={request}
            links={links}
            dryRunLabel={isPodFirst ? `Dry run of the ${model.kind}` : undefined}
          />
          {trace.pods !== undefined && <WorkloadTabs model={model} trace={trace} podTrace={trace.pods} />}
          <StageDiagram stages={model.stages} selected={model.stage} onSelect={model.selectStage} />
        </div>
      )}
      <div className={styles.panes}>
        <SplitPane
          direction="columns"
          label="Resize object pane"
          initialPercent={46}
          first={stepList || <TracePlaceholder request={request} />}
          second={
            <ObjectPane model={model} editor={editor} isKindOnly={isKindOnly} kindOnlyHint={kindOnlyHint} />
          }
        />
      </div>
    </div>
  )
}

interface FieldListProps {
  readonly marks: readonly FieldMark[]
  readonly onEdit: (() => void) | undefined
}

/** The offending fields, as paths in the submitted object. */
function FieldList({ marks, onEdit }: FieldListProps) {
  if (marks.length === 0) return null
  return (
    <p className="wrapping-row">
      <code>{[...new Set(marks.map(({ path }) => formatPath(path)))].join(', ')}</code>
      {onEdit !== undefined && <Button onPress={onEdit}>Edit field</Button>}
    </p>
  )
}
