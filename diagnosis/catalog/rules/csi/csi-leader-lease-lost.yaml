title: 'failed to renew lease …: timed out waiting for the condition'
operation: start-driver
persistence: unknown
confidence: likely
patterns:
  - 'failed to renew lease*csi'
  - 'failed to renew lease*provisioner'
  - 'failed to renew lease*external-attacher'
  - 'failed to renew lease*external-resizer'
  - 'failed to renew lease*external-snapshotter'
  - 'Failed to update lock*/leases/*csi*deadline exceeded'
summary:
  en: >-
    A storage controller lost its leader lease, likely because the Kubernetes API server was slow or
    unreachable.
  ja: ストレージのコントローラーがリーダーの Lease を失いました。Kubernetes API サーバーが遅いか、接続できなかった可能性があります。
explanation:
  en: >-
    Provisioners and CSI sidecars exit when they cannot renew their lease in time, and resume after
    a restart. A control plane upgrade causes this once. Repeated restarts point to a slow etcd
    disk, an overloaded control plane or an unreliable pod network.
  ja: プロビジョナーや CSI サイドカーは、Lease を時間内に更新できないと終了し、再起動後に処理を再開します。コントロールプレーンのアップグレードでは一時的に発生します。再起動を繰り返す場合は、etcd のディスクの遅延、コントロールプレーンの過負荷、不安定な Pod ネットワークが考えられます。
confirm:
  command: kubectl get pods -A -o wide
  en: >-
    Check whether other controllers restarted at the same time. If they did, the cause is the
    control plane rather than the driver.
  ja: 他のコントローラーも同時に再起動していれば、原因はドライバーではなくコントロールプレーンです。
fix:
  en: >-
    A single restart needs no action. If it recurs, give etcd a faster disk and the control plane
    more resources, and check the network on the controller's node. CSI sidecars tolerate longer
    delays if you raise --leader-election-lease-duration and --leader-election-renew-deadline.
  ja: 再起動を繰り返す場合にだけ対処します。etcd のディスクを高速にし、コントロールプレーンのリソースを増やし、コントローラーのノードのネットワークを確認します。CSI サイドカーでは、--leader-election-lease-duration と --leader-election-renew-deadline を延ばすと遅延に強くなります。
risk:
  en: Raising the lease duration delays failover to another replica.
  ja: Lease を長くすると、別のレプリカへのフェイルオーバーが遅くなります。
sources:
  - https://github.com/democratic-csi/democratic-csi/issues/84
  - https://github.com/kubernetes-retired/external-storage/issues/1184
  - https://github.com/kubernetes-sigs/nfs-subdir-external-provisioner/issues/247
examples:
  - >-
    failed to renew lease democratic-csi/org-democratic-csi-nfs: timed out waiting for the condition
  - >-
    failed to renew lease nfs/cluster.local-nfs-server-provisioner: failed to tryAcquireOrRenew
    context deadline exceeded
near_misses:
  - >-
    failed to renew lease kube-system/kube-scheduler: timed out waiting for the condition
  - >-
    successfully renewed lease democratic-csi/org-democratic-csi-nfs
