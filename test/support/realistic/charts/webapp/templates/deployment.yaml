apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "webapp.metadata" . | nindent 2 }}
spec:
  {{- if not .Values.autoscaling.enabled }}
  replicas: {{ .Values.replicas }}
  {{- end }}
  selector:
    matchLabels:
      {{- include "webapp.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "webapp.selector" . | nindent 8 }}
      annotations:
        {{- toYaml .Values.podAnnotations | nindent 8 }}
    spec:
      serviceAccountName: {{ .Release.Name }}
      terminationGracePeriodSeconds: 1
      # Empty values, which the API server drops.
      hostNetwork: false
      nodeSelector: {}
      tolerations: []
      affinity:
      containers:
        - name: app
          image: {{ .Values.image.repository }}:{{ .Values.image.tag }}
          ports:
            - name: http
              containerPort: 8080
          env:
            - name: OPTIONS
              value: ""
          envFrom:
            - configMapRef:
                name: {{ .Release.Name }}
            - secretRef:
                name: {{ .Release.Name }}
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
