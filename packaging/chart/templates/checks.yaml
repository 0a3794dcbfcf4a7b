{{- /* The rules that concern several values, or the release. values.schema.json has the others. */}}
{{- if not (regexMatch "^[a-z][-a-z0-9]{0,44}$" .Release.Name) }}
{{- fail "The name of the release begins with a letter, and has at most 45 letters, digits and hyphens." }}
{{- end }}
{{- if and (lt (int .Values.replicas) 3) (not .Values.allowFewerReplicas) }}
{{- fail "Fewer than three nodes cannot keep three replicas of a key. To accept that, set allowFewerReplicas=true." }}
{{- end }}
{{- $bytes := get (dict "M" 1e6 "G" 1e9 "T" 1e12 "Mi" 1048576 "Gi" 1073741824 "Ti" 1099511627776) (regexFind "[A-Za-z]+" .Values.memory) }}
{{- if lt (mulf (regexFind "[0-9.]+" .Values.memory) $bytes) 536870912.0 }}
{{- fail "A node needs at least memory=512Mi." }}
{{- end }}
{{- if and .Values.keySecret .Values.tlsSecret }}
{{- fail "keySecret and tlsSecret exclude each other." }}
{{- end }}
{{- with .Values.jobs }}
{{- if and (or .user .userSecret) (not (and .user .userSecret $.Values.tlsSecret)) }}
{{- fail "jobs.user and jobs.userSecret need each other, and tlsSecret. With a ring key, the Jobs need no user." }}
{{- end }}
{{- end }}
{{- if and (.Values.monitoring).userSecret (not (include "gramme.monitorCa" .)) }}
{{- fail "In an open ring, monitoring.userSecret needs monitoring.caConfigMap." }}
{{- end }}
{{- /* --reuse-values takes the size of the last successful release, although a later one that has timed out still grows the ring. */}}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace .Release.Name }}
{{- $revision := int (dig "metadata" "annotations" "gramme/revision" (sub $.Release.Revision 1) .) }}
{{- if and (gt (int .spec.replicas) (int $.Values.replicas)) (ne $revision (int $.Values.abandonRevision)) }}
{{- $release := lookup "v1" "Secret" $.Release.Namespace (printf "sh.helm.release.v1.%s.v%d" $.Release.Name $revision) }}
{{- if not (has (dig "metadata" "labels" "status" "deployed" $release) (list "deployed" "superseded")) }}
{{- fail (printf "Revision %d has set %d nodes and has not succeeded, and this upgrade would shrink the ring to %d. To keep the nodes, set replicas=%d. To shrink it, set abandonRevision=%d." $revision (int .spec.replicas) (int $.Values.replicas) (int .spec.replicas) $revision) }}
{{- end }}
{{- end }}
{{- end }}
