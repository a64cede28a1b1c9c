import { covers, pairsOf, type Ranges } from './ranges.ts'

/** All protocols share one integer space. Each gets a block of 65,536 values, in this order. */
export const protocols = ['TCP', 'UDP', 'SCTP'] as const
export type Protocol = (typeof protocols)[number]

export interface PortRange {
  readonly protocol: Protocol
  readonly start: number
  readonly end: number
}

export type Ports = 'all' | readonly PortRange[]

const portsPerProtocol = 65_536

/** Null if the protocol or the range is invalid. */
export function portRange(
  protocol: unknown,
  start: unknown = 1,
  end: unknown = portsPerProtocol - 1,
): Ranges | null {
  const offset = (protocols as readonly unknown[]).indexOf(protocol) * portsPerProtocol
  if (offset < 0 || !isPort(start) || !isPort(end) || end < start) return null
  return [BigInt(offset + start), BigInt(offset + end + 1)]
}

function isPort(value: unknown): value is number {
  return typeof value === 'number' && Number.isInteger(value) && value >= 1 && value < portsPerProtocol
}

export const allPorts: Ranges = protocols.flatMap(protocol => portRange(protocol) ?? [])

/** Parses `443` or `53/UDP`. An empty string means all ports. Returns null if invalid. */
export function parsePorts(text: string): Ranges | null {
  if (text.trim() === '') return allPorts
  const [, port = '', protocol = 'TCP'] = /^(\d+)(?:\/(\w+))?$/.exec(text.trim()) ?? []
  return portRange(protocol.toUpperCase(), Number(port), Number(port))
}

export function toPorts(ranges: Ranges): Ports {
  if (covers(ranges, allPorts)) return 'all'
  return pairsOf(ranges).map(([start, end]) => ({
    protocol: protocols[Math.floor(Number(start) / portsPerProtocol)] ?? 'TCP',
    start: Number(start) % portsPerProtocol,
    end: Number(end - 1n) % portsPerProtocol,
  }))
}

/** For example `TCP 80, 9000-9010; UDP 53`. */
export function formatPorts(ports: Ports): string {
  if (ports === 'all') return 'All ports'
  const formatRange = ({ start, end }: PortRange): string =>
    start === end ? `${start}` : end - start === portsPerProtocol - 2 ? '(all)' : `${start}-${end}`
  const parts = protocols.flatMap(protocol => {
    const ranges = ports.filter(port => port.protocol === protocol)
    return ranges.length === 0 ? [] : `${protocol} ${ranges.map(formatRange).join(', ')}`
  })
  return parts.join('; ') || 'None'
}
