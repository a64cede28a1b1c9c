/**
 * The IPC contract between renderer and main, with its message types and the codec shared by Electron IPC and
 * WebSocket.
 */

export type * from './access.ts'
export type * from './admission.ts'
export type * from './apis.ts'
export type * from './causes.ts'
export { type HistoryRange, historyRanges, type LogLevelName, logLevels, timelineLimits } from './choices.ts'
export type * from './clusters.ts'
export { encode, encodeFrames, FrameDecoder } from './codec.ts'
export { columnKey } from './columnKey.ts'
export type { DriftReport, DriftRow, KindComparison, ObjectDifference } from './compare.ts'
export { getContextIds, withReadOnly } from './contextIds.ts'
export type * from './contexts.ts'
export { type Contract, contract } from './contract.ts'
export { countConcerns } from './countConcerns.ts'
export { defaultSettings } from './defaultSettings.ts'
export type { ParamsOf, ResultOf, UpdateOf, ValueOf } from './define.ts'
export type * from './diagnostics.ts'
export type * from './drift.ts'
export { findProblemsBehind, findProblemsQuoting, needsProblems } from './errorProblems.ts'
export type * from './events.ts'
export { maxEventGroups } from './events.ts'
export type * from './explorer.ts'
export { filterActiveWork, type Work } from './filterActiveWork.ts'
export type { Advice, AdviceSubject, Fix, FixAction, PrecedingChange } from './fixes.ts'
export type {
  Break,
  BreakOrigin,
  BreakStep,
  Forecast,
  ForecastNote,
  ForecastStatus,
  OutageForecast,
  OutageTarget,
  Risks,
} from './forecast.ts'
export type { Forward, ForwardChoices, ForwardedPort, ForwardList } from './forwards.ts'
export type * from './handlers.ts'
export type * from './helm.ts'
export { type HostCommand, type HostRequest, hostCommands } from './host.ts'
export type { Impact, ImpactCause, ImpactEffect, ImpactObject } from './impact.ts'
export { isCrdUpdate } from './isCrdUpdate.ts'
export type * from './logs.ts'
export type * from './map.ts'
export type { Reply, Request } from './message.ts'
export type * from './network.ts'
export type { ObjectPhase, ObjectState, Revision } from './objects.ts'
export type * from './operations.ts'
export type * from './overview.ts'
export type * from './promotion.ts'
export type * from './report.ts'
export type { Discovery, DiscoveryFailure, KindSchema, NamespaceList } from './resources.ts'
export type * from './rollout.ts'
export type * from './search.ts'
export {
  affectsNamespace,
  findProblemsForObject,
  selectByNamespaces,
  selectGaps,
  selectWithClusterScope,
} from './selectProblems.ts'
export type * from './settings.ts'
export { maxUsedNamespaces, settingsSchema } from './settings.ts'
export type { OutputPart, RunningSignIn } from './signIns.ts'
export type { Snapshot, SnapshotProblem, SnapshotRepository, SnapshotStatus } from './snapshots.ts'
export type * from './tables.ts'
export { maxYamlObjects } from './tables.ts'
export type * from './terminals.ts'
export type * from './timeline.ts'
export type { Tone } from './tone.ts'
export type { ContainerFile, ContainerFolder, Transfer } from './transfers.ts'
export type * from './upgrade.ts'
export type * from './usage.ts'
export type * from './violations.ts'
export { createLayoutPatch, layoutOf, type WindowLayout } from './windowLayout.ts'
export type * from './writes.ts'
