{{- if .Values.migrations }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ .Release.Name }}-migrate
  annotations:
    helm.sh/hook: pre-upgrade
    helm.sh/hook-weight: "-1"
stringData:
  API_KEY: {{ .Values.apiKey }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-migrate
  annotations:
    helm.sh/hook: pre-upgrade
spec:
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: migrate
          image: {{ .Values.image.repository }}:{{ .Values.image.tag }}
          command: [echo, migrated]
          envFrom:
            - secretRef:
                name: {{ .Release.Name }}-migrate
{{- end }}
