# Number of members: 3 tolerate the loss of one, 5 the loss of two. Before you change it later, read "Scaling" in
# deploy/README.md.
replicaCount: 3

# The name of the stateful set, with which all other names begin. Default: RELEASE-quorate, or the release's name if it
# contains "quorate". Never change it for an installed release, which would start empty on new volumes.
fullnameOverride: ""

image:
  repository: ghcr.io/quorate/quorate
  # Defaults to the chart's appVersion. For an image of your own, use what deploy/container/build-tag.sh prints.
  tag: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

# Whether pods with empty volumes may found a cluster ("new") or only join one ("existing"). By default they only join
# once members of this release are ready.
clusterState: ""

# Any server flags, without the leading dashes. They override the chart's own, such as auto-replace, with which a pod
# that has lost its volume rejoins by itself.
flags:
  auto-compaction-retention: 1h

persistence:
  size: 8Gi
  # Defaults to the cluster's default storage class. Use local disks or fast network disks: every write waits for an
  # fsync on a majority.
  storageClass: ""

resources:
  requests: { cpu: 250m, memory: 256Mi }
  limits: { memory: 2Gi }

tls:
  # generated:   the chart creates an authority and certificates (valid for ten years), and keeps them across upgrades.
  #              Not for tools that render the chart without access to the cluster (Argo CD, helm template): they get new
  #              ones each time, which the cluster then refuses
  # certManager: cert-manager issues and renews them
  # secrets:     your own secrets, with the keys tls.crt, tls.key and ca.crt
  # none:        plain text, for trying things out
  mode: generated
  # Whether the common name of a client's certificate is its user. Clients need a certificate either way. The one in
  # the secret RELEASE-client-tls belongs to the administrator, root.
  clientCertAuth: true
  certManager:
    # An Issuer or ClusterIssuer that fills in ca.crt. Without a name, the chart creates an issuer with its own
    # authority.
    issuerRef: { name: "", kind: Issuer }
    duration: 2160h
  secrets:
    # For the members: valid for server and client authentication, and for the names of the pods
    # (*.RELEASE-peers.NAMESPACE.svc), the service and localhost. Any certificate of the authority that is valid for
    # the name of the first pod passes as a member.
    member: ""
    # For health checks, backups and your own use.
    client: ""

# Continuous backups, for point-in-time recovery: see docs/backup.md.
continuousBackup:
  # s3://bucket/prefix, or /folder on a volume that all pods can write to.
  to: ""
  # How far back the cluster can be restored, and how often a member checks that it can be.
  keep: 720h
  verify: 24h
  # Above this size, such as 500GiB, the oldest backups are removed early.
  sizeLimit: ""
  # A secret whose entries become environment variables: AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, and others that AWS's
  # own tools know, such as AWS_REGION and AWS_ENDPOINT_URL. Not needed if serviceAccountName has a role.
  credentialsSecret: ""
  # A secret with the entry `key`, which encrypts the backups. Keep a copy of it elsewhere.
  keySecret: ""
  # The volume claim for /folder. It is mounted at that folder, and needs the access mode ReadWriteMany.
  existingClaim: ""

# Snapshots on a schedule.
backup:
  enabled: true
  schedule: "17 */6 * * *"
  # How many snapshots to keep. If the volume is too small for them, the oldest are deleted sooner. It must hold two.
  keep: 28
  # A job that takes longer fails, so that the next one can start.
  timeoutSeconds: 3600
  # The volume claim to store them in. By default the chart creates one.
  existingClaim: ""
  size: 8Gi
  storageClass: ""
  # Mount the chart's claim once, so that `helm install --wait` ends if its storage class is WaitForFirstConsumer.
  bindClaim: true

# A new release can start from a snapshot: see "Restoring" in deploy/README.md.
restore:
  existingClaim: ""
  file: ""

# For the Prometheus operator.
serviceMonitor:
  enabled: false
  interval: 30s
  labels: {}

podAnnotations: {}
# An existing service account, for example with a role that may write to the bucket of the backups.
serviceAccountName: ""
nodeSelector: {}
tolerations: []
# By default, members are spread across nodes and zones where possible.
affinity: {}
priorityClassName: ""
