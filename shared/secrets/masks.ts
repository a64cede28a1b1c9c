export const hiddenValueText = '(hidden: Secret value)'
export const hiddenCopyText = "(hidden: contains the Secret's values)"
export const hiddenText = '(hidden)'
export const hiddenChangedText = '(hidden, changed)'
export const notSavedText = '(not saved)'

const fixedMasks: readonly string[] = [
  hiddenValueText,
  hiddenCopyText,
  hiddenText,
  hiddenChangedText,
  notSavedText,
]

export function formatFingerprintMask(byteCount: number, fingerprint: string): string {
  return `(${byteCount === 1 ? '1 byte' : `${byteCount} bytes`}, fingerprint ${fingerprint})`
}

/** A quick test of a whole document, in which the same words can also be ordinary text. */
export function mayContainMask(text: string): boolean {
  return fixedMasks.some(mask => text.includes(mask)) || hasFingerprint(text)
}

export function isMask(value: string): boolean {
  return fixedMasks.includes(value) || hasFingerprint(value)
}

function hasFingerprint(text: string): boolean {
  return /\(\d+ bytes?, fingerprint [0-9a-f]{6}\)/.test(text)
}
