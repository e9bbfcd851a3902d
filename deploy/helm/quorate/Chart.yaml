apiVersion: v2
name: quorate
description: "Quorate: a strongly consistent key-value store that any etcd client can use."
type: application
version: 0.5.0
appVersion: 0.5.0
kubeVersion: ">=1.27.0-0"
home: https://github.com/quorate/quorate
sources: ["https://github.com/quorate/quorate"]
keywords: [etcd, key-value, raft, consensus]
