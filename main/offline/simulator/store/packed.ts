import { type KubeObject, parseJsonExact } from '#shared/kube/index.ts'

/**
 * An object stored as JSON outside the JS heap, using about a tenth of the memory. It is parsed on every
 * read.
 */
export class PackedObject {
  /** Key within its collection. */
  readonly key: string
  readonly #bytes: Uint8Array

  /** @param bytes single-line UTF-8 JSON; must not be modified afterward */
  constructor(key: string, bytes: Uint8Array) {
    this.key = key
    this.#bytes = bytes
  }

  json(): string {
    const { buffer, byteOffset, length } = this.#bytes
    return Buffer.from(buffer, byteOffset, length).toString('utf8')
  }

  read(): KubeObject {
    return parseJsonExact(this.json()) as KubeObject
  }
}

export type StoredObject = KubeObject | PackedObject

export function unpack(stored: StoredObject): KubeObject {
  return stored instanceof PackedObject ? stored.read() : stored
}
