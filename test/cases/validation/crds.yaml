# Valid CRDs that use most features. Tests add random mistakes to them.
- apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: {name: pools.mistakes.test}
  spec:
    group: mistakes.test
    scope: Namespaced
    names: {kind: Pool, plural: pools, singular: pool, listKind: PoolList, shortNames: [pl], categories: [infra]}
    versions:
    - name: v1
      served: true
      storage: true
      subresources:
        status: {}
        scale: {specReplicasPath: .spec.replicas, statusReplicasPath: .status.replicas, labelSelectorPath: .status.selector}
      additionalPrinterColumns: [{name: Replicas, type: integer, format: int32, jsonPath: .spec.replicas, priority: 1}]
      selectableFields: [{jsonPath: .spec.tier}, {jsonPath: .spec.labels.app}]
      schema:
        openAPIV3Schema:
          type: object
          properties:
            kind: {type: string}
            metadata: {type: object, properties: {name: {type: string, maxLength: 30}}}
            spec:
              type: object
              x-kubernetes-validations:
              - {rule: self.replicas < 9, messageExpression: "'too many for ' + self.tier", fieldPath: .replicas, reason: FieldValueForbidden}
              - {rule: "!('a.b' in self.labels)", message: reserved label, fieldPath: ".labels['a.b']"}
              properties:
                replicas: {type: integer, minimum: 1, maximum: 10, default: 2}
                tier: {type: string, enum: [gold, free], default: free, x-kubernetes-validations: [{rule: self == oldSelf}]}
                labels: {type: object, maxProperties: 8, additionalProperties: {type: string, pattern: '^[a-z]+(-\d{1,3})?$'}}
            status: {type: object, x-kubernetes-preserve-unknown-fields: true}
- apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: {name: routes.mistakes.test, namespace: ignored}
  spec:
    group: mistakes.test
    scope: Cluster
    names: {kind: Route, plural: routes}
    versions:
    - name: v1beta1
      served: true
      storage: false
      deprecated: true
      deprecationWarning: Use v1.
      schema:
        openAPIV3Schema:
          type: object
          oneOf: [{required: [port]}, {properties: {hosts: {items: {minLength: 1}}}, not: {required: [port]}}]
          properties:
            port: {x-kubernetes-int-or-string: true, anyOf: [{type: integer}, {type: string}], default: 80}
            surge: {x-kubernetes-int-or-string: true, default: 0.5}
            size:
              x-kubernetes-int-or-string: true
              x-kubernetes-validations: [{rule: self != 0, messageExpression: "'bad: ' + string(self)"}]
            hosts:
              type: array
              maxItems: 16
              x-kubernetes-list-type: set
              items: {type: string, maxLength: 63, format: hostname}
              x-kubernetes-validations: [{rule: "self.all(h, h.matches('^[a-z.]+$'))"}]
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            backends:
              type: array
              maxItems: 8
              default: [{name: web}]
              x-kubernetes-list-type: map
              x-kubernetes-list-map-keys: [name, protocol]
              items:
                type: object
                required: [name]
                x-kubernetes-map-type: atomic
                properties:
                  name: {type: string, maxLength: 20}
                  protocol: {type: string, default: TCP}
                  weight: {type: integer, nullable: true, x-kubernetes-validations: [{rule: self >= oldSelf.orValue(0), optionalOldSelf: true}]}
            template:
              type: object
              x-kubernetes-embedded-resource: true
              default: {apiVersion: v1, kind: Pod, metadata: {labels: {app: web}}}
              properties:
                kind: {type: string, default: Pod}
                metadata: {type: object, properties: {namespace: {type: string, default: web}}}
- apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata:
    name: hooks.mistakes.k8s.io
    annotations: {api-approved.kubernetes.io: 'https://example.test/pull/1'}
  spec:
    group: mistakes.k8s.io
    scope: Namespaced
    names: {kind: Hook, plural: hooks}
    preserveUnknownFields: false
    conversion:
      strategy: Webhook
      webhook:
        conversionReviewVersions: [v1, v2]
        clientConfig: {service: {namespace: default, name: convert, path: /convert, port: 8443}}
    versions:
    - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}
    - {name: v2, served: false, storage: false, schema: {openAPIV3Schema: {type: object}}}
