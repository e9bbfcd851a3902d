# A patch that kubeadm applies to etcd's static pod: continuous backups and a memory limit. See docs/kubernetes.md.
spec:
  containers:
    - name: etcd
      env:
        # The same path as on the host, because quoratectl asks a member where the backups are.
        - { name: ETCD_BACKUP_TO, value: /mnt/backups }
      resources:
        requests: { memory: 2Gi }
        limits: { memory: 2Gi }
      volumeMounts:
        - { name: backups, mountPath: /mnt/backups }
  volumes:
    # All control planes must see the same folder here, for example through NFS.
    - name: backups
      hostPath: { path: /mnt/backups, type: DirectoryOrCreate }
