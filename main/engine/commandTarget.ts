import { type CommandTarget, shellOf } from '#shared/commands/index.ts'
import type { ContextList, SessionState, Snapshot } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'

interface KnownClusters extends ContextList {
  readonly sessions: readonly SessionState[]
  readonly snapshots: readonly Snapshot[]
}

/** Returns null if the kubeconfig no longer leads to the cluster that Gatehouse shows. */
export function findCommandTarget(id: ContextId, known: KnownClusters): CommandTarget | null {
  const shell = shellOf(process.platform)
  const snapshot = known.snapshots.find(({ context }) => context === id)
  if (snapshot !== undefined)
    return {
      shell,
      origin: 'snapshot',
      paths: snapshot.paths,
      ...(snapshot.cluster !== undefined && { cluster: snapshot.cluster }),
      assumeComplete: snapshot.assumeComplete === true,
    }
  const entry = known.contexts.find(context => context.id === id)
  if (entry?.origin === 'sample') return { shell, origin: 'sample', id }
  const change = known.sessions.find(({ context }) => context === id)?.entryChange
  if (entry?.origin !== 'kubeconfig' || (change !== undefined && change.type !== 'applied')) return null
  const { name, source, mergeNotes } = entry
  const isAmbiguous = known.contexts.some(other => other.name === name && other.id !== id)
  // KUBECONFIG can differ between terminals, so only the default file can be left out.
  const isDefaultFile = known.files.some(({ path, from }) => path === source && from === 'default')
  const mergedFiles = mergeNotes.length > 0 ? known.files.filter(({ from }) => from === 'KUBECONFIG') : []
  const files = new Set([source, ...mergedFiles.map(({ path }) => path)])
  const kubeconfigs = isDefaultFile && !isAmbiguous ? [] : [...files]
  return { shell, origin: 'kubeconfig', name, kubeconfigs, ...(isAmbiguous && { id }) }
}
