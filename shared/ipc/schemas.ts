import { z } from 'zod'
import { maxNameLengths } from '#shared/kube/index.ts'

// The Content Security Policy forbids `eval`, which zod uses to compile its parsers.
z.config({ jitless: true })

export const noParams = z.strictObject({})
export const contextId = z.string().min(1).max(4096)
export const resource = z.strictObject({
  group: z.string().max(maxNameLengths.group),
  version: z.string().min(1).max(maxNameLengths.version),
  resource: z.string().min(1).max(maxNameLengths.resource),
})
export const objectRef = z.strictObject({
  resource,
  namespace: z.string().max(maxNameLengths.namespace),
  name: z.string().min(1).max(maxNameLengths.name),
})
export { z }
