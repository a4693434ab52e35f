title: 'dial tcp …: i/o timeout'
operation: any-driver-call
persistence: unknown
confidence: generic
patterns:
  - 'dial tcp*connect:'
  - 'dial tcp*timeout'
  - 'dial tcp*timed out'
  - 'connection refused'
  - 'i/o timeout'
  - 'no route to host'
  - 'network is unreachable'
  - 'connection timed out'
  - 'connection reset by peer'
  - 'TLS handshake timeout'
  - 'Client.Timeout exceeded'
  - 'timeout awaiting response headers'
  - 'request canceled while waiting for connection'
  - 'proxyconnect'
  - 'ECONNREFUSED'
  - 'EHOSTUNREACH'
  - 'ECONNRESET'
  - 'send request failed'
  - 'request send failed'
  - 'unsupported protocol scheme'
  - 'http2: client connection lost'
  - 'failed to dial all known cluster members'
  - 'juicefs status*timed out'
unless:
  - 'mount error('
  - 'mount.nfs'
  - 'iscsiadm'
  - 'nvme-fabrics'
  - 'nvme connect'
  - 'SmbGlobalMapping'
  - 'failed to fetch token'
  - 'system:node:'
  - 'dial unix'
  - 'accept unix'
  - 'from API server'
overrides:
  - csi-credentials-rejected
  - csi-permission-denied
  - csi-backend-not-found
  - csi-backend-server-error
  - csi-operation-unsupported
summary:
  en: >-
    The driver cannot connect to the storage service, likely because its endpoint is wrong, down or
    blocked.
  ja: ドライバーがストレージサービスに接続できません。エンドポイントが誤っているか、停止しているか、遮断されている可能性があります。
explanation:
  en: >-
    A refused connection means that nothing listens on that address and port. A timeout or a missing
    route points to a firewall, NetworkPolicy, proxy or broken pod network. Some drivers report a
    DNS or TLS failure in the same way. The address may also be that of a login or metadata service.
  ja: 接続の拒否は、そのアドレスとポートで何も待ち受けていないことを示します。タイムアウトや経路がないというエラーでは、ファイアウォール、NetworkPolicy、プロキシ、Pod ネットワークの障害が考えられます。DNS や TLS の失敗を同じように報告するドライバーもあります。接続先がログインやメタデータのサービスの場合もあります。
confirm:
  command: nc -vz STORAGE_HOST STORAGE_PORT
  en: >-
    Test the connection from the node of the driver's pod. If it succeeds, suspect the pod network.
    Replace STORAGE_HOST and STORAGE_PORT with the host and port in the error.
  ja: エラーにあるホストとポートを指定して、ドライバーの Pod のノードで実行します。接続できる場合は、Pod ネットワークを疑います。
fix:
  en: >-
    Check that the storage service is running at the address in the message, and allow the traffic
    from the cluster in the firewall and NetworkPolicies. Behind a proxy, set HTTPS_PROXY and
    NO_PROXY on the driver.
  ja: メッセージにあるアドレスでストレージのサービスが動作していることを確認し、ファイアウォールと NetworkPolicy でクラスターからの通信を許可します。プロキシを使う環境では、ドライバーに HTTPS_PROXY と NO_PROXY を設定します。
risk:
  en: If the driver uses FUSE, restarting its node plugin breaks the existing mounts on that node.
  ja: FUSE を使うドライバーでは、ノードプラグインを再起動すると、そのノードの既存のマウントが切断されます。
sources:
  - https://github.com/kubernetes/kubernetes/issues/42306
  - https://github.com/openshift/openshift-ansible/issues/4471
  - https://github.com/IBM/deploy-ibm-cloud-private/issues/184
  - https://github.com/democratic-csi/democratic-csi/issues/91
  - https://github.com/democratic-csi/democratic-csi/issues/198
  - https://github.com/juicedata/juicefs-csi-driver/blob/5e5a4b3b9b82c57fbd4f559bb188bab81a14aea6/docs/en/administration/troubleshooting.md
  - https://github.com/hpe-storage/csi-driver/issues/185
  - https://github.com/storageos/charts/issues/27
