import { type ReactNode, useState } from 'react'
import { Button, Checkbox, CodeBlock, copyText, EmptyState } from '#renderer/components/ui/index.ts'
import { LazyYamlEditor } from '#renderer/components/view/LazyYamlEditor.tsx'
import { LoadingOrError } from '#renderer/components/view/LoadingOrError.tsx'
import { useCall } from '#renderer/platform/live/index.ts'
import styles from './Helm.module.css'
import type { RevisionProps } from './RevisionSelect.tsx'

const labels = { values: 'Values', manifest: 'Manifest', hooks: 'Hooks', notes: 'Notes' } as const

export const isContentTab = (tab: string): tab is keyof typeof labels => Object.hasOwn(labels, tab)

interface ContentTabProps extends RevisionProps {
  readonly tab: keyof typeof labels
  readonly onReveal: () => void
}

/** The output of `helm get values`, `manifest`, `hooks` or `notes`. */
export function ContentTab({ context, revision, reveal, tab, onReveal }: ContentTabProps): ReactNode {
  const { value, error } = useCall('helm.content', { context, storage: revision.storage, reveal })
  const [withDefaults, setWithDefaults] = useState(false)
  if (value === null) return <LoadingOrError noun={`the ${tab}`} error={error} />
  const text = value[tab === 'values' && withDefaults ? 'computedValues' : tab]
  if (text === null)
    return (
      <EmptyState
        title="Notes are hidden"
        detail="Charts can print passwords in their notes."
        actions={<Button onPress={onReveal}>Reveal notes</Button>}
      />
    )
  const contentName = tab === 'values' && !withDefaults ? 'user-supplied values' : tab
  return (
    <>
      <div className="toolbar">
        {tab === 'values' && (
          <Checkbox isChecked={withDefaults} onChange={setWithDefaults}>
            Include chart defaults
          </Checkbox>
        )}
        <span className={styles.description}>
          {!reveal &&
            tab !== 'notes' &&
            (tab === 'values' ? 'Text and values that look secret are hidden.' : 'Secret data is hidden.')}
        </span>
        <Button isDisabled={text === ''} onPress={() => void copyText(text, `the ${tab}`)}>
          Copy
        </Button>
      </div>
      {text === '' ? (
        <EmptyState title={`No ${contentName}`} />
      ) : (
        <ContentViewer label={labels[tab]} text={text} />
      )}
    </>
  )
}

function ContentViewer({ label, text }: { readonly label: string; readonly text: string }): ReactNode {
  if (label === labels.notes)
    return (
      <div className={styles.diffs}>
        <CodeBlock label={label}>{text}</CodeBlock>
      </div>
    )
  return <LazyYamlEditor label={label} text={text} placeholder="" isReadOnly onChange={() => undefined} />
}
