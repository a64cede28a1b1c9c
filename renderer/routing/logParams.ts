import {
  type LogFilter,
  type LogLevelName,
  type LogOptions,
  type LogSearch,
  type LogTarget,
  logLevels,
} from '#shared/ipc/index.ts'
import { parseResource } from '#shared/kube/index.ts'
import { decodeUrlPart } from '#shared/text/index.ts'
import { toQueryString } from './queryString.ts'

/** The filter as stored in the URL. Hidden sources are omitted because they apply to only one session. */
export type LogFilterParams = Omit<LogFilter, 'hidden'>

/** Timestamp formats: none, local time of day, age, or full UTC. */
export const logTimeFormats = ['off', 'time', 'relative', 'full'] as const
export type LogTimeFormat = (typeof logTimeFormats)[number]

export interface LogDisplayOptions {
  readonly time: LogTimeFormat
  readonly isWrapped: boolean
  /** JSON keys to show as columns. If empty, lines are shown as text. */
  readonly columns: readonly string[]
  /** Search is off if its text is empty. */
  readonly search: LogSearch
}

/** Route parameters of the logs view. `looks` holds display options; the key is kept for compatibility. */
export interface LogParams {
  readonly target: LogTarget
  readonly options: LogOptions
  readonly filter: LogFilterParams
  readonly looks: LogDisplayOptions
}

const defaultTailLines = 1000

export const defaultLogOptions: LogOptions = {
  containers: null,
  isAll: false,
  follow: true,
  tail: defaultTailLines,
  sinceSeconds: null,
  previous: false,
}

export const defaultLogFilter: LogFilterParams = {
  text: '',
  isPattern: false,
  isCaseSensitive: false,
  isInverted: false,
  levels: [],
  fields: [],
  around: 0, // Context lines around each match.
}

export const defaultLogDisplay: LogDisplayOptions = {
  time: 'time',
  isWrapped: false,
  columns: [],
  search: { text: '', isPattern: false, isCaseSensitive: false },
}

/** Returns a key that identifies the target regardless of options. */
export function logTargetKey(target: LogTarget): string {
  return new URLSearchParams(toTargetParams(target)).toString()
}

export function formatLogParams({ target, options, filter, looks: display }: LogParams): string {
  const { search } = display
  const query = toQueryString({
    container: options.containers,
    all: options.isAll,
    follow: !options.follow && '0',
    tail: options.tail !== defaultTailLines && String(options.tail ?? 'all'),
    since: options.sinceSeconds?.toString(),
    previous: options.previous,
    q: filter.text,
    pattern: filter.isPattern,
    case: filter.isCaseSensitive,
    invert: filter.isInverted,
    level: filter.levels,
    field: filter.fields.map(field => [field.how, encodePart(field.key), encodePart(field.value)].join(':')),
    around: filter.around > 0 && String(filter.around),
    time: display.time !== defaultLogDisplay.time && display.time,
    wrap: display.isWrapped,
    column: display.columns,
    ...(search.text && {
      find: search.text,
      findPattern: search.isPattern,
      findCase: search.isCaseSensitive,
    }),
  })
  return `?${logTargetKey(target)}${query.replace('?', '&')}`
}

function parseDisplay(params: URLSearchParams): LogDisplayOptions {
  return {
    time: logTimeFormats.find(candidate => candidate === params.get('time')) ?? defaultLogDisplay.time,
    isWrapped: params.get('wrap') === '1',
    columns: params.getAll('column').filter(column => column !== ''),
    search: {
      text: params.get('find') ?? '',
      isPattern: params.get('findPattern') === '1',
      isCaseSensitive: params.get('findCase') === '1',
    },
  }
}

/** Returns null if the query has no target. */
export function parseLogParams(params: URLSearchParams): LogParams | null {
  const target = parseTarget(params)
  if (target === null) return null
  const containers = params.getAll('container').filter(name => name !== '')
  return {
    target,
    options: {
      containers: containers.length === 0 ? null : containers,
      isAll: params.get('all') === '1',
      follow: params.get('follow') !== '0',
      tail:
        params.get('tail') === 'all'
          ? null
          : (parseCount(params.get('tail'), 10_000_000) ?? defaultTailLines),
      sinceSeconds: parseCount(params.get('since'), 1_000_000_000) || null,
      previous: params.get('previous') === '1',
    },
    filter: {
      text: params.get('q') ?? '',
      isPattern: params.get('pattern') === '1',
      isCaseSensitive: params.get('case') === '1',
      isInverted: params.get('invert') === '1',
      levels: params.getAll('level').filter(isLevel),
      fields: params.getAll('field').flatMap(text => parseFieldFilter(text) ?? []),
      around: parseCount(params.get('around'), 100) ?? 0,
    },
    looks: parseDisplay(params),
  }
}

function toTargetParams(target: LogTarget): Record<string, string> {
  if (target.type === 'selector') return { selector: target.labelSelector, ns: target.namespace }
  const { resource, namespace, name } = target.ref
  return { kind: `${resource.group}/${resource.version}/${resource.resource}`, ns: namespace, name }
}

function parseTarget(params: URLSearchParams): LogTarget | null {
  const namespace = params.get('ns') ?? ''
  const labelSelector = params.get('selector')
  if (labelSelector !== null) return { type: 'selector', namespace, labelSelector }
  const resource = parseResource(params.get('kind') ?? '')
  const name = params.get('name') ?? ''
  return resource === null || name === '' ? null : { type: 'object', ref: { resource, namespace, name } }
}

const fieldOperators = ['is', 'differs', 'contains', 'exists'] as const

function parseFieldFilter(text: string): LogFilterParams['fields'][number] | null {
  const [operatorName, key = '', value = '', ...extra] = text.split(':')
  const operator = fieldOperators.find(candidate => candidate === operatorName)
  const parts = [decodeUrlPart(key), decodeUrlPart(value)]
  if (operator === undefined || extra.length > 0 || parts[0] == null || parts[1] == null) return null
  return { key: parts[0], how: operator, value: parts[1] }
}

function encodePart(text: string): string {
  return encodeURIComponent(text.toWellFormed())
}

function isLevel(text: string): text is LogLevelName | 'none' {
  return [...logLevels, 'none'].includes(text)
}

function parseCount(text: string | null, max: number): number | null {
  return text !== null && /^\d{1,10}$/.test(text) && Number(text) <= max ? Number(text) : null
}
