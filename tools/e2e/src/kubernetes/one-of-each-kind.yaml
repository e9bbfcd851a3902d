# One object of each kind that the API server stores and does not create by itself.
apiVersion: v1
kind: Namespace
metadata: { name: shop, labels: { team: checkout } }
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
  namespace: shop
  annotations: { note: "yes" }
data:
  __proto__: own
  mode: fast
  motd: "Hello\nWorld\n"
  port: "8080"
  unicode: "Größe ✓"
binaryData: { logo.png: iVBORw0KGgo= }
---
apiVersion: v1
kind: Secret
metadata: { name: password, namespace: shop }
type: Opaque
immutable: true
stringData: { user: admin, password: "s3cret" }
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: checkout, namespace: shop }
automountServiceAccountToken: false
imagePullSecrets: [{ name: registry }]
---
apiVersion: v1
kind: Service
metadata: { name: checkout, namespace: shop }
spec:
  selector: { app: checkout }
  ports:
    - { name: http, port: 80, targetPort: web }
    - { name: metrics, port: 9090, targetPort: 9090, protocol: TCP }
---
apiVersion: v1
kind: Endpoints
metadata: { name: database, namespace: shop }
subsets:
  - addresses: [{ ip: 10.1.2.3, hostname: db1 }]
    ports: [{ port: 5432 }]
---
apiVersion: v1
kind: LimitRange
metadata: { name: limits, namespace: shop }
spec:
  limits:
    - type: Container
      default: { cpu: 500m, memory: 1Gi }
      defaultRequest: { cpu: 250m }
      max: { cpu: "2" }
---
apiVersion: v1
kind: ResourceQuota
metadata: { name: quota, namespace: shop }
spec: { hard: { pods: "100", requests.cpu: "40" }, scopes: [NotTerminating] }
---
apiVersion: v1
kind: PersistentVolume
metadata: { name: disk }
spec:
  capacity: { storage: 10Gi }
  accessModes: [ReadWriteOnce]
  hostPath: { path: /data, type: "" }
  storageClassName: fast
  nodeAffinity:
    required: { nodeSelectorTerms: [{ matchExpressions: [{ key: zone, operator: In, values: [a, b] }] }] }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: data, namespace: shop }
spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 5Gi } }, storageClassName: fast }
---
apiVersion: v1
kind: Node
metadata: { name: node1, labels: { zone: a } }
spec: { podCIDR: 10.2.0.0/24, taints: [{ key: dedicated, value: shop, effect: NoSchedule }], unschedulable: true }
---
apiVersion: v1
kind: Pod
metadata: { name: checkout, namespace: shop, labels: { app: checkout } }
spec:
  serviceAccountName: checkout
  terminationGracePeriodSeconds: 0
  securityContext: { runAsUser: 0, fsGroup: 1000, sysctls: [{ name: kernel.shm_rmid_forced, value: "0" }] }
  initContainers: [{ name: prepare, image: "shop/prepare:1", command: [sh, -c, "echo ready"] }]
  containers:
    - name: web
      image: shop/checkout:1.2
      args: ["--port", "8080"]
      ports: [{ name: web, containerPort: 8080 }]
      env:
        - { name: MODE, valueFrom: { configMapKeyRef: { name: settings, key: mode, optional: true } } }
        - { name: EMPTY, value: "" }
      envFrom: [{ secretRef: { name: password } }]
      resources: { requests: { cpu: 250m, memory: 64Mi }, limits: { cpu: "1" } }
      livenessProbe: { httpGet: { path: /health, port: web }, initialDelaySeconds: 3 }
      readinessProbe: { exec: { command: ["true"] } }
      volumeMounts: [{ name: settings, mountPath: /etc/settings, readOnly: true }, { name: scratch, mountPath: /tmp }]
  volumes:
    - { name: settings, configMap: { name: settings, defaultMode: 420 } }
    - { name: scratch, emptyDir: {} }
    - name: all
      projected:
        { sources: [{ serviceAccountToken: { path: token, expirationSeconds: 3600 } }, { secret: { name: password } }] }
  tolerations: [{ key: dedicated, operator: Exists, effect: NoExecute, tolerationSeconds: 0 }]
  topologySpreadConstraints:
    - {
        maxSkew: 1,
        topologyKey: zone,
        whenUnsatisfiable: DoNotSchedule,
        labelSelector: { matchLabels: { app: checkout } },
      }
---
apiVersion: v1
kind: PodTemplate
metadata: { name: worker, namespace: shop }
template:
  metadata: { labels: { app: worker } }
  spec: { containers: [{ name: worker, image: "shop/worker:1" }] }
---
apiVersion: v1
kind: ReplicationController
metadata: { name: old, namespace: shop }
spec:
  replicas: 0
  selector: { app: old }
  template:
    metadata: { labels: { app: old } }
    spec: { containers: [{ name: old, image: "shop/old:1" }] }
