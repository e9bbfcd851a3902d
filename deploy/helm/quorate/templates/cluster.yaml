{{- $name := include "quorate.name" . }}
{{- $scheme := include "quorate.scheme" . }}
{{- $members := list }}
{{- range until (int .Values.replicaCount) }}
{{- $members = append $members (printf "%s-%d=%s://%s-%d.%s:2380" $name . $scheme $name . (include "quorate.podDomain" $)) }}
{{- end }}
# Only a pod whose volume is empty reads this. It is not part of the pods' template, so that scaling restarts nobody.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-founding
  labels: {{- include "quorate.labels" . | nindent 4 }}
data:
  ETCD_INITIAL_CLUSTER: {{ join "," $members | quote }}
  ETCD_INITIAL_CLUSTER_STATE: {{ include "quorate.clusterState" . }}
  ETCD_INITIAL_CLUSTER_TOKEN: {{ .Release.Namespace }}/{{ .Release.Name }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{- include "quorate.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicaCount }}
  serviceName: {{ $name }}-peers
  # A member is ready when a majority runs, so the first must not be waited for.
  podManagementPolicy: Parallel
  # A pod that is scaled away is still a member, and its volume may have the last copy of the data. The policy is
  # spelt out, so that an upgrade overwrites any other.
  persistentVolumeClaimRetentionPolicy: { whenScaled: Retain, whenDeleted: Retain }
  selector:
    matchLabels: {{- include "quorate.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "quorate.labels" . | nindent 8 }}
      {{- with .Values.podAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      automountServiceAccountToken: false
      {{- with .Values.serviceAccountName }}
      serviceAccountName: {{ quote . }}
      {{- end }}
      # Variables such as ETCD_PORT of a service called etcd would be taken for flags.
      enableServiceLinks: false
      # Leadership is handed over and calls are finished in a second or two; the server itself gives up after 15.
      terminationGracePeriodSeconds: 20
      securityContext: {{- include "quorate.podSecurity" . | nindent 8 }}
      {{- with .Values.imagePullSecrets }}
      imagePullSecrets: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ quote . }}
      {{- end }}
      {{- with .Values.nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- if .Values.affinity }}
      affinity: {{- toYaml .Values.affinity | nindent 8 }}
      {{- else }}
      topologySpreadConstraints:
        {{- range $key := list "kubernetes.io/hostname" "topology.kubernetes.io/zone" }}
        - maxSkew: 1
          topologyKey: {{ $key }}
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{- include "quorate.selector" $ | nindent 14 }}
        {{- end }}
      {{- end }}
      {{- if .Values.restore.file }}
      initContainers:
        - name: restore
          image: {{ include "quorate.image" . }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          command:
            - quoratectl
            - snapshot
            - restore
            - /backup/{{ .Values.restore.file }}
            - --if-missing
            - --data-dir=/var/lib/quorate/data
            - --name=$(POD_NAME)
            - --initial-advertise-peer-urls={{ $scheme }}://$(POD_NAME).{{ include "quorate.podDomain" . }}:2380
            - --initial-cluster=$(ETCD_INITIAL_CLUSTER)
            - --initial-cluster-token=$(ETCD_INITIAL_CLUSTER_TOKEN)
          env:
            - name: POD_NAME
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            {{- range list "ETCD_INITIAL_CLUSTER" "ETCD_INITIAL_CLUSTER_TOKEN" }}
            - name: {{ . }}
              valueFrom: { configMapKeyRef: { name: {{ $name }}-founding, key: {{ . }} } }
            {{- end }}
          securityContext: {{- include "quorate.containerSecurity" . | nindent 12 }}
          volumeMounts:
            - { name: data, mountPath: /var/lib/quorate }
            - { name: backup, mountPath: /backup, readOnly: true }
      {{- end }}
      containers:
        - name: quorate
          image: {{ include "quorate.image" . }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args:
            - --name=$(POD_NAME)
            - --data-dir=/var/lib/quorate/data
            - --listen-peer-urls={{ $scheme }}://0.0.0.0:2380
            - --initial-advertise-peer-urls={{ $scheme }}://$(POD_NAME).{{ include "quorate.podDomain" . }}:2380
            - --listen-client-urls={{ $scheme }}://0.0.0.0:2379
            - --advertise-client-urls={{ $scheme }}://$(POD_NAME).{{ include "quorate.podDomain" . }}:2379
            - --auto-replace
            - --trust-mounts
            # Probes and Prometheus have no certificate; there are no keys or values to be had here.
            - --listen-metrics-urls=http://0.0.0.0:2381
            {{- if ne .Values.tls.mode "none" }}
            - --cert-file=/etc/quorate/member/tls.crt
            - --key-file=/etc/quorate/member/tls.key
            - --trusted-ca-file=/etc/quorate/member/ca.crt
            - --client-cert-auth={{ .Values.tls.clientCertAuth }}
            - --peer-cert-file=/etc/quorate/member/tls.crt
            - --peer-key-file=/etc/quorate/member/tls.key
            - --peer-trusted-ca-file=/etc/quorate/member/ca.crt
            - --peer-client-cert-auth=true
            # What a member shows as a client names no host, so that nobody looks up whether its address belongs to the name.
            - --client-cert-file=/etc/quorate/client/tls.crt
            - --client-key-file=/etc/quorate/client/tls.key
            - --peer-skip-client-san-verification=true
            # Clients' certificates are of the same authority, and must not do here.
            {{- if ne .Values.tls.mode "secrets" }}
            - --peer-cert-allowed-cn={{ $name }}
            {{- else if not (get (.Values.flags | default dict) "peer-cert-allowed-cn") }}
            - --peer-cert-allowed-hostname={{ $name }}-0.{{ include "quorate.podDomain" . }}
            {{- end }}
            {{- end }}
            {{- with .Values.continuousBackup }}
            {{- if .to }}
            - {{ printf "--backup-to=%s" .to | quote }}
            - --backup-keep={{ .keep }}
            - --backup-verify={{ .verify }}
            {{- with .sizeLimit }}
            - --backup-size-limit={{ . }}
            {{- end }}
            {{- if .keySecret }}
            - --backup-key-file=/etc/quorate/backup/key
            {{- end }}
            {{- end }}
            {{- end }}
            {{- range $flag, $value := .Values.flags }}
            - {{ printf "--%s=%s" $flag (include "quorate.text" $value) | quote }}
            {{- end }}
          env:
            - name: POD_NAME
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            {{- include "quorate.clientEnvironment" (dict "endpoint" (printf "%s://localhost:2379" $scheme) "root" .) | nindent 12 }}
          envFrom:
            - configMapRef: { name: {{ $name }}-founding }
            {{- with .Values.continuousBackup.credentialsSecret }}
            - secretRef: { name: {{ quote . }} }
            {{- end }}
          ports:
            - { name: client, containerPort: 2379 }
            - { name: peer, containerPort: 2380 }
            - { name: metrics, containerPort: 2381 }
          # A start reads the whole database, and a repair first fetches it.
          startupProbe:
            httpGet: { path: /livez, port: metrics }
            periodSeconds: 2
            failureThreshold: 10800
          livenessProbe:
            httpGet: { path: /livez, port: metrics }
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /readyz, port: metrics }
            timeoutSeconds: 5
            periodSeconds: 5
          resources: {{- toYaml .Values.resources | nindent 12 }}
          securityContext: {{- include "quorate.containerSecurity" . | nindent 12 }}
          volumeMounts:
            - { name: data, mountPath: /var/lib/quorate }
            {{- with .Values.continuousBackup }}
            {{- if .keySecret }}
            - { name: backup-key, mountPath: /etc/quorate/backup, readOnly: true }
            {{- end }}
            {{- if .existingClaim }}
            - { name: continuous-backup, mountPath: {{ trimPrefix "file://" .to | quote }} }
            {{- end }}
            {{- end }}
            {{- if ne .Values.tls.mode "none" }}
            - { name: member-tls, mountPath: /etc/quorate/member, readOnly: true }
            - { name: client-tls, mountPath: /etc/quorate/client, readOnly: true }
            {{- end }}
      volumes:
        {{- if .Values.restore.file }}
        - name: backup
          persistentVolumeClaim: { claimName: {{ required "restore.existingClaim names the claim with the snapshot" .Values.restore.existingClaim | quote }}, readOnly: true }
        {{- end }}
        {{- with .Values.continuousBackup }}
        {{- if .keySecret }}
        - name: backup-key
          secret: { secretName: {{ quote .keySecret }}, defaultMode: 0440 }
        {{- end }}
        {{- if .existingClaim }}
        - name: continuous-backup
          persistentVolumeClaim: { claimName: {{ quote .existingClaim }} }
        {{- end }}
        {{- end }}
        {{- if ne .Values.tls.mode "none" }}
        - name: member-tls
          secret: { secretName: {{ include "quorate.memberSecret" . | quote }}, defaultMode: 0440 }
        - name: client-tls
          secret: { secretName: {{ include "quorate.clientSecret" . | quote }}, defaultMode: 0440 }
        {{- end }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources: { requests: { storage: {{ .Values.persistence.size }} } }
---
# At most one member at a time goes away for the sake of its node.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
  labels: {{- include "quorate.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "quorate.selector" . | nindent 6 }}
