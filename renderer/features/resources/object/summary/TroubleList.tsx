import { Age, Panel } from '#renderer/components/ui/index.ts'
import { visibleText } from '#shared/kube/index.ts'
import styles from '../../list/ResourceList.module.css'
import type { Trouble } from './trouble.ts'

/** Shows a panel for each failing container. */
export function TroubleList({ troubles }: { readonly troubles: readonly Trouble[] }) {
  return troubles.map(trouble => (
    <Panel key={trouble.container} meaning="bad">
      <p>
        <strong>{visibleText(`Container ${trouble.container}: ${trouble.state}`)}</strong>
      </p>
      {trouble.lastExit !== null && (
        <p>
          {`Last exit code: ${trouble.lastExit.code}`}
          {trouble.lastExit.reason !== '' && visibleText(` (${trouble.lastExit.reason})`)}
          {trouble.lastExit.at !== null && (
            <>
              , <Age since={trouble.lastExit.at} /> ago
            </>
          )}
        </p>
      )}
      {trouble.restarts > 0 && <p>{`Restarts: ${trouble.restarts.toLocaleString()}`}</p>}
      {trouble.message !== '' && <p className={styles.fact}>{visibleText(trouble.message)}</p>}
    </Panel>
  ))
}
