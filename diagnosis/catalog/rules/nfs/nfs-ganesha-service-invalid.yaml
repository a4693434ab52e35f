title: 'error getting NFS server IP for volume: service SERVICE_NAME=… is not valid'
operation: provision
persistence: unknown
confidence: likely
patterns:
  - 'error getting NFS server IP for volume: service SERVICE_NAME=*is not valid'
summary:
  en: >-
    The NFS server provisioner rejects its own Service, likely because the ports do not match its
    image or it has several replicas.
  ja: NFS サーバーのプロビジョナーが自身の Service を不正と判断しました。ポートがイメージと合っていないか、レプリカが複数ある可能性があります。
explanation:
  en: >-
    The Service must have exactly the TCP and UDP ports in the message, and the provisioner pod must
    be its only endpoint. An old chart or manifest lacks some ports that a newer image requires.
  ja: Service にはメッセージにある TCP と UDP のポートが過不足なく必要で、エンドポイントはこの Pod だけでなければなりません。古いチャートやマニフェストを新しいイメージと組み合わせると、一部のポートが不足します。
confirm:
  command: kubectl describe service SERVICE_NAME -n DRIVER_NAMESPACE
  en: >-
    Check that the Service has the ports in the message and only one endpoint. Use the name in the
    message (SERVICE_NAME), and replace DRIVER_NAMESPACE with the provisioner's namespace.
  ja: メッセージにある Service 名とプロビジョナーの Namespace を指定し、ポートとエンドポイントを比べます。
fix:
  en: >-
    Run one replica, and add the missing ports to the Service, or upgrade to the chart that matches
    the image.
  ja: レプリカを 1 つにし、不足しているポートを Service に追加するか、イメージに合うチャートにアップグレードします。
values:
  SERVICE_NAME: 'service SERVICE_NAME=* is not valid'
risk:
  en: >-
    Edit the Service instead of recreating it, because existing PVs use its cluster IP. Upgrading
    the chart can restart the NFS server. A restart interrupts its clients, and loses all volumes if
    /export is not on persistent storage.
  ja: 既存の PV は Service のクラスター IP を使うため、Service は作り直さずに編集してください。チャートをアップグレードすると NFS サーバーが再起動することがあります。再起動するとクライアントは中断され、/export が永続ストレージ上になければすべてのボリュームが失われます。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/nfs-ganesha-server-and-external-provisioner/issues/108
  - https://github.com/kubernetes-sigs/nfs-ganesha-server-and-external-provisioner/issues/99
  - https://github.com/helm/charts/issues/20701
examples:
  - >-
    failed to provision volume with StorageClass "nfs": error getting NFS server IP for volume:
    service SERVICE_NAME=nfs-provisioner is not valid; check that it has for ports
near_misses:
  - >-
    using service SERVICE_NAME=nfs-provisioner cluster IP 10.0.0.5 as NFS server IP
