#!/usr/bin/env bash
# Serves volume claims with folders below FOLDER, and deletes a folder with its claim. Usage: volumes.sh FOLDER
set -euo pipefail
folder=$1

kubectl apply -f - <<END
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: folders
  annotations: { storageclass.kubernetes.io/is-default-class: "true" }
provisioner: quorate.test/folders
reclaimPolicy: Delete
END

# Prints fields of the objects of a kind, and again with each change. Usage: follow KIND FIELDS
follow() { while sleep 1; do kubectl get "$1" --all-namespaces --watch --output="jsonpath=$2{'\n'}" || true; done; }

follow persistentvolumes '{.status.phase} {.metadata.name}' | while read -r phase volume; do
  [ "$phase" = Released ] && kubectl delete persistentvolume --ignore-not-found "$volume" && rm -rf "${folder:?}/$volume"
done &

follow persistentvolumeclaims '{.status.phase} {.metadata.namespace} {.metadata.name} {.metadata.uid}' |
  while read -r phase namespace claim uid; do
    [ "$phase" = Pending ] && [ ! -e "$folder/$uid" ] || continue
    mkdir -p "$folder/$uid"
    kubectl apply -f - <<END
apiVersion: v1
kind: PersistentVolume
metadata: { name: "$uid" }
spec:
  capacity: { storage: 100Gi }
  accessModes: [ReadWriteOnce]
  storageClassName: folders
  persistentVolumeReclaimPolicy: Retain
  claimRef: { namespace: "$namespace", name: "$claim", uid: "$uid" }
  local: { path: "$folder/$uid" }
  nodeAffinity:
    required: { nodeSelectorTerms: [{ matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [node] }] }] }
END
  done
