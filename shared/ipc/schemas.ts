import { z } from 'zod'
import { longest } from '#shared/kube/index.ts'

// The Content Security Policy forbids `eval`, which zod uses to compile its parsers.
z.config({ jitless: true })

export const nothing = z.strictObject({})
export const contextId = z.string().min(1).max(4096)
export const resource = z.strictObject({
  group: z.string().max(longest.group),
  version: z.string().min(1).max(longest.version),
  resource: z.string().min(1).max(longest.resource),
})
export const objectRef = z.strictObject({
  resource,
  namespace: z.string().max(longest.namespace),
  name: z.string().min(1).max(longest.name),
})
export { z }
