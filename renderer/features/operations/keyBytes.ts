export type ValueBytes = Uint8Array<ArrayBuffer>

/** The maximum total size of a ConfigMap's or Secret's values. Source: MaxSecretSize in pkg/apis/core. */
export const maxDataBytes = 1024 * 1024
