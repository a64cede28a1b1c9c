import { useMemo, useState } from 'react'
import { DiffView } from '#renderer/components/diff/DiffView.tsx'
import { Button, EmptyState, SplitPane } from '#renderer/components/ui/index.ts'
import { useCaveats } from '#renderer/components/view/CaveatScope.tsx'
import { useCall, useSchema } from '#renderer/platform/live/index.ts'
import { createMergeSchema, type MergeSchema, unknownSchema } from '#shared/diff/index.ts'
import type { ObjectState, Revision } from '#shared/ipc/index.ts'
import { useCurrentObject } from '../currentObject.ts'
import styles from '../Object.module.css'
import { compareRevisions } from './comparison.ts'
import { RevisionList } from './RevisionList.tsx'
import { type RevisionSelection, resolveRevisionPair } from './revisionPair.ts'

/** Compares any two observed versions or rollout revisions of the object. */
export function HistoryTab({ state }: { readonly state: ObjectState }) {
  const { revisions, storedRevisionsError } = state
  const [selection, setSelection] = useState<RevisionSelection>({ before: null, after: null })
  const pair = resolveRevisionPair(revisions, selection)
  useCaveats(
    storedRevisionsError
      ? [{ type: 'gap', text: 'Could not load rollout revisions.', detail: storedRevisionsError.message }]
      : [],
  )
  const list = (
    <div className="pane">
      <RevisionList
        revisions={revisions}
        before={pair?.before.id}
        after={pair?.after.id}
        onSelect={setSelection}
      />
    </div>
  )
  return (
    <SplitPane
      direction="columns"
      label="Resize diff pane"
      initialPercent={72}
      first={list}
      second={pair === null ? <SingleRevisionNotice /> : <Comparison {...pair} newestId={revisions[0]?.id} />}
    />
  )
}

function SingleRevisionNotice() {
  return (
    <EmptyState
      title="Only one version so far"
      detail="Gatehouse records changes while this object is open and for ten minutes afterward. Kubernetes keeps older revisions only for the Pod templates of Deployments, StatefulSets and DaemonSets."
    />
  )
}

interface ComparisonProps {
  readonly before: Revision
  readonly after: Revision
  /** The ID of the version that is already loaded. */
  readonly newestId: string | undefined
}

/** Returns a revision's object, fetching it unless it is the current version. */
function useRevisionObject({ id, origin }: Revision, newestId: string | undefined) {
  const { context, ref, object } = useCurrentObject()
  const isCurrent = id === newestId && origin === 'observed'
  const call = useCall('objects.revision', isCurrent ? null : { context, ref, id })
  return isCurrent ? { value: object, error: null } : call
}

function Comparison({ before, after, newestId }: ComparisonProps) {
  const [withoutServerFields, setWithoutServerFields] = useState(true)
  const [withoutDefaults, setWithoutDefaults] = useState(true)
  const beforeObject = useRevisionObject(before, newestId)
  const afterObject = useRevisionObject(after, newestId)
  const schema = useSchemaShape()
  const result = useMemo(() => {
    if (beforeObject.value === null || afterObject.value === null) return null
    return compareRevisions(
      { revision: before, object: beforeObject.value },
      { revision: after, object: afterObject.value },
      { withoutServerFields, withoutDefaults, schema },
    )
  }, [before, after, beforeObject.value, afterObject.value, withoutServerFields, withoutDefaults, schema])
  const error = beforeObject.error ?? afterObject.error
  if (error !== null)
    return <EmptyState tone="bad" title="Could not load this version" detail={error.message} />
  const isTemplate = before.part === 'template' || after.part === 'template'
  return (
    <div className="pane">
      <div className={styles.toolbar}>
        <span className="hint-text">{result === null ? '' : formatChangeCount(result.changeCount)}</span>
        {isTemplate && <span className="hint-text">Pod template only</span>}
        <span className="spacer" />
        {!isTemplate && (
          <Button
            isPressed={withoutServerFields}
            onPress={() => setWithoutServerFields(!withoutServerFields)}
          >
            Hide status and server-set fields
          </Button>
        )}
        <Button isPressed={withoutDefaults} onPress={() => setWithoutDefaults(!withoutDefaults)}>
          Hide defaults
        </Button>
      </div>
      {result !== null && (
        <DiffView
          key={`${before.id} ${after.id}`}
          rows={result.rows}
          beforeLabel={before.label}
          afterLabel={after.label}
          emptyDetail="The compared fields are identical. Hidden fields may differ. To compare them too, turn off the Hide buttons in the toolbar."
        />
      )}
    </div>
  )
}

function formatChangeCount(count: number): string {
  if (count === 0) return 'no changes'
  return count === 1 ? '1 change' : `${count.toLocaleString()} changes`
}

function useSchemaShape(): MergeSchema {
  const { context, object } = useCurrentObject()
  const schema = useSchema(context, object)
  return useMemo(() => (schema === null ? unknownSchema : createMergeSchema(schema)), [schema])
}
