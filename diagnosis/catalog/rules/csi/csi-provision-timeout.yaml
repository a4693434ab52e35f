title: failed to provision volume with StorageClass … context deadline exceeded
operation: provision
persistence: unknown
confidence: generic
patterns:
  - 'failed to provision volume*DeadlineExceeded'
  - 'failed to provision volume*deadline exceeded'
  - 'failed to provision volume*An operation with the given Volume'
  - 'failed to provision volume*is already in progress'
  - 'CreateVolume*code = DeadlineExceeded'
  - 'failed to wait for volume creation to complete'
  - 'failed to provision volume with StorageClass "*": timed out waiting for the condition'
  - 'failed to provision volume*code = Aborted desc = pending'
  - 'failed to provision volume*context timeout'
summary:
  en: >-
    Provisioning timed out, likely because the CSI controller plugin cannot reach the storage API or
    the API is slow.
  ja: プロビジョニングがタイムアウトしました。CSI コントローラープラグインがストレージ API に到達できないか、API の応答が遅い可能性があります。
explanation:
  en: >-
    The provisioner retries after each timeout. Until the first call ends, the driver may reject
    retries with "operation already exists". A slow operation, such as a large restore or clone,
    eventually succeeds, but a call blocked by DNS, a firewall or a proxy does not.
  ja: プロビジョナーはタイムアウトするたびに再試行します。最初の呼び出しが終わるまで、ドライバーは再試行を operation already exists で拒否することがあります。大きな復元やクローンなどの遅い処理はいずれ成功しますが、DNS、ファイアウォール、プロキシで遮断されている場合は成功しません。
confirm:
  command: kubectl logs DRIVER_POD -n DRIVER_NAMESPACE --all-containers --tail=200
  en: >-
    Look for the storage API call that is slow or failing. Replace DRIVER_POD and DRIVER_NAMESPACE
    with the name and namespace of the driver's controller pod.
  ja: 遅い、または失敗しているストレージ API の呼び出しを探します。DRIVER_POD と DRIVER_NAMESPACE は、ドライバーのコントローラーの Pod の名前と Namespace に置き換えてください。
fix:
  en: >-
    Check that the storage system is healthy and that the controller plugin can reach the storage
    API. If the API responds but provisioning is slow, increase the --timeout flag of the
    csi-provisioner sidecar.
  ja: ストレージシステムが正常で、コントローラープラグインからストレージ API に到達できることを確認してください。API は応答するもののプロビジョニングが遅い場合は、csi-provisioner サイドカーの --timeout を延ばします。
lesson: volumes
sources:
  - https://github.com/kubernetes-csi/external-provisioner/blob/0688604faa43ae14273cf71fbfde4f3534ec6b8c/pkg/controller/controller.go
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/pkg/driver/controller.go
  - https://github.com/rook/rook/issues/5480
  - https://github.com/longhorn/longhorn-manager/blob/5ddaa369fa7e3b0da9ee9fd42dbec24e25f793f6/csi/controller_server.go
  - https://github.com/kubernetes/cloud-provider-openstack/issues/535
  - https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/143
  - https://github.com/juicedata/juicefs-csi-driver/issues/419
examples:
  - >-
    failed to provision volume with StorageClass "fast": rpc error: code = DeadlineExceeded desc =
    context deadline exceeded
  - >-
    failed to provision volume with StorageClass "fast": rpc error: code = Aborted desc = an
    operation with the given Volume ID pvc-a8b6 already exists
  - >-
    CreateVolume failed, supports topology = false, node selected false => may reschedule = false =>
    state = Background: rpc error: code = DeadlineExceeded desc = context deadline exceeded
  - >-
    failed to provision volume with StorageClass "fast": timed out waiting for the condition
  - >-
    failed to provision volume with StorageClass "fast": rpc error: code = Aborted desc = pending
  - >-
    failed to provision volume with StorageClass "fast": rpc error: code = Internal desc = context
    timeout
near_misses:
  - >-
    Readiness probe failed: context deadline exceeded
  - >-
    External provisioner is provisioning volume for claim "app/data"
