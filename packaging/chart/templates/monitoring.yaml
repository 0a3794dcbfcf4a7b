{{- /* --reuse-values hides the values that an earlier chart lacks. */}}
{{- with $values := .Values.monitoring }}
{{- $job := .job | default "gramme" }}
{{- $labels := merge (include "gramme.labels" (list $ "monitoring") | fromYaml) (.labels | default dict) }}
{{- if .podMonitor }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ quote $.Release.Name }}
  labels: {{ toJson $labels }}
spec:
  selector:
    matchLabels: {{- include "gramme.selector" $ | nindent 6 }}
  podMetricsEndpoints:
    - port: http
      path: /metrics
      relabelings:
        - {action: replace, targetLabel: job, replacement: {{ quote $job }}}
      {{- with include "gramme.monitorCa" $ }}
      scheme: https
      tlsConfig:
        ca: {{ . }}
        # Prometheus connects to the address of a pod, which a certificate can lack. Each has this name.
        serverName: localhost
      {{- end }}
      {{- with .userSecret | default (include "gramme.monitorSecret" $) }}
      basicAuth:
        username: {name: {{ quote . }}, key: user}
        password: {name: {{ quote . }}, key: secret}
      {{- end }}
{{- end }}
{{- if .rules }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ quote $.Release.Name }}
  labels: {{ toJson $labels }}
spec: {{- $.Files.Get "gramme.rules.yml" | replace `job="gramme"` (printf "job=%q" $job) | nindent 2 }}
{{- end }}
{{- end }}
