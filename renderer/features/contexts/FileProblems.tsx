import { Banner, Button } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import type { KubeconfigFile } from '#shared/ipc/index.ts'
import styles from './Contexts.module.css'

/** Shows a banner for each kubeconfig file that could not be read. */
export function FileProblems({ files }: { readonly files: readonly KubeconfigFile[] }) {
  const broken = files
    // A missing default kubeconfig is not an error.
    .filter(({ problem, from }) => problem !== undefined && !(from === 'default' && problem.kind === 'gone'))
  if (broken.length === 0) return null
  return (
    // biome-ignore lint/a11y/useSemanticElements: this is a scrollable group, not a fieldset
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must take focus
    <div className={styles.problems} role="group" aria-label="Unreadable files" tabIndex={0}>
      {broken.map(file => (
        <Banner
          key={file.path}
          tone="warning"
          actions={
            file.from === 'added' || file.from === 'pasted' ? (
              <Button onPress={() => void engine.call('contexts.removePath', { path: file.path })}>
                Remove
              </Button>
            ) : undefined
          }
        >
          <strong>{file.path}</strong> {file.problem?.message}
        </Banner>
      ))}
    </div>
  )
}
