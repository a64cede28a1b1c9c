import { type ReactNode, useMemo } from 'react'
import { create } from 'zustand'
import { DiffView } from '#renderer/components/diff/DiffView.tsx'
import { createUnifiedPatch } from '#renderer/components/diff/patch.ts'
import { UnifiedDiff } from '#renderer/components/diff/UnifiedDiff.tsx'
import { Button, copyText, EmptyState, Menu, Select } from '#renderer/components/ui/index.ts'
import { useSchema } from '#renderer/platform/live/index.ts'
import {
  compareObjects,
  createMergeSchema,
  diffLines,
  type IgnoreOptions,
  listChanges,
} from '#shared/diff/index.ts'
import { type ContextId, formatPath, type KubeObject, ownValue } from '#shared/kube/index.ts'
import { describeUnknownValues } from '#shared/secrets/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { ChangeList } from './ChangeList.tsx'
import styles from './Compare.module.css'
import { buildChangeRows } from './changeRows.ts'
import { setIgnoredPaths, useIgnoreOptions, useIgnoreRules } from './ignoreOptions.ts'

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

const layouts = [
  { id: 'sides', label: 'Side by side' },
  { id: 'unified', label: 'Unified' },
  { id: 'paths', label: 'By path' },
]
/** The selected layout is shared across comparisons. */
const useLayout = create(() => ({ layout: 'sides' }))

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
  const ignoreOptions = useIgnoreOptions(kind)
  const { rows, changes } = useDiff(context, before, after, ignoreOptions)
  const ignoredPaths = ownValue(useIgnoreRules().paths, kind) ?? []
  const { layout } = useLayout()
  const pathRows = useMemo(
    () => (layout === 'paths' ? buildChangeRows(changes, [before, after]) : []),
    [layout, changes, before, after],
  )
  const unknownValues = describeUnknownValues([before, after])
  if (unknownValues !== null) return <EmptyState tone="unknown" title="Not compared" detail={unknownValues} />
  const Diff = layout === 'unified' ? UnifiedDiff : DiffView
  return (
    <section className={styles.view} aria-label="Comparison">
      <div className={styles.toolbar}>
        <span className="hint-text">
          {changes.length === 0 ? 'No differences' : pluralize(changes.length, 'difference')}
        </span>
        {changes.length > 0 && (
          <>
            <Select
              label="View"
              options={layouts}
              value={layout}
              onChange={id => useLayout.setState({ layout: id })}
            />
            <Button
              onPress={() =>
                void copyText(
                  createUnifiedPatch(rows, `${after.metadata.name ?? after.kind}.yaml`),
                  'the patch',
                )
              }
            >
              Copy as patch
            </Button>
            <Menu
              label="Ignore a field in all comparisons"
              trigger={<Button>Ignore field</Button>}
              entries={changes
                .slice(0, maxMenuFields)
                .map(({ path }) => formatPath(path))
                .map(field => ({
                  id: field,
                  label: field,
                  run: () => setIgnoredPaths(kind, [...ignoredPaths, field]),
                }))}
            />
          </>
        )}
        <span className="spacer" />
        {children}
      </div>
      {pathRows.length > 0 ? (
        <ChangeList rows={pathRows} />
      ) : (
        <Diff
          key={`${beforeLabel} ${afterLabel}`}
          rows={rows}
          beforeLabel={beforeLabel}
          afterLabel={afterLabel}
          emptyDetail="The compared fields are equal. Hidden or ignored fields may differ."
        />
      )}
    </section>
  )
}

const maxMenuFields = 100

function useDiff(context: ContextId, before: KubeObject, after: KubeObject, ignoreOptions: IgnoreOptions) {
  // Without a schema, list items are matched by name.
  const schema = useSchema(context, after)
  return useMemo(() => {
    const shape = schema === null ? undefined : createMergeSchema(schema)
    const diffTree = compareObjects(before, after, ignoreOptions, shape)
    return { rows: diffLines(diffTree), changes: listChanges(diffTree) }
  }, [before, after, ignoreOptions, schema])
}
