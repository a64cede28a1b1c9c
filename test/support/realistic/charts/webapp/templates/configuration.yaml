apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "webapp.metadata" . | nindent 2 }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "webapp.metadata" . | nindent 2 }}
data:
  LOG_LEVEL: {{ .Values.logLevel }}
---
apiVersion: v1
kind: Secret
metadata:
  {{- include "webapp.metadata" . | nindent 2 }}
data:
  API_KEY: {{ .Values.apiKey | b64enc }}
stringData:
  DATABASE_PASSWORD: unchanged-database-password
