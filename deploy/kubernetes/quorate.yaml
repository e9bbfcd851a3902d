---
# Source: quorate/templates/cluster.yaml
# At most one member at a time goes away for the sake of its node.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: "quorate"
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/managed-by: Helm
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: quorate
      app.kubernetes.io/instance: "quorate"

---
# Source: quorate/templates/cluster.yaml
# Only a pod whose volume is empty reads this. It is not part of the pods' template, so that scaling restarts nobody.
apiVersion: v1
kind: ConfigMap
metadata:
  name: quorate-founding
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: "quorate"
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/managed-by: Helm
data:
  ETCD_INITIAL_CLUSTER: "quorate-0=https://quorate-0.quorate-peers.default.svc:2380,quorate-1=https://quorate-1.quorate-peers.default.svc:2380,quorate-2=https://quorate-2.quorate-peers.default.svc:2380"
  ETCD_INITIAL_CLUSTER_STATE: new
  ETCD_INITIAL_CLUSTER_TOKEN: default/quorate
---
# Source: quorate/templates/backup.yaml
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: quorate-backup
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: "quorate"
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/managed-by: Helm
  # Backups outlive what they are backups of.
  annotations: { helm.sh/resource-policy: keep }
spec:
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 8Gi } }
---
# Source: quorate/templates/services.yaml
# For clients: any member that is ready.
apiVersion: v1
kind: Service
metadata:
  name: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: "quorate"
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/managed-by: Helm
spec:
  selector:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: "quorate"
  ports:
    - { name: client, port: 2379, targetPort: client }
---
# Source: quorate/templates/services.yaml
# Gives each member its name. Members have to find each other before any of them is ready.
apiVersion: v1
kind: Service
metadata:
  name: quorate-peers
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: "quorate"
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/managed-by: Helm
    quorate/scrape: "true"
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: "quorate"
  ports:
    - { name: client, port: 2379, targetPort: client }
    - { name: peer, port: 2380, targetPort: peer }
    - { name: metrics, port: 2381, targetPort: metrics }

