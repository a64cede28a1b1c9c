import type { Forward, Settings } from '#shared/ipc/index.ts'
import { toRef } from '#shared/kube/index.ts'

export type SavedForward = Settings['forwards'][number]

/** Above this limit, the oldest stopped forwards are dropped. */
const maxSavedForwards = 200

export function toSavedForward({ id, context, ref, kind, address, ports }: Forward): SavedForward {
  return {
    id,
    context,
    kind,
    ref: toRef(ref.resource, ref.namespace, ref.name),
    address: address === '::1' || address === '0.0.0.0' ? address : '127.0.0.1',
    // `asked` is the stored key for the requested port number or name.
    ports: ports.map(({ requested, local, remote, scheme }) => ({ asked: requested, local, remote, scheme })),
  }
}

/** Adds or replaces a forward, then enforces the limit. */
export function upsertForward(
  list: readonly SavedForward[],
  forward: SavedForward,
  isRunning: (id: string) => boolean,
): SavedForward[] {
  const exists = list.some(({ id }) => id === forward.id)
  const next = exists ? list.map(saved => (saved.id === forward.id ? forward : saved)) : [...list, forward]
  let excess = next.length - maxSavedForwards
  return next.filter(({ id }) => {
    const shouldDrop = excess > 0 && id !== forward.id && !isRunning(id)
    if (shouldDrop) excess -= 1
    return !shouldDrop
  })
}

export function toStoppedForward(saved: SavedForward): Forward {
  return {
    ...saved,
    ports: saved.ports.map(({ asked: requested, ...port }) => ({ requested, ...port })),
    phase: 'stopped',
    pod: '',
    podChanges: 0,
    connections: { open: 0, total: 0, failed: 0 },
    bytes: { sent: 0, received: 0 },
    startedAt: 0,
  }
}
