# Objects for summaries.spec.ts.
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: { name: cart, namespace: shop }
spec:
  hostnames: [shop.example.com]
  parentRefs: [{ name: public, namespace: gateways, sectionName: https }]
  rules:
    - matches: [{ path: { type: PathPrefix, value: /cart } }]
      backendRefs: [{ name: cart, port: 80, weight: 90 }, { name: cart-next, port: 80, weight: 10 }]
status:
  parents:
    - parentRef: { name: public, namespace: gateways, sectionName: https }
      conditions:
        - { type: Accepted, status: "True", reason: Accepted, lastTransitionTime: "2026-01-02T00:00:00Z" }
        - type: ResolvedRefs
          status: "False"
          reason: BackendNotFound
          message: Service shop/cart-next not found
          lastTransitionTime: "2026-01-01T00:00:00Z"
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata: { name: training, namespace: shop }
spec:
  devices:
    requests:
      - name: gpu
        exactly:
          deviceClassName: gpu.example.com
          count: 2
          selectors: [{ cel: { expression: 'device.attributes["gpu.example.com"].model == "large"' } }]
status:
  reservedFor: [{ resource: pods, name: training-0 }]
  allocation:
    nodeSelector:
      { nodeSelectorTerms: [{ matchFields: [{ key: metadata.name, operator: In, values: [node-1] }] }] }
    devices:
      results:
        - { request: gpu, driver: gpu.example.com, pool: node-1, device: gpu-0 }
        - { request: gpu, driver: gpu.example.com, pool: node-1, device: gpu-1 }
---
apiVersion: wgpolicyk8s.io/v1alpha2
kind: PolicyReport
metadata: { name: cart, namespace: shop }
scope: { apiVersion: v1, kind: Service, namespace: shop, name: cart }
summary: { pass: 1, fail: 1, warn: 0 }
results:
  - { policy: disallow-node-ports, rule: type, result: pass, message: The rule passed. }
  - { policy: require-labels, rule: team, result: fail, message: The label team is required. }
