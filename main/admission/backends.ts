/** Conversion webhooks and aggregated APIs. Only the client configuration of a CRD is kept, never its schemas. */
import {
  type Backend,
  type BackendEntry,
  type BackendInventory,
  backendOf,
  type CertificateBundle,
} from '../../shared/admission/index.ts'
import { notInDump } from '../../shared/errors/index.ts'
import type { Clock } from '../../shared/flow/index.ts'
import type { OpenState } from '../../shared/ipc/index.ts'
import {
  at,
  fieldsOf,
  isSet,
  type KubeObject,
  listAt,
  type SourceNote,
  textAt,
} from '../../shared/kube/index.ts'
import type { ApiClient } from '../api/index.ts'
import { FollowedKind, factStores, liveView, type Sources } from '../live/index.ts'
import type { Watches } from '../watch/index.ts'
import { readBackend } from './webhooks.ts'

interface BackendFact {
  readonly name: string
  readonly backend: Backend
  readonly unavailable: string | null
}

const kinds = [
  {
    type: 'Conversion webhook',
    group: 'apiextensions.k8s.io',
    kind: 'CustomResourceDefinition',
    stores: factStores<BackendFact>('objects', ({ name, object }) => {
      if (object === null || textAt(object, 'spec', 'conversion', 'strategy') !== 'Webhook') return null
      const client = fieldsOf(at(object, 'spec', 'conversion', 'webhook', 'clientConfig'))
      return { name, backend: backendOf(object, client), unavailable: null }
    }),
  },
  {
    type: 'APIService',
    group: 'apiregistration.k8s.io',
    kind: 'APIService',
    stores: factStores<BackendFact>('objects', ({ name, object }) =>
      object !== null && isSet(object, 'spec', 'service')
        ? { name, backend: backendOf(object, fieldsOf(object.spec)), unavailable: unavailability(object) }
        : null,
    ),
  },
] as const

function unavailability(service: KubeObject): string | null {
  const condition = listAt(service, 'status', 'conditions').find(each => textAt(each, 'type') === 'Available')
  return textAt(condition, 'status') === 'False'
    ? textAt(condition, 'message') || textAt(condition, 'reason')
    : null
}

interface BackendsSetup {
  readonly api: ApiClient
  readonly watches: Pick<Watches, 'objects' | 'share'>
  readonly clock: Clock
  readonly notify: () => void
  readonly decode: (caBundle: string) => CertificateBundle
  /** Marks the gaps of a snapshot. */
  readonly adapt: (sources: Sources) => Sources
}

export function openBackends({
  decode,
  adapt,
  ...setup
}: BackendsSetup): OpenState<unknown, BackendInventory> {
  let followed: readonly { readonly type: BackendEntry['type']; readonly kind: FollowedKind<BackendFact> }[] =
    []
  return liveView({
    ...setup,
    attach: changed => {
      followed = kinds.map(wanted => ({
        type: wanted.type,
        kind: new FollowedKind({ ...setup, changed }, wanted),
      }))
      return () => {
        for (const { kind } of followed) kind.close()
      }
    },
    compute: live => {
      const sources = adapt(live)
      for (const { kind } of followed) kind.look()
      return {
        sources: followed.map(({ kind }) => sourceNote(kind, sources)),
        backends: followed.flatMap(({ type, kind }) => {
          const { resource } = kind.source()
          if (resource === null) return []
          return kind.facts.map(({ name, backend, unavailable }) => {
            const health = readBackend(sources, decode, backend)
            const ref = { resource, namespace: '', name }
            return { ...health, type, ref, unavailable }
          })
        }),
      }
    },
  })
}

function sourceNote(followed: FollowedKind<BackendFact>, { served }: Sources): SourceNote {
  const { kind, state, since, error } = followed.source()
  if (state !== 'loading' && followed.total === 0 && served.isPartial && !served.isComplete) {
    const message = `The snapshot may not include every ${kind}.`
    return { kind, state: 'unreadable', error: { kind: 'gone', reason: notInDump, message } }
  }
  return { kind, state, ...(since > 0 && { since }), ...(error && { error }) }
}
