import type { OpenState } from '#shared/ipc/index.ts'
import { fieldsOf, type Known, type KubeObject, listAt } from '#shared/kube/index.ts'
import { factStores } from './factStore.ts'
import { FollowedKind, type FollowSetup } from './followed.ts'
import { type LiveViewSetup, liveView, type Sources } from './liveView.ts'

const group = 'apiextensions.k8s.io'
const kind = 'CustomResourceDefinition'
const stores = factStores<KubeObject>('objects', ({ object }) => {
  if (object === null) return null
  const versions = listAt(object, 'spec', 'versions').map(version => ({ ...fieldsOf(version), schema: null }))
  const annotations = {
    ...object.metadata.annotations,
    'kubectl.kubernetes.io/last-applied-configuration': '',
  }
  return {
    apiVersion: `${group}/v1`,
    kind,
    metadata: { ...object.metadata, annotations },
    spec: { ...fieldsOf(object.spec), versions },
    status: object.status,
  }
})

/** Watches all CRDs but drops their schemas, which can be a megabyte each. */
export class BriefDefinitions extends FollowedKind<KubeObject> {
  constructor(setup: FollowSetup) {
    super(setup, { group, kind, stores })
  }

  /** Wraps `sources` so that unfiltered CRD queries are served from this watch. */
  apply(sources: Sources): Sources {
    this.look()
    return {
      ...sources,
      readKind: (...query) =>
        query[1] === kind && !query[2]?.fieldSelector ? this.#known() : sources.readKind(...query),
    }
  }

  #known(): Known {
    const { state, since, error } = this.source()
    if (state === 'loading' || state === 'notServed') return { state }
    if (state === 'unreadable' && error !== null) return { state, error }
    return {
      state: 'known',
      items: this.facts,
      staleSince: state === 'stale' ? since : null,
      ...(state === 'live' && error && { partial: error }),
    }
  }
}

/** Like `liveView`, but the unfiltered CRD list omits schemas. */
export function briefView<Value>(
  setup: LiveViewSetup<Value> & Pick<FollowSetup, 'watches'>,
): OpenState<unknown, Value> {
  let definitions: BriefDefinitions
  return liveView({
    ...setup,
    attach: changed => {
      definitions = new BriefDefinitions({ ...setup, changed })
      const detach = setup.attach?.(changed)
      return () => {
        definitions.close()
        detach?.()
      }
    },
    compute: sources => setup.compute(definitions.apply(sources)),
  })
}
