/**
 * The IPC contract between renderer and main, with its message types and the codec shared by Electron IPC and
 * WebSocket.
 */

export type * from './access.ts'
export type * from './admission.ts'
export type * from './apis.ts'
export type * from './causes.ts'
export { type HistoryRange, historyRanges, type LogLevelName, logLevels } from './choices.ts'
export type * from './clusters.ts'
export { encode, encodeFrames, FrameDecoder } from './codec.ts'
export type { DriftReport, DriftRow, KindComparison, ObjectDifference } from './compare.ts'
export { getContextIds, withReadOnly } from './contextIds.ts'
export type {
  AuthMethod,
  ContextEntry,
  ContextList,
  EntryChange,
  EntryPart,
  KubeconfigFile,
  SessionDegradation,
  SessionPhase,
  SessionState,
} from './contexts.ts'
export { type Contract, contract } from './contract.ts'
export { defaultSettings } from './defaultSettings.ts'
export type { ParamsOf, ResultOf, UpdateOf, ValueOf } from './define.ts'
export type {
  AppInfo,
  BundlePreview,
  ConnectionStats,
  ContextTimings,
  LogFrame,
  LogLevel,
  LogLine,
  OperationSummary,
  ProcessStats,
  RequestTiming,
  Timings,
} from './diagnostics.ts'
export type * from './drift.ts'
export {
  type EventFacet,
  type EventFilter,
  type EventGroup,
  type EventGroups,
  type EventRecord,
  maxEventGroups,
  type ObjectEvents,
} from './events.ts'
export type {
  ApiAction,
  ApiCall,
  ApiCallResponse,
  ApiCatalog,
  ApiMethod,
  ApiOperation,
  ApiOperationSummary,
  ApiParameter,
  ApiStreamEntry,
  ApiStreamFrame,
  CallMode,
  ChannelFrame,
  FieldVersion,
  RequestPreview,
  SchemaField,
  SchemaFieldDetails,
  VersionDifference,
} from './explorer.ts'
export { filterActiveWork, type Work } from './filterActiveWork.ts'
export type { Forward, ForwardChoices, ForwardedPort, ForwardList } from './forwards.ts'
export type {
  EngineHandlers,
  Handlers,
  HandlersOf,
  MethodName,
  StreamName,
  StreamSource,
} from './handlers.ts'
export type * from './helm.ts'
export { type HostCommand, type HostRequest, hostCommands } from './host.ts'
export type { Impact, ImpactCause, ImpactEffect, ImpactObject } from './impact.ts'
export { isCrdUpdate } from './isCrdUpdate.ts'
export type {
  LogEntry,
  LogFilter,
  LogNotice,
  LogOptions,
  LogSearch,
  LogSource,
  LogSpan,
  LogTarget,
  LogViewParams,
  PodLogFrame,
  PodLogLine,
} from './logs.ts'
export type * from './map.ts'
export type { Reply, Request } from './message.ts'
export type * from './network.ts'
export type { ObjectPhase, ObjectState, Revision } from './objects.ts'
export type {
  DeletionPreview,
  KeySummary,
  Operation,
  OperationType,
  StuckDeletion,
} from './operations.ts'
export type {
  ClusterCertificate,
  ControlPlane,
  HealthCheck,
  HealthReport,
  KindCounts,
  NodeOverview,
  NodePressure,
  Overview,
  OverviewSource,
  ServerSummary,
  StateCount,
  TlsSecretCertificates,
} from './overview.ts'
export type * from './promotion.ts'
export type * from './report.ts'
export type { Discovery, DiscoveryFailure, KindSchema, NamespaceList } from './resources.ts'
export type * from './search.ts'
export { affectsNamespace, findProblemsForObject } from './selectProblems.ts'
export {
  type EditorSettings,
  maxUsedNamespaces,
  type Settings,
  type StorageCategory,
  type StoredItem,
  settingsSchema,
} from './settings.ts'
export type { OutputPart, RunningSignIn } from './signIns.ts'
export type { Snapshot, SnapshotProblem, SnapshotStatus } from './snapshots.ts'
export {
  type Cell,
  type Column,
  type LabelSuggestions,
  maxYamlObjects,
  type Row,
  type SourcePhase,
  type SourceStatus,
  type TableFrame,
  type WatchFallback,
  type YamlCopyProgress,
} from './tables.ts'
export type {
  DebugPlan,
  DebugTarget,
  LeftoverPod,
  Terminal,
  TerminalList,
  TerminalOutput,
  TerminalTarget,
} from './terminals.ts'
export type * from './timeline.ts'
export type { Tone } from './tone.ts'
export type { ContainerFile, ContainerFolder, Transfer } from './transfers.ts'
export type {
  AffectedObject,
  CrdFindings,
  CrdReport,
  KubernetesReport,
  ReportedChange,
  UpgradeIssue,
  UpgradeVerdict,
} from './upgrade.ts'
export type {
  ClusterUsage,
  ComputeUsage,
  ContainerResourceUsage,
  MetricsState,
  NamespaceUsage,
  NodeCapacity,
  NodeUsage,
  ObjectUsage,
  PodUsage,
  PrometheusService,
  PrometheusState,
  QuotaEntry,
  ResourceUsage,
  RowUsage,
  TableUsage,
  UsageHistory,
  UsageSeries,
} from './usage.ts'
export type * from './violations.ts'
export { createLayoutPatch, layoutOf, type WindowLayout } from './windowLayout.ts'
export type {
  AttributedChange,
  ChangeCause,
  Consequence,
  Draft,
  DraftChoices,
  DraftSummary,
  FieldConflict,
  Plan,
  PlanStep,
  PodPreview,
  RebaseResult,
  Run,
  RunStep,
  RunSummary,
  StepPhase,
  WriteHistoryEntry,
  WriteMethod,
} from './writes.ts'
