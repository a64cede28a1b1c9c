import { type Engine, enginesOf } from '../../../shared/admission/engines/index.ts'
import {
  checkSteps,
  type Expressions,
  type FindingSources,
  type FindingsView,
  type Scene,
} from '../../../shared/admission/findings/index.ts'
import type { CertificateBundle } from '../../../shared/admission/index.ts'
import { isNotInDump } from '../../../shared/errors/index.ts'
import { runSteps, type Steps } from '../../../shared/flow/index.ts'
import { itemsOf, type Known, noteOf, type SourceNote } from '../../../shared/kube/index.ts'
import type { Sources } from '../../live/index.ts'
import { nameSelector } from '../../watch/index.ts'
import { engineSnapshot } from '../engines.ts'
import { policySnapshot } from '../policies.ts'
import { webhookSnapshot } from '../webhooks.ts'
import type { Surroundings } from './surroundings.ts'

export interface FindingsSetup {
  readonly decode: (caBundle: string) => CertificateBundle
  readonly expressions: Expressions & { readonly pending: number }
  readonly minor: number
}

/** The findings of what the sources and the surroundings hold now. */
export function readFindings(told: Sources, around: Surroundings, setup: FindingsSetup): FindingsView {
  return runSteps(findingSteps(told, around, setup)).view
}

export function* findingSteps(
  told: Sources,
  around: Surroundings,
  setup: FindingsSetup,
): Steps<{ readonly view: FindingsView; readonly scene: Scene }> {
  const { sources, loading } = counted(told)
  const isWhole = around.depth === 'whole'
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
    trials: around.tried,
    serving: entry => around.serving(entry),
    calls: around.calls,
  }
  const { findings: list, omitted, notes, engineGaps, scene } = yield* checkSteps(input)
  yield
  around.look(scene)
  yield
  const engines = isWhole ? yield* enginesIn(sources, input) : []
  const view: FindingsView = {
    depth: around.depth,
    readsSecrets: around.mayReadSecrets,
    asksServers: around.mayAskServers,
    findings: list,
    omitted,
    sources: [
      ...new Map(
        [
          ...scene.webhooks.sources,
          ...scene.policies.sources,
          ...unreadable,
          ...(isWhole
            ? [noteOf('CustomResourceDefinition', definitions), noteOf('APIService', apiServices)]
            : []),
        ].map(note => [note.kind, note]),
      ).values(),
    ],
    notes: [...around.notes, ...notes].slice(0, mostNotes),
    engineGaps,
    trials: around.progress,
    loading: loading() + around.loading + setup.expressions.pending,
    engines,
    webhooks: scene.health,
    policies: healthOfPolicies(scene, around),
    measures: around.measuresNote,
  }
  return { view, scene }
}

/** What is not looked at is not known, and yields no finding. */
const notAskedFor: Known = { state: 'loading' }

/** The sources, with how many of their answers are still to come. */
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

/** What cannot be told fills no more than a screen or two. */
const mostNotes = 100

function healthOfPolicies(scene: Scene, around: Surroundings): FindingsView['policies'] {
  return scene.policies.policies.map(({ id, policy }) => ({
    id,
    counts: around.calls?.measures.metrics?.series.get(`policy/${policy.flavour}/${policy.name}`) ?? null,
  }))
}

function enginesIn(sources: Sources, input: FindingSources): Steps<readonly Engine[]> {
  const kinds = [input.configurations, input.policies, input.bindings].flatMap(each => Object.values(each))
  return enginesOf({
    objects: kinds.flatMap(itemsOf),
    served: sources.served,
    read: info => sources.read({ info, form: 'metadata' }),
  })
}
