apiVersion: v1
kind: Pod
metadata: { name: demo, namespace: shop }
spec:
  containers: [{ name: app, image: "app:latest" }]
