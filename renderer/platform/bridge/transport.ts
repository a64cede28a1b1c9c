/** Transport callbacks. `onFrame` is called only between `onReady` and `onDisconnect`. */
export interface TransportEvents {
  /** Frames can now be sent. Called again after each reconnect. */
  ready(): void
  frame(text: string): void
  /** The connection was lost. The transport reconnects automatically. */
  lost(): void
  /** The backend rejected the page's credentials. The transport does not retry. */
  rejected(): void
}

/** Carries text frames between this page and the backend. */
export interface Transport {
  start(events: TransportEvents): void
  /** Drops the frame if the transport is not ready. */
  send(frame: string): void
}
