/** Reads a repository as the objects that each of its clusters receives. See docs/reference/repositories.md. */
export { BuildTools } from './buildTools.ts'
export { type ChangedObject, compareRenderings, type RenderingChanges } from './compare.ts'
export { type Coverage, fromOmission, isBuildError, type NotChecked } from './coverage.ts'
export { getApplyMode, isForced } from './lifecycle.ts'
export { repositoryLimits } from './limits.ts'
export { keyOf, readManifestFile } from './objects.ts'
export { labelOf } from './references.ts'
export type { RenderOptions } from './renderer.ts'
export { Repository } from './repository.ts'
export { markEncrypted } from './sops.ts'
export type {
  ClusterAccess,
  Deployer,
  Omission,
  OmissionCode,
  RenderedObject,
  Rendering,
  UnknownValues,
} from './types.ts'
