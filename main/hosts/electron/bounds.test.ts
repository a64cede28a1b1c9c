import { describe, expect, it } from 'vitest'
import { cascade, getWindowGeometry, parseWindowState } from './bounds.ts'

const laptop = { x: 0, y: 0, width: 1920, height: 1040 }
const leftDisplay = { x: -2560, y: -200, width: 2560, height: 1400 }
const savedBounds = { x: 100, y: 80, width: 1200, height: 800 }

describe('initial window geometry', () => {
  it.each([
    [
      'uses the default size on first launch',
      null,
      [laptop],
      { width: 1400, height: 900, isMaximized: false },
    ],
    [
      'shrinks to fit a small display',
      null,
      [{ x: 0, y: 0, width: 1280, height: 720 }],
      { width: 1280, height: 720, isMaximized: false },
    ],
    [
      'restores the saved bounds',
      { bounds: savedBounds, isMaximized: false },
      [laptop],
      { ...savedBounds, isMaximized: false },
    ],
    [
      'restores the maximized state',
      { bounds: savedBounds, isMaximized: true },
      [laptop],
      { ...savedBounds, isMaximized: true },
    ],
    [
      'restores a position on a secondary display',
      { bounds: { ...savedBounds, x: -2000 }, isMaximized: false },
      [laptop, leftDisplay],
      { ...savedBounds, x: -2000, isMaximized: false },
    ],
    [
      'drops the position if its display was removed',
      { bounds: { ...savedBounds, x: -2000 }, isMaximized: true },
      [laptop],
      { width: 1200, height: 800, isMaximized: true },
    ],
    [
      'drops the position if the window would be mostly off screen',
      { bounds: { ...savedBounds, x: 1850 }, isMaximized: false },
      [laptop],
      { width: 1200, height: 800, isMaximized: false },
    ],
    [
      'drops the position if the title bar would be off screen',
      { bounds: { ...savedBounds, y: -300 }, isMaximized: false },
      [laptop],
      { width: 1200, height: 800, isMaximized: false },
    ],
    [
      'enforces the minimum size',
      { bounds: { x: 5, y: 5, width: 300, height: 200 }, isMaximized: false },
      [laptop],
      { x: 5, y: 5, width: 640, height: 480, isMaximized: false },
    ],
    [
      'lowers the minimum size on a tiny display',
      null,
      [{ x: 0, y: 0, width: 600, height: 400 }],
      { width: 600, height: 400, minWidth: 600, minHeight: 400, isMaximized: false },
    ],
    [
      'fits above the taskbar of a 1920×1080 screen at 150%',
      null,
      [{ x: 0, y: 0, width: 1280, height: 672 }],
      { width: 1280, height: 672, isMaximized: false },
    ],
    [
      'uses the default size if no display is reported',
      null,
      [],
      { width: 1400, height: 900, isMaximized: false },
    ],
  ] as const)('%s', (_rule, state, displays, expected) =>
    expect(getWindowGeometry(state, displays)).toEqual({ minWidth: 640, minHeight: 480, ...expected }),
  )
})

it.each([
  ['offsets a new window', savedBounds, { ...savedBounds, x: 132, y: 112 }],
  ['keeps a new window within the work area', laptop, { x: 32, y: 32, width: 1888, height: 1008 }],
  ['keeps a new window on the same display', leftDisplay, { x: -2528, y: -168, width: 2528, height: 1368 }],
  [
    'does not offset a minimum-size window in the bottom right corner',
    { x: 1280, y: 560, width: 640, height: 480 },
    { x: 1280, y: 560, width: 640, height: 480 },
  ],
])('cascade %s', (_name, from, bounds) => expect(cascade(from, [laptop, leftDisplay]).bounds).toEqual(bounds))

describe('ignores an invalid state file', () => {
  it.each([
    '',
    'null',
    '[]',
    '{"bounds":{}}',
    '{"bounds":{"x":"1","y":0,"width":10,"height":10}}',
    '{"bounds":{"x":1,"y":0,"width":0,"height":10}}',
    '{"bounds":{"x":1e99,"y":0,"width":10,"height":10}}',
  ])('%j', text => expect(parseWindowState(text)).toBeNull())
})

it('parses a state file with the stored key "isMaximised"', () => {
  const text = JSON.stringify({ bounds: savedBounds, isMaximised: true })
  expect(parseWindowState(text)).toEqual({ bounds: savedBounds, isMaximized: true })
})
