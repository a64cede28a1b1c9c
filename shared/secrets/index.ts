/**
 * The rules for where Secret data is, in objects and in messages. `main/platform/secrets` adds the masks that
 * need Node. Features have no rules of their own.
 */
export {
  formatFingerprintMask,
  hiddenChangedText,
  hiddenCopyText,
  hiddenText,
  hiddenValueText,
  isMask,
  mayContainMask,
  notSavedText,
} from './masks.ts'
export { getTextBeforeMask, maskExcerpt, maskMessages, maskQuotedSecrets } from './quotedData.ts'
export {
  containsSecretData,
  hideSecretData,
  isSecretResource,
  replaceSecretData,
  type SecretField,
} from './secretData.ts'
export { describeUnknownValues, placeholderAnnotation } from './unknownValues.ts'
