/** Manifests from the examples in docs/guides/admission.md, used by their test and screenshots. */

/** Uses an external registry, which a policy is intended to deny. */
export const linkCheckerManifest = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: link-checker
  namespace: platform
  labels:
    team: platform
spec:
  replicas: 1
  selector:
    matchLabels:
      app: link-checker
  template:
    metadata:
      labels:
        app: link-checker
    spec:
      containers:
        - name: link-checker
          image: docker.io/someone/link-checker:1.0
`

/** A catalog pod labeled for log shipping. */
export const catalogPodManifest = `apiVersion: v1
kind: Pod
metadata:
  name: catalog-next
  namespace: shop
  labels:
    app.kubernetes.io/name: catalog
    team: shop
    logs: ship
    sidecar.lanternfish.example/inject: 'false'
spec:
  containers:
    - name: catalog
      image: registry.lanternfish.example/shop/catalog:5.4.0
      securityContext:
        allowPrivilegeEscalation: false
        runAsNonRoot: true
        capabilities:
          drop: [ALL]
        seccompProfile:
          type: RuntimeDefault
`
