import type { Sources } from '#main/cluster/live/index.ts'
import { nameSelector } from '#main/cluster/watch/index.ts'
import { enginesOf } from '#shared/admission/engines/engines.ts'
import type { Engine } from '#shared/admission/engines/types.ts'
import type { CertificateBundle } from '#shared/admission/model/certificates.ts'
import type { Steps } from '#shared/async/index.ts'
import { isNotInDump } from '#shared/errors/index.ts'
import { itemsOf, type Known, noteOf, type SourceNote } from '#shared/kube/index.ts'
import type { Expressions } from '#shared/policy/findings/expressions.ts'
import { checkSteps } from '#shared/policy/findings/find.ts'
import type { FindingSources, Scene } from '#shared/policy/findings/scene.ts'
import type { FindingsView } from '#shared/policy/findings/view.ts'
import { engineSnapshot } from '../engines.ts'
import { policySnapshot } from '../policies.ts'
import { webhookSnapshot } from '../webhooks.ts'
import type { Surroundings } from './surroundings.ts'

export interface FindingsSetup {
  readonly decode: (caBundle: string) => CertificateBundle
  readonly expressions: Expressions & { readonly pending: number }
  readonly minor: number
}

export type Checked = Pick<
  FindingsView,
  'findings' | 'omitted' | 'sources' | 'notes' | 'engineGaps' | 'engines' | 'loading'
> & { readonly scene: Scene }

/** @param background if omitted, only the configuration of webhooks and native policies is checked */
export function* findingSteps(told: Sources, setup: FindingsSetup, around?: Surroundings): Steps<Checked> {
  const { sources, loading } = counted(told)
  const isWhole = around !== undefined
  const definitions = isWhole
    ? sources.readKind('apiextensions.k8s.io', 'CustomResourceDefinition')
    : notAskedFor
  const apiServices = isWhole ? sources.readKind('apiregistration.k8s.io', 'APIService') : notAskedFor
  const policies = policySnapshot(sources)
  const webhooks = webhookSnapshot(sources, setup.decode)
  const unreadable: SourceNote[] = []
  const noted = (kind: string, known: Known): Known => {
    if (known.state === 'unreadable' && !isNotInDump(known.error)) unreadable.push(noteOf(kind, known))
    return known
  }
  const input: FindingSources = {
    ...policies,
    ...webhooks,
    parameters: lookup => noted(lookup.resource.kind, policies.parameters(lookup)),
    services: namespace => noted('Service', webhooks.services(namespace)),
    slices: namespace => noted('EndpointSlice', webhooks.slices(namespace)),
    minor: setup.minor,
    definitions,
    schemaOf: name =>
      sources.readKind('apiextensions.k8s.io', 'CustomResourceDefinition', {
        fieldSelector: nameSelector(name),
      }),
    apiServices,
    ...(isWhole && { engines: engineSnapshot(sources).state }),
    expressions: setup.expressions,
    trials: around?.trials.results ?? [],
    serving: entry => around?.serving(entry) ?? { state: 'notAsked' },
    calls: around?.calls,
  }
  yield
  const found = yield* checkSteps(input)
  const { scene } = found
  yield
  yield around?.look(scene)
  const backends = isWhole
    ? [noteOf('CustomResourceDefinition', definitions), noteOf('APIService', apiServices)]
    : []
  const notes = [...scene.webhooks.sources, ...scene.policies.sources, ...unreadable, ...backends]
  return {
    ...found,
    engines: isWhole ? yield* enginesIn(sources, input) : [],
    sources: [...new Map(notes.map(note => [note.kind, note])).values()],
    notes: [...(around?.notes ?? []), ...found.notes].slice(0, mostNotes),
    loading: loading() + (around?.loading ?? 0) + setup.expressions.pending,
  }
}

/** Skipped kinds are treated as still loading, so they produce no findings. */
const notAskedFor: Known = { state: 'loading' }

/** Wraps `sources` to count the reads that are still loading. */
function counted(sources: Sources): { readonly sources: Sources; readonly loading: () => number } {
  let loading = 0
  const count = (known: Known): Known => {
    if (known.state === 'loading') loading += 1
    return known
  }
  return {
    sources: {
      ...sources,
      read: wanted => count(sources.read(wanted)),
      readKind: (group, kind, options) => count(sources.readKind(group, kind, options)),
    },
    loading: () => loading,
  }
}

const mostNotes = 100

function enginesIn(sources: Sources, input: FindingSources): Steps<readonly Engine[]> {
  const kinds = [input.configurations, input.policies, input.bindings].flatMap(each => Object.values(each))
  return enginesOf({
    objects: kinds.flatMap(itemsOf),
    served: sources.served,
    read: info => sources.read({ info, form: 'metadata' }),
  })
}
