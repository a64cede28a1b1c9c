import type { RemoteProcess } from '#main/cluster/channels/remoteProcess.ts'

export interface PeekedProcess {
  /** The first output chunk, or null if the process ended without output. */
  readonly first: Uint8Array | null
  /** Returns the process with `first` in place of the chunk that was read. */
  withFirstChunk(first: Uint8Array): RemoteProcess
}

/** Waits for the first output chunk or the end of the output. */
export async function peek(process: RemoteProcess): Promise<PeekedProcess> {
  const chunks = process.output[Symbol.asyncIterator]()
  const { done, value } = await chunks.next()
  return {
    first: done === true ? null : value,
    withFirstChunk: first => ({
      output: prepend(first, chunks),
      errors: process.errors,
      exit: process.exit,
      write: bytes => process.write(bytes),
      endInput: () => process.endInput(),
      resize: (columns, rows) => process.resize(columns, rows),
      close: () => process.close(),
    }),
  }
}

async function* prepend(first: Uint8Array, rest: AsyncIterator<Uint8Array>): AsyncGenerator<Uint8Array> {
  yield first
  yield* { [Symbol.asyncIterator]: () => rest }
}
