import { type JsonObject, ownValue } from '#shared/kube/index.ts'

export type Level = 'privileged' | 'baseline' | 'restricted'
const levels: readonly Level[] = ['privileged', 'baseline', 'restricted']

export interface LevelVersion {
  readonly level: Level
  /** The minor version in `v1.<minor>`. */
  readonly version: number | 'latest'
}

/** The policy defined by a namespace's labels. */
export interface NamespacePolicy {
  readonly enforce: LevelVersion
  readonly audit: LevelVersion
  readonly warn: LevelVersion
  /** The API server's error messages for invalid labels. */
  readonly errors: readonly string[]
}

export const labelPrefix = 'pod-security.kubernetes.io/'

/** For example, `restricted:latest` or `baseline:v1.25`. */
export const formatLevel = ({ level, version }: LevelVersion): string =>
  `${level}:${version === 'latest' ? 'latest' : `v1.${version}`}`

/** Positive if `a` is stricter than `b`. */
export const compareLevels = (a: Level, b: Level): number => Math.sign(levels.indexOf(a) - levels.indexOf(b))

/**
 * Parses namespace labels. An invalid level means restricted for enforce, and privileged for audit and warn.
 * Assumes the default plugin configuration. Source: k8s.io/pod-security-admission, api/helpers.go.
 */
export function readPolicy(labels: JsonObject): NamespacePolicy {
  const errors: string[] = []
  const getLabel = (name: string): string | undefined => {
    const value = ownValue(labels, `${labelPrefix}${name}`)
    return typeof value === 'string' ? value : undefined
  }
  const addError = (name: string, value: string, message: string): void => {
    errors.push(`metadata.labels[${labelPrefix}${name}]: Invalid value: ${JSON.stringify(value)}: ${message}`)
  }
  const parseMode = (name: string, fallback: Level): LevelVersion => {
    const levelLabel = getLabel(name)
    const level = levels.find(candidate => candidate === levelLabel)
    if (levelLabel !== undefined && level === undefined)
      addError(name, levelLabel, `must be one of ${levels.join(', ')}`)
    const versionLabel = getLabel(`${name}-version`)
    const version = versionLabel === undefined ? 'latest' : parseVersion(versionLabel)
    if (versionLabel !== undefined && version === null)
      addError(`${name}-version`, versionLabel, 'must be "latest" or "v1.x"')
    return {
      level: level ?? (levelLabel === undefined ? 'privileged' : fallback),
      version: version ?? 'latest',
    }
  }
  const enforce = parseMode('enforce', 'restricted')
  const audit = parseMode('audit', 'privileged')
  const warn = parseMode('warn', 'privileged')
  const isEnforced = levels.some(level => level === getLabel('enforce'))
  const inheritsEnforce = getLabel('warn') === undefined && isEnforced && enforce.level !== 'privileged'
  const version = getLabel('warn-version') === undefined ? enforce.version : warn.version
  return { enforce, audit, warn: inheritsEnforce ? { level: enforce.level, version } : warn, errors }
}

function parseVersion(text: string): number | 'latest' | null {
  if (text === 'latest') return 'latest'
  const minor = /^v1\.(0|[1-9][0-9]{0,8})$/.exec(text)?.[1]
  return minor === undefined ? null : Number(minor)
}
