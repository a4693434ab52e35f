title: 'dial tcp: lookup …: no such host'
operation: any-driver-call
persistence: unknown
confidence: generic
patterns:
  - 'no such host'
  - 'server misbehaving'
  - 'dial tcp: lookup'
  - 'read udp*:53:'
  - 'lookup * on *:53:'
  - 'no answer from DNS server'
  - 'Temporary failure in name resolution'
  - 'Name or service not known'
  - 'No address associated with hostname'
  - 'could not resolve host'
  - 'getaddrinfo'
  - 'produced zero addresses'
unless:
  - 'failed to fetch token'
overrides:
  - csi-backend-unreachable
  - csi-kubernetes-api-unreachable
  - csi-credentials-rejected
  - csi-permission-denied
  - csi-backend-not-found
  - csi-backend-server-error
  - csi-operation-unsupported
  - ceph-provision-stuck
  - ceph-provisioner-waiting
  - nfs-provision-timeout
  - topolvm-not-running
summary:
  en: >-
    The driver cannot resolve a host name, likely because its DNS server is unreachable or the name
    is wrong.
  ja: ドライバーがホスト名を解決できません。DNS サーバーに到達できないか、名前が誤っている可能性があります。
explanation:
  en: >-
    The name may belong to the storage service or the Kubernetes API server. "No such host" means
    that the name is wrong, has no record in this network, or is a Service name used from the host
    network, where the kubelet, node plugins and in-tree provisioners run. A timeout or refusal on
    port 53 means that DNS is down or blocked.
  ja: 対象は、ストレージサービスや Kubernetes の API サーバーの名前です。no such host は、名前が誤っているか、このネットワークにレコードがないか、kubelet、ノードプラグイン、in-tree プロビジョナーのようにホストネットワークから Service 名を使っていることを示します。ポート 53 のタイムアウトや拒否は、DNS の停止か遮断を示します。
confirm:
  command: nslookup HOST_NAME
  en: >-
    Check whether the name resolves on the node of the driver's pod. If it does, check CoreDNS and
    the pod's dnsPolicy. Use the name in the error (HOST_NAME).
  ja: エラーにある名前を指定して、ドライバーの Pod のノードで実行します。解決できる場合は、CoreDNS と Pod の dnsPolicy を確認します。
fix:
  en: >-
    Check the name for typos. For a Service name, use its ClusterIP, or set dnsPolicy:
    ClusterFirstWithHostNet on the driver's pods. If the lookup times out, check CoreDNS and the
    firewall rules for port 53.
  ja: >-
    名前に誤記がないか確認します。Service 名の場合は、その ClusterIP を使うか、ドライバーの Pod に dnsPolicy: ClusterFirstWithHostNet を設定します。名前解決がタイムアウトする場合は、CoreDNS とポート 53 のファイアウォールルールを確認します。
values:
  HOST_NAME: 'dial tcp: lookup *: no such host'
risk:
  en: If the driver uses FUSE, restarting its node plugin breaks the existing mounts on that node.
  ja: FUSE を使うドライバーでは、ノードプラグインを再起動すると、そのノードの既存のマウントが切断されます。
sources:
  - https://github.com/kubernetes/kubernetes/issues/42306
  - https://github.com/golang/go/blob/01340f00f05968d6ddcf76b458d167eaae81f564/src/net/dnsclient_unix.go
examples:
  - >-
    failed to provision volume with StorageClass "fast": create volume error: error creating volume
    Post http://heketi.storage.svc.cluster.local:8080/volumes: dial tcp: lookup
    heketi.storage.svc.cluster.local: no such host
near_misses:
  - >-
    Failed to pull image "app:1": dial tcp: lookup registry.example.com: no such host
