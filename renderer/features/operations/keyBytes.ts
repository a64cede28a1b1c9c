export type KeyBytes = Uint8Array<ArrayBuffer>

/** The maximum total size of an object's values. Source: kubernetes, pkg/apis/core, MaxSecretSize. */
export const maxDataBytes = 1024 * 1024
