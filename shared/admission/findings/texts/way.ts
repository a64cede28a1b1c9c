import type { CheckText } from './text.ts'

/** Checks of the way to the server of a webhook, a conversion or an aggregated API. */
export const wayTexts = {
  'no-target': {
    severity: 'high',
    title: 'Webhook has no Service or URL',
    means: '`clientConfig` has neither a Service nor a URL.',
    why: 'The API server cannot call the webhook, so every call fails.',
    fix: 'Add a Service or a URL to `clientConfig`, or remove the webhook.',
  },
  'address-refused': {
    severity: 'high',
    title: 'Invalid webhook URL',
    means:
      'The URL does not use `https`, points to localhost, or contains credentials, a query or a fragment. Setting both a URL and a Service is also invalid.',
    why: 'The API server rejects invalid URLs. With localhost, each API server replica calls its own host.',
    fix: 'Use either a Service, or an `https` URL without credentials, a query or a fragment.',
  },
  'service-missing': {
    severity: 'high',
    title: 'Service not found',
    means: 'The Service in `clientConfig` does not exist.',
    why: 'Every call fails. With failurePolicy Fail, every matching request is denied. With Ignore, the webhook has no effect.',
    fix: 'Reinstall the component, correct the Service name and namespace, or delete the leftover configuration.',
  },
  'service-port-missing': {
    severity: 'high',
    title: 'Service port not found',
    means: 'The Service does not expose the configured port (443 by default).',
    why: 'The API server cannot resolve the address, so every call fails.',
    fix: 'Set `clientConfig.service.port` to a port of the Service, not the container port.',
  },
  'service-no-endpoints': {
    severity: 'high',
    title: 'Service has no endpoints',
    means: 'The Service has no EndpointSlice.',
    why: 'Every call fails. Usually the Service has no selector, or its selector matches no Pods.',
    fix: 'Compare the Service’s selector with the Pod labels.',
  },
  'service-not-ready': {
    severity: 'high',
    title: 'Service has no ready endpoints',
    means: 'None of the Pods behind the Service is ready.',
    why: 'Every call fails until a Pod is ready. With failurePolicy Fail, every matching request is denied.',
    fix: 'Check why the Pods are not ready. To unblock requests, set failurePolicy to Ignore or delete the configuration.',
  },
  'service-single-endpoint': {
    severity: 'info',
    title: 'Webhook has a single replica',
    means: 'A webhook with failurePolicy Fail has exactly one ready endpoint.',
    why: 'While that Pod restarts or is rescheduled, every matching request is denied.',
    fix: 'Run at least two replicas on different nodes, with a PodDisruptionBudget.',
  },
  'service-path-odd': {
    severity: 'medium',
    title: 'Webhook path may be wrong',
    means:
      'The path is invalid (no leading slash, an empty or invalid segment, or a query string), or the path is missing although other webhooks on the same Service have one.',
    why: 'The API server rejects invalid paths, and a 404 response from the webhook counts as a failed call.',
    fix: 'Set the path at which the webhook serves admission requests.',
  },
  'ca-bundle-missing': {
    severity: 'high',
    title: 'CA bundle is missing',
    means: 'The webhook uses a Service but has no `caBundle`.',
    why: 'Public CAs do not issue certificates for Service names, so TLS verification fails.',
    fix: 'Add the CA that signed the serving certificate to `caBundle`, or use cert-manager CA injection.',
  },
  'ca-bundle-unreadable': {
    severity: 'high',
    title: 'CA bundle is invalid',
    means: '`caBundle` does not contain base64-encoded PEM certificates.',
    why: 'Without a trusted certificate, TLS verification fails.',
    fix: 'Set `caBundle` to the PEM certificate, base64-encoded exactly once.',
  },
  'ca-bundle-expired': {
    severity: 'high',
    title: 'CA bundle has expired',
    means: 'All certificates in `caBundle` have expired.',
    why: 'Certificates signed by an expired CA are not trusted, so every call fails.',
    fix: 'Renew the CA and the serving certificate, and add the new CA to `caBundle`.',
  },
  'ca-bundle-not-yet-valid': {
    severity: 'high',
    title: 'CA bundle is not valid yet',
    means: 'All certificates in `caBundle` have a start date in the future.',
    why: 'Every webhook call fails until the CA certificate becomes valid. An incorrect clock can also cause this.',
    fix: 'Check the clocks of the certificate issuer, the control plane and this computer.',
  },
  'ca-bundle-no-authority': {
    severity: 'medium',
    title: 'CA bundle contains no CA certificate',
    means: 'No certificate in `caBundle` is a CA or is self-signed.',
    why: 'The API server trusts the webhook only if it presents the exact certificate in `caBundle`. Many TLS libraries do not accept a non-CA certificate as a trust anchor.',
    fix: 'Put the CA certificate in `caBundle` instead of the serving certificate.',
  },
  'ca-bundle-expires': {
    severity: 'medium',
    title: 'CA bundle expires soon',
    means: 'All certificates in `caBundle` expire within 30 days.',
    why: 'Every call will fail after the bundle expires.',
    fix: 'Renew the CA. Keep both the old and the new CA in `caBundle` until all webhook replicas use the new one.',
  },
  'serving-certificate-untrusted': {
    severity: 'high',
    title: 'Serving certificate is not trusted',
    means:
      'The serving certificate, read from the webhook or its Secret, is not signed by a CA in `caBundle`.',
    why: 'TLS verification fails on every call. This often happens when the certificate is renewed but `caBundle` is not updated.',
    fix: 'Add the CA that signed the serving certificate to `caBundle`.',
  },
  'serving-certificate-name': {
    severity: 'high',
    title: 'Serving certificate has the wrong DNS name',
    means:
      'The certificate is not valid for `<service>.<namespace>.svc`, the name that the API server calls.',
    why: 'TLS verification fails. A matching common name (CN) is not enough.',
    fix: 'Issue a certificate that includes this name in its subject alternative names.',
  },
  'serving-certificate-expires': {
    severity: 'medium',
    title: 'Serving certificate is expired or expiring',
    means:
      'The serving certificate, read from the webhook or its Secret, has expired or expires within a week.',
    why: 'Every call fails once the certificate expires, unless it is renewed first.',
    fix: 'Renew the certificate, and check why automatic renewal has not run.',
  },
  'review-versions': {
    severity: 'high',
    title: 'No supported AdmissionReview version',
    means:
      'The webhook accepts neither of the AdmissionReview versions that the API server supports (`v1` and `v1beta1`).',
    why: 'The API server cannot build a request for the webhook, so every call fails.',
    fix: 'Support AdmissionReview `v1` in the webhook, and add `v1` to `admissionReviewVersions`.',
  },
  'review-version-deprecated': {
    severity: 'low',
    title: 'Webhook accepts only AdmissionReview v1beta1',
    means: 'The webhook accepts AdmissionReview `v1beta1` but not `v1`.',
    why: 'AdmissionReview v1beta1 is deprecated, and future Kubernetes versions may remove it. The API server also validates v1beta1 responses less strictly.',
    fix: 'Upgrade the webhook, and list `v1` first in `admissionReviewVersions`.',
  },
  'api-service-unavailable': {
    severity: 'high',
    title: 'Aggregated API is unavailable',
    means: 'The APIService reports that it is not available.',
    why: 'The resources of this API are unavailable. Namespace deletion is blocked, and clients that run API discovery slow down or fail.',
    fix: 'Repair the extension API server, or delete the APIService if the component was uninstalled.',
  },
  'api-service-insecure': {
    severity: 'medium',
    title: 'Aggregated API skips TLS verification',
    means: '`insecureSkipTLSVerify` is set.',
    why: 'An attacker who can intercept traffic to the Service can impersonate the extension API server and receive users’ requests.',
    fix: 'Set `caBundle` and remove `insecureSkipTLSVerify`.',
  },
} as const satisfies Record<string, CheckText>
