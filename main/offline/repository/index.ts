/** Reads a repository as the objects that each of its clusters receives. See docs/reference/repositories.md. */
export { BuildTools } from './buildTools.ts'
export { keyOf, readManifestFile } from './objects.ts'
export { formatOmission } from './omissions.ts'
export { chooseClusterReason, Repository } from './repository.ts'
export type { ClusterAccess, Deployer, Omission, RenderedObject, Rendering, RenderOptions } from './types.ts'