examples:
  - >-
    failed to provision volume with StorageClass "fast": failed to create volume: Post
    http://10.0.0.8:8080/volumes: dial tcp 10.0.0.8:8080: i/o timeout
  - >-
    MountVolume.SetUp failed for volume "pvc-3f1a" : rpc error: code = Internal desc = Could not
    mount juicefs: juicefs status 16s timed out
  - >-
    AttachVolume.Attach failed for volume "pvc-3f1a" : rpc error: code = Internal desc = Post
    http://csp:8080/containers/v1/tokens: dial tcp: i/o timeout
near_misses:
  - >-
    Readiness probe failed: dial tcp 10.0.0.8:8080: connect: connection refused
  - >-
    MountVolume.SetUp failed for volume "pvc-3f1a" : failed to fetch token: Post
    "https://10.0.0.1:6443/api": dial tcp 10.0.0.1:6443: connect: connection refused
causes:
  - id: fsx-lustre-unreachable
    driver: aws-fsx
    title: 'failed: Input/output error Is the MGS running?'
    operation: mount
    confidence: likely
    patterns:
      - 'Is the MGS running?'
      - 'mount.lustre*Connection timed out'
      - 'do not permit Lustre LNET network traffic'
    context:
      - 'fsx.csi.aws.com'
      - '.fsx.'
      - '"fsx-'
      - '/fsx'
      - 'Lustre LNET network traffic'
    summary:
      en: >-
        FSx for Lustre cannot be mounted or created, likely because a security group blocks Lustre
        traffic.
      ja: セキュリティグループが Lustre の通信を遮断しているため、FSx for Lustre をマウントまたは作成できない可能性があります。
    confirm:
      command: nc -vz -w 5 FSX_DNS_NAME 988
      en: >-
        On the pod's node, test the connection to the file system. A timeout means that traffic is
        blocked. Replace FSX_DNS_NAME with the PV's dnsname.
      ja: PV の dnsname を指定し、Pod のノードで実行します。タイムアウトすれば、通信が遮断されています。
    fix:
      en: >-
        Allow the Lustre ports from the nodes' security group. Repeat for ports 1018-1023, in the
        other direction, and from the file system's group to itself.
      ja: ノードのセキュリティグループから Lustre のポートを許可します。ポート 1018-1023、逆方向、ファイルシステムのグループ内の通信も同様に許可します。
      command: aws ec2 authorize-security-group-ingress --group-id FSX_GROUP_ID --protocol tcp --port 988 --source-group NODE_GROUP_ID
    then:
      - en: >-
          If they are open, check that the node's Lustre client supports the file system's version.
        ja: すでに許可されている場合は、ノードの Lustre クライアントがファイルシステムのバージョンに対応しているか確認します。
    risk:
      en: Any client that reaches these ports can mount the file system.
      ja: これらのポートに接続できるクライアントは、どれもファイルシステムをマウントできます。
    sources:
      - https://github.com/kubernetes-sigs/aws-fsx-csi-driver/blob/5b227125add708cd0b87c76abe1a4c074e71dfc5/docs/troubleshooting.md
      - https://github.com/awsdocs/amazon-fsx-lustre-user-guide/blob/2a84cf09f709a58ff3bec9738620fb9a06e4821d/doc_source/troubleshooting.md
      - https://github.com/amazonlinux/amazon-linux-2023/issues/723
      - https://github.com/kubernetes-sigs/aws-fsx-csi-driver/issues/32
    examples:
      - >-
        mount.lustre: mount fs-0abc.fsx.us-east-1.amazonaws.com@tcp:/fsx at
        /var/lib/kubelet/pods/1f0c/mount failed: Input/output error Is the MGS running?
      - >-
        The file system cannot be created because the default security group in the subnet provided
        or the provided security groups do not permit Lustre LNET network traffic on port 988
    near_misses:
      - >-
        mount.lustre: mount 10.0.0.6@tcp:/lfs at /mnt failed: Input/output error Is the MGS running?
  - id: mountpoint-s3-endpoint-unreachable
    driver: aws-s3
    title: AWS_IO_DNS_INVALID_NAME, Host name was invalid for dns resolution
    operation: mount
    confidence: likely
    patterns:
      - 'while waiting for mount process to be ready'
      - 'initial ListObjectsV2 failed*AWS_IO_DNS'
      - 'initial ListObjectsV2 failed*AWS_IO_SOCKET'
    summary:
      en: >-
        Mountpoint for S3 cannot start, likely because it cannot resolve or reach the S3 or STS
        endpoint.
      ja: Mountpoint for S3 が起動できません。S3 や STS のエンドポイントを名前解決できないか、到達できない可能性があります。
    confirm:
      command: nc -vz -w 5 S3_ENDPOINT 443
      en: >-
        On the pod's node, test the connection to S3, and then to STS. Replace S3_ENDPOINT with the
        endpoint's host name, such as s3.us-east-1.amazonaws.com.
      ja: s3.us-east-1.amazonaws.com などの S3 のホスト名を指定し、Pod のノードで実行します。STS についても確認します。
    fix:
      en: >-
        Provide access to S3 and STS through NAT or VPC endpoints, and check DNS and egress rules.
        For S3-compatible storage, add the force-path-style mount option.
      ja: NAT か VPC エンドポイントで S3 と STS に接続できるようにし、DNS と外向き通信のルールを確認します。S3 互換ストレージでは force-path-style マウントオプションを追加します。
    sources:
      - https://github.com/awslabs/mountpoint-s3-csi-driver/issues/205
      - https://github.com/awslabs/mountpoint-s3/blob/07dcd74236ce196bf9d8082469371196615a0a72/doc/TROUBLESHOOTING.md
    examples:
      - >-
        MountVolume.SetUp failed for volume "s3-pv" : rpc error: code = Internal desc = Could not
        mount "my-bucket": Error: Failed to create S3 client Caused by: 0: initial ListObjectsV2
        failed for bucket my-bucket in region us-east-1 1: Client error 2: Unknown CRT error 3: CRT
        error 1059: aws-c-io: AWS_IO_DNS_INVALID_NAME, Host name was invalid for dns resolution.
    near_misses:
      - >-
        CRT error 1059: aws-c-io: AWS_IO_DNS_INVALID_NAME, Host name was invalid for dns resolution.
  - id: ceph-monitors-unreachable
    driver: ceph
    title: 'monclient(hunting): authenticate timed out'
    operation: provision
    confidence: likely
    patterns:
      - 'monclient(hunting): authenticate timed out'
      - 'librados: client.*authentication error (110)'
      - 'RADOS timed out (error connecting to the cluster)'
      - '[errno 110] error connecting to the cluster'
      - 'connecting failed: rados: ret=-110'
      - 'failed to wait for mon quorum'
      - 'exceeded max retry count waiting for monitors to reach quorum'
      - 'failed to get status. . timed out'
      - 'failed to get quorum_status. mon quorum status failed'
      - 'libceph: mon* connect error'
      - 'libceph: mon*socket closed (con state CONNECTING)'
      - 'mon.*(probing) e*get_health_metrics reporting'
      - 'failed to fetch mon config (--no-mon-config'
      - 'mon quorum status failed'
      - 'failed to run ''ceph versions''. . timed out'
      - 'libceph: mon* wrong peer at address'
    unless:
      - 'handle_auth_bad_method'
    summary:
      en: >-
        The Ceph monitors do not respond, likely because the network blocks them or they have no
        quorum.
      ja: Ceph のモニターが応答しません。ネットワークで遮断されているか、クォーラムがない可能性があります。
    confirm:
      command: kubectl get pods -A -l app=rook-ceph-mon -o wide
      en: >-
        Check whether most monitors are running. If they are, suspect the network. For a cluster
        outside Rook, run ceph status on a Ceph host instead.
      ja: 過半数のモニターが動作していれば、ネットワークを疑います。Rook 以外のクラスターでは、Ceph のホストで ceph status を実行します。
    fix:
      en: >-
        Bring the stopped monitors' nodes back, and allow TCP 3300 and 6789 between all nodes and
        pods. Check the monitor addresses that clients use, and the MTU.
      ja: 停止しているモニターのノードを復旧し、すべてのノードと Pod の間で TCP 3300 と 6789 を許可します。クライアントが使うモニターのアドレスと MTU も確認します。
    then:
      - en: >-
          If the monitors use 100% CPU, set LimitNOFILE=1048576 in containerd.service. A brand-new
          Rook cluster on reused hosts needs an unused dataDirHostPath.
        ja: モニターの CPU 使用率が 100% の場合は、containerd.service に LimitNOFILE=1048576 を設定します。再利用したホストに新規作成する Rook クラスターには、未使用の dataDirHostPath が必要です。
    risk:
      en: >-
        Do not clear or change dataDirHostPath on a cluster that holds data. Losing the monitors'
        data makes every volume inaccessible.
      ja: データのあるクラスターでは、dataDirHostPath を消去したり変更したりしないでください。モニターのデータを失うと、すべてのボリュームにアクセスできなくなります。
    sources:
      - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/Documentation/Troubleshooting/ceph-common-issues.md
      - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/pkg/operator/ceph/cluster/mon/mon.go
      - https://github.com/rook/rook/issues/8649
      - https://github.com/rook/rook/issues/14337
      - https://github.com/ceph/ceph-csi/issues/165
      - https://github.com/ceph/ceph-csi/issues/911
      - https://github.com/rook/rook/issues/14602
      - https://github.com/rook/rook/issues/8464
      - https://github.com/rook/rook/issues/11206
      - https://github.com/rook/rook/issues/15955
      - https://github.com/rook/rook/issues/2137
    examples:
      - >-
        monclient(hunting): authenticate timed out after 300
      - >-
        ceph-cluster-controller: failed to get ceph status. failed to get status. . timed out: exit
        status 1
      - >-
        libceph: mon1 10.100.166.145:6789 connect error
      - >-
        libceph: mon0 172.17.0.1:3300 socket closed (con state CONNECTING)
      - >-
        -1 mon.b@0(probing) e0 get_health_metrics reporting 6 slow ops
      - >-
        failed to fetch mon config (--no-mon-config to skip)
      - >-
        2022-10-25 08:47:42.782350 W | op-mon: failed to check mon health. failed to get mon quorum
        status: mon quorum status failed: exit status 1
      - >-
        2025-06-05 05:39:12.974097 E | ceph-cluster-controller: failed to get ceph daemons versions.
        failed to run 'ceph versions'. . timed out: exit status 1 2025-06-05 05:39:42.753714 I |
        op-mon: marking mon "a" out of quorum
      - >-
        [69282.222672] libceph: mon0 172.18.20.11:6790 wrong peer at address
    near_misses:
      - >-
        op-mon: waiting for mon quorum with [a b c]
  - id: cinder-keystone-unreachable
    driver: cinder
    title: 'Failed to GetOpenStackProvider: Post …: net/http: TLS handshake timeout'
    operation: start-driver
    confidence: likely
    patterns:
      - 'Failed to GetOpenStackProvider*timeout'
      - 'Failed to GetOpenStackProvider*dial tcp'
    summary:
      en: >-
        The Cinder CSI driver cannot start, likely because its pod cannot resolve or reach the
        Keystone endpoint.
      ja: Cinder CSI ドライバーが起動できません。Pod から Keystone のエンドポイントを名前解決できないか、接続できない可能性があります。
    confirm:
      command: nc -vz KEYSTONE_HOST KEYSTONE_PORT
      en: >-
        On the node, check whether Keystone is reachable. If it is, suspect cluster DNS or the pod
        network. Replace KEYSTONE_HOST and KEYSTONE_PORT with the host and port in the message.
      ja: メッセージにあるホストとポートを指定してノードで実行します。接続できる場合は、クラスターの DNS か Pod ネットワークを疑います。
    fix:
      en: >-
        Check auth-url in cloud.conf. For a private name, add a CoreDNS forwarder or hostAliases.
        Allow the Keystone port in the nodes' security groups, or set HTTPS_PROXY on the plugin. For
        TLS handshake timeouts, lower the CNI's MTU to fit the OpenStack network.
      ja: cloud.conf の auth-url を確認します。プライベートな名前には、CoreDNS のフォワーダーか hostAliases を追加します。ノードのセキュリティグループで Keystone のポートを許可するか、プラグインに HTTPS_PROXY を設定します。TLS ハンドシェイクがタイムアウトする場合は、CNI の MTU を OpenStack のネットワークに合わせて下げます。
    risk:
      en: CoreDNS and MTU changes affect every pod in the cluster.
      ja: CoreDNS と MTU の変更は、クラスターのすべての Pod に影響します。
    sources:
      - https://github.com/kubernetes/cloud-provider-openstack/issues/1060
      - https://github.com/kubernetes/cloud-provider-openstack/blob/c453fb7c9/cmd/cinder-csi-plugin/main.go
    examples:
      - >-
        Failed to GetOpenStackProvider: Post "https://identity.example.com/v3/auth/tokens":
        net/http: TLS handshake timeout
    near_misses:
      - >-
        Failed to GetOpenStackProvider: Authentication failed
  - id: hetzner-api-unreachable
    driver: hetzner
    title: 'StorageClass "hcloud-volumes": rpc error: code = DeadlineExceeded'
    operation: provision
    patterns:
      - 'failed to provision volume*DeadlineExceeded'
      - 'failed to provision volume*deadline exceeded'
      - 'api.hetzner.cloud/v1/volumes*context canceled'
      - 'api.hetzner.cloud/v1/volumes*deadline exceeded'
      - 'api.hetzner.cloud/v1/volumes*dial tcp'
    context:
      - 'hcloud-volumes'
      - 'hcloud-csi'
      - 'csi.hetzner.cloud'
      - 'api.hetzner.cloud'
    summary:
      en: >-
        Provisioning the Hetzner Cloud volume timed out, likely because the CSI controller cannot
        resolve or reach api.hetzner.cloud.
      ja: Hetzner Cloud のボリュームのプロビジョニングがタイムアウトしました。CSI コントローラーが api.hetzner.cloud を名前解決できないか、接続できない可能性があります。
    confirm:
      command: kubectl logs -n kube-system -l app=hcloud-csi-controller -c hcloud-csi-driver --tail=100
      en: Look for lookup, dial or timeout errors for api.hetzner.cloud.
      ja: api.hetzner.cloud に対する lookup、dial、タイムアウトのエラーを探します。
    fix:
      en: >-
        Check Hetzner's status page. Then make sure that CoreDNS works from the controller's node
        and that firewalls allow outbound DNS and HTTPS. If the name resolves incorrectly, set ndots
        to 1 in the controller's dnsConfig.
      ja: Hetzner のステータスページを確認します。次に、コントローラーのノードから CoreDNS を使えることと、ファイアウォールが外向きの DNS と HTTPS を許可していることを確認します。名前解決の結果が誤っている場合は、コントローラーの dnsConfig で ndots を 1 にします。
    sources:
      - https://github.com/hetznercloud/csi-driver/issues/392
      - https://github.com/hetznercloud/csi-driver/issues/51
      - https://github.com/hetznercloud/csi-driver/issues/176
      - https://github.com/hetznercloud/csi-driver/issues/139
    examples:
      - >-
        failed to provision volume with StorageClass "hcloud-volumes": rpc error: code =
        DeadlineExceeded desc = context deadline exceeded
    near_misses:
      - >-
        failed to provision volume with StorageClass "gp3": rpc error: code = DeadlineExceeded desc
        = context deadline exceeded
  - id: iscsi-portal-unreachable
    driver: iscsi
    title: 'iscsiadm: cannot make connection to …: No route to host'
    operation: mount
    confidence: likely
    patterns:
      - 'iscsiadm: cannot make connection to'
      - 'iscsiadm: connect to *timed out'
      - 'initiator reported error (8 - connection timed out)'
      - 'initiator reported error (4 - encountered connection failure)'
      - 'iscsiadm: connection login retries (reopen_max)'
      - 'iSCSI PDU timed out'
    summary:
      en: >-
        The node cannot connect to the iSCSI portal, likely because the target is down or the
        network blocks TCP port 3260.
      ja: ノードが iSCSI ポータルに接続できません。ターゲットが停止しているか、ネットワークで TCP ポート 3260 が遮断されている可能性があります。
    confirm:
      command: nc -vz PORTAL_IP 3260
      en: >-
        Test the connection from the pod's node. A refusal means that the target is not listening,
        and a timeout suggests a network problem. Use the portal address in the message (PORTAL_IP).
      ja: メッセージにあるポータルのアドレスを指定して、Pod のノードで実行します。拒否されればターゲットが待ち受けておらず、タイムアウトならネットワークが原因と考えられます。
    fix:
      en: >-
        Start the iSCSI service or the target pod, check the portal address, and allow TCP 3260 from
        every node. Also check that iscsiadm -m iface lists no interface bound to the wrong NIC.
      ja: iSCSI サービスかターゲットの Pod を起動し、ポータルのアドレスを確認して、すべてのノードからの TCP 3260 を許可します。誤った NIC に結び付いたインターフェースが iscsiadm -m iface にないことも確認します。
    values:
      PORTAL_IP: 'sendtargets to portal *:3260'
    sources:
      - https://github.com/open-iscsi/open-iscsi/blob/bc236140ff0f0b66c18c0064fdebe5916c32c5da/usr/iscsi_err.c
      - https://github.com/openebs/openebs/issues/2723
      - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/kb/troubleshooting-iscsiadm-no-route-to-host.md
    examples:
      - >-
        iscsi: failed to sendtargets to portal 10.0.0.5:3260 output: iscsiadm: cannot make
        connection to 10.0.0.5: No route to host
      - >-
        iscsiadm: initiator reported error (8 - connection timed out)
    near_misses:
      - >-
        iscsiadm: can not connect to iSCSI daemon (111)!
  - id: longhorn-manager-unreachable
    driver: longhorn
    title: failed calling webhook "validator.longhorn.io"
    operation: start-driver
    confidence: likely
    patterns:
      - 'failed calling webhook "validator.longhorn.io"'
      - 'failed calling webhook "mutator.longhorn.io"'
      - 'conversion webhook for longhorn.io/*failed'
      - 'webhook service is not accessible on cluster after'
      - 'conversion webhook service is not accessible after'
      - 'admission webhook service is not accessible after'
      - 'Failed to initialize Longhorn API client'
      - 'longhorn-backend:9500/v1*dial tcp'
      - 'longhorn-backend:9500/v1*Client.Timeout exceeded'
      - 'lookup longhorn-backend'
    summary:
      en: >-
        Longhorn's API or webhook is unreachable, likely because of DNS, a firewall or the pod
        network, or because no longhorn-manager is ready.
      ja: Longhorn の API または Webhook に接続できません。DNS、ファイアウォール、Pod ネットワークの問題か、Ready な longhorn-manager がない可能性があります。
    confirm:
      command: kubectl get endpoints -n longhorn-system
      en: >-
        Check whether the Service in the message has endpoints. If it does, suspect DNS or the
        network. If it does not, read the longhorn-manager log.
      ja: メッセージにある Service にアドレスがあれば、DNS かネットワークを疑います。なければ longhorn-manager のログを確認します。
    fix:
      en: >-
        Open the CNI's overlay ports between nodes, and allow TCP 9500-9502 to the manager pods from
        within the cluster, including the API server. For a lookup error, fix CoreDNS. Behind a
        proxy, add .svc to the API server's NO_PROXY.
      ja: ノード間で CNI のオーバーレイのポートを開き、API サーバーを含むクラスター内からマネージャーの Pod への TCP 9500-9502 を許可します。lookup のエラーでは、CoreDNS を修正します。プロキシを使う環境では、API サーバーの NO_PROXY に .svc を追加します。
    risk:
      en: >-
        Do not uninstall Longhorn or delete its CRDs, which deletes the volumes. Never expose port
        9500 outside the cluster.
      ja: ボリュームが削除されるため、Longhorn のアンインストールや CRD の削除はしないでください。ポート 9500 はクラスターの外に公開しないでください。
    sources:
      - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/kb/troubleshooting-manager-stuck-in-crash-loop-state-due-to-inaccessible-webhook.md
      - https://github.com/longhorn/longhorn-manager/blob/5ddaa369fa7e3b0da9ee9fd42dbec24e25f793f6/webhook/webhook.go
      - https://github.com/longhorn/longhorn/issues/7100
      - https://github.com/longhorn/longhorn/issues/10907
      - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/kb/troubleshooting-dns-resolution-failed.md
      - https://github.com/longhorn/longhorn-manager/blob/5ddaa369fa7e3b0da9ee9fd42dbec24e25f793f6/csi/manager.go
      - https://github.com/longhorn/longhorn/issues/11317
    examples:
      - >-
        Error starting manager: upgrade API version failed: cannot create CRDAPIVersionSetting:
        Internal error occurred: failed calling webhook "validator.longhorn.io": failed to call
        webhook: Post
        "https://longhorn-admission-webhook.longhorn-system.svc:9502/v1/webhook/validaton?timeout=10s":
        Forbidden
      - >-
        Failed to initialize Longhorn API client: Get "http://longhorn-backend:9500/v1": dial tcp:
        lookup longhorn-backend: i/o timeout
    near_misses:
      - >-
        level=info msg="conversion webhook service is now accessible"
      - >-
        Body: [code=Server Error] from
        [http://longhorn-backend:9500/v1/volumes/pvc-01c3?action=attach]
  - id: secrets-store-backend-unreachable
    driver: secrets-store
    title: failed to mount secrets store objects for pod…context deadline exceeded
    operation: mount
    patterns:
      - 'secrets store object*deadline exceeded'
      - 'secrets store object*context canceled'
      - 'secrets store object*i/o timeout'
      - 'secrets store object*no such host'
      - 'error making mount request*connection refused'
      - 'failed to process mount request*deadline exceeded'
      - 'MountVolume.SetUp failed for volume "secrets-store*deadline exceeded'
      - 'failed to get objectType*i/o timeout'
      - 'failed to get objectType*no such host'
      - 'failed to get objectType*deadline exceeded'
      - 'failed to get objectType*context canceled'
      - 'Failed fetching secret*context canceled'
      - 'HTTP request to pod identity agent failed*deadline exceeded'
    context:
      - 'secrets store object'
      - 'secrets-store'
      - 'secretproviderclass'
      - 'failed to get objectType'
      - 'failed to process mount request'
      - 'error making mount request'
      - 'failed to mount objects'
      - 'Failure getting secret values'
      - 'Failed fetching secret*RequestCanceled'
      - 'pod_identity_credential_provider.go'
    summary:
      en: >-
        The secrets mount failed, likely because the provider cannot reach the secret store or its
        login endpoint.
      ja: シークレットのマウントに失敗しました。プロバイダーがシークレットストアかそのログイン先に接続できない可能性があります。
    confirm:
      command: kubectl get pods -A -o wide | grep provider
      en: >-
        Find the provider pod on the affected node, then read its log to see which host is
        unreachable.
      ja: 該当するノードのプロバイダーの Pod のログで、どのホストへの接続が失敗しているかを確認します。
    fix:
      en: >-
        Correct the store's name or address in the SecretProviderClass, and allow DNS and HTTPS from
        the provider to the store and to its login service, such as Microsoft Entra ID or AWS STS.
      ja: SecretProviderClass のストアの名前やアドレスを修正し、プロバイダーからストアとログインサービス(Microsoft Entra ID や AWS STS など)への DNS と HTTPS の通信を許可します。
    sources:
      - https://github.com/Azure/secrets-store-csi-driver-provider-azure/blob/d5f7cf5b/website/content/en/troubleshooting/_index.md
      - https://github.com/MicrosoftDocs/SupportArticles-docs/blob/08205d2f0073446a066ea7b01dc9815cd400fc58/support/azure/azure-kubernetes/extensions/troubleshoot-key-vault-csi-secrets-store-csi-driver.md
      - https://github.com/Azure/secrets-store-csi-driver-provider-azure/issues/186
      - https://github.com/aws/secrets-store-csi-driver-provider-aws/issues/321
      - https://github.com/aws/secrets-store-csi-driver-provider-aws/issues/465
    examples:
      - >-
        MountVolume.SetUp failed for volume "secrets" : rpc error: code = Unknown desc = failed to
        mount secrets store objects for pod default/web, err: failed to mount objects, error: failed
        to get objectType:secret, objectName:db, objectVersion:: keyvault.BaseClient#GetSecret:
        Failure sending request: StatusCode=0 -- Original Error: context deadline exceeded
      - >-
        Failed fetching secret MySecret: RequestCanceled: request context canceled
    near_misses:
      - >-
        Readiness probe failed: context deadline exceeded
  - id: smb-server-unreachable
    driver: smb
    title: 'mount error(113): could not connect to'
    operation: mount
    confidence: likely
    patterns:
      - 'mount error(115)'
      - 'mount error(113)'
      - 'mount error(111)'
      - 'mount error(110)'
      - 'mount error(101)'
      - 'cifs_mount failed w/return code = -115'
      - 'cifs_mount failed w/return code = -113'
      - 'cifs_mount failed w/return code = -111'
      - 'New-SmbGlobalMapping : The network path was not found'
      - 'cifs_mount failed w/return code = -101'
    summary:
      en: >-
        The node cannot connect to the SMB server, likely because TCP port 445 is blocked or the
        server is down.
      ja: ノードが SMB サーバーに接続できません。TCP ポート 445 が遮断されているか、サーバーが停止している可能性があります。
    confirm:
      command: nc -vz SMB_SERVER 445
      en: >-
        On the pod's node, check whether port 445 is reachable. A timeout or a refused connection
        confirms the cause. Use the host (SMB_SERVER) in the share's address, //server/share.
      ja: 共有のアドレス(//server/share)のホスト名を指定し、Pod のノードで実行します。タイムアウトするか拒否されれば、これが原因です。
    fix:
      en: >-
        Allow TCP port 445 from every node to the server, and check that the server is running at
        that address. For an Azure Files private endpoint, peer its virtual network with the nodes'
        network.
      ja: すべてのノードからサーバーへの TCP ポート 445 を許可し、そのアドレスでサーバーが動作していることを確認します。Azure Files のプライベートエンドポイントの場合は、その仮想ネットワークをノードのネットワークとピアリングします。
    risk:
      en: Open port 445 only to the nodes' addresses, never to the internet.
      ja: ポート 445 はノードのアドレスだけに許可し、インターネットには公開しないでください。
    sources:
      - https://github.com/piastry/cifs-utils/blob/25ba696/mount.cifs.c
      - https://github.com/Azure/AKS/issues/1592
      - https://github.com/kubernetes-csi/csi-driver-smb/issues/294
      - https://github.com/MicrosoftDocs/SupportArticles-docs/blob/002ffe79a790a5b448ab6d1313e66bf548dc262e/support/azure/azure-kubernetes/storage/fail-to-mount-azure-file-share.md
    examples:
      - >-
        MountVolume.MountDevice failed for volume "pv-smb" : rpc error: code = Internal desc =
        volume(v1) mount "//files.example.com/share" on "/var/lib/kubelet/plugins/globalmount"
        failed with mount failed: exit status 32 Mounting arguments: -t cifs -o dir_mode=0777
        Output: mount error(113): could not connect to 10.0.0.5Unable to find suitable address.
      - >-
        MountVolume.MountDevice failed for volume "pvc-1f0c" : rpc error: code = Internal desc =
        volume(rg#acct#share#) mount //acct.file.core.windows.net/share on
        /var/lib/kubelet/plugins/globalmount failed with mount failed: exit status 32 Output: mount
        error(115): Operation now in progress
    near_misses:
      - >-
        mount error(13): Permission denied
  - id: vsphere-vcenter-unreachable
    driver: vsphere
    title: '/sdk: x509: certificate signed by unknown authority'
    operation: start-driver
    confidence: likely
    patterns:
      - '/sdk*x509: certificate'
      - '/sdk*x509: cannot validate'
      - '/sdk": dial tcp'
      - '/sdk: dial tcp'
    context:
      - 'vsphere-csi'
      - 'csi.vsphere'
      - 'vsphere-volume'
      - 'failed to init controller'
      - 'virtualcenter.go'
      - 'failed to connect to Virtual Center'
      - 'provision volume'
      - 'AttachVolume'
    unless:
      - 'opentelemetry'
    summary:
      en: >-
        The vSphere driver cannot connect to vCenter, likely because it cannot reach the host or
        does not trust vCenter's certificate.
      ja: vSphere のドライバーが vCenter に接続できません。ホストに到達できないか、vCenter の証明書を信頼していない可能性があります。
    confirm:
      command: kubectl logs -n vmware-system-csi -l app=vsphere-csi-controller -c vsphere-csi-controller --tail=100
      en: Check the controller's log for the error that follows the /sdk URL.
      ja: /sdk の URL に続くエラーを確認します。
    fix:
      en: >-
        For an x509 error, set thumbprint or a mounted ca-file in vsphere-config-secret, and use the
        host name in the certificate. Otherwise, fix the pod's DNS and allow port 443 to vCenter.
        Then restart vsphere-csi-controller.
      ja: x509 の場合は、vsphere-config-secret に thumbprint またはマウントした ca-file を設定し、証明書にあるホスト名を使います。それ以外の場合は、Pod の DNS を修正し、vCenter へのポート 443 を許可します。その後、vsphere-csi-controller を再起動します。
    risk:
      en: >-
        Do not bypass a certificate error by setting insecure-flag in the driver's configuration,
        because that exposes the vCenter password to interception.
      ja: vCenter のパスワードを傍受されるおそれがあるため、ドライバーの設定の insecure-flag で証明書のエラーを回避しないでください。
    sources:
      - https://github.com/kubernetes-sigs/cluster-api-provider-vsphere/issues/1162
      - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/2284
      - https://github.com/kubernetes-sigs/vsphere-csi-driver/blob/bf8090256/pkg/common/config/types.go
    examples:
      - >-
        failed to init controller. Error: Post https://vcenter.example.com:443/sdk: x509:
        certificate signed by unknown authority
    near_misses:
      - >-
        govc: Post https://vcenter.example.com/sdk: x509: certificate signed by unknown authority
