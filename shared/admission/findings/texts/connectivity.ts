import type { CheckText } from './text.ts'

/** Text for the connectivity checks of admission webhooks, conversion webhooks and aggregated APIs. */
export const connectivityTexts = {
  'no-target': {
    severity: 'high',
    title: 'Webhook has no Service or URL',
    description: 'The webhook’s `clientConfig` has neither `service` nor `url`.',
    impact: 'The API server cannot call the webhook, so every call fails.',
    fix: 'Set `clientConfig.service` or `clientConfig.url`, or remove the webhook.',
  },
  'address-refused': {
    severity: 'high',
    title: 'Invalid webhook URL',
    description:
      '`clientConfig.url` is invalid or points to localhost. A valid URL uses `https` and has no credentials, query or fragment. Setting both `url` and `service` is also invalid.',
    impact:
      'The API server rejects a webhook configuration with an invalid URL. If the URL points to localhost, each API server replica calls its own host.',
    fix: 'Set either `clientConfig.service` or `clientConfig.url`, not both. The URL must use `https`, name a host that every API server can reach, and have no credentials, query or fragment.',
  },
  'service-missing': {
    severity: 'high',
    title: 'Service not found',
    description: 'The Service named in the webhook’s `clientConfig.service` does not exist.',
    impact:
      'Every call to the webhook fails. With failurePolicy Fail, every matching request is denied. With failurePolicy Ignore, the webhook has no effect.',
    fix: 'Correct `name` and `namespace` in `clientConfig.service`, or reinstall the component that runs the webhook. If the component was uninstalled on purpose, delete the webhook configuration.',
  },
  'service-port-missing': {
    severity: 'high',
    title: 'Service port not found',
    description: 'The Service does not expose the port in `clientConfig.service.port` (443 by default).',
    impact: 'The API server cannot resolve the webhook’s Service port, so every call to the webhook fails.',
    fix: 'Set `clientConfig.service.port` to a port of the Service, not the container port.',
  },
  'service-no-endpoints': {
    severity: 'high',
    title: 'Service has no endpoints',
    description: 'The webhook’s Service has no EndpointSlice.',
    impact:
      'Every call to the webhook fails. Usually the Service has no selector, or its selector matches no Pods.',
    fix: 'Compare the Service’s `spec.selector` with the labels of the webhook’s Pods.',
  },
  'service-not-ready': {
    severity: 'high',
    title: 'Service has no ready endpoints',
    description: 'None of the Pods behind the webhook’s Service is ready.',
    impact:
      'Every call to the webhook fails until one of its Pods is ready. With failurePolicy Fail, every matching request is denied.',
    fix: 'Check why the webhook’s Pods are not ready. To unblock requests, set failurePolicy to Ignore or delete the webhook configuration.',
  },
  'service-single-endpoint': {
    severity: 'info',
    title: 'Webhook has a single replica',
    description: 'A webhook with failurePolicy Fail has exactly one ready endpoint.',
    impact: 'While the webhook’s only Pod restarts or is rescheduled, every matching request is denied.',
    fix: 'Run at least two replicas of the webhook on different nodes, and add a PodDisruptionBudget.',
  },
  'service-path-odd': {
    severity: 'medium',
    title: 'Webhook path may be wrong',
    description:
      'The webhook’s `clientConfig.service.path` is invalid or missing. A valid path starts with a slash and has no query string. Each path segment must be a valid DNS name. A missing path is reported only if other webhooks on the same Service set one.',
    impact:
      'The API server rejects an invalid `clientConfig.service.path`. If the path is valid but wrong, the webhook may return 404, which counts as a failed call.',
    fix: 'Set `clientConfig.service.path` to the path where the webhook serves admission requests.',
  },
  'ca-bundle-missing': {
    severity: 'high',
    title: 'CA bundle is missing',
    description: 'The webhook uses a Service but has no `caBundle`.',
    impact:
      'Without `caBundle`, the API server uses its system CAs. Public CAs do not issue certificates for Service names, so TLS verification fails.',
    fix: 'Add the CA that signed the serving certificate to `caBundle`, or use cert-manager CA injection.',
  },
  'ca-bundle-unreadable': {
    severity: 'high',
    title: 'CA bundle is invalid',
    description: '`caBundle` does not contain base64-encoded PEM certificates.',
    impact: 'The API server has no CA certificate to verify the webhook with, so TLS verification fails.',
    fix: 'Set `caBundle` to the CA certificate in PEM format, base64-encoded exactly once.',
  },
  'ca-bundle-expired': {
    severity: 'high',
    title: 'CA bundle has expired',
    description: 'All certificates in `caBundle` have expired.',
    impact: 'Certificates signed by an expired CA are not trusted, so every call to the webhook fails.',
    fix: 'Renew the CA and the serving certificate, and add the new CA to `caBundle`.',
  },
  'ca-bundle-not-yet-valid': {
    severity: 'high',
    title: 'CA bundle is not valid yet',
    description: 'All certificates in `caBundle` have a start date in the future.',
    impact:
      'Every call to the webhook fails until the CA certificate becomes valid. A start date in the future can also mean that a clock is wrong.',
    fix: 'Check the clocks of the certificate issuer, the control plane and this computer.',
  },
  'ca-bundle-no-authority': {
    severity: 'medium',
    title: 'CA bundle contains no CA certificate',
    description: 'No certificate in `caBundle` is a CA or is self-signed.',
    impact:
      'The API server trusts the webhook only if it presents the exact certificate in `caBundle`. Many TLS libraries do not accept a non-CA certificate as a trust anchor.',
    fix: 'Put the CA certificate in `caBundle` instead of the serving certificate.',
  },
  'ca-bundle-expires': {
    severity: 'medium',
    title: 'CA bundle expires soon',
    description: 'All certificates in `caBundle` expire within 30 days.',
    impact: 'Every call to the webhook will fail after the certificates in `caBundle` expire.',
    fix: 'Renew the CA. Keep both the old and the new CA in `caBundle` until all webhook replicas use certificates from the new CA.',
  },
  'serving-certificate-untrusted': {
    severity: 'high',
    title: 'Serving certificate is not trusted',
    description:
      'The serving certificate, read from the webhook or its Secret, is not signed by a CA in `caBundle`.',
    impact:
      'TLS verification fails on every call to the webhook. This often happens when the serving certificate is renewed but `caBundle` is not updated.',
    fix: 'Add the CA that signed the serving certificate to `caBundle`.',
  },
  'serving-certificate-name': {
    severity: 'high',
    title: 'Serving certificate has the wrong DNS name',
    description:
      'The serving certificate is not valid for `<service>.<namespace>.svc`, the DNS name that the API server uses to call the webhook.',
    impact:
      'TLS verification fails on every call to the webhook. The API server checks only subject alternative names and ignores the common name (CN).',
    fix: 'Issue a serving certificate that includes `<service>.<namespace>.svc` in its subject alternative names.',
  },
  'serving-certificate-expires': {
    severity: 'medium',
    title: 'Serving certificate is expired or expiring',
    description:
      'The serving certificate, read from the webhook or its Secret, has expired or expires within a week.',
    impact: 'Every call to the webhook fails after the serving certificate expires.',
    fix: 'Renew the webhook’s serving certificate, and check why it was not renewed automatically.',
  },
  'review-versions': {
    severity: 'high',
    title: 'No supported AdmissionReview version',
    description:
      'The webhook accepts neither of the AdmissionReview versions that the API server supports (`v1` and `v1beta1`).',
    impact: 'The API server cannot build a request for the webhook, so every call fails.',
    fix: 'Support AdmissionReview `v1` in the webhook, and add `v1` to `admissionReviewVersions`.',
  },
  'review-version-deprecated': {
    severity: 'low',
    title: 'Webhook accepts only AdmissionReview v1beta1',
    description: 'The webhook accepts AdmissionReview `v1beta1` but not `v1`.',
    impact:
      'AdmissionReview v1beta1 is deprecated, and future Kubernetes versions may remove it. The API server also validates v1beta1 responses less strictly.',
    fix: 'Upgrade the webhook, and list `v1` first in `admissionReviewVersions`.',
  },
  'api-service-unavailable': {
    severity: 'high',
    title: 'Aggregated API is unavailable',
    description: 'The APIService reports that it is not available.',
    impact:
      'The resources of the aggregated API are unavailable. Namespace deletion is blocked, and clients that run API discovery slow down or fail.',
    fix: 'Repair the extension API server. If that server was uninstalled, delete its APIService.',
  },
  'api-service-insecure': {
    severity: 'medium',
    title: 'Aggregated API skips TLS verification',
    description: '`insecureSkipTLSVerify` is set.',
    impact:
      'An attacker who can intercept traffic to the Service can impersonate the extension API server and receive users’ requests.',
    fix: 'In the APIService, set `spec.caBundle` and remove `spec.insecureSkipTLSVerify`.',
  },
} as const satisfies Record<string, CheckText>
