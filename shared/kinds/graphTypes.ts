import type { ObjectRef } from '#shared/kube/index.ts'

export type EdgeType =
  | 'owns'
  | 'selects'
  | 'routes'
  | 'mounts'
  | 'configures'
  | 'scales'
  | 'runsAs'
  | 'uses'
  | 'blockedBy'

/** An object that the UI displays, with a link if it has a `ref`. */
export interface LinkedObject {
  readonly kind: string
  readonly namespace: string
  readonly name: string
  /** Null if the object does not exist or its kind is not served. */
  readonly ref: ObjectRef | null
  /** The API group, if `ref` is null. */
  readonly group?: string
}

/** A group of objects that are released together. */
export interface Application {
  readonly source:
    | 'Helm release'
    | 'Helm hook'
    | 'Argo CD'
    | 'Flux HelmRelease'
    | 'Flux Kustomization'
    | 'Labels'
  readonly name: string
  /** The namespace of the release or Flux object. Empty for Argo CD. */
  readonly namespace: string
}

/** The root cause of a failure. Objects that fail for the same reason have causes with the same ID. */
export interface Cause {
  readonly id: string
  /** The type of cause, such as `image`, `missing` or `policy`. Stable across releases. */
  readonly code: string
  /** `progressing` means that the failure may still resolve on its own. */
  readonly state: 'degraded' | 'progressing' | 'unknown'
  /** One line that names the cause, such as `Secret db-password not found`. */
  readonly title: string
  /** The Kubernetes message or a suggested fix. Can be empty or multiline. */
  readonly detail: string
  /** The object to fix, create or inspect. */
  readonly responsibleObject: LinkedObject
  /** When the failure started, in milliseconds since the epoch. 0 if unknown. */
  readonly since: number
  /** Set if the logs of a container can explain the failure. */
  readonly container?: FailingContainer
}

export interface FailingContainer {
  readonly namespace: string
  readonly pod: string
  readonly name: string
  readonly restartCount: number
  /** Null if the container has not exited. */
  readonly exitCode: number | null
  /** Whether the failure is in the logs of the previous instance, as with `kubectl logs --previous`. */
  readonly isPrevious: boolean
}

/** How a failure affects the cluster, from most to least severe. */
export type FailureEffect = 'blocked' | 'bypassed' | 'failing' | 'stuck'

export interface Evidence {
  readonly text: string
  /** When it was observed, in milliseconds since the epoch. 0 for current state. */
  readonly observedAt: number
}

/** An admission, Helm or control plane failure that is not visible in any object's status. */
export interface Failure extends Cause {
  readonly effect: FailureEffect
  /** The texts for a failure that has not happened yet. */
  readonly predicted?: Partial<Pick<Cause, 'title' | 'detail'>>
  /** The unavailable Service or missing parameter behind the failure. */
  readonly dependency?: LinkedObject | undefined
  /** The Service that a failing webhook calls. Set even if the Service appears ready. */
  readonly service?: LinkedObject | null
  /**
   * Identifies the failing component in API errors: `webhook|NAME`, `policy|NAME`, or `KIND|NAME` for a CRD
   * or APIService.
   */
  readonly errorKey?: string
  /** The namespaces whose requests are affected. Null for all of them. */
  readonly namespaces?: readonly string[] | null
  readonly affected?: readonly LinkedObject[]
  readonly evidence?: readonly Evidence[]
  readonly suggestedFix?: string | undefined
  /** The key of the related finding that suggests a fix. */
  readonly finding?: string | undefined
}
