import { formatProgress } from '#renderer/components/table/index.ts'
import { Button, copyText, Dialog, Icon, IconButton, Menu } from '#renderer/components/ui/index.ts'
import { maxYamlObjects, type Row } from '#shared/ipc/index.ts'
import { escapeHidden } from '#shared/kube/index.ts'
import { copyTable, describeCopyScope } from './copying.ts'
import type { ListModel } from './listModel.ts'
import styles from './ResourceList.module.css'
import type { YamlCopyController } from './useYamlCopy.ts'

/** Copies the selected rows, or all that match, as names, CSV or YAML. */
export function CopyMenu({ params, selected, targetRows, snapshot, yamlCopy, contextDisplay }: ListModel) {
  const { matchCount } = snapshot
  const scope = describeCopyScope(selected.size, matchCount)
  const copyAs = (format: 'names' | 'csv') => () => void copyTable(params, selected, matchCount, format)
  return (
    <>
      {yamlCopy.isRunning && <Progress yamlCopy={yamlCopy} />}
      <Menu
        label="Copy"
        trigger={
          <Button label="Copy" isDisabled={matchCount === 0}>
            <Icon name="copy" />
            <span className={styles.copyLabel}>Copy</span>
          </Button>
        }
        entries={[
          { id: 'names', label: `Names (${scope})`, run: copyAs('names') },
          {
            id: 'yaml',
            label: getYamlCopyLabel(targetRows, selected.size),
            isDisabled: targetRows.length === 0,
            run: () => yamlCopy.start(targetRows),
          },
          { id: 'csv', label: `CSV (${scope})`, run: copyAs('csv') },
        ]}
      />
      {!yamlCopy.isRunning && yamlCopy.state !== null && (
        <FailuresDialog yamlCopy={yamlCopy} contextDisplay={contextDisplay} />
      )}
    </>
  )
}

export function getYamlCopyLabel(targetRows: readonly Row[], selectedCount: number): string {
  const [row] = targetRows
  if (selectedCount > maxYamlObjects) return `YAML (first ${maxYamlObjects} selected)`
  if (selectedCount > 0) return `YAML (${selectedCount} selected)`
  return row === undefined ? 'YAML (select a row first)' : `YAML (${escapeHidden(row.name)})`
}

function Progress({ yamlCopy }: { readonly yamlCopy: YamlCopyController }) {
  const { state } = yamlCopy
  return (
    <span className={styles.progress} role="status">
      {state === null ? 'Loading…' : `Loaded ${formatProgress(state.done, state.total)}`}
      <IconButton icon="close" label="Cancel copy" onPress={yamlCopy.reset} />
    </span>
  )
}

function FailuresDialog({ yamlCopy, contextDisplay }: Pick<ListModel, 'yamlCopy' | 'contextDisplay'>) {
  const { state } = yamlCopy
  if (state === null) return null
  const copiedCount = state.total - state.failures.length
  const copyAgain = () => void copyText(state.text ?? '', `${copiedCount} objects as YAML`)
  return (
    <Dialog
      title={copiedCount === 0 ? 'Copy failed' : `Copied ${copiedCount} of ${state.total} as YAML`}
      isWide
      onClose={yamlCopy.reset}
      actions={copiedCount > 0 && <Button onPress={copyAgain}>Copy again</Button>}
      primary={{ text: 'Close', onPress: yamlCopy.reset }}
    >
      <p>Could not load these objects:</p>
      <ul className={styles.failures}>
        {state.failures.map(({ context, ref, error }) => (
          <li key={`${context} ${ref.namespace} ${ref.name}`}>
            <code>{ref.namespace === '' ? ref.name : `${ref.namespace}/${ref.name}`}</code>
            {` in ${contextDisplay.getLabel(context)}: ${error.message}`}
          </li>
        ))}
      </ul>
    </Dialog>
  )
}
