import { describe, expect, it } from 'vitest'
import {
  closeOthers,
  closeTab,
  makePermanent,
  mergeDuplicates,
  mergeSaved,
  moveTab,
  noTabs,
  tabIdentity,
  visit,
} from './tabs.ts'

const pods = '#/c/dev/l/core/v1/pods'
const shopPods = '#/c/dev/l/core/v1/pods?ns=shop'
const webPod = '#/c/dev/o/core/v1/pods/shop/web/summary'
const policies = '#/c/dev/policies'

describe('tabs of a context', () => {
  it('opens a permanent tab next to the active one', () => {
    const tabs = [pods, policies].reduce((result, address) => visit(result, address, true), noTabs)
    expect(visit(visit(tabs, pods), webPod, true)).toEqual({ addresses: [pods, webPod, policies], active: 1 })
  })

  it('merges saved tabs with the open ones', () => {
    const saved = { addresses: [pods, policies], active: 1 }
    expect(mergeSaved(noTabs, saved)).toEqual(saved)
    expect(mergeSaved(visit(noTabs, webPod), saved)).toEqual({
      addresses: [pods, policies, webPod],
      active: 2,
      preview: 2,
    })
    expect(mergeSaved(visit(noTabs, pods), saved)).toEqual({ addresses: [policies, pods], active: 1 })
  })

  it('reuses the preview tab, even when another tab is active', () => {
    expect(visit(visit(noTabs, pods), webPod)).toEqual({ addresses: [webPod], active: 0, preview: 0 })
    const tabs = { addresses: [pods, policies], active: 1, preview: 0 }
    expect(visit(tabs, webPod)).toEqual({ addresses: [webPod, policies], active: 0, preview: 0 })
  })

  it('does not reuse a preview tab after it becomes permanent', () => {
    const preview = visit(noTabs, pods)
    expect(visit(makePermanent(preview, 0), webPod)).toEqual({
      addresses: [pods, webPod],
      active: 1,
      preview: 1,
    })
    expect(visit(preview, webPod, true)).toEqual({ addresses: [pods, webPod], active: 1 })
    expect(moveTab({ addresses: [pods, webPod], active: 0, preview: 0 }, 0, 1).preview).toBeUndefined()
  })

  it('tracks the preview tab when other tabs close or move', () => {
    const tabs = { addresses: [pods, webPod, policies], active: 0, preview: 2 }
    expect(closeTab(tabs, 0).preview).toBe(1)
    expect(moveTab(tabs, 0, 2).preview).toBe(1)
    expect(closeTab(tabs, 2).preview).toBeUndefined()
  })

  it("reuses a list's tab when its filter changes", () => {
    const tabs = visit(noTabs, pods)
    expect(visit(tabs, shopPods)).toEqual({ addresses: [shopPods], active: 0, preview: 0 })
  })

  // `whatif` and `pipeline` are both URL routes of the Trace view.
  it('reuses the Trace tab when its query changes', () => {
    const tabs = visit(noTabs, '#/c/dev/whatif', true)
    const next = '#/c/dev/whatif?op=delete&ns=shop'
    expect(visit(tabs, next)).toEqual({ addresses: [next], active: 0 })
    expect(visit(tabs, '#/c/dev/pipeline').addresses).toEqual(['#/c/dev/pipeline'])
  })

  it('merges saved tabs for both Trace routes into one', () => {
    const addresses = ['#/c/dev/whatif?ns=shop', pods, '#/c/dev/pipeline?op=delete']
    expect(mergeDuplicates({ addresses, active: 2 })).toEqual({ addresses: addresses.slice(1), active: 1 })
    expect(mergeDuplicates({ addresses, active: 1 })).toEqual({ addresses: addresses.slice(0, 2), active: 1 })
  })

  it("reuses an object's tab when its section changes", () => {
    const tabs = visit(noTabs, webPod, true)
    expect(visit(tabs, webPod.replace('summary', 'yaml')).addresses).toHaveLength(1)
  })

  it('returns the same object if nothing changes', () => {
    const tabs = visit(noTabs, pods)
    expect(visit(tabs, pods)).toBe(tabs)
  })

  it.each([
    [0, 0, 0],
    [2, 2, 1],
    [0, 2, 1],
    [2, 0, 0],
  ])('closing tab %d while %d is active leaves tab %d active', (index, active, expected) => {
    expect(closeTab({ addresses: ['a', 'b', 'c'], active }, index).active).toBe(expected)
  })

  it('allows closing the last tab', () => {
    expect(closeTab({ addresses: ['a'], active: 0 }, 0)).toEqual({ addresses: [], active: -1 })
  })
})

describe('moving and bulk-closing tabs', () => {
  const tabs = { addresses: ['a', 'b', 'c', 'd'], active: 1 }

  it('preserves the active tab when a tab moves', () => {
    expect(moveTab(tabs, 1, 3)).toEqual({ addresses: ['a', 'c', 'd', 'b'], active: 3 })
    expect(moveTab(tabs, 3, 0)).toEqual({ addresses: ['d', 'a', 'b', 'c'], active: 2 })
  })

  it('returns the same object if nothing moves', () => {
    expect(moveTab(tabs, 0, -1)).toBe(tabs)
  })

  it.each([
    ['others', 2, { addresses: ['c'], active: 0 }],
    ['others', 1, { addresses: ['b'], active: 0 }],
    ['right', 2, { addresses: ['a', 'b', 'c'], active: 1 }],
    ['right', 0, { addresses: ['a'], active: 0 }],
  ] as const)('applies "Close %s" to tab %d', (scope, index, expected) => {
    expect(closeOthers(tabs, index, scope)).toEqual(expected)
  })
})

it("uses the same tab for a multi-context list and its primary context's list", () => {
  expect(tabIdentity(`${pods}?with=prod&with=stage`)).toBe(tabIdentity(pods))
})
