/** Schedules callbacks around the browser's next paint. */
export interface PaintScheduler {
  /** Runs a callback before the next paint, or after a short delay if the page is hidden. */
  beforePaint(run: () => void): void
  /** Call from within `beforePaint`. Runs a callback after that frame has been painted. */
  afterPaint(run: () => void): void
}

/** A hidden page gets no animation frames, so a timer is the fallback. */
const hiddenDelayMs = 200

export const browserPaintScheduler: PaintScheduler = {
  beforePaint: run => {
    let done = false
    const once = () => {
      if (done) return
      done = true
      cancelAnimationFrame(frame)
      clearTimeout(timer)
      run()
    }
    const frame = requestAnimationFrame(once)
    const timer = setTimeout(once, hiddenDelayMs)
  },
  // A message posted from an animation frame is delivered after that frame was drawn.
  afterPaint: run => {
    const channel = new MessageChannel()
    channel.port1.onmessage = () => {
      channel.port1.close()
      run()
    }
    channel.port2.postMessage(null)
  },
}
