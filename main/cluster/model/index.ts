/**
 * The cluster model: a read-only view of objects and their relations, as they are or with planned changes.
 * `LiveModel` fills it from watches, and `readModel` answers one question with it.
 */

export type { Churn } from './churn.ts'
export { ClusterModel } from './clusterModel.ts'
export { commonKinds } from './commonKinds.ts'
export { mayReportRejection } from './conditionErrors.ts'
export type { ContainerFault } from './containerFaults.ts'
export { ResourceGraph } from './graph.ts'
export {
  byId,
  createLink,
  endpointSliceKind,
  eventKind,
  type GraphResource,
  internKind,
  isProblem,
  isUnhealthy,
  type Kind,
  type Labels,
  type Link,
  linkByName,
  namespaceKind,
  nodeKind,
  nodeNameOf,
  podKind,
  pvcKind,
  refOf,
  secretKind,
  toGraphResource,
  toLinkedObject,
} from './graphResource.ts'
export { IndexedGraph } from './indexedGraph.ts'
export { LiveModel } from './liveModel.ts'
export { combineLoadStatus, describeLoadGaps, mergeUnreadable, toLoadStatus } from './loadStatus.ts'
export { isRoute } from './networkSpec.ts'
export { toPlaceholderName } from './overlayGraph.ts'
export { toPodOutline } from './podOutline.ts'
export { type ReadOptions, readModel } from './readModel.ts'
export { ResourceIndex } from './resourceIndex.ts'
export { toServiceSources } from './serviceSources.ts'
export type { Symptom } from './symptoms.ts'
export type { Availability, Scope } from './types.ts'
