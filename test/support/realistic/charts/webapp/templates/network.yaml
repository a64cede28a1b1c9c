apiVersion: v1
kind: Service
metadata:
  {{- include "webapp.metadata" . | nindent 2 }}
spec:
  selector:
    {{- include "webapp.selector" . | nindent 4 }}
  ports:
    - name: http
      port: 80
      targetPort: http
{{- if .Values.ingress.host }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  {{- include "webapp.metadata" . | nindent 2 }}
spec:
  ingressClassName: public
  rules:
    - host: {{ .Values.ingress.host }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: {{ .Release.Name }}
                port:
                  name: http
{{- end }}
