import { expect, type Page } from '@playwright/test'
import type { Contract, Reply, Request, StreamName, ValueOf } from '#shared/ipc/index.ts'

export interface ScriptedStream<Value> {
  /** The parameters of each open subscription. */
  readonly subscriptions: () => readonly unknown[]
  readonly send: (value: Value) => Promise<void>
  readonly fail: (message: string) => Promise<void>
}

/** Lets the test respond to one stream instead of the engine. Call it before the page opens. */
export async function scriptStream<S extends StreamName>(
  page: Page,
  name: S,
): Promise<ScriptedStream<ValueOf<Contract[S]>>> {
  const open = new Map<number, { readonly params: unknown; readonly reply: (reply: Reply) => void }>()
  await page.routeWebSocket('**/ws', socket => {
    const server = socket.connectToServer()
    socket.onMessage(text => {
      const request: Request = JSON.parse(String(text))
      if (request.type === 'open' && request.stream === name)
        open.set(request.id, { params: request.params, reply: reply => socket.send(JSON.stringify(reply)) })
      else if (!open.has(request.id)) server.send(text)
      else if (request.type === 'close') open.delete(request.id)
    })
  })
  let revision = 0
  const respond = async (createReply: (id: number) => Reply): Promise<void> => {
    await expect.poll(() => open.size).toBe(1)
    for (const [id, { reply }] of open) reply(createReply(id))
  }
  return {
    subscriptions: () => [...open.values()].map(({ params }) => params),
    send: value => respond(id => ({ type: 'next', id, seq: 0, revision: ++revision, value })),
    fail: async message => {
      await respond(id => ({ type: 'end', id, error: { kind: 'invalid', message } }))
      open.clear()
    },
  }
}