---
# Source: quorate/templates/cluster.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: "quorate"
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/managed-by: Helm
spec:
  replicas: 3
  serviceName: quorate-peers
  # A member is ready when a majority runs, so the first must not be waited for.
  podManagementPolicy: Parallel
  # A pod that is scaled away is still a member, and its volume may have the last copy of the data. The policy is
  # spelt out, so that an upgrade overwrites any other.
  persistentVolumeClaimRetentionPolicy: { whenScaled: Retain, whenDeleted: Retain }
  selector:
    matchLabels:
      app.kubernetes.io/name: quorate
      app.kubernetes.io/instance: "quorate"
  template:
    metadata:
      labels:
        app.kubernetes.io/name: quorate
        app.kubernetes.io/instance: "quorate"
        app.kubernetes.io/version: "0.5.0"
        app.kubernetes.io/managed-by: Helm
    spec:
      automountServiceAccountToken: false
      # Variables such as ETCD_PORT of a service called etcd would be taken for flags.
      enableServiceLinks: false
      # Leadership is handed over and calls are finished in a second or two; the server itself gives up after 15.
      terminationGracePeriodSeconds: 20
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: quorate
              app.kubernetes.io/instance: "quorate"
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: quorate
              app.kubernetes.io/instance: "quorate"
      containers:
        - name: quorate
          image: ghcr.io/quorate/quorate:0.5.0
          imagePullPolicy: IfNotPresent
          args:
            - --name=$(POD_NAME)
            - --data-dir=/var/lib/quorate/data
            - --listen-peer-urls=https://0.0.0.0:2380
            - --initial-advertise-peer-urls=https://$(POD_NAME).quorate-peers.default.svc:2380
            - --listen-client-urls=https://0.0.0.0:2379
            - --advertise-client-urls=https://$(POD_NAME).quorate-peers.default.svc:2379
            - --auto-replace
            - --trust-mounts
            # Probes and Prometheus have no certificate; there are no keys or values to be had here.
            - --listen-metrics-urls=http://0.0.0.0:2381
            - --cert-file=/etc/quorate/member/tls.crt
            - --key-file=/etc/quorate/member/tls.key
            - --trusted-ca-file=/etc/quorate/member/ca.crt
            - --client-cert-auth=true
            - --peer-cert-file=/etc/quorate/member/tls.crt
            - --peer-key-file=/etc/quorate/member/tls.key
            - --peer-trusted-ca-file=/etc/quorate/member/ca.crt
            - --peer-client-cert-auth=true
            # What a member shows as a client names no host, so that nobody looks up whether its address belongs to the name.
            - --client-cert-file=/etc/quorate/client/tls.crt
            - --client-key-file=/etc/quorate/client/tls.key
            - --peer-skip-client-san-verification=true
            # Clients' certificates are of the same authority, and must not do here.
            - --peer-cert-allowed-cn=quorate
            - "--auto-compaction-retention=1h"
          env:
            - name: POD_NAME
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            - { name: ETCDCTL_ENDPOINTS, value: "https://localhost:2379" }
            - { name: ETCDCTL_CACERT, value: /etc/quorate/client/ca.crt }
            - { name: ETCDCTL_CERT, value: /etc/quorate/client/tls.crt }
            - { name: ETCDCTL_KEY, value: /etc/quorate/client/tls.key }
          envFrom:
            - configMapRef: { name: quorate-founding }
          ports:
            - { name: client, containerPort: 2379 }
            - { name: peer, containerPort: 2380 }
            - { name: metrics, containerPort: 2381 }
          # Reading a large database takes a while.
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
          resources:
            limits:
              memory: 2Gi
            requests:
              cpu: 250m
              memory: 256Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /var/lib/quorate }
            - { name: member-tls, mountPath: /etc/quorate/member, readOnly: true }
            - { name: client-tls, mountPath: /etc/quorate/client, readOnly: true }
      volumes:
        - name: member-tls
          secret: { secretName: "quorate-member-tls", defaultMode: 0440 }
        - name: client-tls
          secret: { secretName: "quorate-client-tls", defaultMode: 0440 }
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 8Gi } }
---
# Source: quorate/templates/backup.yaml
apiVersion: batch/v1
kind: CronJob
metadata:
  name: quorate-backup
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: "quorate"
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/managed-by: Helm
spec:
  schedule: "17 */6 * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 3
      # No job starts while another exists, so one that is stuck has to end.
      activeDeadlineSeconds: 3600
      template:
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          securityContext:
            runAsNonRoot: true
            runAsUser: 65532
            runAsGroup: 65532
            fsGroup: 65532
            fsGroupChangePolicy: OnRootMismatch
            seccompProfile: { type: RuntimeDefault }
          containers:
            - name: backup
              image: ghcr.io/quorate/quorate:0.5.0
              imagePullPolicy: IfNotPresent
              command:
                - quoratectl
                - snapshot
                - save
                - /backup/quorate-{time}.db
                - --keep=28
                - --make-room
              env:
                - { name: ETCDCTL_ENDPOINTS, value: "https://quorate.default.svc:2379" }
                - { name: ETCDCTL_CACERT, value: /etc/quorate/client/ca.crt }
                - { name: ETCDCTL_CERT, value: /etc/quorate/client/tls.crt }
                - { name: ETCDCTL_KEY, value: /etc/quorate/client/tls.key }
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: { drop: [ALL] }
              volumeMounts:
                - { name: backup, mountPath: /backup }
                - { name: client-tls, mountPath: /etc/quorate/client, readOnly: true }
          volumes:
            - name: backup
              persistentVolumeClaim: { claimName: "quorate-backup" }
            - name: client-tls
              secret: { secretName: "quorate-client-tls", defaultMode: 0440 }

---
# Source: quorate/templates/certificates.yaml
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: quorate-ca
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: "quorate"
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/managed-by: Helm
spec:
  isCA: true
  commonName: quorate CA
  secretName: quorate-ca
  duration: 87600h
  privateKey: { algorithm: ECDSA, size: 256 }
  issuerRef: { name: quorate-self-signed, kind: Issuer }
---
# Source: quorate/templates/certificates.yaml
# Renewed certificates are taken up by the running members.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: quorate-member
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: "quorate"
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/managed-by: Helm
spec:
  commonName: quorate
  secretName: quorate-member-tls
  duration: 2160h
  privateKey: { algorithm: ECDSA, size: 256, rotationPolicy: Always }
  usages: [digital signature, server auth, client auth]
  dnsNames:
    - '*.quorate-peers.default.svc'
    - quorate
    - quorate.default
    - quorate.default.svc
    - quorate.default.svc.cluster.local
    - localhost
  ipAddresses: ["127.0.0.1", "::1"]
  issuerRef:
    kind: Issuer
    name: quorate-ca
---
# Source: quorate/templates/certificates.yaml
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: quorate-client
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: "quorate"
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/managed-by: Helm
spec:
  commonName: root
  secretName: quorate-client-tls
  duration: 2160h
  privateKey: { algorithm: ECDSA, size: 256, rotationPolicy: Always }
  usages: [digital signature, client auth]
  issuerRef:
    kind: Issuer
    name: quorate-ca

---
# Source: quorate/templates/certificates.yaml
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: quorate-self-signed
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: "quorate"
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/managed-by: Helm
spec: { selfSigned: {} }
---
# Source: quorate/templates/certificates.yaml
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: quorate-ca
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: "quorate"
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/managed-by: Helm
spec:
  ca: { secretName: quorate-ca }
