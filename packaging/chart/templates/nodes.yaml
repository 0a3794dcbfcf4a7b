{{- /* --reuse-values hides the values that an earlier chart lacks. */}}
{{- $grace := int (.Values.terminationGracePeriodSeconds | default 900) -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ quote .Release.Name }}
  labels: {{- include "gramme.selector" . | nindent 4 }}
  annotations:
    gramme/revision: {{ quote .Release.Revision }}
spec:
  replicas: {{ int .Values.replicas }}
  serviceName: {{ .Release.Name }}-peers
  # No pod is ready before the ring exists, and the ring needs all pods.
  podManagementPolicy: Parallel
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
  selector:
    matchLabels: {{- include "gramme.selector" . | nindent 6 }}
  # Nothing in the template depends on the number of nodes, so that a new size restarts no pod.
  template:
    metadata:
      labels: {{- include "gramme.selector" . | nindent 8 }}
      annotations:
        # Each pod keeps the settings of its revision. A container that restarts would read newer ones from a ConfigMap.
        gramme/settings: {{ include "gramme.settings" . | toJson }}
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      {{- include "gramme.pod" . | nindent 6 }}
      terminationGracePeriodSeconds: {{ $grace }}
      {{- if .Values.onePodPerHost }}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {{- include "gramme.selector" . | nindent 18 }}
      {{- end }}
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{- include "gramme.selector" . | nindent 14 }}
      containers:
        - {{ include "gramme.container" . | indent 10 | trim }}
          env:
            - name: GRAMME_NODE_ID
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: GRAMME_NODE_ZONE
              valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}
            - name: GRAMME_POD_NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            - name: POD_IP
              valueFrom: {fieldRef: {fieldPath: status.podIP}}
            - name: GRAMME_HTTP_ADVERTISED
              value: $(GRAMME_NODE_ID).{{ include "gramme.suffix" . }}
            - name: GRAMME_SEEDS
              value: {{ include "gramme.addresses" (list . 3) }}
            {{- with .Values.jvmOptions }}
            - name: GRAMME_JVM_OPTIONS
              value: {{ quote . }}
            {{- end }}
          ports:
            - {name: http, containerPort: 8098}
            - {name: protobuf, containerPort: 8087}
            {{- if .Values.redis }}
            - {name: redis, containerPort: 6379}
            {{- end }}
          resources:
            requests: {cpu: {{ quote .Values.cpu }}, memory: {{ .Values.memory }}}
            limits: {memory: {{ .Values.memory }}}
          # After a crash, a node checks its files before it listens.
          startupProbe:
            httpGet: {path: /health/live, port: http}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 1800
          livenessProbe:
            httpGet: {path: /health/live, port: http}
            periodSeconds: 10
            timeoutSeconds: 10
            failureThreshold: 12
          readinessProbe:
            httpGet: {path: /health/settled, port: http}
            periodSeconds: 2
            timeoutSeconds: 10
            failureThreshold: 2
          # Kubernetes stops a pod although another one is down. This pod leaves the Service in five seconds, and remains
          # a replica until it may stop. The last 90 seconds are for the stop itself, which never changes the ring.
          lifecycle:
            preStop:
              exec:
                command:
                  - bash
                  - -c
                  - sleep 5 & gramme-health may-stop {{ sub $grace 90 }} {{ include "gramme.suffix" . }} 2>/proc/1/fd/2; wait
          volumeMounts:
            - {name: data, mountPath: /var/lib/gramme}
            - {name: run, mountPath: /run/gramme}
            - {name: tmp, mountPath: /tmp}
            - {name: settings, mountPath: /usr/share/gramme/conf/application.conf, subPath: application.conf}
            # With subPath, the node would not see a new key or certificate.
            - {name: tls, mountPath: /etc/gramme/tls, readOnly: true}
            {{- if .Values.backupClaim }}
            - {name: backups, mountPath: /var/lib/gramme/backups}
            {{- end }}
      volumes:
        - {name: run, emptyDir: {}}
        - {name: tmp, emptyDir: {}}
        - name: settings
          downwardAPI:
            items:
              - path: application.conf
                fieldRef: {fieldPath: "metadata.annotations['gramme/settings']"}
        - name: tls
          secret: {secretName: {{ .Values.tlsSecret | default (include "gramme.keySecret" .) | quote }}, defaultMode: 0440}
        {{- with .Values.backupClaim }}
        - name: backups
          persistentVolumeClaim: {claimName: {{ quote . }}}
        {{- end }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: {storage: {{ .Values.storage.size }}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ quote .Release.Name }}
  labels: {{- include "gramme.selector" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "gramme.selector" . | nindent 6 }}
