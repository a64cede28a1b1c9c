apiVersion: v1
kind: Config
current-context: prod
clusters: [{ name: prod, cluster: { server: "https://cluster.invalid" } }]
users: [{ name: admin, user: { token: example } }]
contexts: [{ name: prod, context: { cluster: prod, user: admin, namespace: shop } }]
