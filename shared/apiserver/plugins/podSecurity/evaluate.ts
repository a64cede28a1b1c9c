import { textAt } from '#shared/kube/index.ts'
import * as baseline from './baseline.ts'
import type { LevelVersion } from './levels.ts'
import type { Check, CheckedPod, Violation } from './pod.ts'
import * as restricted from './restricted.ts'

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
  return selectChecks(level === 'restricted', minor, pod).flatMap(check => (check ? (check(pod) ?? []) : []))
}

/** For example, `privileged (container "c" must not set securityContext.privileged=true), hostPort (…)`. */
export const formatViolations = (violations: readonly Violation[]): string =>
  violations.map(({ reason, detail }) => (detail === '' ? reason : `${reason} (${detail})`)).join(', ')

/** Some restricted checks replace a baseline check. */
function selectChecks(isRestricted: boolean, minor: number, pod: CheckedPod): readonly (Check | false)[] {
  const restrictedSince = (minMinor: number): boolean => isRestricted && minor >= minMinor
  // Windows Pods are exempt from Linux-only settings, and root in a user namespace has no host privileges.
  const isLinux = minor < 25 || textAt(pod.spec.os, 'name') !== 'windows'
  const usesHostUsers = minor < 35 || pod.spec.hostUsers !== false
  return [
    baseline.appArmorProfile,
    !restrictedSince(22) && baseline.capabilitiesBaseline,
    baseline.hostNamespaces,
    !isRestricted && baseline.hostPathVolumes,
    baseline.hostPorts,
    minor >= 34 && baseline.hostProbes,
    baseline.privileged,
    !restrictedSince(35) && usesHostUsers && baseline.procMount,
    minor >= 31 ? baseline.seLinuxOptionsSince131 : baseline.seLinuxOptions,
    minor < 19 ? baseline.seccompAnnotations : !isRestricted && baseline.seccompProfile,
    baseline.sysctls(minor),
    baseline.windowsHostProcess,
    restrictedSince(8) && isLinux && restricted.allowPrivilegeEscalation,
    restrictedSince(22) && isLinux && restricted.capabilitiesRestricted,
    restrictedSince(35) && baseline.procMount,
    isRestricted && restricted.restrictedVolumes,
    isRestricted && usesHostUsers && restricted.runAsNonRoot,
    restrictedSince(23) && usesHostUsers && restricted.runAsUser,
    restrictedSince(19) && isLinux && restricted.seccompRestricted,
  ]
}
