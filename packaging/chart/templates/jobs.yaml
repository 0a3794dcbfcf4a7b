{{- $pod := include "gramme.job" (list . "resize") -}}
# Not a hook: helm --wait runs those only after the pods are ready, and no pod is ready before it is a member.
# A Job cannot change, so other content gets another name.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-resize-{{ sha256sum $pod | trunc 10 }}
spec:
  backoffLimit: 10
  template: {{- $pod | nindent 4 }}
---
# Members leave before Helm removes their pods. If this Job fails, Helm changes nothing.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-shrink
  annotations:
    helm.sh/hook: pre-upgrade,pre-rollback
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed
spec:
  backoffLimit: 10
  # A killed attempt is repeated, but a refusal is final.
  podFailurePolicy:
    rules:
      - action: FailJob
        onExitCodes: {operator: In, values: [1, 2]}
  template: {{- include "gramme.job" (list . "shrink") | nindent 4 }}
