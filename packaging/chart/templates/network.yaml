apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-peers
  labels: {{- include "gramme.selector" . | nindent 4 }}
spec:
  clusterIP: None
  # A node becomes ready only after its peers have reached it.
  publishNotReadyAddresses: true
  selector: {{- include "gramme.selector" . | nindent 4 }}
  ports:
    - {name: http, port: 8098}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ quote .Release.Name }}
  labels: {{- include "gramme.selector" . | nindent 4 }}
spec:
  selector: {{- include "gramme.selector" . | nindent 4 }}
  ports:
    - {name: http, port: 8098}
    - {name: protobuf, port: 8087}
    {{- if .Values.redis }}
    - {name: redis, port: 6379}
    {{- end }}
{{- if .Values.networkPolicy }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ quote .Release.Name }}
  labels: {{- include "gramme.selector" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "gramme.selector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 8098}, {port: 8087}{{ if .Values.redis }}, {port: 6379}{{ end }}]
    - ports: [{port: 25520, endPort: 25535}]
      from:
        - podSelector:
            matchLabels: {{- include "gramme.selector" . | nindent 14 }}
{{- end }}
