# A snapshot for summaries.spec.ts.
apiVersion: v1
kind: Namespace
metadata:
  name: shop
  labels: { pod-security.kubernetes.io/enforce: baseline, pod-security.kubernetes.io/warn: restricted }
status: { phase: Active }
---
apiVersion: v1
kind: ResourceQuota
metadata: { name: compute, namespace: shop }
spec: { hard: { pods: "20", requests.cpu: "4", requests.memory: 8Gi } }
status: { used: { pods: "19", requests.cpu: 1500m, requests.memory: 2Gi } }
---
apiVersion: v1
kind: LimitRange
metadata: { name: defaults, namespace: shop }
spec:
  limits:
    - { type: Container, defaultRequest: { cpu: 100m, memory: 64Mi }, max: { memory: 2Gi } }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: cart, namespace: shop }
spec:
  podSelector: { matchLabels: { app: cart } }
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector: { matchLabels: { app: web } }
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: monitoring } }
      ports: [{ port: 8080 }, { port: metrics }]
  egress:
    - to: [{ ipBlock: { cidr: 10.0.0.0/8, except: [10.1.0.0/16] } }]
---
apiVersion: v1
kind: Service
metadata: { name: cart, namespace: shop }
spec: { ports: [{ port: 80 }] }
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: { name: v1.reports.example.com }
spec:
  group: reports.example.com
  version: v1
  groupPriorityMinimum: 100
  versionPriority: 100
  insecureSkipTLSVerify: true
  service: { namespace: shop, name: reports, port: 443 }
status:
  conditions:
    - {
        type: Available,
        status: "False",
        reason: ServiceNotFound,
        message: service/reports in "shop" is not present,
      }
---
apiVersion: queues.example.com/v1
kind: Broker
metadata: { name: events, namespace: shop }
status:
  conditions: [{ type: Ready, status: "True" }]
---
apiVersion: queues.example.com/v1
kind: Broker
metadata:
  name: orders
  namespace: shop
  annotations:
    kubectl.kubernetes.io/last-applied-configuration: '{"apiVersion":"queues.example.com/v1","kind":"Broker"}'
spec:
  version: "3.9"
  frontend: { kind: Service, name: cart }
  pools:
    - { name: hot, replicas: 3, storage: { class: ssd, size: 100Gi }, zones: [a, b, c] }
status:
  conditions:
    - { type: Ready, status: "False", reason: VolumeFailed, message: The volume of hot-2 is full. }
