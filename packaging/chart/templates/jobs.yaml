{{- $spec := include "gramme.job" (list . "resize") -}}
# Not a hook: helm --wait runs those only after the pods are ready, and no pod is ready before it is a member.
# A Job cannot change, and runs once. Other content or a later revision therefore gets another name.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-resize-{{ sha256sum (print $spec .Release.Revision) | trunc 10 }}
  labels: {{- include "gramme.labels" (list . "resize") | nindent 4 }}
spec: {{- $spec | nindent 2 }}
---
# Members leave before Helm removes their pods, and the others must be able to stop and to start again.
# If this Job fails, Helm changes nothing.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-shrink
  labels: {{- include "gramme.labels" (list . "shrink") | nindent 4 }}
  annotations:
    helm.sh/hook: pre-upgrade,pre-rollback
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed
spec: {{- include "gramme.job" (list . "shrink") | nindent 2 }}
{{- if ne (include "gramme.setup" .) "{}" }}
{{- $apply := include "gramme.job" (list . "apply") }}
---
# It waits for the ring itself.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-apply-{{ sha256sum (print $apply .Release.Revision) | trunc 10 }}
  labels: {{- include "gramme.labels" (list . "apply") | nindent 4 }}
spec: {{- $apply | nindent 2 }}
{{- end }}
