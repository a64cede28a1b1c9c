import type { Transport } from './transport.ts'

/** The API that the preload script exposes in the desktop app. */
export interface PreloadBridge {
  send(frame: string): void
  receive(listener: (frame: string) => void): () => void
  /** Returns the absolute path of a dropped file, or an empty string if it has none. */
  pathOf?(file: File): string
}

/** A transport over the preload script's channel. It stays connected for the lifetime of the window. */
export function createPreloadTransport(bridge: PreloadBridge): Transport {
  return {
    start: events => {
      bridge.receive(frame => events.onFrame(frame))
      events.onReady()
    },
    send: frame => bridge.send(frame),
  }
}
