# A patch that kubeadm applies to etcd's static pod: continuous backups and a memory limit. See docs/kubernetes.md.
spec:
  containers:
    - name: etcd
      env:
        - { name: ETCD_BACKUP_TO, value: /backups }
      resources:
        requests: { memory: 2Gi }
        limits: { memory: 2Gi }
      volumeMounts:
        - { name: backups, mountPath: /backups }
  volumes:
    # All control planes must see the same folder here, for example through NFS.
    - name: backups
      hostPath: { path: /mnt/backups, type: DirectoryOrCreate }
