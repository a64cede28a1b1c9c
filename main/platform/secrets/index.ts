/** Masks the Secret data that `shared/secrets` finds, before it leaves the main process. */
export { collectSecretValues, createTextMasker, maskSecretsIn } from './knownValues.ts'
export { maskSecrets } from './maskSecrets.ts'
export { isEncrypted, needsDecryption, sopsMarker } from './sops.ts'
