import type { ForwardChoices } from '#shared/ipc/index.ts'

/** The form state of one port. */
export interface PortDraft {
  /** The remote port's number or name. Called `asked` in the `forwards.start` request. */
  readonly requested: string
  readonly isSelected: boolean
  /** The local port as entered. Empty means any free port. */
  readonly local: string
}

export interface ForwardDraft {
  readonly ports: readonly PortDraft[]
  /** A port that no container declares. `remote` is empty if none was entered. */
  readonly custom: { readonly remote: string; readonly local: string }
}

/** Preselects the first TCP port, so that the user only has to press Enter. */
export function createDraft({ ports }: Pick<ForwardChoices, 'ports'>): ForwardDraft {
  const firstTcpIndex = ports.findIndex(({ protocol }) => protocol === 'TCP')
  return {
    ports: ports.map(({ requested, local }, index) => ({
      requested,
      isSelected: index === firstTcpIndex,
      local: local === 0 ? '' : String(local),
    })),
    custom: { remote: '', local: '' },
  }
}

export interface DraftProblems {
  /** Local port errors, keyed by the port's index. */
  readonly localPorts: ReadonlyMap<number, string>
  readonly customRemote?: string
  readonly customLocal?: string
  /** True if no port is selected. */
  readonly isEmpty: boolean
}

export function validateDraft({ ports, custom }: ForwardDraft): DraftProblems {
  const localPorts = new Map<number, string>()
  const seen = new Set<string>()
  const validateLocalPort = (local: string): string | undefined => {
    const text = local.trim()
    if (text === '') return undefined
    if (parsePort(text) === null) return invalidPortMessage
    if (seen.has(text)) return `Port ${text} is used twice.`
    seen.add(text)
    return undefined
  }
  for (const [index, port] of ports.entries()) {
    const problem = port.isSelected ? validateLocalPort(port.local) : undefined
    if (problem !== undefined) localPorts.set(index, problem)
  }
  const hasCustom = custom.remote.trim() !== ''
  const customLocal = hasCustom ? validateLocalPort(custom.local) : undefined
  return {
    localPorts,
    ...(hasCustom && parsePort(custom.remote.trim()) === null ? { customRemote: invalidPortMessage } : {}),
    ...(customLocal === undefined ? {} : { customLocal }),
    isEmpty: !hasCustom && ports.every(({ isSelected }) => !isSelected),
  }
}

export function isDraftValid({ localPorts, customRemote, customLocal, isEmpty }: DraftProblems): boolean {
  return localPorts.size === 0 && customRemote === undefined && customLocal === undefined && !isEmpty
}

/** Converts the draft to the request format, in which local port 0 means any free port. */
export function toPortRequests({ ports, custom }: ForwardDraft): { asked: string; local: number }[] {
  const selected = ports.filter(({ isSelected }) => isSelected)
  const remote = custom.remote.trim()
  return [...selected, ...(remote === '' ? [] : [{ requested: remote, local: custom.local }])].map(
    ({ requested, local }) => ({ asked: requested, local: parsePort(local.trim()) ?? 0 }),
  )
}

const invalidPortMessage = 'Enter a port from 1 to 65535.'

function parsePort(text: string): number | null {
  const port = Number(text)
  return /^\d{1,5}$/.test(text) && port >= 1 && port <= 65_535 ? port : null
}
