/**
 * A naive baseline UI. It keeps every full object in the page, re-sorts all rows after each batch of changes,
 * and renders the visible ones with React. It lists in pages of 500, then watches.
 */
import { createElement, useEffect, useState } from 'react'
import { createRoot } from 'react-dom/client'

interface Pod {
  readonly metadata: {
    readonly uid: string
    readonly name: string
    readonly namespace: string
    readonly creationTimestamp: string
    readonly resourceVersion: string
  }
  readonly status?: {
    readonly phase?: string
    readonly podIP?: string
    readonly containerStatuses?: readonly { readonly ready: boolean; readonly restartCount: number }[]
  }
  readonly spec?: { readonly nodeName?: string }
}

declare global {
  interface Window {
    naive: { bytes: number; rows: number }
  }
}

const rowHeight = 26
const visibleRows = 45
window.naive = { bytes: 0, rows: 0 }
const pods = new Map<string, Pod>()

async function listPods(): Promise<string> {
  let continueToken = ''
  let version = ''
  do {
    const response = await fetch(`/api/v1/pods?limit=500&continue=${encodeURIComponent(continueToken)}`)
    const text = await response.text()
    window.naive.bytes += text.length
    const page = JSON.parse(text) as {
      metadata: { continue?: string; resourceVersion: string }
      items: Pod[]
    }
    for (const pod of page.items) pods.set(pod.metadata.uid, pod)
    continueToken = page.metadata.continue ?? ''
    version = page.metadata.resourceVersion
  } while (continueToken !== '')
  return version
}

async function watch(version: string, onChange: () => void): Promise<void> {
  const response = await fetch(`/api/v1/pods?watch=1&resourceVersion=${version}`)
  const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader()
  let partialLine = ''
  for (;;) {
    const { value, done } = (await reader?.read()) ?? { value: undefined, done: true }
    if (done || value === undefined) return
    window.naive.bytes += value.length
    const lines = (partialLine + value).split('\n')
    partialLine = lines.pop() ?? ''
    for (const line of lines) {
      const { type, object } = JSON.parse(line) as { type: string; object: Pod }
      if (type === 'DELETED') pods.delete(object.metadata.uid)
      else if (type !== 'BOOKMARK') pods.set(object.metadata.uid, object)
    }
    onChange()
  }
}

function List() {
  const [rows, setRows] = useState<readonly Pod[]>([])
  const [scrollTop, setScrollTop] = useState(0)
  const [activeIndex, setActiveIndex] = useState(0)
  useEffect(() => {
    let isScheduled = false
    const onChange = (): void => {
      if (isScheduled) return
      isScheduled = true
      requestAnimationFrame(() => {
        isScheduled = false
        window.naive.rows = pods.size
        setRows([...pods.values()].sort((a, b) => a.metadata.name.localeCompare(b.metadata.name)))
      })
    }
    void listPods().then(version => {
      onChange()
      return watch(version, onChange)
    })
  }, [])
  const first = Math.floor(scrollTop / rowHeight)
  return createElement(
    'div',
    {
      className: 'list',
      tabIndex: 0,
      onScroll: (event: { currentTarget: HTMLElement }) => setScrollTop(event.currentTarget.scrollTop),
      onKeyDown: (event: { key: string; currentTarget: HTMLElement; preventDefault(): void }) => {
        const step =
          event.key === 'j' ? 1 : event.key === 'k' ? -1 : event.key === 'PageDown' ? visibleRows - 8 : 0
        if (step === 0) return
        event.preventDefault()
        const next = Math.max(0, activeIndex + step)
        setActiveIndex(next)
        const bottom = event.currentTarget.scrollTop + event.currentTarget.clientHeight
        if ((next + 1) * rowHeight > bottom) event.currentTarget.scrollTop += step * rowHeight
      },
    },
    createElement(
      'div',
      { style: { height: rows.length * rowHeight, position: 'relative' } },
      rows.slice(first, first + visibleRows).map((pod, index) =>
        createElement(
          'div',
          {
            key: pod.metadata.uid,
            className: first + index === activeIndex ? 'row active' : 'row',
            style: { top: (first + index) * rowHeight },
          },
          cellsOf(pod).map((text, column) => createElement('span', { key: column, className: 'cell' }, text)),
        ),
      ),
    ),
  )
}

function cellsOf({ metadata, status, spec }: Pod): readonly string[] {
  const containers = status?.containerStatuses ?? []
  return [
    metadata.namespace,
    metadata.name,
    `${containers.filter(({ ready }) => ready).length}/${containers.length}`,
    status?.phase ?? '',
    String(containers.reduce((sum, { restartCount }) => sum + restartCount, 0)),
    `${Math.round((Date.now() - Date.parse(metadata.creationTimestamp)) / 1000)}s`,
    status?.podIP ?? '',
    spec?.nodeName ?? '',
  ]
}

const root = document.getElementById('root')
if (root !== null) createRoot(root).render(createElement(List))
