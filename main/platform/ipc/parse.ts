import { z } from 'zod'
import type { Request } from '#shared/ipc/index.ts'

const idSchema = z.int().min(0)
const nameSchema = z.string().max(200)

const requestSchema = z.discriminatedUnion('type', [
  z.strictObject({ type: z.literal('call'), id: idSchema, method: nameSchema, params: z.unknown() }),
  z.strictObject({ type: z.literal('cancel'), id: idSchema }),
  z.strictObject({ type: z.literal('open'), id: idSchema, stream: nameSchema, params: z.unknown() }),
  z.strictObject({ type: z.literal('update'), id: idSchema, seq: z.int().min(0), params: z.unknown() }),
  z.strictObject({ type: z.literal('ack'), id: idSchema, revision: z.int().min(0) }),
  z.strictObject({ type: z.literal('close'), id: idSchema }),
])

/**
 * Validates the envelope of a renderer message.
 * @throws ZodError if the message is malformed
 */
export function parseRequest(message: unknown): Request {
  return requestSchema.parse(message)
}
