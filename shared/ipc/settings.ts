import type { AppErrorBody } from '#shared/errors/index.ts'
import { method, stateStream } from './define.ts'
import { noParams, objectRef, z } from './schemas.ts'

/** YAML editor settings. `fontSize` is in pixels. */
const editorSchema = z.strictObject({
  wraps: z.boolean(),
  fontSize: z.int().min(9).max(24),
  /** Shows `managedFields` and the last-applied annotation by default. */
  showsManagedFields: z.boolean(),
  indentGuides: z.boolean(),
})
export type EditorSettings = import('zod').infer<typeof editorSchema>

/** Open tabs by context ID. `addresses` are their routes, and `active` and `preview` are indices. */
const tabsSchema = z.record(
  z.string(),
  z.strictObject({ addresses: z.array(z.string()), active: z.int(), preview: z.int().optional() }),
)

/** The height is in pixels. */
const dockSchema = z.strictObject({
  isOpen: z.boolean(),
  height: z.int().min(80).max(4000),
  logs: z.array(z.strictObject({ address: z.string(), title: z.string() })),
})

const layoutSchema = z.strictObject({ tabs: tabsSchema, dock: dockSchema })

/** Accepts the paths of every platform, because settings are copied between machines. */
const contextIdSchema = z
  .string()
  .regex(
    /^(?:sample|snapshot-[0-9a-f]+|(?:\/|\\\\|[A-Za-z]:[\\/])[^#]*#.*)$/s,
    'A context ID is the absolute path of a kubeconfig, "#" and the context name. To match contexts by name, use "protectedContexts".',
  )

/** Persisted preferences. Keys keep their released names and have defaults. Unknown keys are preserved. */
export const settingsSchema = z.strictObject({
  theme: z.enum(['system', 'light', 'dark']),
  density: z.enum(['compact', 'comfortable']),
  /** Kubeconfig files and folders to load in addition to KUBECONFIG. */
  kubeconfigPaths: z.array(z.string()),
  /** User-entered namespaces by context ID, used when listing namespaces is forbidden. */
  namespaces: z.record(z.string(), z.array(z.string())),
  /**
   * Recently used namespaces by context ID, newest first, up to `maxUsedNamespaces`. Used when listing
   * namespaces is forbidden.
   */
  usedNamespaces: z.record(z.string(), z.array(z.string())),
  /** The namespaces selected in the top bar, by context ID. Empty means all; unset uses the kubeconfig's. */
  defaultNamespaces: z.record(z.string(), z.array(z.string())),
  /** Glob patterns (`*` and `?`) for the names of read-only contexts. */
  protectedContexts: z.array(z.string()),
  /** IDs of contexts that are read-only regardless of name. */
  protectedIds: z.array(contextIdSchema),
  /** Glob patterns for contexts that require typing their name to confirm a write. */
  confirmTyping: z.array(z.string()),
  /** Names to show instead of those in the kubeconfig, by context ID. */
  contextAliases: z.record(z.string(), z.string().max(100)),
  /** Color index (0–11) by context ID. */
  colours: z.record(z.string(), z.int().min(0).max(11)),
  /** Contexts that the user has allowed to use credentials from another file. */
  consents: z.array(z.string()),
  /** Milliseconds since the epoch, by context ID. */
  lastOpened: z.record(z.string(), z.number()),
  /** The tabs of window 0. */
  tabs: tabsSchema,
  /** The tabs and dock of the other windows, by window index. */
  windows: z.record(z.string(), layoutSchema),
  /** The contexts in the sidebar, in order, including those left open at exit. */
  rail: z.array(z.string()),
  /** Saved groups of contexts. The first context of a group is its reference for drift. */
  clusterGroups: z.array(z.strictObject({ name: z.string().min(1).max(100), contexts: z.array(z.string()) })),
  /** The `fingerprint` of each drift cell that the user marked as expected, by context ID. */
  expectedDrift: z.record(z.string(), z.array(z.string())),
  /** Whether earlier versions of policies, webhooks, CRDs, RBAC and namespaces are kept on disk for the Timeline. */
  recordTimeline: z.boolean(),
  /** Column visibility and pixel widths by kind, e.g. `apps/deployments`. */
  lists: z.record(
    z.string(),
    z.strictObject({
      isWide: z.boolean(),
      hidden: z.array(z.string()),
      widths: z.record(z.string(), z.int().min(24).max(4000)),
    }),
  ),
  /** Pinned kinds as `group/resource`, e.g. `apps/deployments`. */
  pinned: z.array(z.string()),
  /** Snapshots, which are listed as contexts until removed. */
  snapshots: z.array(
    z.strictObject({
      id: z.string(),
      paths: z.array(z.string()),
      assumeComplete: z.literal(true).optional(),
      cluster: z.string().optional(),
    }),
  ),
  /** The Prometheus Service to query via the API server, by context ID: `namespace/scheme:name:port`. */
  prometheus: z.record(z.string(), z.string()),
  /** Saved port-forwards. They never start automatically. */
  forwards: z.array(
    z.strictObject({
      id: z.string(),
      context: z.string(),
      ref: objectRef,
      kind: z.string(),
      address: z.enum(['127.0.0.1', '::1', '0.0.0.0']),
      ports: z.array(
        z.strictObject({
          asked: z.string(), // The requested port number or name.
          local: z.int().min(1).max(65_535),
          /** The last resolved port; 0 if unknown. */
          remote: z.int().min(0).max(65_535),
          scheme: z.enum(['http', 'https', '']),
        }),
      ),
    }),
  ),
  /** The absolute path of the opa program. Empty means that PATH is searched. */
  opaPath: z.string().max(4096),
  editor: editorSchema,
  /** Diff ignore rules. `paths` is keyed by kind, e.g. `apps/deployments`, or `''` for all kinds. */
  compare: z.strictObject({
    serverFields: z.boolean(),
    defaults: z.boolean(),
    paths: z.record(z.string(), z.array(z.string().max(1000)).max(200)),
  }),
  /** The dock of window 0. */
  dock: dockSchema,
  /** The last-used debug container options. */
  debug: z.strictObject({
    image: z.string(),
    profile: z.enum(['general', 'baseline', 'restricted', 'netadmin', 'sysadmin']),
  }),
  /** Key binding overrides by action. An empty list unbinds the action. */
  shortcuts: z.record(z.string(), z.array(z.string())),
})
export type Settings = import('zod').infer<typeof settingsSchema>

export const maxUsedNamespaces = 20

/** `pasted` holds pasted kubeconfigs, `drafts` unapplied edits, and `history` the writes that can be undone. */
const storageCategorySchema = z.enum(['settings', 'log', 'pasted', 'drafts', 'history', 'timeline'])
export type StorageCategory = import('zod').infer<typeof storageCategorySchema>

/** Data that Gatehouse stores locally. */
export interface StoredItem {
  readonly category: StorageCategory
  /** A file or folder. */
  readonly path: string
  readonly files: number
  readonly bytes: number
}

export const settings = {
  'settings.get': stateStream<Settings>()(noParams, noParams),
  /** The error from loading or saving the settings file, or null. */
  'settings.problem': stateStream<AppErrorBody | null>()(noParams, noParams),
  /** Drafts, change history and timelines that are damaged or could not be saved. */
  'settings.storageWarnings': stateStream<readonly string[]>()(noParams, noParams),
  'settings.change': method<null>()(settingsSchema.partial()),
  /** Saves the tabs or dock of one window without touching those of the others. */
  'settings.saveLayout': method<null>()(layoutSchema.partial().extend({ window: z.int().min(0) })),
  /** Lists locally stored data with its current size on disk. */
  'settings.stored': method<readonly StoredItem[]>()(noParams),
  /** Returns third-party licenses, or null when running from source. */
  'settings.licenses': method<string | null>()(noParams),
  /**
   * Clears a category of stored data. Clearing pasted kubeconfigs removes their contexts, drafts in use are
   * kept, and cleared history cannot be undone. `settings` restores the defaults.
   * @throws AppError `badConfig` on a file system error
   */
  'settings.clear': method<null>()(z.strictObject({ category: storageCategorySchema })),
}
