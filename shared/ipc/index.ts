/**
 * The IPC contract between renderer and main, with its message types and the codec shared by Electron IPC and
 * WebSocket.
 */

export type * from './access.ts'
export { activeWork, type Work } from './activeWork.ts'
export type * from './admission.ts'
export type * from './causes.ts'
export { type HistoryRange, historyRanges, type LogLevelName, logLevels } from './choices.ts'
export { encode, FrameDecoder, framesOf } from './codec.ts'
export type { Drift, DriftRow, KindComparison, KindDifference } from './compare.ts'
export { idsOfContext, withProtection } from './contextIds.ts'
export type {
  ContextEntry,
  ContextList,
  EntryChange,
  EntryPart,
  KubeconfigFile,
  SessionPhase,
  SessionState,
  SessionTrouble,
  SignIn,
} from './contexts.ts'
export { type Contract, contract } from './contract.ts'
export { defaultSettings } from './defaultSettings.ts'
export type { ParamsOf, ResultOf, UpdateOf, ValueOf } from './define.ts'
export type {
  AppInfo,
  BundlePreview,
  ConnectionFigures,
  ContextTimings,
  LogFrame,
  LogLevel,
  LogLine,
  OperationSummary,
  ProcessFigures,
  RequestTiming,
  Timings,
} from './diagnostics.ts'
export {
  type EventFacet,
  type EventFilter,
  type EventGroup,
  type EventGroups,
  type EventRecord,
  mostEventGroups,
  type ObjectEvents,
} from './events.ts'
export type {
  ApiAction,
  ApiAnswer,
  ApiCall,
  ApiCatalog,
  ApiMethod,
  ApiOperation,
  ApiOperationSummary,
  ApiParameter,
  CallRoute,
  ChannelFrame,
  FieldVersion,
  FollowEntry,
  FollowFrame,
  RequestPreview,
  SchemaField,
  SchemaPlace,
  VersionDifference,
} from './explorer.ts'
export type { Forward, ForwardChoices, ForwardedPort, ForwardList } from './forwards.ts'
export type { EngineHandlers, Handlers, HandlersOf, MethodName, OpenState, StreamName } from './handlers.ts'
export type * from './helm.ts'
export { type HostCommand, type HostRequest, hostCommands } from './host.ts'
export type { Impact, ImpactCause, ImpactEffect, ImpactObject } from './impact.ts'
export type {
  LogEntry,
  LogFilter,
  LogMark,
  LogOptions,
  LogSearch,
  LogSource,
  LogSpan,
  LogTarget,
  LogView,
  PodLogFrame,
  PodLogLine,
} from './logs.ts'
export type * from './map.ts'
export type { Meaning } from './meaning.ts'
export type { Reply, Request } from './message.ts'
export type * from './network.ts'
export type { ObjectPhase, ObjectState, Revision } from './objects.ts'
export type {
  DeletionPreview,
  KeyValue,
  Operation,
  OperationType,
  StuckDeletion,
} from './operations.ts'
export type {
  CertificatePlace,
  ControlPlane,
  HealthCheck,
  HealthReport,
  KindTallies,
  NodeFacts,
  NodePressure,
  Overview,
  OverviewSource,
  ServerFacts,
  Tally,
  TlsSecretCertificates,
} from './overview.ts'
export type { Discovery, DiscoveryFailure, KindSchema, NamespaceList } from './resources.ts'
export type * from './search.ts'
export { affectsNamespace, problemsOf } from './selectProblems.ts'
export {
  type EditorSettings,
  mostUsedNamespaces,
  type Settings,
  type StoredItem,
  type StoredWhat,
  settingsSchema,
} from './settings.ts'
export type { OutputPart, RunningSignIn } from './signIns.ts'
export type { Snapshot, SnapshotPhase, SnapshotProblem } from './snapshots.ts'
export {
  type Cell,
  type Column,
  type LabelTerms,
  mostYamlObjects,
  type Row,
  type SourcePhase,
  type SourceStatus,
  type TableFrame,
  type WatchFallback,
  type YamlCopy,
} from './tables.ts'
export type {
  DebugPlan,
  DebugTarget,
  LeftPod,
  Terminal,
  TerminalList,
  TerminalOutput,
  TerminalTarget,
} from './terminals.ts'
export type { ContainerFile, ContainerFolder, Transfer } from './transfers.ts'
export type {
  Allocatable,
  ClusterUsage,
  Figure,
  Figures,
  History,
  Line,
  MetricsState,
  NamespaceUsage,
  NodeUsage,
  ObjectUsage,
  PartUsage,
  PodUsage,
  PrometheusService,
  PrometheusState,
  QuotaLine,
  RowsUsage,
  RowUsage,
} from './usage.ts'
export type * from './violations.ts'
export { layoutOf, layoutPatch, type WindowLayout } from './windowLayout.ts'
export type {
  AttributedChange,
  ChangeCause,
  Consequence,
  Draft,
  DraftChoices,
  DraftSummary,
  FieldConflict,
  JournalEntry,
  Plan,
  PlanStep,
  PodPreview,
  Rebase,
  Run,
  RunStep,
  RunSummary,
  StepPhase,
  WriteMethod,
} from './writes.ts'