---
apiVersion: v1
kind: Event
metadata: { name: started, namespace: shop }
involvedObject: { kind: Pod, name: checkout, namespace: shop }
reason: Started
message: Started container web
type: Normal
eventTime: "2027-01-05T14:02:03.000400Z"
reportingComponent: kubelet
reportingInstance: node1
action: Start
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: checkout, namespace: shop }
spec:
  replicas: 3
  selector: { matchLabels: { app: checkout } }
  strategy: { rollingUpdate: { maxSurge: 25%, maxUnavailable: 0 } }
  template:
    metadata: { labels: { app: checkout } }
    spec:
      containers:
        - { name: web, image: "shop/checkout:1.2", env: [{ name: LEVEL, value: "on" }] }
        - { name: sidecar, image: "shop/sidecar:7" }
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: { name: copies, namespace: shop }
spec:
  replicas: 0
  selector: { matchExpressions: [{ key: app, operator: In, values: [copies] }] }
  template:
    metadata: { labels: { app: copies } }
    spec: { containers: [{ name: web, image: "shop/copies:1" }] }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: database, namespace: shop }
spec:
  serviceName: database
  replicas: 1
  selector: { matchLabels: { app: database } }
  template:
    metadata: { labels: { app: database } }
    spec: { containers: [{ name: database, image: "postgres:17" }] }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
---
apiVersion: apps/v1
kind: DaemonSet
metadata: { name: agent, namespace: shop }
spec:
  selector: { matchLabels: { app: agent } }
  template:
    metadata: { labels: { app: agent } }
    spec:
      {
        hostNetwork: true,
        containers: [{ name: agent, image: "shop/agent:1", ports: [{ containerPort: 9100, hostPort: 9100 }] }],
      }
---
apiVersion: apps/v1
kind: ControllerRevision
metadata: { name: first, namespace: shop }
revision: 1
data: { spec: { template: { size: 12345678901234567890, name: first } } }
---
apiVersion: batch/v1
kind: Job
metadata: { name: import, namespace: shop }
spec:
  backoffLimit: 0
  suspend: true
  podFailurePolicy: { rules: [{ action: FailJob, onExitCodes: { operator: In, values: [1, 42] } }] }
  template: { spec: { restartPolicy: Never, containers: [{ name: import, image: "shop/import:1" }] } }
---
apiVersion: batch/v1
kind: CronJob
metadata: { name: nightly, namespace: shop }
spec:
  schedule: "0 3 * * *"
  timeZone: Europe/Zurich
  jobTemplate:
    { spec: { template: { spec: { restartPolicy: OnFailure, containers: [{ name: clean, image: "shop/clean:1" }] } } } }
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: { name: checkout, namespace: shop }
spec:
  minReplicas: 2
  maxReplicas: 10
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: checkout }
  metrics:
    - { type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 70 } } }
    - { type: Pods, pods: { metric: { name: requests }, target: { type: AverageValue, averageValue: "1500" } } }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: checkout, namespace: shop }
spec: { maxUnavailable: 50%, selector: { matchLabels: { app: checkout } } }
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: { name: public }
spec: { controller: example.com/ingress }
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: shop, namespace: shop }
spec:
  ingressClassName: public
  tls: [{ hosts: [shop.example], secretName: certificate }]
  rules:
    - host: shop.example
      http: { paths: [{ path: /, pathType: Prefix, backend: { service: { name: checkout, port: { number: 80 } } } }] }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: only-web, namespace: shop }
spec:
  podSelector: {}
  policyTypes: [Ingress, Egress]
  ingress:
    - from: [{ ipBlock: { cidr: 10.0.0.0/8, except: [10.1.0.0/16] } }, { namespaceSelector: {} }]
      ports: [{ port: web }, { port: 8000, endPort: 8100 }]
