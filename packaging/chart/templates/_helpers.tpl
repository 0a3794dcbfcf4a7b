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

{{/* The addresses of the first pods, with commas. The arguments are the root, and their number. */}}
{{- define "gramme.addresses" -}}
{{ $root := index . 0 }}{{ range until (int (index . 1)) }}{{ if . }},{{ end }}{{ $root.Release.Name }}-{{ . }}.{{ include "gramme.suffix" $root }}{{ end }}
{{- end }}

{{- define "gramme.keySecret" -}}
{{ .Values.keySecret | default (print .Release.Name "-key") }}
{{- end }}

{{/* Where Prometheus finds the CA, as JSON; empty if it uses plain HTTP. Helm cannot derive the CA from the ring key. */}}
{{- define "gramme.monitorCa" -}}
{{- $name := (.Values.monitoring).caConfigMap }}
{{- if .Values.tlsSecret }}
{{- dict "secret" (dict "name" .Values.tlsSecret "key" "ca.pem") | toJson }}
{{- else if or $name (not .Values.open) }}
{{- dict "configMap" (dict "name" ($name | default (print .Release.Name "-ca")) "key" "ca.pem") | toJson }}
{{- end }}
{{- end }}

{{/* The Secret of the user that the chart adds for the PodMonitor; empty if it adds none. */}}
{{- define "gramme.monitorSecret" -}}
{{- if and (.Values.monitoring).podMonitor (not (.Values.monitoring).userSecret) (include "gramme.monitorCa" .) }}
{{- .Release.Name }}-monitoring
{{- end }}
{{- end }}

{{/* The set-up file, with that user. */}}
{{- define "gramme.setup" -}}
{{- $setup := deepCopy (.Values.setup | default dict) }}
{{- if include "gramme.monitorSecret" . }}
{{- $user := dict "secret_file" "/etc/gramme/monitoring/secret" "grants" (dict "any" (list "observe")) }}
{{- $setup = merge $setup (dict "users" (dict "podmonitor" $user)) }}
{{- end }}
{{- toJson $setup }}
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
  {{- with .Values.backupAt }}
  backup.at = {{ quote . }}
  backup.keep = {{ int ($.Values.backupKeep | default 2) }}
  {{- end }}
  {{- if .Values.open }}
  open = true
  {{- end }}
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
  {{- else }}
  tls.ring-key-file = "/etc/gramme/tls/ring-key"
  {{- end }}
}
{{ .Values.settings }}
{{- /* The certificates need these names. Other rings may have clients with further names, which a list would reject. */}}
{{- if not (or .Values.tlsSecret .Values.open) }}
{{- $name := "" }}
{{- range list .Release.Name .Release.Namespace "svc" .Values.clusterDomain }}
{{- $name = print $name "." . | trimPrefix "." }}
gramme.http.names += {{ quote $name }}
{{- end }}
{{- end }}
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
{{- with $root := index . 0 }}
{{- $nodes := include "gramme.addresses" (list . (min 3 .Values.replicas)) }}
{{- $monitor := and (eq $task "apply") (include "gramme.monitorSecret" .) -}}
metadata:
  labels: {{- include "gramme.labels" (list . $task) | nindent 4 }}
  {{- if eq $task "apply" }}
  annotations:
    gramme/setup: {{ include "gramme.setup" . | toJson }}
  {{- end }}
spec:
  {{- include "gramme.pod" . | nindent 2 }}
  restartPolicy: Never
  containers:
    - {{ include "gramme.container" . | indent 6 | trim }}
      command: [bash, -c, {{ .Files.Get "job.sh" | toJson }}, job]
      env:
        - {name: JOB_NODES, value: {{ quote $nodes }}}
        - {name: JOB_IS_OPEN, value: {{ .Values.open | default false | quote }}}
        - {name: JOB_IS_HOOK, value: {{ eq $task "shrink" | quote }}}
        - {name: JOB_LOGIN, value: /etc/gramme/login}
        - {name: JOB_USER, value: {{ .Values.jobs.user | default "" | quote }}}
      {{- if eq $task "apply" }}
      {{- with .Values.setupSecret }}
      envFrom: [{secretRef: {name: {{ quote . }}}}]
      {{- end }}
      args:
        - apply
        - /etc/gramme/setup/setup.json
        - --wait={{ int .Values.jobs.timeout }}
        - --node={{ $nodes }}
      {{- else }}
      args:
        - resize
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
        {{- if $monitor }}
        - {name: monitoring, mountPath: /etc/gramme/monitoring, readOnly: true}
        {{- end }}
        - {name: login, mountPath: /etc/gramme/login, readOnly: true}
  volumes:
    - {name: tmp, emptyDir: {}}
    {{- if eq $task "apply" }}
    - name: setup
      downwardAPI:
        items:
          - path: setup.json
            fieldRef: {fieldPath: "metadata.annotations['gramme/setup']"}
    {{- end }}
    {{- with $monitor }}
    - name: monitoring
      secret: {secretName: {{ . }}, defaultMode: 0440}
    {{- end }}
    - name: login
      projected:
        defaultMode: 0440
        sources:
          {{- if .Values.tlsSecret }}
          - secret:
              name: {{ quote .Values.tlsSecret }}
              items:
                - {key: ca.pem, path: ca.pem}
                - {key: {{ .Release.Name }}-0.key, path: node.key}
                - {key: {{ .Release.Name }}-0.pem, path: node.pem}
          {{- with .Values.jobs.userSecret }}
          - secret:
              name: {{ quote . }}
              items: [{key: secret, path: secret}]
          {{- end }}
          {{- else }}
          - secret:
              name: {{ include "gramme.keySecret" . | quote }}
              {{- /* The hook of the first upgrade runs before Helm creates the Secret. */}}
              optional: {{ and (eq $task "shrink") (not .Values.keySecret) }}
          {{- end }}
{{- end }}
{{- end }}
