import { Banner, Button, ScrollGroup } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import type { KubeconfigFile } from '#shared/ipc/index.ts'
import styles from './Contexts.module.css'

/** Shows a banner for each kubeconfig file that could not be read. */
export function FileProblems({ files }: { readonly files: readonly KubeconfigFile[] }) {
  const unreadableFiles = files
    // A missing default kubeconfig is not an error.
    .filter(({ problem, from }) => problem !== undefined && !(from === 'default' && problem.kind === 'gone'))
  if (unreadableFiles.length === 0) return null
  return (
    <ScrollGroup className={styles.problems} aria-label="Unreadable files">
      {unreadableFiles.map(file => (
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
    </ScrollGroup>
  )
}
