apiVersion: v1
kind: ConfigMap
metadata: { name: greeting, namespace: default }
data: { text: hello }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: Not_A_Name, namespace: default }