causes:
  - id: efs-dns-resolution-failed
    driver: aws-efs
    title: Failed to resolve "fs-….amazonaws.com" - check that your file system ID is correct
    operation: mount
    confidence: likely
    patterns:
      - 'Failed to resolve "*.efs.'
      - 'Failed to resolve server fs-*.efs.'
      - 'No matching mount target in the az'
      - 'mount target ip address cannot be found'
    context:
      - 'efs.csi.aws.com'
      - '-t efs'
      - 'amazon-efs'
      - 'aws-efs'
      - 'mount.efs'
      - 'fsap-'
      - '.efs.*.amazonaws.com'
      - '"efs-'
      - 'Could not mount "fs-*:/"'
      - 'mount target'
    summary:
      en: >-
        The EFS DNS name does not resolve, likely because the file system has no mount target in the
        node's VPC and zone.
      ja: EFS の DNS 名を解決できません。ノードの VPC とゾーンにマウントターゲットがない可能性があります。
    confirm:
      command: aws efs describe-mount-targets --file-system-id FILE_SYSTEM_ID
      en: >-
        Look for an available mount target in the node's VPC and zone. Use the file system ID in the
        message (FILE_SYSTEM_ID).
      ja: メッセージの fs- で始まる ID を指定し、ノードの VPC とゾーンに available のマウントターゲットがあるか確認します。
    fix:
      en: >-
        Create a mount target in each zone that has nodes, with a security group that allows TCP
        2049 from them.
      ja: ノードがある各ゾーンに、ノードからの TCP 2049 を許可するセキュリティグループを付けてマウントターゲットを作成します。
      command: aws efs create-mount-target --file-system-id FILE_SYSTEM_ID --subnet-id SUBNET_ID --security-groups SECURITY_GROUP_ID
    then:
      - en: >-
          If they exist, check the file system ID, and enable DNS resolution and DNS hostnames on
          the VPC. From another VPC, set mounttargetip.
        ja: すでにある場合は、ファイルシステム ID を確認し、VPC の DNS 解決と DNS ホスト名を有効にします。別の VPC からは、mounttargetip を設定します。
    values:
      FILE_SYSTEM_ID: 'Failed to resolve "*.efs.'
    sources:
      - https://github.com/aws/efs-utils/blob/def6e74fbbe891d07212b5bcd82109d5e5b59be7/src/mount_efs/dns_resolver.py
      - https://github.com/kubernetes-sigs/aws-efs-csi-driver/blob/a4fc67600be60d0f8350dc9459e55ff04e9aa944/docs/faq.md
    examples:
      - >-
        MountVolume.SetUp failed for volume "data" : rpc error: code = Internal desc = Could not
        mount "fs-0abc:/" at "/var/lib/kubelet/pods/1f0c/mount": mount failed: exit status 32
        Mounting arguments: -t efs -o tls fs-0abc:/ /var/lib/kubelet/pods/1f0c/mount Output: Failed
        to resolve "fs-0abc.efs.us-east-1.amazonaws.com" - check that your file system ID is
        correct, and ensure that the VPC has an EFS mount target for this file system ID.
    near_misses:
      - >-
        mount.nfs: Failed to resolve server nfs.example.com: Name or service not known
  - id: azure-file-endpoint-not-resolved
    driver: azure-file
    title: 'dial tcp: lookup ….file.core.windows.net…no such host'
    operation: provision
    confidence: likely
    patterns:
      - 'lookup *.file.core.windows.net*no such host'
    context:
      - 'provision volume'
      - 'ProvisioningFailed'
      - 'failed to create file share'
      - 'file.csi.azure.com'
      - 'kubernetes.io/azure-file'
    summary:
      en: >-
        The storage account's file endpoint does not resolve, likely because the account has no file
        service, was deleted or lacks private DNS.
      ja: ストレージアカウントのファイルエンドポイントを名前解決できません。ファイルサービスがないか、アカウントがないか、プライベート DNS が未設定の可能性があります。
    confirm:
      command: az storage account show -n ACCOUNT_NAME
      en: >-
        Check the account's kind, sku and primaryEndpoints.file. Use the first part of the hostname
        in the message (ACCOUNT_NAME).
      ja: ホスト名の先頭部分(ACCOUNT_NAME)を指定します。kind、sku、primaryEndpoints.file を確認します。
    fix:
      en: >-
        If the account has no file endpoint, use a StorageClass that specifies Standard_LRS or an
        existing FileStorage account, or upgrade to the CSI driver. If it has one, add the
        endpoint's record to the private DNS zone that the cluster's network uses.
      ja: アカウントにファイルエンドポイントがなければ、Standard_LRS か既存の FileStorage アカウントを指定した StorageClass を使うか、CSI ドライバーにアップグレードします。エンドポイントがある場合は、クラスターのネットワークが使うプライベート DNS ゾーンにそのレコードを追加します。
    values:
      ACCOUNT_NAME: 'dial tcp: lookup *.'
    risk:
      en: Recreate the PVC only while it is Pending. Deleting a Bound PVC can delete its data.
      ja: PVC を作り直すのは Pending の間だけにしてください。Bound の PVC を削除すると、データも削除されることがあります。
    sources:
      - https://github.com/Azure/AKS/issues/1144
      - https://github.com/kubernetes-sigs/azurefile-csi-driver/blob/7b5ae18e/pkg/azurefile/controllerserver.go
    examples:
      - >-
        failed to create file share, err: Put
        https://acct.file.core.windows.net/pvc-46b9?restype=share: dial tcp: lookup
        acct.file.core.windows.net on 10.0.0.10:53: no such host
    near_misses:
      - >-
        upload failed: dial tcp: lookup acct.file.core.windows.net: no such host
  - id: nfs-name-not-resolved
    driver: nfs
    title: 'mount.nfs: Failed to resolve server …: Name or service not known'
    operation: mount
    confidence: certain
    patterns:
      - 'mount.nfs: Failed to resolve server'
      - 'mount.nfs4: Failed to resolve server'
      - 'Failed to resolve server *: Name or service not known'
    summary:
      en: The NFS mount failed because the NFS server's name cannot be resolved.
      ja: NFS サーバーの名前を解決できないため、マウントに失敗しました。
    confirm:
      command: getent hosts NFS_SERVER
      en: >-
        Check whether the pod's node resolves the name. No output means that it cannot. For
        csi-driver-nfs, which uses cluster DNS by default, check from a pod. Use the name in the
        error (NFS_SERVER).
      ja: Pod のノードで、エラーにある名前を指定して実行します。何も出力されなければ、ノードはその名前を解決できません。csi-driver-nfs は既定でクラスター DNS を使うため、その場合は Pod から確認します。
    fix:
      en: >-
        Nodes cannot resolve Service names, so use the server's IP address or ClusterIP. A PV's
        server cannot be changed, so replace the PV. With csi-driver-nfs, set the Helm values
        controller.dnsPolicy and node.dnsPolicy to ClusterFirstWithHostNet instead.
      ja: ノードは Service 名を解決できないため、サーバーの IP アドレスか ClusterIP を使います。PV の server は変更できないため、PV を置き換えます。csi-driver-nfs では、代わりに Helm の値 controller.dnsPolicy と node.dnsPolicy を ClusterFirstWithHostNet にします。
      by_hand: [recreate-pv]
      yaml: |
        # PersistentVolume
        spec:
          nfs:
            server: SERVER_IP
            path: EXPORT_PATH
    values:
      NFS_SERVER: 'Failed to resolve server *: Name or service not known'
    risk:
      en: Before you replace the PV, set its reclaim policy to Retain, or its data can be deleted.
      ja: PV を置き換える前に、回収ポリシーを Retain にしてください。そうしないと、データが削除されることがあります。
    sources:
      - https://github.com/kubernetes/examples/issues/390
      - https://github.com/kubernetes/minikube/issues/3417
      - https://github.com/kubernetes-sigs/nfs-subdir-external-provisioner/issues/303
      - https://github.com/kubernetes-csi/csi-driver-nfs/blob/d3b27c00743a5317325107c1d2fb8fd4cf057a16/charts/README.md
    examples:
      - >-
        MountVolume.SetUp failed for volume "data" : mount failed: exit status 32 Mounting command:
        mount Mounting arguments: -t nfs 10.0.0.5:/export
        /var/lib/kubelet/pods/1f0c/volumes/kubernetes.io~nfs/data Output: mount.nfs: Failed to
        resolve server nfs-server.default.svc.cluster.local: Name or service not known
      - >-
        failed to provision volume with StorageClass "nfs-csi": rpc error: code = Internal desc =
        failed to mount nfs server: rpc error: code = Internal desc = mount failed: exit status 32
        Mounting command: mount Mounting arguments: -t nfs 10.0.0.5:/export /tmp/pvc-1f0c Output:
        mount.nfs: Failed to resolve server nfs-server.default.svc.cluster.local: Name or service
        not known
    near_misses:
      - >-
        dial tcp: lookup registry.example.com: no such host
  - id: smb-dns-failure
    driver: smb
    title: 'mount error: could not resolve address for'
    operation: mount
    confidence: certain
    patterns:
      - 'mount error: could not resolve address for'
    summary:
      en: The SMB mount failed because the server's host name could not be resolved.
      ja: SMB のマウントに失敗しました。サーバーのホスト名を解決できません。
    confirm:
      command: getent hosts SMB_SERVER
      en: >-
        On the pod's node, check whether the server's name resolves. No output means that it does
        not. Use the name in the message (SMB_SERVER).
      ja: メッセージの名前を指定し、Pod のノードで実行します。出力がなければ、ノードはその名前を解決できません。
    fix:
      en: >-
        Add the DNS record, or use a fully qualified name or an IP address as the source. For a
        Service name, the driver's pods need dnsPolicy: ClusterFirstWithHostNet.
      ja: >-
        DNS レコードを追加するか、source に完全修飾名または IP アドレスを指定します。Service 名を使う場合は、ドライバーの Pod に dnsPolicy: ClusterFirstWithHostNet が必要です。
    values:
      SMB_SERVER: 'could not resolve address for *: Unknown error'
    risk:
      en: Before you replace the PV, set its reclaim policy to Retain, or its data can be deleted.
      ja: PV を置き換える前に、回収ポリシーを Retain にしてください。そうしないと、データが削除されることがあります。
    sources:
      - https://github.com/piastry/cifs-utils/blob/25ba696/mount.cifs.c
      - https://github.com/kubernetes-csi/csi-driver-smb/blob/95c696805/deploy/csi-smb-node.yaml
    examples:
      - >-
        MountVolume.MountDevice failed for volume "pv-smb" : rpc error: code = Internal desc =
        volume(v1) mount "//files.example.com/share" on "/var/lib/kubelet/plugins/globalmount"
        failed with mount failed: exit status 32 Mounting arguments: -t cifs -o dir_mode=0777
        Output: mount error: could not resolve address for files.example.com: Unknown error
    near_misses:
      - >-
        mount.nfs: Failed to resolve server nas: Name or service not known
  - id: csi-dns-server-missing
    title: 'dial tcp: lookup … on [::1]:53: read udp'
    patterns:
      - 'lookup * on [::1]:53:'
      - 'read udp*[::1]:53:'
    unless:
      - 'failed to fetch token'
    overrides:
      - csi-dns-lookup-failed
      - csi-backend-unreachable
      - csi-kubernetes-api-unreachable
      - csi-credentials-rejected
      - csi-permission-denied
      - csi-backend-not-found
      - csi-backend-server-error
      - csi-operation-unsupported
      - ceph-provision-stuck
      - ceph-provisioner-waiting
      - nfs-provision-timeout
      - topolvm-not-running
    summary:
      en: >-
        The driver cannot resolve a host name, likely because its resolv.conf does not list a usable
        DNS server.
      ja: ドライバーがホスト名を解決できません。resolv.conf に使える DNS サーバーがない可能性があります。
    confirm:
      command: cat /etc/resolv.conf
      en: >-
        On the node that runs the driver's pod, check whether the file has a nameserver line. If it
        does, the pod may have started before that line was written.
      ja: ドライバーの Pod が動いているノードで、ファイルに nameserver の行があるか確認します。ある場合は、その行が書かれる前に Pod が起動した可能性があります。
    fix:
      en: >-
        Make sure that the node's resolv.conf lists a working DNS server. Then restart the driver's
        pod so that it receives the current settings.
      ja: ノードの resolv.conf に、動作している DNS サーバーがあることを確認してください。その後、ドライバーの Pod を再起動して現在の設定を反映します。
    risk:
      en: >-
        If the driver uses FUSE, restarting its node plugin breaks the existing mounts on that node.
      ja: FUSE を使うドライバーでは、ノードプラグインを再起動すると、そのノードの既存のマウントが切断されます。
    sources:
      - https://github.com/kubernetes-sigs/blob-csi-driver/issues/745
      - https://github.com/golang/go/blob/01340f00f05968d6ddcf76b458d167eaae81f564/src/net/dnsclient_unix.go
    examples:
      - >-
        MountVolume.SetUp failed for volume "pvc-3f1a" : rpc error: code = Internal desc = could not
        get secret(creds): dial tcp: lookup api.example.com on [::1]:53: read udp
        [::1]:54781->[::1]:53: read: connection refused
    near_misses:
      - >-
        MountVolume.SetUp failed for volume "data" : dial tcp: lookup api.example.com on
        10.96.0.10:53: no such host
