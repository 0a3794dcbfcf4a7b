{{- /* A Secret with one random value. The arguments are the root, its name, the key of that value, and further data. */}}
{{- define "gramme.randomSecret" }}
{{- $root := index . 0 }}
{{- $present := lookup "v1" "Secret" $root.Release.Namespace (index . 1) }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ index . 1 }}
  labels: {{- include "gramme.labels" (list $root "secret") | nindent 4 }}
  annotations:
    # It belongs to the volumes, which also outlast an uninstall.
    helm.sh/resource-policy: keep
# A tool that renders the chart without the cluster draws another value each time, and must not replace this one.
immutable: true
data: {{ set (index . 3) (index . 2) (dig "data" (index . 2) (randAlphaNum 43 | b64enc) $present) | toJson }}
{{- end }}
{{- if not (or .Values.tlsSecret .Values.keySecret) }}
{{- include "gramme.randomSecret" (list . (include "gramme.keySecret" .) "ring-key" dict) }}
{{- end }}
{{- with include "gramme.monitorSecret" . }}
{{- include "gramme.randomSecret" (list $ . "secret" (dict "user" (b64enc "podmonitor"))) }}
{{- end }}
