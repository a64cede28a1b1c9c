import { Button, EmptyState, useDelay } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import type { ComparedObject } from '#renderer/routing/index.ts'
import { kindKey } from '#shared/diff/index.ts'
import styles from './Compare.module.css'
import { Comparison } from './Comparison.tsx'
import { IgnoreOptionsBar } from './IgnoreOptionsBar.tsx'
import { SidePicker } from './SidePicker.tsx'
import type { CompareTabProps } from './tab.ts'
import { type ComparisonSide, useSide } from './useSide.ts'

/** Compares two objects. Each can be a live object, a revision or pasted YAML. */
export function ObjectsTab({ context, params, onChange }: CompareTabProps) {
  const before = useSide(context, params.before, 'before')
  const after = useSide(context, params.after, 'after')
  const pickerProps = (name: 'before' | 'after', otherName: typeof name) => ({
    context,
    other: params[otherName],
    onChange: (side: ComparedObject) => onChange({ [name]: side }),
  })
  const swap = () => {
    onChange({ before: params.after, after: params.before })
    before.swapWith(after)
  }
  return (
    <div className={styles.view}>
      <div className={styles.sides}>
        <SidePicker label="Before" {...pickerProps('before', 'after')} side={before} />
        <Button variant="quiet" label="Swap sides" onPress={swap}>
          ⇄
        </Button>
        <SidePicker label="After" {...pickerProps('after', 'before')} side={after} />
      </div>
      <ComparisonBody context={context} before={before} after={after} />
    </div>
  )
}

interface ComparisonBodyProps extends ContextProps {
  readonly before: ComparisonSide
  readonly after: ComparisonSide
}

function ComparisonBody({ context, before, after }: ComparisonBodyProps) {
  const isSlow = useDelay(300)
  for (const side of [before, after]) {
    if (side.problem !== '')
      return (
        <EmptyState
          tone="bad"
          title={`Could not load the “${side === before ? 'Before' : 'After'}” object`}
          detail={side.problem}
        />
      )
  }
  if (before.isEmpty || after.isEmpty)
    return (
      <EmptyState
        title="Select two objects to compare"
        detail="Each side can be a live object, an earlier revision, a file or pasted YAML."
      />
    )
  if (before.object === null || after.object === null) return isSlow ? <EmptyState title="Loading…" /> : null
  const ref = after.ref ?? before.ref
  const kind = ref === null || (before.text !== null && after.text !== null) ? '' : kindKey(ref.resource)
  return (
    <Comparison
      context={after.context || context}
      kind={kind}
      before={before.object}
      after={after.object}
      beforeLabel={before.label}
      afterLabel={after.label}
    >
      <IgnoreOptionsBar kind={kind} />
    </Comparison>
  )
}
