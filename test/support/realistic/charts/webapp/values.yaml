replicas: 2
image:
  repository: registry.example.com/shop/app
  tag: "1.0.0"
logLevel: info
apiKey: default-api-key
# Not canonical, so the API server stores different text.
resources:
  requests: {cpu: 0.1, memory: 0.125Gi}
  limits: {cpu: 1000m, memory: 256Mi}
podAnnotations:
  example.com/scrape: "true"
  example.com/port: "8080"
ingress:
  host: ""
autoscaling:
  enabled: false
migrations: false
