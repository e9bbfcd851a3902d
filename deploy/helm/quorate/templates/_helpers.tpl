{{/* A name that starts with a letter, has no dots and at most 52 characters. A hash keeps it unique. */}}
{{- define "quorate.hashedName" -}}
{{ regexReplaceAll "^[0-9]" . "q${0}" | replace "." "-" | trunc 43 | trimAll "-" }}-{{ sha256sum . | trunc 8 }}
{{- end }}

{{/* The name of a job or a cron job, which may have 52 characters. */}}
{{- define "quorate.jobName" -}}
{{ if le (len .) 52 }}{{ . }}{{ else }}{{ include "quorate.hashedName" . }}{{ end }}
{{- end }}

{{/*
The name of the stateful set and its service, and the start of all other names. A new release gets one that every
Kubernetes accepts. An installed release keeps its own: under another name, it would start empty on new volumes.
*/}}
{{- define "quorate.name" -}}
{{- $plain := contains .Chart.Name .Release.Name | ternary .Release.Name (printf "%s-%s" .Release.Name .Chart.Name) }}
{{- if not (or .Values.fullnameOverride (regexMatch "^[a-z][a-z0-9-]{0,51}$" $plain)) }}
{{- $hashed := include "quorate.hashedName" $plain }}
{{- $namespace := .Release.Namespace }}
{{- $name := $hashed }}
{{- if lookup "apps/v1" "StatefulSet" $namespace $hashed }}
{{- else if lookup "apps/v1" "StatefulSet" $namespace $plain }}{{ $name = $plain }}
{{- else if lookup "v1" "PersistentVolumeClaim" $namespace (printf "data-%s-0" $hashed) }}
{{- else if lookup "v1" "PersistentVolumeClaim" $namespace (printf "data-%s-0" $plain) }}{{ $name = $plain }}
{{- else if and (regexMatch "^[0-9][a-z0-9-]{0,51}$" $plain) (not (lookup "apps/v1" "StatefulSet" $namespace "")) }}
{{- fail (printf "Without access to the cluster, the name of this release's objects is not known. Set fullnameOverride to the name of its stateful set, %s or %s. For a new release, choose the second." $plain $hashed) }}
{{- end }}
{{- /* So that the cluster is asked only once. */}}
{{- $_ := set .Values "fullnameOverride" $name }}
{{- end }}
{{- .Values.fullnameOverride | default $plain }}
{{- end }}

{{- define "quorate.selector" -}}
app.kubernetes.io/name: {{ .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "quorate.labels" -}}
{{ include "quorate.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{/* A value as people wrote it. Helm reads every number as a floating-point one, and prints 8589934592 as 8.589934592e+09. */}}
{{- define "quorate.text" -}}
{{- if kindIs "slice" . }}{{ $items := list }}{{ range . }}{{ $items = append $items (include "quorate.text" .) }}{{ end }}{{ join "," $items }}
{{- else if and (kindIs "float64" .) (eq (floor .) .) }}{{ int64 . }}
{{- else }}{{ . }}{{ end }}
{{- end }}

{{- define "quorate.image" -}}
{{ .Values.image.repository }}:{{ include "quorate.text" (.Values.image.tag | default .Chart.AppVersion) }}
{{- end }}

{{- define "quorate.scheme" -}}
{{ if eq .Values.tls.mode "none" }}http{{ else }}https{{ end }}
{{- end }}

{{- define "quorate.memberSecret" -}}
{{ if eq .Values.tls.mode "secrets" }}{{ required "tls.secrets.member names the secret with the members' certificate" .Values.tls.secrets.member }}{{ else }}{{ include "quorate.name" . }}-member-tls{{ end }}
{{- end }}

{{- define "quorate.clientSecret" -}}
{{ if eq .Values.tls.mode "secrets" }}{{ required "tls.secrets.client names the secret with a client's certificate" .Values.tls.secrets.client }}{{ else }}{{ include "quorate.name" . }}-client-tls{{ end }}
{{- end }}

{{/* The domain of the pods' host names. The names stay the same when the pods' addresses change. */}}
{{- define "quorate.podDomain" -}}
{{ include "quorate.name" . }}-peers.{{ .Release.Namespace }}.svc
{{- end }}

{{/* The host names in the members' certificate. */}}
{{- define "quorate.hostNames" -}}
{{- $name := include "quorate.name" . -}}
{{- list (printf "*.%s" (include "quorate.podDomain" .)) $name (printf "%s.%s" $name .Release.Namespace) (printf "%s.%s.svc" $name .Release.Namespace) (printf "%s.%s.svc.cluster.local" $name .Release.Namespace) "localhost" | toJson -}}
{{- end }}

{{/* "existing" once members of this release are ready: a pod with an empty volume must not found a second cluster. */}}
{{- define "quorate.clusterState" -}}
{{- $running := lookup "apps/v1" "StatefulSet" .Release.Namespace (include "quorate.name" .) -}}
{{- if .Values.clusterState }}{{ .Values.clusterState }}
{{- else if and $running ($running.status).readyReplicas }}existing
{{- else }}new{{ end }}
{{- end }}

{{- define "quorate.podSecurity" -}}
runAsNonRoot: true
runAsUser: 65532
runAsGroup: 65532
fsGroup: 65532
fsGroupChangePolicy: OnRootMismatch
seccompProfile: { type: RuntimeDefault }
{{- end }}

{{- define "quorate.containerSecurity" -}}
allowPrivilegeEscalation: false
readOnlyRootFilesystem: true
capabilities: { drop: [ALL] }
{{- end }}

{{/* Lets quoratectl and etcdctl run in the container without flags. */}}
{{- define "quorate.clientEnvironment" -}}
- { name: ETCDCTL_ENDPOINTS, value: {{ .endpoint | quote }} }
{{- if ne .root.Values.tls.mode "none" }}
- { name: ETCDCTL_CACERT, value: /etc/quorate/client/ca.crt }
- { name: ETCDCTL_CERT, value: /etc/quorate/client/tls.crt }
- { name: ETCDCTL_KEY, value: /etc/quorate/client/tls.key }
{{- end }}
{{- end }}
