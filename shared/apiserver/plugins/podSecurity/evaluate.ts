import * as baseline from './baseline.ts'
import type { LevelVersion } from './levels.ts'
import type { Check, CheckedPod, Violation } from './pod.ts'
import * as restricted from './restricted.ts'

/** A check's revisions, each paired with the minor version that introduced it. */
interface VersionedCheck {
  readonly revisions: readonly (readonly [number, Check])[]
  /** The baseline check that this restricted check overrides. */
  readonly replaces?: string
}

// Both lists are sorted by check name to match the order in the API server's messages.
const baselineChecks: readonly (readonly [string, VersionedCheck])[] = [
  ['appArmorProfile', since(0, baseline.appArmorProfile)],
  ['capabilities_baseline', since(0, baseline.capabilitiesBaseline)],
  ['hostNamespaces', since(0, baseline.hostNamespaces)],
  ['hostPathVolumes', since(0, baseline.hostPathVolumes)],
  ['hostPorts', since(0, baseline.hostPorts)],
  ['hostProbesAndHostLifecycle', since(34, baseline.hostProbes)],
  ['privileged', since(0, baseline.privileged)],
  [
    'procMount',
    {
      revisions: [
        [0, baseline.procMount],
        [35, restricted.exceptUserNamespaces(baseline.procMount)],
      ],
    },
  ],
  [
    'seLinuxOptions',
    {
      revisions: [
        [0, baseline.seLinuxOptions],
        [31, baseline.seLinuxOptionsWithEngine],
      ],
    },
  ],
  [
    'seccompProfile_baseline',
    {
      revisions: [
        [0, baseline.seccompAnnotations],
        [19, baseline.seccompProfile],
      ],
    },
  ],
  ['sysctls', { revisions: baseline.sysctlChecks }],
  ['windowsHostProcess', since(0, baseline.windowsHostProcess)],
]

const restrictedChecks: readonly VersionedCheck[] = [
  exceptWindowsSince25(8, restricted.allowPrivilegeEscalation),
  exceptWindowsSince25(22, restricted.capabilitiesRestricted, 'capabilities_baseline'),
  since(35, baseline.procMount, 'procMount'),
  since(0, restricted.restrictedVolumes, 'hostPathVolumes'),
  exceptUserNamespacesSince35(0, restricted.runAsNonRoot),
  exceptUserNamespacesSince35(23, restricted.runAsUser),
  exceptWindowsSince25(19, restricted.seccompRestricted, 'seccompProfile_baseline'),
]

function since(minor: number, check: Check, replaces?: string): VersionedCheck {
  return { revisions: [[minor, check]], ...(replaces === undefined ? {} : { replaces }) }
}

function exceptWindowsSince25(minor: number, check: Check, replaces?: string): VersionedCheck {
  const revisions = [[minor, check] as const, [25, restricted.exceptWindows(check)] as const]
  return { revisions, ...(replaces === undefined ? {} : { replaces }) }
}

function exceptUserNamespacesSince35(minor: number, check: Check): VersionedCheck {
  return {
    revisions: [
      [minor, check],
      [35, restricted.exceptUserNamespaces(check)],
    ],
  }
}

/**
 * Returns violations in API server order: baseline, then restricted, each sorted by check name. Skips checks
 * that are newer than the server.
 */
export function findViolations(
  { level, version }: LevelVersion,
  pod: CheckedPod,
  serverMinor: number,
): readonly Violation[] {
  if (level === 'privileged') return []
  const minor = version === 'latest' ? serverMinor : Math.min(version, serverMinor)
  const activeRestricted =
    level === 'restricted'
      ? restrictedChecks.flatMap(versioned => {
          const check = revisionAt(versioned, minor)
          return check === null ? [] : [{ check, replaces: versioned.replaces }]
        })
      : []
  const replaced = new Set(activeRestricted.map(({ replaces }) => replaces))
  const activeBaseline = baselineChecks
    .filter(([name]) => !replaced.has(name))
    .map(([, versioned]) => revisionAt(versioned, minor))
  return [...activeBaseline, ...activeRestricted.map(({ check }) => check)].flatMap(
    check => check?.(pod) ?? [],
  )
}

const revisionAt = ({ revisions }: VersionedCheck, minor: number): Check | null =>
  revisions.findLast(([since]) => since <= minor)?.[1] ?? null

/** `privileged (container "c" must not set securityContext.privileged=true), hostPort (…)`. */
export const formatViolations = (violations: readonly Violation[]): string =>
  violations.map(({ reason, detail }) => (detail === '' ? reason : `${reason} (${detail})`)).join(', ')
