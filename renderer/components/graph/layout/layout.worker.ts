import { createBirpc } from 'birpc'
import { layoutGraph } from './layoutGraph.ts'

const api = { layoutGraph }

export type LayoutApi = typeof api

createBirpc(api, {
  post: data => postMessage(data),
  on: listener => addEventListener('message', ({ data }) => listener(data)),
})
