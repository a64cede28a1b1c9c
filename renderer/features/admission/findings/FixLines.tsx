import { useMemo, useState } from 'react'
import { FixButton } from '#renderer/components/problems/FixButton.tsx'
import { Button, copyText, ScrollRegion } from '#renderer/components/ui/index.ts'
import type { FixDiff } from '#shared/admission/findings/types.ts'
import type { FixAction } from '#shared/ipc/index.ts'
import { type ContextId, namespacedName } from '#shared/kube/index.ts'
import styles from './FixLines.module.css'
import { computeTextDiff, foldUnchangedLines, formatTextDiff, type TextDiffLine } from './textDiff.ts'

interface FixLinesProps {
  readonly context: ContextId
  readonly diff: FixDiff
  readonly isPrimary: boolean
}

/** Shows a suggested fix as a YAML diff that can be copied. */
export function FixLines({ context, diff, isPrimary }: FixLinesProps) {
  const [isExpanded, setIsExpanded] = useState(false)
  const { object, before, after } = diff
  const lines = useMemo(() => computeTextDiff(before, after), [before, after])
  const chunks = useMemo(
    () => (isExpanded ? [{ type: 'lines' as const, lines }] : foldUnchangedLines(lines)),
    [lines, isExpanded],
  )
  const name = `${object.kind} ${namespacedName(object.ref)}`
  const isNew = before === ''
  const copyDiff = () => void copyText(formatTextDiff(name, lines), 'the diff')
  return (
    <div className="stack gap-2">
      <div className="wrapping-row">
        <span className={styles.name}>
          {name}
          {isNew && ' · new object'}
        </span>
        <FixButton
          context={context}
          fix={{ label: 'Review fix', title: name, action: toAction(diff), command: '' }}
          isPrimary={isPrimary}
        />
        {!isNew && <Button onPress={copyDiff}>Copy diff</Button>}
        <Button onPress={() => void copyText(JSON.stringify(diff.operations, null, 2), 'the JSON patch')}>
          Copy JSON patch
        </Button>
        {isNew && <Button onPress={() => void copyText(after, 'the YAML')}>Copy YAML</Button>}
      </div>
      <ScrollRegion className={styles.lines} aria-label={`Changes to ${name}`}>
        <div className={styles.content}>
          {chunks.map((chunk, index) =>
            chunk.type === 'fold' ? (
              // biome-ignore lint/suspicious/noArrayIndexKey: diff chunks have no stable ID
              <div key={index} className={styles.fold}>
                <Button variant="quiet" onPress={() => setIsExpanded(true)}>
                  {`▸ ${chunk.count} unchanged lines`}
                </Button>
              </div>
            ) : (
              // biome-ignore lint/suspicious/noArrayIndexKey: diff chunks have no stable ID
              <DiffLines key={index} lines={chunk.lines} />
            ),
          )}
        </div>
      </ScrollRegion>
      <p className={styles.note}>
        The diff omits unchanged list items and shortens long values. The JSON patch is complete.
      </p>
    </div>
  )
}

function toAction({ object: { kind, ref }, operations }: FixDiff): FixAction {
  const root = operations.find(({ path }) => path === '')
  if (root === undefined) return { type: 'patch', kind, ref, operations }
  return { type: 'create', manifest: JSON.stringify(root.value, null, 2), needsInput: false }
}

const signs = { same: ' ', removed: '−', added: '+' } as const
const screenReaderLabels = { same: '', removed: 'removed', added: 'added' } as const

function DiffLines({ lines }: { readonly lines: readonly TextDiffLine[] }) {
  return lines.map(({ kind, text }, index) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: lines are not unique
    <div key={index} className={`${styles.line} ${styles[kind]}`}>
      <span className={styles.sign} aria-hidden="true">
        {signs[kind]}
      </span>
      <span className="visually-hidden">{screenReaderLabels[kind]}</span>
      <span>{text}</span>
    </div>
  ))
}