---
apiVersion: networking.k8s.io/v1
kind: ServiceCIDR
metadata: { name: more }
spec: { cidrs: [10.5.0.0/24] }
---
apiVersion: networking.k8s.io/v1
kind: IPAddress
metadata: { name: 10.5.0.7 }
spec: { parentRef: { resource: services, name: checkout, namespace: shop } }
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: { name: cache, namespace: shop }
addressType: IPv4
endpoints: [{ addresses: [10.1.2.4], conditions: { ready: false }, zone: a }]
ports: [{ name: redis, port: 6379 }]
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: { name: leader, namespace: shop }
spec: { holderIdentity: checkout-1, leaseDurationSeconds: 15, renewTime: "2027-01-05T14:02:03.123456Z" }
---
apiVersion: coordination.k8s.io/v1beta1
kind: LeaseCandidate
metadata: { name: candidate, namespace: shop }
spec: { leaseName: leader, binaryVersion: 1.34.0, emulationVersion: 1.34.0, strategy: OldestEmulationVersion }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: reader, namespace: shop }
rules: [{ apiGroups: [""], resources: [configmaps], verbs: [get, list], resourceNames: [settings] }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: readers, namespace: shop }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader }
subjects: [{ kind: ServiceAccount, name: checkout, namespace: shop }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: all-readers }
aggregationRule: { clusterRoleSelectors: [{ matchLabels: { reads: "true" } }] }
rules: []
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: all-readers }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: all-readers }
subjects: [{ apiGroup: rbac.authorization.k8s.io, kind: Group, name: readers }]
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: { name: important }
value: -10
preemptionPolicy: Never
---
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata: { name: sandbox }
handler: sandbox
overhead: { podFixed: { memory: 120Mi } }
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: { name: fast }
provisioner: example.com/disk
parameters: { type: ssd }
allowVolumeExpansion: true
---
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata: { name: example.com }
spec: { attachRequired: false, tokenRequests: [{ audience: vault, expirationSeconds: 3600 }] }
---
apiVersion: storage.k8s.io/v1
kind: CSINode
metadata: { name: node1 }
spec: { drivers: [{ name: example.com, nodeID: n1, topologyKeys: [zone], allocatable: { count: 8 } }] }
---
apiVersion: storage.k8s.io/v1
kind: CSIStorageCapacity
metadata: { name: zone-a, namespace: shop }
storageClassName: fast
capacity: 100Gi
nodeTopology: { matchLabels: { zone: a } }
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttachment
metadata: { name: disk-on-node1 }
spec: { attacher: example.com, nodeName: node1, source: { persistentVolumeName: disk } }
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttributesClass
metadata: { name: quick }
driverName: example.com
parameters: { iops: "3000" }
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: { name: check }
webhooks:
  - name: check.example.com
    clientConfig: { url: "https://check.example.com/" }
    rules:
      [{ apiGroups: [example.com], apiVersions: [v1], operations: [CREATE], resources: [things], scope: Namespaced }]
    sideEffects: None
    failurePolicy: Ignore
    admissionReviewVersions: [v1]
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: { name: change }
webhooks:
  - name: change.example.com
    clientConfig: { service: { name: change, namespace: shop, path: /change } }
    rules: [{ apiGroups: [example.com], apiVersions: [v1], operations: ["*"], resources: ["*/*"] }]
    sideEffects: None
    failurePolicy: Ignore
    admissionReviewVersions: [v1]
    matchConditions: [{ name: not-system, expression: "object.metadata.namespace != 'kube-system'" }]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: { name: few-replicas }
spec:
  matchConstraints:
    { resourceRules: [{ apiGroups: [example.com], apiVersions: [v1], operations: [CREATE], resources: [things] }] }
  validations: [{ expression: "object.spec.replicas <= 5", reason: Invalid }]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: { name: few-replicas }
spec: { policyName: few-replicas, validationActions: [Deny] }
---
apiVersion: admissionregistration.k8s.io/v1beta1
kind: MutatingAdmissionPolicy
metadata: { name: label }
spec:
  matchConstraints:
    { resourceRules: [{ apiGroups: [example.com], apiVersions: [v1], operations: [CREATE], resources: [things] }] }
  reinvocationPolicy: Never
  mutations:
    - {
        patchType: ApplyConfiguration,
        applyConfiguration: { expression: "Object{metadata: Object.metadata{labels: {'a': 'b'}}}" },
      }
---
apiVersion: admissionregistration.k8s.io/v1beta1
kind: MutatingAdmissionPolicyBinding
metadata: { name: label }
spec: { policyName: label }
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata: { name: gpu }
spec:
  selectors: [{ cel: { expression: "device.driver == 'gpu.example.com'" } }]
  config: [{ opaque: { driver: gpu.example.com, parameters: { apiVersion: v1, kind: Share, percent: 50 } } }]
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata: { name: gpu, namespace: shop }
spec: { devices: { requests: [{ name: gpu, exactly: { deviceClassName: gpu, count: 2 } }] } }
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata: { name: gpu, namespace: shop }
spec: { spec: { devices: { requests: [{ name: gpu, exactly: { deviceClassName: gpu } }] } } }
---
apiVersion: resource.k8s.io/v1
kind: ResourceSlice
metadata: { name: node1-gpus }
spec:
  driver: gpu.example.com
  nodeName: node1
  pool: { name: node1, generation: 1, resourceSliceCount: 1 }
  devices:
    [{ name: gpu-0, attributes: { model: { string: x1 }, cores: { int: 64 } }, capacity: { memory: { value: 40Gi } } }]
---
apiVersion: resource.k8s.io/v1alpha3
kind: DeviceTaintRule
metadata: { name: broken }
spec: { deviceSelector: { driver: gpu.example.com }, taint: { key: broken, value: "yes", effect: NoSchedule } }
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: things.example.com }
spec:
  group: example.com
  names: { kind: Thing, plural: things, singular: thing }
  scope: Namespaced
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            active: { type: boolean }
            spec:
              type: object
              x-kubernetes-preserve-unknown-fields: true
              properties: { size: { type: number, minimum: 0, maximum: 10.5, default: 1, enum: [1, 2] } }
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: { name: v1.metrics.example.com }
spec:
  group: metrics.example.com
  version: v1
  groupPriorityMinimum: 100
  versionPriority: 100
  insecureSkipTLSVerify: true
  service: { name: metrics, namespace: shop }
