import { fieldsOf, isMapping, type KubeObject } from '#shared/kube/index.ts'

export const sopsMarker = 'ENC[AES256_GCM,'

/** A SopsSecret is stored encrypted, and decrypted by its operator. */
export const isEncrypted = ({ kind, sops }: KubeObject): boolean =>
  kind !== 'SopsSecret' && isMapping(sops) && 'mac' in sops

/** A generator puts a whole encrypted file into one value. */
const hasEncryptedFile = ({ kind, data }: KubeObject): boolean =>
  kind === 'Secret' &&
  Object.values(fieldsOf(data)).some(value => Buffer.from(String(value), 'base64').includes(sopsMarker))

export const needsDecryption = (object: KubeObject): boolean =>
  isEncrypted(object) || hasEncryptedFile(object)
