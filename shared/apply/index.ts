/**
 * What server-side apply, and any other write, makes of an object and of who owns its fields: the rules of
 * sigs.k8s.io/structured-merge-diff v6 and of apimachinery's managed fields, as Kubernetes 1.36 has them.
 */
export { configurationFor, conflictsOfUpdate } from './configuration.ts'
export {
  isAppliedByKubectl,
  isClientSide,
  kubectlManager,
  lastAppliedOf,
  lastAppliedPath,
  migrateToServerSide,
} from './kubectl.ts'
export { appliedFields, isAppliedBy, managersOf, released, retainedFields } from './owners.ts'
export { serverPath } from './pathText.ts'
export { type ApplyConflict, predictApply, predictUpdate } from './predict.ts'
export { restoreManagers } from './restore.ts'
