import { Suspense, useMemo } from 'react'
import { Button, lazyNamed } from '#renderer/components/ui/index.ts'
import type { Trace } from '#shared/apiserver/request/types.ts'
import { textAt } from '#shared/kube/index.ts'
import type { FieldMark } from './fields.ts'
import { ObjectLines } from './ObjectLines.tsx'
import styles from './ObjectPane.module.css'
import { diffStep, diffTrace, getMutatingSteps } from './objectDiff.ts'
import { getStepTitle } from './steps.ts'
import type { ManifestEditorState } from './useManifestEditor.ts'
import type { TraceModel } from './useTraceModel.ts'

const ManifestInput = lazyNamed(async () => (await import('./ManifestInput.tsx')).ManifestInput)

interface ObjectPaneProps {
  readonly model: TraceModel
  readonly editor: ManifestEditorState
  /** True if the user selected a kind to trace, but no object. */
  readonly isKindOnly: boolean
  readonly kindOnlyHint: string
}

/** The object after mutation, or the editor for its manifest. */
export function ObjectPane({ model, editor, isKindOnly, kindOnlyHint }: ObjectPaneProps) {
  const { selectedIndex, marks, manifestMarks } = model
  const { manifest, isEditing, focusCount } = editor
  const trace = isKindOnly ? null : model.activeTrace
  const step = selectedIndex === null ? undefined : trace?.steps[selectedIndex]
  const showEditor = manifest !== null && isEditing
  const kind = textAt(trace?.objects.at(-1), 'kind')
  const objectTitle = kind ? `${kind} after mutation` : 'Object'
  const resultTitle = step?.change ? `Changes by ${getStepTitle(step)}` : objectTitle
  return (
    <section className="pane" aria-label="Object">
      <div className={styles.header}>
        <h3 className={styles.title}>{showEditor ? 'Manifest' : resultTitle}</h3>
        {manifest !== null && !(isEditing && trace === null) && (
          <Button onPress={() => editor.setEditingAndFocus(!isEditing)}>
            {isEditing ? 'Show result' : 'Edit manifest'}
          </Button>
        )}
      </div>
      {showEditor ? (
        <Suspense fallback={null}>
          <ManifestInput manifest={manifest} mark={manifestMarks[0]} focusCount={focusCount} />
        </Suspense>
      ) : trace?.objects.some(object => object !== null) ? (
        <MutationDiff trace={trace} stepIndex={step?.change ? selectedIndex : null} marks={marks} />
      ) : (
        <p className={styles.empty}>
          {trace === null
            ? isKindOnly && kindOnlyHint
            : 'This request has no object. Policies and webhooks see the existing object as oldObject.'}
        </p>
      )}
    </section>
  )
}

interface MutationDiffProps {
  readonly trace: Trace
  readonly stepIndex: number | null
  readonly marks: readonly FieldMark[]
}

const noMarks: readonly FieldMark[] = []

function MutationDiff({ trace: { objects, steps }, stepIndex, marks }: MutationDiffProps) {
  const { lines, object } = useMemo(() => {
    const changes = getMutatingSteps(steps)
    const change = changes.find(({ index }) => index === stepIndex)
    return change === undefined
      ? { lines: diffTrace(objects, changes), object: objects[changes.at(-1)?.after ?? 0] }
      : { lines: diffStep(objects, change), object: objects[change.after] }
  }, [objects, steps, stepIndex])
  return (
    <ObjectLines
      key={stepIndex}
      lines={lines}
      object={object}
      steps={steps}
      marks={stepIndex === null ? marks : noMarks}
      showDefaults={stepIndex !== null}
    />
  )
}
