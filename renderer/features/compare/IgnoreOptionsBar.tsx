import { useState } from 'react'
import { Button, Dialog, TextField } from '#renderer/components/ui/index.ts'
import { parseIgnorePath } from '#shared/diff/index.ts'
import { ownValue } from '#shared/kube/index.ts'
import styles from './Compare.module.css'
import { setIgnoredPaths, setIgnoreToggles, useIgnoreOptions, useIgnoreRules } from './ignoreOptions.ts'

/** Controls which fields a comparison ignores. An empty `kind` stands for all kinds. */
export function IgnoreOptionsBar({ kind }: { readonly kind: string }) {
  const { serverFields, defaults, paths } = useIgnoreOptions(kind)
  const [isOpen, setIsOpen] = useState(false)
  return (
    <div className="wrapping-row">
      <Button isPressed={serverFields} onPress={() => setIgnoreToggles({ serverFields: !serverFields })}>
        Hide server-set fields
      </Button>
      <Button isPressed={defaults} onPress={() => setIgnoreToggles({ defaults: !defaults })}>
        Hide defaults
      </Button>
      <Button onPress={() => setIsOpen(true)}>
        {paths.length === 0 ? 'Ignored fields…' : `Ignored fields (${paths.length})…`}
      </Button>
      {isOpen && <IgnoredPathsDialog kind={kind} onClose={() => setIsOpen(false)} />}
    </div>
  )
}

interface IgnoredPathsDialogProps {
  readonly kind: string
  readonly onClose: () => void
}

function IgnoredPathsDialog({ kind, onClose }: IgnoredPathsDialogProps) {
  const { paths } = useIgnoreRules()
  return (
    <Dialog title="Ignored fields" onClose={onClose} primary={{ text: 'Close', onPress: onClose }}>
      <p className="hint-text">
        These fields are ignored in all comparisons. Examples: spec.replicas, metadata.annotations["a/b"],
        spec.containers[*].image.
      </p>
      {(kind === '' ? [...new Set(['', ...Object.keys(paths)])] : [kind, '']).map(ruleKind => (
        <IgnoredPathList
          key={ruleKind}
          kind={ruleKind}
          title={`Ignore for ${ruleKind || 'all kinds'}`}
          paths={ownValue(paths, ruleKind) ?? []}
          autoFocus={ruleKind === kind}
        />
      ))}
    </Dialog>
  )
}

interface IgnoredPathListProps {
  readonly kind: string
  readonly title: string
  readonly paths: readonly string[]
  readonly autoFocus: boolean
}

function IgnoredPathList({ kind, title, paths, autoFocus }: IgnoredPathListProps) {
  const [text, setText] = useState('')
  const isValidPath = parseIgnorePath(text) !== null
  const add = () => {
    if (!isValidPath) return
    setIgnoredPaths(kind, [...paths, text.trim()])
    setText('')
  }
  return (
    <section className={styles.rules} aria-label={title}>
      <TextField
        label={title}
        value={text}
        onChange={setText}
        onSubmit={add}
        placeholder="spec.replicas"
        error={
          text === '' || isValidPath
            ? undefined
            : 'Invalid field path. Use dots between field names and brackets for list items.'
        }
        isMono
        autoFocus={autoFocus}
        suffix={
          <Button isDisabled={!isValidPath} onPress={add}>
            Add
          </Button>
        }
      />
      {paths.length > 0 && (
        <ul>
          {paths.map(path => (
            <li key={path}>
              <code className="break-anywhere">{path}</code>
              <Button
                variant="quiet"
                label={`Stop ignoring ${path}`}
                onPress={() =>
                  setIgnoredPaths(
                    kind,
                    paths.filter(other => other !== path),
                  )
                }
              >
                Remove
              </Button>
            </li>
          ))}
        </ul>
      )}
    </section>
  )
}
