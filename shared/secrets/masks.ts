export const hiddenValueText = '(hidden: Secret value)'

export function formatFingerprintMask(byteCount: number, fingerprint: string): string {
  return `(${byteCount === 1 ? '1 byte' : `${byteCount} bytes`}, fingerprint ${fingerprint})`
}

/** Fingerprints change with every start, so anything that is stored must not depend on them. */
export function withoutFingerprints(text: string): string {
  return text.replace(/\(\d+ bytes?, fingerprint [0-9a-f]{6}\)/g, hiddenValueText)
}

export function hasFingerprint(text: string): boolean {
  return withoutFingerprints(text) !== text
}
