import { fieldsOf, tryParseJson } from '#shared/kube/index.ts'

/** A rectangle in desktop coordinates, in device-independent pixels. */
export interface Rectangle {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
}

/** The window state that is saved between sessions. */
export interface WindowState {
  /** The bounds when not maximized. */
  readonly bounds: Rectangle
  readonly isMaximized: boolean
}

export interface WindowGeometry {
  /** If omitted, the OS chooses the position. */
  readonly x?: number
  readonly y?: number
  readonly width: number
  readonly height: number
  readonly minWidth: number
  readonly minHeight: number
  readonly isMaximized: boolean
}

/** Half the width of a 1280-pixel screen, so that two windows fit side by side. */
const minSize = { width: 640, height: 480 } as const
const cascadeOffset = 32
const defaultSize = { width: 1400, height: 900 } as const

/** How much of the title bar must be on screen for the user to drag the window. */
const minVisibleTitleBar = { width: 120, height: 32 } as const

/**
 * Restores the saved size, clamped to the work area, and the saved position unless it is off screen.
 * @param displays work areas, primary display first
 */
export function getWindowGeometry(state: WindowState | null, displays: readonly Rectangle[]): WindowGeometry {
  const primary = displays[0] ?? { x: 0, y: 0, ...defaultSize }
  if (state === null) return { ...fitToArea(defaultSize, primary), isMaximized: false }
  const display = displays.find(area => isTitleBarVisible(state.bounds, area))
  const size = fitToArea(state.bounds, display ?? primary)
  if (display === undefined) return { ...size, isMaximized: state.isMaximized }
  return { x: state.bounds.x, y: state.bounds.y, ...size, isMaximized: state.isMaximized }
}

/** The initial state of a new window: below and to the right of another window, but within its work area. */
export function cascade(from: Rectangle, displays: readonly Rectangle[]): WindowState {
  const area = displays.find(display => isTitleBarVisible(from, display)) ?? from
  const x = Math.min(from.x + cascadeOffset, area.x + area.width - minSize.width)
  const y = Math.min(from.y + cascadeOffset, area.y + area.height - minSize.height)
  const width = Math.min(from.width, area.x + area.width - x)
  const height = Math.min(from.height, area.y + area.height - y)
  return { bounds: { x, y, width, height }, isMaximized: false }
}

function fitToArea(size: { readonly width: number; readonly height: number }, area: Rectangle) {
  const minWidth = Math.min(minSize.width, area.width)
  const minHeight = Math.min(minSize.height, area.height)
  return {
    width: Math.max(minWidth, Math.min(size.width, area.width)),
    height: Math.max(minHeight, Math.min(size.height, area.height)),
    minWidth,
    minHeight,
  }
}

function isTitleBarVisible(bounds: Rectangle, area: Rectangle): boolean {
  const width = Math.min(bounds.x + bounds.width, area.x + area.width) - Math.max(bounds.x, area.x)
  return (
    width >= minVisibleTitleBar.width &&
    bounds.y >= area.y - minVisibleTitleBar.height &&
    bounds.y + minVisibleTitleBar.height <= area.y + area.height
  )
}

/** Returns null if the text is not a valid window state. */
export function parseWindowState(text: string): WindowState | null {
  const { bounds, isMaximised: isMaximized } = fieldsOf(tryParseJson(text)) // The stored spelling.
  const { x, y, width, height } = fieldsOf(bounds)
  if (!isCoordinate(x) || !isCoordinate(y) || !isCoordinate(width) || !isCoordinate(height)) return null
  if (width <= 0 || height <= 0) return null
  return { bounds: { x, y, width, height }, isMaximized: isMaximized === true }
}

function isCoordinate(value: unknown): value is number {
  return typeof value === 'number' && Number.isInteger(value) && Math.abs(value) < 100_000
}
