import type { Served } from '#shared/apiserver/request/served.ts'
import type {
  AssumeWebhooks,
  Dependency,
  SchemaKnown,
  WebhookAnswer,
  World,
} from '#shared/apiserver/request/types.ts'
import { KnownAnswers } from '#shared/cel/kubernetes/index.ts'
import { assertNever } from '#shared/errors/index.ts'
import type { Known, KubeObject, ResourceInfo, WantedObjects } from '#shared/kube/index.ts'
import { EarlierObjects, resourcesDefinedBy } from './earlierObjects.ts'
import { dependencyKey, kindKey, wantedKey } from './keys.ts'
import type { ObjectsState, StateUpdate } from './messages.ts'

interface StoredObjects {
  state: ObjectsState
  readonly items: Map<string, KubeObject>
  /** The cached result of `objects`. */
  known: Known | null
}

/** A cluster state that records what a trace reads. */
export interface RecordedState {
  readonly world: World
  /** Everything that was read, loaded or not. */
  readonly asked: () => readonly Dependency[]
}

const loading: Known = { state: 'loading' }
const stillLoading: SchemaKnown = { state: 'loading' }

/** The worker's copy of the cluster state, built from updates. */
export class ClusterStateStore {
  #served: Served = { resources: [], failedGroups: new Set() }
  readonly #objects = new Map<string, StoredObjects>()
  readonly #schemas = new Map<string, SchemaKnown>()
  readonly #answers = new KnownAnswers()
  readonly #earlier = new EarlierObjects()
  /** Resources of the CRDs in `#earlier`. */
  readonly #defined: ResourceInfo[] = []

  get served(): Served {
    return this.#served
  }

  apply(fact: StateUpdate): void {
    switch (fact.type) {
      case 'served': {
        const { resources, failedGroups, isPartial, isComplete } = fact
        this.#served = {
          resources: [...resources, ...this.#defined],
          failedGroups: new Set(failedGroups),
          ...(isPartial ? { isPartial } : {}),
          ...(isComplete ? { isComplete } : {}),
        }
        return
      }
      case 'objects':
        this.#applyObjects(fact)
        return
      case 'earlier':
        this.#applyEarlier(fact.object)
        return
      case 'schema':
        this.#schemas.set(fact.key, fact.known)
        return
      case 'authorization':
        if (fact.answer === null) this.#answers.remove(fact.question)
        else this.#answers.add(fact.question, fact.answer)
        return
      default:
        assertNever(fact)
    }
  }

  #applyEarlier(object: KubeObject): void {
    this.#earlier.add(object)
    const { resources } = this.#served
    const added = resourcesDefinedBy(object).filter(
      info => !resources.some(each => kindKey(each) === kindKey(info)),
    )
    if (added.length === 0) return
    this.#defined.push(...added)
    this.#served = { ...this.#served, resources: [...resources, ...added] }
  }

  #applyObjects({ key, state, put, removed }: Extract<StateUpdate, { type: 'objects' }>): void {
    const held = this.#objects.get(key) ?? { state, items: new Map(), known: null }
    this.#objects.set(key, held)
    held.state = state
    held.known = null
    for (const name of removed) held.items.delete(name)
    for (const [name, object] of put) held.items.set(name, object)
  }

  /** The loaded objects for a query. The list may be partial. */
  objects(wanted: WantedObjects): Known {
    const held = this.#objects.get(wantedKey(wanted))
    if (held === undefined) return loading
    held.known ??= knownOf(held)
    return held.known
  }

  /** Whether a dependency is loaded. */
  has(dependency: Dependency): boolean {
    switch (dependency.type) {
      case 'objects':
        return this.objects(dependency.wanted).state !== 'loading'
      case 'schema':
        return (this.#schemas.get(kindKey(dependency.kind)) ?? stillLoading).state !== 'loading'
      case 'authorization':
        return this.#answers.lookUp(dependency.question) !== undefined
      default:
        return assertNever(dependency)
    }
  }

  /** The state for one computation. */
  world(setting: {
    readonly minor: number
    readonly now: number
    readonly assumeWebhooks: AssumeWebhooks
  }): RecordedState {
    const asked = new Map<string, Dependency>()
    const ask = (dependency: Dependency): void => void asked.set(dependencyKey(dependency), dependency)
    const answer = assumedAnswer(setting.assumeWebhooks)
    return {
      asked: () => [...asked.values()],
      world: {
        minor: setting.minor,
        now: setting.now,
        served: this.#served,
        objects: wanted =>
          this.#earlier.read(wanted, () => {
            ask({ type: 'objects', wanted })
            return this.objects(wanted)
          }),
        schema: kind => {
          ask({ type: 'schema', kind })
          return this.#schemas.get(kindKey(kind)) ?? stillLoading
        },
        authorize: question => {
          ask({ type: 'authorization', question })
          return this.#answers.lookUp(question)
        },
        webhookAnswer: () => answer,
      },
    }
  }
}

function knownOf({ state, items }: StoredObjects): Known {
  if (state.state !== 'known') return state
  const sorted = [...items].sort(([one], [other]) => (one < other ? -1 : 1))
  return { ...state, items: sorted.map(([, object]) => object) }
}

function assumedAnswer(assume: AssumeWebhooks): WebhookAnswer | null {
  switch (assume) {
    case 'allow':
      return { type: 'answered', allowed: true }
    case 'deny':
      return { type: 'answered', allowed: false }
    case 'unknown':
      return null
    default:
      return assertNever(assume)
  }
}
