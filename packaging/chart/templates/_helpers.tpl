{{/* The arguments are the root, and the name of a component. */}}
{{- define "gramme.labels" -}}
app.kubernetes.io/name: gramme
app.kubernetes.io/instance: {{ (index . 0).Release.Name | quote }}
app.kubernetes.io/component: {{ index . 1 }}
{{- end }}

{{/* The labels that select the pods of the nodes. */}}
{{- define "gramme.selector" -}}
{{ include "gramme.labels" (list . "node") }}
{{- end }}

{{/* What follows the name of a pod in its HTTP address. */}}
{{- define "gramme.suffix" -}}
{{ .Release.Name }}-peers.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}:8098
{{- end }}

{{/* The fields that the pods of nodes and Jobs share. */}}
{{- define "gramme.pod" -}}
automountServiceAccountToken: false
enableServiceLinks: false
# With the default of 5, each look-up of a member can try all search domains first.
dnsConfig:
  options: [{name: ndots, value: "2"}]
securityContext:
  runAsNonRoot: true
  seccompProfile: {type: RuntimeDefault}
  fsGroupChangePolicy: OnRootMismatch
  {{- range $name, $id := .Values.ids }}
  {{- if $id }}
  {{ $name }}: {{ int64 $id }}
  {{- end }}
  {{- end }}
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
{{- range $name, $value := pick .Values "nodeSelector" "tolerations" "priorityClassName" }}
{{- if $value }}
{{ $name }}: {{ toJson $value }}
{{- end }}
{{- end }}
{{- end }}

{{/* The fields that their containers share. */}}
{{- define "gramme.container" -}}
name: gramme
image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
imagePullPolicy: {{ .Values.image.pullPolicy }}
terminationMessagePolicy: FallbackToLogsOnError
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
{{- end }}

{{/* The application.conf of all nodes. It must not depend on the number of nodes. */}}
{{- define "gramme.settings" -}}
gramme {
  # Root owns the mount point itself.
  data-dir = "/var/lib/gramme/data"
  backup.dir = "/var/lib/gramme/backups"
  http.host = "0.0.0.0"
  artery.host = ${POD_IP}
  ring.partitions = {{ int .Values.partitions }}
  {{- if .Values.redis }}
  redis.port = 6379
  {{- end }}
  {{- if .Values.tlsSecret }}
  tls.dir = "/etc/gramme/tls"
  tls.key-file = ${GRAMME_NODE_ID}".key"
  tls.certificate-file = ${GRAMME_NODE_ID}".pem"
  {{- end }}
}
{{ .Values.settings }}
{{- end }}

{{/* The spec of a Job. The arguments are the root, and "resize", "shrink" or "apply". */}}
{{- define "gramme.job" -}}
backoffLimit: 10
# A killed attempt is repeated. A refusal is final, or the Job of an earlier size would undo the leaves of a later one.
podFailurePolicy:
  rules:
    - action: FailJob
      onExitCodes: {operator: In, values: [1, 2]}
template: {{- include "gramme.jobPod" . | nindent 2 }}
{{- end }}

{{/* The pod of a Job, with the same arguments. */}}
{{- define "gramme.jobPod" -}}
{{- $task := index . 1 }}
{{- with $root := index . 0 -}}
metadata:
  labels: {{- include "gramme.labels" (list . $task) | nindent 4 }}
  {{- if eq $task "apply" }}
  annotations:
    gramme/setup: {{ toJson .Values.setup | toJson }}
  {{- end }}
spec:
  {{- include "gramme.pod" . | nindent 2 }}
  restartPolicy: Never
  containers:
    - {{ include "gramme.container" . | indent 6 | trim }}
      {{- if eq $task "apply" }}
      command: [gramme, apply, /etc/gramme/setup/setup.json]
      {{- with .Values.setupSecret }}
      envFrom: [{secretRef: {name: {{ quote . }}}}]
      {{- end }}
      args:
        - --wait={{ int .Values.jobs.timeout }}
        - --node={{ range until (min 3 .Values.replicas | int) }}{{ if . }},{{ end }}{{ $root.Release.Name }}-{{ . }}.{{ include "gramme.suffix" $root }}{{ end }}
      {{- else }}
      command: [gramme, resize]
      args:
        {{- if eq $task "shrink" }}
        - --shrink-only
        {{- /* A rollback reuses this text, so it cannot depend on the present size. One pod with a ring suffices. */}}
        - --unlisted={{ range until 8 }}{{ if . }},{{ end }}{{ $root.Release.Name }}-{{ add $root.Values.replicas . }}.{{ include "gramme.suffix" $root }}{{ end }}
        {{- if not .Values.jobs.skipStopCheck }}
        - --before-update
        {{- end }}
        - --timeout={{ int .Values.jobs.timeout }}
        {{- else }}
        - --timeout={{ mul 10 .Values.jobs.timeout }}
        {{- end }}
        {{- if .Values.allowFewerReplicas }}
        - --allow-fewer-replicas
        {{- end }}
      {{- end }}
        {{- if .Values.jobs.https }}
        - --ca=/etc/gramme/login/ca.pem
        {{- end }}
        {{- with .Values.jobs.user }}
        - {{ print "--user=" . | quote }}
        - --secret-file=/etc/gramme/login/secret
        {{- end }}
        {{- if ne $task "apply" }}
        {{- range until (int .Values.replicas) }}
        - {{ $root.Release.Name }}-{{ . }}.{{ include "gramme.suffix" $root }}
        {{- end }}
        {{- end }}
      resources:
        requests: {cpu: 50m, memory: 384Mi}
        limits: {memory: 384Mi}
      volumeMounts:
        - {name: tmp, mountPath: /tmp}
        {{- if eq $task "apply" }}
        - {name: setup, mountPath: /etc/gramme/setup, readOnly: true}
        {{- end }}
        {{- if .Values.jobs.https }}
        - {name: login, mountPath: /etc/gramme/login, readOnly: true}
        {{- end }}
  volumes:
    - {name: tmp, emptyDir: {}}
    {{- if eq $task "apply" }}
    - name: setup
      downwardAPI:
        items:
          - path: setup.json
            fieldRef: {fieldPath: "metadata.annotations['gramme/setup']"}
    {{- end }}
    {{- if .Values.jobs.https }}
    - name: login
      projected:
        defaultMode: 0440
        sources:
          - secret:
              name: {{ quote .Values.tlsSecret }}
              items: [{key: ca.pem, path: ca.pem}]
          {{- with .Values.jobs.userSecret }}
          - secret:
              name: {{ quote . }}
              items: [{key: secret, path: secret}]
          {{- end }}
    {{- end }}
{{- end }}
{{- end }}
