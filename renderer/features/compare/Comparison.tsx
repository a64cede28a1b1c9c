import { type ReactNode, useMemo } from 'react'
import { create } from 'zustand'
import { DiffView } from '#renderer/components/diff/DiffView.tsx'
import { unifiedPatch } from '#renderer/components/diff/patch.ts'
import { UnifiedDiff } from '#renderer/components/diff/UnifiedDiff.tsx'
import { Button, copyText, Menu, Select } from '#renderer/components/ui/index.ts'
import { useCall } from '#renderer/platform/live/index.ts'
import { changesOf, compareObjects, diffLines, type Overlooked, shapeOfSchema } from '#shared/diff/index.ts'
import { type ContextId, formatPath, type KubeObject, ownValue, parseApiVersion } from '#shared/kube/index.ts'
import { counted } from '#shared/text/index.ts'
import { ChangeList } from './ChangeList.tsx'
import styles from './Compare.module.css'
import { changeRows } from './changeRows.ts'
import { save } from './OverlookedBar.tsx'
import { setPaths, useOverlooked, useRules } from './overlooked.ts'

export interface ComparisonProps {
  /** The context whose schema is used to match list items. */
  readonly context: ContextId
  /** The kind's key in the ignore rules, or empty if there is none. */
  readonly kind: string
  readonly before: KubeObject
  readonly after: KubeObject
  readonly beforeLabel: string
  readonly afterLabel: string
  /** Rendered at the end of the toolbar. */
  readonly children?: ReactNode
}

const forms = [
  { id: 'sides', label: 'Side by side' },
  { id: 'unified', label: 'Unified' },
  { id: 'paths', label: 'By path' },
]
/** The selected layout is shared across comparisons. */
const useForm = create(() => ({ form: 'sides' }))

/** Compares two objects side by side, as a unified diff or as a list of changed paths. */
export function Comparison({
  context,
  kind,
  before,
  after,
  beforeLabel,
  afterLabel,
  children,
}: ComparisonProps) {
  const overlooked = useOverlooked(kind)
  const { rows, changes } = useDifference(context, before, after, overlooked)
  const paths = ownValue(useRules().paths, kind) ?? []
  const { form } = useForm()
  const listed = useMemo(
    () => (form === 'paths' ? changeRows(changes, [before, after]) : []),
    [form, changes, before, after],
  )
  const Diff = form === 'unified' ? UnifiedDiff : DiffView
  return (
    <section className={styles.filled} aria-label="Comparison">
      <div className={styles.toolbar}>
        <span className="hint-text">
          {changes.length === 0 ? 'No differences' : counted(changes.length, 'difference')}
        </span>
        {changes.length > 0 && (
          <>
            <Select
              label="View"
              options={forms}
              value={form}
              onChange={id => useForm.setState({ form: id })}
            />
            <Button
              onPress={() =>
                void copyText(unifiedPatch(rows, `${after.metadata.name ?? after.kind}.yaml`), 'the patch')
              }
            >
              Copy as patch
            </Button>
            <Menu
              label="Ignore a field in all comparisons"
              trigger={<Button>Ignore field</Button>}
              entries={changes
                .slice(0, mostFields)
                .map(({ path }) => formatPath(path))
                .map(field => ({
                  id: field,
                  label: field,
                  run: () => save(setPaths(kind, [...paths, field])),
                }))}
            />
          </>
        )}
        <span className="spacer" />
        {children}
      </div>
      {listed.length > 0 ? (
        <ChangeList rows={listed} />
      ) : (
        <Diff
          key={`${beforeLabel} ${afterLabel}`}
          rows={rows}
          beforeLabel={beforeLabel}
          afterLabel={afterLabel}
          sameDetail="The compared fields are equal. Hidden or ignored fields may differ."
        />
      )}
    </section>
  )
}

const mostFields = 100

function useDifference(context: ContextId, before: KubeObject, after: KubeObject, overlooked: Overlooked) {
  const { apiVersion, kind } = after
  const { group, version } = parseApiVersion(apiVersion)
  // Without a schema, list items are matched by name.
  const schema = useCall('resources.schema', { context, group, version, kind }).value
  return useMemo(() => {
    const shape = schema === null ? undefined : shapeOfSchema(schema)
    const node = compareObjects(before, after, overlooked, shape)
    return { rows: diffLines(node), changes: changesOf(node) }
  }, [before, after, overlooked, schema])
}
