/** Compares levels by what they forbid. Versions have no order: a newer one adds checks, but also relaxes some. */
import { safeSysctls } from './baseline.ts'
import type { LevelVersion } from './levels.ts'

/** What a level forbids, from one minor version and before another. Follows `selectChecks` in evaluate.ts. */
type Restriction = readonly [name: string, from?: number, before?: number]

const unmaskedProc = 'an unmasked /proc in a user namespace'

const baselineRestrictions: readonly Restriction[] = [
  ['privileged containers'],
  ['host namespaces'],
  ['host ports'],
  ['hostPath volumes'],
  ['Windows HostProcess containers'],
  ['non-default capabilities'],
  ['unconfined AppArmor profiles'],
  ['custom SELinux options'],
  ['an unmasked /proc'],
  ['unsafe sysctls'],
  ['unconfined seccomp annotations', 0, 19],
  ['unconfined seccomp profiles', 19],
  ['probes or hooks with a host', 34],
  ['the SELinux type container_engine_t', 0, 31],
  [unmaskedProc, 0, 35],
  ...Object.entries(safeSysctls).map(([name, minor]): Restriction => [`the sysctl ${name}`, 0, minor]),
]

const restrictedRestrictions: readonly Restriction[] = [
  ...baselineRestrictions,
  ['restricted volume types'],
  ['running as root'],
  ['privilege escalation', 8],
  ['a missing seccomp profile', 19],
  ['default capabilities', 22],
  ['runAsUser 0', 23],
  ['Windows Pods without Linux security settings', 8, 25],
  ['root in a user namespace', 0, 35],
  [unmaskedProc, 35],
]

export function listRestrictions({ level, version }: LevelVersion, serverMinor: number): readonly string[] {
  if (level === 'privileged') return []
  const minor = version === 'latest' ? serverMinor : Math.min(version, serverMinor)
  return (level === 'baseline' ? baselineRestrictions : restrictedRestrictions)
    .filter(([, from = 0, before = Number.POSITIVE_INFINITY]) => minor >= from && minor < before)
    .map(([name]) => name)
}

/** What `before` forbids and `after` allows. */
export function findLiftedRestrictions(
  before: LevelVersion,
  after: LevelVersion,
  serverMinor: number,
): readonly string[] {
  const kept = listRestrictions(after, serverMinor)
  return listRestrictions(before, serverMinor).filter(name => !kept.includes(name))
}
