export type KeyBytes = Uint8Array<ArrayBuffer>

/** Bytes of all values of one object together, at most. Source: kubernetes, pkg/apis/core, MaxSecretSize. */
export const mostBytes = 1024 * 1024
