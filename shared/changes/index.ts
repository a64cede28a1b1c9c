/** What an object's own records say about its past: the writes of field managers, and workload revisions. */
export { changeCauseAnnotation, readRevisions, type WorkloadRevision } from './revisions.ts'
export {
  createdAt,
  describeUpdate,
  findCreation,
  isRoutineWrite,
  readWrites,
  type Write,
  withoutBookkeeping,
} from './writes.ts'
