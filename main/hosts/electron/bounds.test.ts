import { describe, expect, it } from 'vitest'
import { cascade, parseWindowState, placeOf } from './bounds.ts'

const laptop = { x: 0, y: 0, width: 1920, height: 1040 }
const left = { x: -2560, y: -200, width: 2560, height: 1400 }
const was = { x: 100, y: 80, width: 1200, height: 800 }

describe('the window opens', () => {
  it.each([
    ['of the usual size the first time', null, [laptop], { width: 1400, height: 900, isMaximised: false }],
    [
      'no larger than a small display',
      null,
      [{ x: 0, y: 0, width: 1280, height: 720 }],
      { width: 1280, height: 720, isMaximised: false },
    ],
    ['as it was left', { bounds: was, isMaximised: false }, [laptop], { ...was, isMaximised: false }],
    ['maximised as it was left', { bounds: was, isMaximised: true }, [laptop], { ...was, isMaximised: true }],
    [
      'on the display to the left',
      { bounds: { ...was, x: -2000 }, isMaximised: false },
      [laptop, left],
      { ...was, x: -2000, isMaximised: false },
    ],
    [
      'where the system likes, when its display is gone',
      { bounds: { ...was, x: -2000 }, isMaximised: true },
      [laptop],
      { width: 1200, height: 800, isMaximised: true },
    ],
    [
      'where the system likes, when only a sliver would show',
      { bounds: { ...was, x: 1850 }, isMaximised: false },
      [laptop],
      { width: 1200, height: 800, isMaximised: false },
    ],
    [
      'where the system likes, when its title would be above the display',
      { bounds: { ...was, y: -300 }, isMaximised: false },
      [laptop],
      { width: 1200, height: 800, isMaximised: false },
    ],
    [
      'no smaller than its views allow',
      { bounds: { x: 5, y: 5, width: 300, height: 200 }, isMaximised: false },
      [laptop],
      { x: 5, y: 5, width: 640, height: 480, isMaximised: false },
    ],
    [
      'with a minimum size that fits a tiny display',
      null,
      [{ x: 0, y: 0, width: 600, height: 400 }],
      { width: 600, height: 400, minWidth: 600, minHeight: 400, isMaximised: false },
    ],
    [
      'above the taskbar of a 1920×1080 screen at 150%',
      null,
      [{ x: 0, y: 0, width: 1280, height: 672 }],
      { width: 1280, height: 672, isMaximised: false },
    ],
    ['even when no display is told', null, [], { width: 1400, height: 900, isMaximised: false }],
  ] as const)('%s', (_rule, state, displays, place) =>
    expect(placeOf(state, displays)).toEqual({ minWidth: 640, minHeight: 480, ...place }),
  )
})

it.each([
  ['offsets a new window', was, { ...was, x: 132, y: 112 }],
  ['keeps a new window within the work area', laptop, { x: 32, y: 32, width: 1888, height: 1008 }],
  ['keeps a new window on the same display', left, { x: -2528, y: -168, width: 2528, height: 1368 }],
  [
    'stops at the corner',
    { x: 1280, y: 560, width: 640, height: 480 },
    { x: 1280, y: 560, width: 640, height: 480 },
  ],
])('cascade %s', (_name, from, bounds) => expect(cascade(from, [laptop, left]).bounds).toEqual(bounds))

describe('a file that holds no state counts as none', () => {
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

it('a state goes through its text unchanged', () => {
  const state = { bounds: was, isMaximised: true }
  expect(parseWindowState(JSON.stringify(state))).toEqual(state)
})
