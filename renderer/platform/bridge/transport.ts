/** Transport callbacks. `onFrame` is called only between `onReady` and `onDisconnect`. */
export interface TransportEvents {
  /** Frames can now be sent. Called again after each reconnect. */
  onReady(): void
  onFrame(text: string): void
  /** The connection was lost. The transport reconnects automatically. */
  onDisconnect(): void
  /** The backend rejected the page's credentials. The transport does not retry. */
  onRejected(): void
}

/** Carries text frames between this page and the backend. */
export interface Transport {
  start(events: TransportEvents): void
  /** Drops the frame if the transport is not ready. */
  send(frame: string): void
}
