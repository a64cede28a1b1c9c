import type { ForwardChoices } from '#shared/ipc/index.ts'

/** The form state of one port. */
export interface PortDraft {
  /** The remote port's number or name. */
  readonly asked: string
  readonly isChosen: boolean
  /** The local port as entered. Empty means any free port. */
  readonly local: string
}

export interface Draft {
  readonly ports: readonly PortDraft[]
  /** A port that no container declares. `remote` is empty if none was entered. */
  readonly other: { readonly remote: string; readonly local: string }
}

/** Preselects the first TCP port, so that the user only has to press Enter. */
export function initialDraft({ ports }: Pick<ForwardChoices, 'ports'>): Draft {
  const first = ports.findIndex(({ protocol }) => protocol === 'TCP')
  return {
    ports: ports.map(({ asked, local }, index) => ({
      asked,
      isChosen: index === first,
      local: local === 0 ? '' : String(local),
    })),
    other: { remote: '', local: '' },
  }
}

export interface DraftProblems {
  /** Local port errors, keyed by the port's index. */
  readonly locals: ReadonlyMap<number, string>
  readonly otherRemote?: string
  readonly otherLocal?: string
  /** True if no port is selected. */
  readonly isNothing: boolean
}

export function problemsOf({ ports, other }: Draft): DraftProblems {
  const locals = new Map<number, string>()
  const seen = new Set<string>()
  const problemOf = (local: string): string | undefined => {
    const text = local.trim()
    if (text === '') return undefined
    if (portOf(text) === null) return notAPort
    if (seen.has(text)) return `Port ${text} is used twice.`
    seen.add(text)
    return undefined
  }
  for (const [index, port] of ports.entries()) {
    const problem = port.isChosen ? problemOf(port.local) : undefined
    if (problem !== undefined) locals.set(index, problem)
  }
  const hasOther = other.remote.trim() !== ''
  const otherLocal = hasOther ? problemOf(other.local) : undefined
  return {
    locals,
    ...(hasOther && portOf(other.remote.trim()) === null ? { otherRemote: notAPort } : {}),
    ...(otherLocal === undefined ? {} : { otherLocal }),
    isNothing: !hasOther && ports.every(({ isChosen }) => !isChosen),
  }
}

export function isReady({ locals, otherRemote, otherLocal, isNothing }: DraftProblems): boolean {
  return locals.size === 0 && otherRemote === undefined && otherLocal === undefined && !isNothing
}

/** Converts the draft to the request format. Local port 0 means any free port. */
export function wantedPorts({ ports, other }: Draft): { asked: string; local: number }[] {
  const chosen = ports.filter(({ isChosen }) => isChosen)
  const remote = other.remote.trim()
  return [...chosen, ...(remote === '' ? [] : [{ asked: remote, local: other.local }])].map(
    ({ asked, local }) => ({ asked, local: portOf(local.trim()) ?? 0 }),
  )
}

const notAPort = 'Enter a port from 1 to 65535.'

function portOf(text: string): number | null {
  const port = Number(text)
  return /^\d{1,5}$/.test(text) && port >= 1 && port <= 65_535 ? port : null
}
