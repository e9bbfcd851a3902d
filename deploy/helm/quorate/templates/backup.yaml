{{/* What the pods that mount the backups have in common. */}}
{{- define "quorate.backupPod" -}}
restartPolicy: Never
automountServiceAccountToken: false
securityContext: {{- include "quorate.podSecurity" . | nindent 2 }}
{{- with .Values.imagePullSecrets }}
imagePullSecrets: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.tolerations }}
tolerations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{- define "quorate.claimPod" -}}
{{ include "quorate.backupPod" . }}
containers:
  - name: claim
    image: {{ include "quorate.image" . }}
    imagePullPolicy: {{ .Values.image.pullPolicy }}
    command: [quoratectl, version]
    securityContext: {{- include "quorate.containerSecurity" . | nindent 6 }}
    volumeMounts:
      - { name: backup, mountPath: /backup }
volumes:
  - name: backup
    persistentVolumeClaim: { claimName: {{ include "quorate.name" . }}-backup }
{{- end }}

{{- if .Values.backup.enabled }}
{{- $name := include "quorate.name" . }}
{{- if not .Values.backup.existingClaim }}
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ $name }}-backup
  labels: {{- include "quorate.labels" . | nindent 4 }}
  # Backups outlive what they are backups of.
  annotations: { helm.sh/resource-policy: keep }
spec:
  accessModes: [ReadWriteOnce]
  {{- with .Values.backup.storageClass }}
  storageClassName: {{ quote . }}
  {{- end }}
  resources: { requests: { storage: {{ .Values.backup.size }} } }
---
{{- if .Values.backup.bindClaim }}
{{- $pod := include "quorate.claimPod" . }}
# Many storage classes bind a claim only when a pod uses it, and `helm install --wait` waits for that. A job cannot be
# changed, so its name depends on its pod.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "quorate.jobName" (printf "%s-claim-%s" $name (sha256sum $pod | trunc 6)) }}
  labels: {{- include "quorate.labels" . | nindent 4 }}
spec:
  template:
    spec: {{- $pod | nindent 6 }}
---
{{- end }}
{{- end }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ include "quorate.jobName" (printf "%s-backup" $name) }}
  labels: {{- include "quorate.labels" . | nindent 4 }}
spec:
  schedule: {{ .Values.backup.schedule | quote }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 3
      # No job starts while another exists, so one that is stuck has to end.
      activeDeadlineSeconds: {{ .Values.backup.timeoutSeconds | default 3600 | int }}
      template:
        spec:
          {{- include "quorate.backupPod" . | nindent 10 }}
          containers:
            - name: backup
              image: {{ include "quorate.image" . }}
              imagePullPolicy: {{ .Values.image.pullPolicy }}
              command:
                - quoratectl
                - snapshot
                - save
                - /backup/{{ $name }}-{time}.db
                - --keep={{ include "quorate.text" .Values.backup.keep }}
                - --make-room
              env: {{- include "quorate.clientEnvironment" (dict "endpoint" (printf "%s://%s.%s.svc:2379" (include "quorate.scheme" .) $name .Release.Namespace) "root" .) | nindent 16 }}
              securityContext: {{- include "quorate.containerSecurity" . | nindent 16 }}
              volumeMounts:
                - { name: backup, mountPath: /backup }
                {{- if ne .Values.tls.mode "none" }}
                - { name: client-tls, mountPath: /etc/quorate/client, readOnly: true }
                {{- end }}
          volumes:
            - name: backup
              persistentVolumeClaim: { claimName: {{ .Values.backup.existingClaim | default (printf "%s-backup" $name) | quote }} }
            {{- if ne .Values.tls.mode "none" }}
            - name: client-tls
              secret: { secretName: {{ include "quorate.clientSecret" . | quote }}, defaultMode: 0440 }
            {{- end }}
{{- end }}