causes:
  - id: ebs-provision-timeout
    driver: aws-ebs
    title: failed to provision volume with StorageClass … context deadline exceeded
    patterns:
      - 'failed to provision volume*deadline exceeded'
      - 'could not create volume in EC2*context canceled'
      - 'could not create volume in EC2*deadline exceeded'
      - 'could not create volume in EC2*i/o timeout'
      - 'could not create volume in EC2*send request failed'
      - 'could not create volume in EC2*no such host'
      - 'failed to provision volume*RequestCanceled'
      - 'dry-run EC2 API call failed'
    context:
      - 'ebs.csi.aws.com'
      - 'ebs.csi.eks.amazonaws.com'
      - 'aws-ebs'
      - 'volume in EC2'
      - 'EC2: CreateVolume'
      - 'StorageClass "gp2'
      - 'StorageClass "gp3'
      - 'StorageClass "ebs'
      - 'volume "vol-0'
      - 'volume vol-0'
      - 'dry-run EC2 API call'
    unless:
      - 'efs.csi.aws.com'
      - 'fsx.csi.aws.com'
      - 'StorageClass "efs'
      - 'StorageClass "fsx'
    summary:
      en: >-
        The EBS CSI controller's calls to EC2 fail, likely because the controller cannot reach the
        EC2 or STS API, or has no IAM role.
      ja: EBS CSI コントローラーの EC2 呼び出しが失敗しています。EC2 や STS の API に到達できないか、IAM ロールがない可能性があります。
    confirm:
      command: kubectl logs -n kube-system -l app=ebs-csi-controller -c ebs-plugin --tail=100
      en: Look for DNS, connection or credential errors in the controller's log.
      ja: コントローラーのログで、DNS、接続、認証情報のエラーを探します。
    fix:
      en: >-
        Give ebs-csi-controller-sa in kube-system an IAM role (ROLE_ARN) that has the driver's
        policy.
      ja: kube-system の ebs-csi-controller-sa に、ドライバーのポリシーを付けた IAM ロール (ROLE_ARN) を割り当てます。
      yaml: |
        # ServiceAccount
        metadata:
          annotations:
            eks.amazonaws.com/role-arn: ROLE_ARN
    then:
      - en: Restart the controller.
        ja: コントローラーを再起動します。
        command: kubectl rollout restart deployment/ebs-csi-controller -n kube-system
      - en: >-
          If it already has a role, check that its pods can resolve and reach the EC2 and STS
          endpoints on port 443.
        ja: すでにロールがある場合は、Pod が EC2 と STS のエンドポイントを名前解決でき、ポート 443 に接続できることを確認します。
    sources:
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/889
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/1218
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/2421
      - https://github.com/kubernetes-csi/external-provisioner/issues/678
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/pkg/driver/identity.go
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/pkg/cloud/cloud.go
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/docs/install.md
    examples:
      - >-
        failed to provision volume with StorageClass "ebs-sc": rpc error: code = DeadlineExceeded
        desc = context deadline exceeded
      - >-
        failed to provision volume with StorageClass "gp3": rpc error: code = Internal desc = Could
        not create volume "pvc-1f0c": could not create volume in EC2: operation error EC2:
        CreateVolume, get identity: get credentials: request canceled, context canceled
      - >-
        rpc error: code = FailedPrecondition desc = Failed health check (verify network connection
        and IAM credentials): dry-run EC2 API call failed: operation error EC2:
        DescribeAvailabilityZones, context deadline exceeded
    near_misses:
      - >-
        failed to provision volume with StorageClass "standard": rpc error: code = DeadlineExceeded
        desc = context deadline exceeded
  - id: ceph-provision-stuck
    driver: ceph
    title: an operation with the given Volume ID pvc-… already exists
    patterns:
      - 'failed to provision volume*deadline exceeded'
      - 'failed to provision volume*DeadlineExceeded'
      - 'an operation with the given Volume ID pvc-*already exists'
      - 'Slow GRPC call /csi.v1.Controller/CreateVolume'
      - 'CreateVolume failed*DeadlineExceeded'
    context:
      - 'csi.ceph.com'
      - 'rook-ceph'
      - 'ceph-block'
      - 'cephfs'
      - 'csi-rbd'
      - 'ceph-rbd'
      - 'ceph-csi'
      - 'Req-ID: pvc-'
      - 'rbd_util.go'
      - 'Slow GRPC call'
    unless:
      - 'MountVolume.'
      - 'MapVolume.'
    overrides:
      - ceph-provisioner-waiting
    summary:
      en: >-
        Ceph CSI has not created the volume, likely because it cannot reach Ceph or too few OSDs are
        up.
      ja: Ceph CSI がボリュームを作成していません。Ceph に接続できないか、稼働中の OSD が足りない可能性があります。
    confirm:
      command: ceph status
      en: >-
        In the Rook toolbox or on a Ceph host, check whether Ceph is healthy. Look for missing OSDs,
        inactive PGs and slow operations.
      ja: Rook の toolbox か Ceph のホストで、Ceph が正常かを確認します。OSD の不足、inactive な PG、slow ops を探します。
    fix:
      en: Fix any problem that ceph status reports, such as too few OSDs.
      ja: OSD の不足など、ceph status が示す問題を解消します。
    then:
      - en: >-
          Check the monitor addresses in the CSI ConfigMap, and allow TCP 3300, 6789 and 6800-7568
          from the provisioner pods.
        ja: CSI の ConfigMap にあるモニターのアドレスを確認し、プロビジョナーの Pod からの TCP 3300、6789、6800-7568 を許可します。
      - en: Initialize the RBD pool if you created it manually. Then restart the provisioner pods.
        ja: RBD プールを手動で作成した場合は初期化します。その後、プロビジョナーの Pod を再起動します。
        command: rbd pool init POOL_NAME
    risk:
      en: >-
        If you add OSDs with Rook, it formats every empty device that matches the CephCluster's
        storage settings.
      ja: Rook は、CephCluster の storage 設定に一致する空のデバイスをすべて使用します。
    sources:
      - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/Documentation/Troubleshooting/ceph-csi-common-issues.md
      - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/Documentation/Troubleshooting/ceph-common-issues.md
      - https://github.com/ceph/ceph-csi/issues/4009
      - https://github.com/rook/rook/issues/10504
      - https://github.com/ceph/ceph-csi/issues/3746
      - https://github.com/ceph/ceph-csi/issues/1062
      - https://github.com/ceph/ceph-csi/blob/52fcb7b00c3d586c12c05593b1c73ad2c42b171f/internal/csi-common/utils.go
    examples:
      - >-
        failed to provision volume with StorageClass "csi-rbd-sc": rpc error: code = Aborted desc =
        an operation with the given Volume ID pvc-4383ea14 already exists
      - >-
        failed to provision volume with StorageClass "rook-ceph-block": rpc error: code =
        DeadlineExceeded desc = context deadline exceeded
      - >-
        ID: 21 Req-ID: pvc-4541 GRPC error: rpc error: code = Aborted desc = an operation with the
        given Volume ID pvc-4541 already exists
    near_misses:
      - >-
        failed to provision volume with StorageClass "gp3": rpc error: code = DeadlineExceeded desc
        = context deadline exceeded
  - id: nfs-provision-timeout
    driver: nfs
    title: failed to provision volume with StorageClass … context deadline exceeded
    patterns:
      - 'failed to provision volume*deadline exceeded'
      - 'failed to provision volume*operation with the given Volume ID'
      - 'failed to mount nfs server'
    context:
      - 'nfs.csi.k8s.io'
      - 'csi-nfs'
      - 'nfs-csi'
      - 'failed to mount nfs server'
    summary:
      en: >-
        The NFS CSI driver cannot create or delete the volume, likely because its controller cannot
        reach or mount the NFS server.
      ja: NFS CSI ドライバーがボリュームを作成または削除できません。コントローラーが NFS サーバーに到達できないか、マウントできない可能性があります。
    confirm:
      command: kubectl logs -n kube-system -l app=csi-nfs-controller -c nfs --tail=100
      en: >-
        Check the controller's log for the mount command and its output. If no result follows the
        command, the server is not responding.
      ja: mount コマンドとその出力を探します。結果のない mount は、サーバーが応答していないことを示します。
    fix:
      en: >-
        Allow TCP 2049 from the nodes, and only from them, to the server. NFSv3 also needs port 111
        and the mountd port.
      ja: ノードだけを送信元として、サーバーへの TCP 2049 を許可します。NFSv3 ではポート 111 と mountd のポートも必要です。
    then:
      - en: >-
          If the server is reachable, use a StorageClass with the right server, share and nfsvers
          mount option.
        ja: サーバーに到達できる場合は、server、share、マウントオプション nfsvers が正しい StorageClass を使います。
    sources:
      - https://github.com/kubernetes-csi/csi-driver-nfs/issues/929
      - https://github.com/kubernetes-csi/csi-driver-nfs/blob/d3b27c00743a5317325107c1d2fb8fd4cf057a16/pkg/nfs/controllerserver.go
    examples:
      - >-
        failed to provision volume with StorageClass "nfs-csi": rpc error: code = DeadlineExceeded
        desc = context deadline exceeded
      - >-
        failed to provision volume with StorageClass "nfs-csi": rpc error: code = Internal desc =
        failed to mount nfs server: rpc error: code = Internal desc = mount failed: exit status 32
        Mounting command: mount Mounting arguments: -t nfs 10.0.0.5:/export /tmp/pvc-1f0c Output:
        mount.nfs: Resource temporarily unavailable
    near_misses:
      - >-
        failed to provision volume with StorageClass "gp3": rpc error: code = DeadlineExceeded desc
        = context deadline exceeded
  - id: openebs-hostpath-helper-timeout
    driver: openebs
    title: create process timeout after 120 seconds
    confidence: likely
    patterns:
      - 'create process timeout after'
    context:
      - 'openebs.io/local'
      - 'openebs-hostpath'
      - 'openebs-localpv'
    unless:
      - 'local-path'
    overrides:
      - local-path-helper-timeout
    summary:
      en: >-
        The OpenEBS Local PV provisioner timed out, likely because its helper pod cannot start or
        cannot write to the node's directory.
      ja: OpenEBS Local PV のプロビジョナーがタイムアウトしました。ヘルパー Pod が起動できないか、ノードのディレクトリに書き込めない可能性があります。
    confirm:
      command: kubectl get events -A | grep -e init-pvc -e cleanup-pvc
      en: Look for image pull, mount or sandbox errors in the helper pod's events.
      ja: ヘルパー Pod のイベントで、イメージの取得、マウント、サンドボックスのエラーを探します。
    fix:
      en: >-
        Check that the node is Ready, can pull the helper image, and can write to the directory that
        holds the volumes (BasePath). If the helper pod starts but fails, read its log during the
        next attempt. If SELinux denies access, label the directory container_file_t.
      ja: ノードが Ready で、ヘルパーのイメージを取得でき、ボリュームを置くディレクトリ(BasePath)に書き込めることを確認します。ヘルパー Pod が起動してから失敗する場合は、次の試行中にそのログを確認します。SELinux が拒否している場合は、ディレクトリに container_file_t ラベルを付けます。
    risk:
      en: >-
        A working helper pod also deletes the data of Released PVs whose reclaim policy is Delete.
        To keep it, set Retain first.
      ja: ヘルパー Pod が動くようになると、回収ポリシーが Delete の Released の PV のデータも削除されます。残す場合は、先に Retain にしてください。
    sources:
      - https://github.com/openebs/dynamic-localpv-provisioner/blob/2f165df9e37cd60ec88772d20e0acd2b655a347c/cmd/provisioner-localpv/app/helper_hostpath.go
      - https://github.com/openebs/openebs/issues/4259
    examples:
      - >-
        failed to provision volume with StorageClass "openebs-hostpath": create process timeout
        after 120 seconds
    near_misses:
      - >-
        failed to provision volume with StorageClass "local-path": create process timeout after 120
        seconds
  - id: local-path-helper-timeout
    driver: local-path
    title: 'failed to create volume …: create process timeout after 120 seconds'
    confidence: likely
    patterns:
      - 'create process timeout after'
    summary:
      en: >-
        The local volume provisioner timed out, likely because its helper pod cannot start or cannot
        write to the node's directory.
      ja: ローカルボリュームのプロビジョナーがタイムアウトしました。ヘルパー Pod が起動できないか、ノードのディレクトリに書き込めない可能性があります。
    confirm:
      command: kubectl get events -A | grep -e helper-pod -e create-pvc -e init-pvc -e cleanup-pvc
      en: Look for image pull, mount or sandbox errors in the helper pod's events.
      ja: ヘルパー Pod のイベントで、イメージの取得、マウント、サンドボックスのエラーを探します。
    fix:
      en: >-
        Check that the node is Ready, can pull the helper image (set in the ConfigMap
        local-path-config), and can write to the directory that holds the volumes. If the helper pod
        starts but fails, read its log during the next attempt. If SELinux denies access, label the
        directory container_file_t or, on k3s, install k3s-selinux.
      ja: ノードが Ready で、ヘルパーのイメージ(ConfigMap local-path-config で指定)を取得でき、ボリュームを置くディレクトリに書き込めることを確認します。ヘルパー Pod が起動してから失敗する場合は、次の試行中にそのログを確認します。SELinux が拒否している場合は、ディレクトリに container_file_t ラベルを付けるか、k3s では k3s-selinux をインストールします。
    risk:
      en: >-
        A working helper pod also deletes the data of Released PVs whose reclaim policy is Delete.
        To keep it, set Retain first.
      ja: ヘルパー Pod が動くようになると、回収ポリシーが Delete の Released の PV のデータも削除されます。残す場合は、先に Retain にしてください。
    sources:
      - https://github.com/rancher/local-path-provisioner/issues/192
      - https://github.com/rancher/local-path-provisioner/issues/277
      - https://github.com/rancher/local-path-provisioner/issues/359
      - https://github.com/rancher/local-path-provisioner/blob/9fa2a62eda441935d28b1d597aa5a3c665481d65/provisioner.go
      - https://github.com/openebs/dynamic-localpv-provisioner/blob/2f165df9e37cd60ec88772d20e0acd2b655a347c/cmd/provisioner-localpv/app/helper_hostpath.go
    examples:
      - >-
        failed to provision volume with StorageClass "local-path": failed to create volume pvc-1f0c:
        create process timeout after 120 seconds
      - >-
        failed to delete volume pvc-1f0c: failed to delete volume pvc-1f0c: create process timeout
        after 120 seconds
    near_misses:
      - >-
        Liveness probe failed: command timed out after 120 seconds
