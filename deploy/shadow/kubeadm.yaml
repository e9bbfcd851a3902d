# A shadow of the etcd member on one control plane node of kubeadm. See docs/trying.md.
apiVersion: v1
kind: Pod
metadata:
  name: quorate-shadow
  namespace: kube-system
spec:
  nodeSelector:
    node-role.kubernetes.io/control-plane: ""
  tolerations:
    - { key: node-role.kubernetes.io/control-plane, effect: NoSchedule }
  hostNetwork: true
  automountServiceAccountToken: false
  # The pod ends as Completed or Error, and its log ends with the verdict.
  restartPolicy: Never
  # For the last comparison.
  terminationGracePeriodSeconds: 90
  containers:
    - name: shadow
      image: ghcr.io/quorate/quorate:0.5.0
      command:
        - quoratectl
        - shadow
        - --duration=168h
        - --data-dir=/var/lib/etcd
        - --scratch-dir=/scratch/shadow
        - --memory-limit=1GiB
        - --disk-limit=16GiB
        - --listen-metrics=127.0.0.1:2382
        - --endpoints=https://127.0.0.1:2379
        - --cacert=/pki/ca.crt
        - --cert=/pki/client.crt
        - --key=/pki/client.key
      resources:
        requests: { cpu: 10m, memory: 256Mi }
        limits: { memory: 1280Mi }
      securityContext:
        # Only their owner, who need not be root, may read etcd's files.
        runAsUser: 0
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities: { drop: [ALL], add: [DAC_READ_SEARCH] }
      volumeMounts:
        - { name: data, mountPath: /var/lib/etcd, readOnly: true }
        - { name: ca, mountPath: /pki/ca.crt, readOnly: true }
        - { name: certificate, mountPath: /pki/client.crt, readOnly: true }
        - { name: key, mountPath: /pki/client.key, readOnly: true }
        - { name: scratch, mountPath: /scratch }
  volumes:
    - { name: data, hostPath: { path: /var/lib/etcd, type: Directory } }
    - { name: ca, hostPath: { path: /etc/kubernetes/pki/etcd/ca.crt, type: File } }
    - { name: certificate, hostPath: { path: /etc/kubernetes/pki/etcd/healthcheck-client.crt, type: File } }
    - { name: key, hostPath: { path: /etc/kubernetes/pki/etcd/healthcheck-client.key, type: File } }
    - { name: scratch, emptyDir: {} }
