// A separate module, because the core API class is large and only token requests need it.
import { CoreV1ApiRequestFactory } from '@kubernetes/client-node/dist/gen/apis/CoreV1Api.js'
import { configuration } from './reviewApis.ts'

export const core = new CoreV1ApiRequestFactory(configuration)
