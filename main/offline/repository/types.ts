import type { FluxReference } from '#shared/kinds/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import type { FilePosition } from '#shared/printing/results.ts'

/** The file and line to edit for a field such as `spec.replicas`, or for the whole object. */
export type LocateField = (field?: string) => FilePosition | undefined

/** What applies a set of objects: a delivery, or a person who applies a folder. */
export interface Deployer {
  /** `Kustomization flux-system/apps`, or the folder's path. The same in every checkout. */
  readonly id: string
  /** The Kustomization, HelmRelease or Application. */
  readonly delivery: KubeObject | null
  /** The `id` of what deploys the delivery. */
  readonly parentId: string | null
  /** The folder from which the reader reached this deployer. */
  readonly entry: string
  /** The cluster that receives the objects. Empty for the one that runs the delivery. */
  readonly destination: string
  /** Whether it deletes the objects that leave the repository. */
  readonly prunes: boolean
  readonly chart?: ChartSummary | undefined
}

export interface ChartSummary {
  readonly name: string
  readonly version: string
  /** Of its templates and values. */
  readonly digest: string
  readonly crdsDigest: string
}

export interface UnknownValues {
  /** With `secretData`, only the values of a Secret are unknown. They are replaced by placeholders. */
  readonly scope: 'secretData' | 'object'
  readonly message: string
  /** Changes with the values. */
  readonly digest: string
}

export interface BuiltObject {
  readonly object: KubeObject
  readonly locate: LocateField
  readonly unknown?: UnknownValues
  /** It is in a chart's `crds` folder, from which Helm deletes nothing. */
  readonly isChartCrd?: boolean
}

export interface RenderedObject extends BuiltObject {
  readonly deployer: Deployer
  /** A Namespace without a manifest, which its deployer creates if it is missing and never deletes. */
  readonly isImplicit?: boolean
}

export type OmissionCode =
  /** The deployment would fail too. */
  | 'buildFailed'
  /** The build needs a path outside the repository, or exceeds a limit. */
  | 'refused'
  | 'missingTool'
  /** A path that may be in another repository. */
  | 'missingPath'
  /** A chart, base or repository that would have to be downloaded. */
  | 'remote'
  /** A plugin or an ApplicationSet. */
  | 'unsupported'
  | 'unknownValue'
  /** A part of a commit whose result depends on timing, or on a deployer that is not known. */
  | 'unknownEffect'

/** Something that the repository deploys, but that could not be rendered. */
export interface Omission {
  readonly code: OmissionCode
  readonly deployer: Deployer
  readonly message: string
  readonly position: FilePosition | undefined
  /** It is a delivery that read no file of this repository, such as a release of a remote chart. */
  readonly isElsewhere?: boolean
  /** Manifests of this repository are missing too, as in a kustomization with a remote patch. */
  readonly dropsLocalObjects?: boolean
  /** Changes if the files or objects that decide the omitted part change. */
  readonly digest: string
}

export interface SkippedFile {
  readonly file: string
  readonly reason: 'notManifest' | 'notDeployed' | 'hidden'
}

/** What one cluster receives. */
export interface Rendering {
  /** Empty if the repository does not distinguish clusters. */
  readonly cluster: string
  readonly objects: readonly RenderedObject[]
  /** The files that the builds read, relative to the working folder. */
  readonly files?: readonly string[]
  readonly deployers: readonly Deployer[]
  readonly omissions: readonly Omission[]
  readonly skipped: readonly SkippedFile[]
  readonly assumptions: readonly string[]
}

/** What the cluster knows about how the repository is deployed. */
export interface ClusterAccess {
  /** Its deliveries and their sources. */
  readonly objects: readonly KubeObject[]
  /** Reads an object that a delivery names. */
  get(reference: FluxReference): Promise<KubeObject | 'absent' | 'unknown'>
}
