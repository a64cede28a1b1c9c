// Deep imports, because the package root loads every API group (docs/development/decisions/0002-client-node.md).
import { AuthenticationV1ApiRequestFactory } from '@kubernetes/client-node/dist/gen/apis/AuthenticationV1Api.js'
import { AuthorizationV1ApiRequestFactory } from '@kubernetes/client-node/dist/gen/apis/AuthorizationV1Api.js'
import { type Configuration, createConfiguration } from '@kubernetes/client-node/dist/gen/configuration.js'
import { ServerConfiguration } from '@kubernetes/client-node/dist/gen/servers.js'

/** Only request paths are used. The session supplies the server and credentials. */
export const configuration: Configuration = createConfiguration({
  baseServer: new ServerConfiguration('https://cluster.invalid', {}),
})

export const authenticationApi = new AuthenticationV1ApiRequestFactory(configuration)
export const authorizationApi = new AuthorizationV1ApiRequestFactory(configuration)
