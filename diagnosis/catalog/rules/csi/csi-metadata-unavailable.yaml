title: failed to fetch ECS instance identity document
operation: start-driver
persistence: unknown
confidence: likely
patterns:
  - 'failed to fetch ECS instance identity document'
  - 'could not get metadata from OSC'
  - 'Failed connect to 100.100.100.200:80'
context:
  - 'csi'
  - 'metadata from OSC'
  - 'ECS instance identity document'
summary:
  en: >-
    The CSI driver cannot identify its node, likely because it cannot reach the cloud's instance
    metadata service.
  ja: クラウドのインスタンスメタデータサービスに接続できないため、CSI ドライバーがノードを識別できない可能性があります。
explanation:
  en: >-
    Cloud drivers read the instance ID, the region and sometimes credentials from the metadata
    service. The service exists only on that provider's VMs, and a hop limit, a CNI plugin or a
    NetworkPolicy can keep pods from reaching it.
  ja: クラウドのドライバーは、メタデータサービスからインスタンス ID、リージョン、場合によっては認証情報を読みます。このサービスはそのプロバイダーの VM にしかなく、ホップ制限、CNI プラグイン、NetworkPolicy が Pod からの接続を遮断することもあります。
confirm:
  command: kubectl get nodes -o custom-columns=NAME:.metadata.name,PROVIDER:.spec.providerID
  en: Check whether the failing driver pod runs on a VM of the driver's cloud provider.
  ja: 失敗しているドライバーの Pod のノードが、そのプロバイダーの VM か確認します。
fix:
  en: >-
    Run the driver only on that provider's nodes, and use other storage elsewhere. On those nodes,
    allow the driver to reach the metadata address, or run its pod with hostNetwork.
  ja: ドライバーをそのプロバイダーのノードだけで動かし、ほかのノードでは別のストレージを使います。そのプロバイダーのノードでは、ドライバーからメタデータのアドレスへの接続を許可するか、Pod を hostNetwork で動かします。
risk:
  en: >-
    The metadata service can expose the node's credentials, so allow only the driver's pods to
    access it.
  ja: メタデータサービスからノードの認証情報を取得できることがあるため、許可はドライバーの Pod に限定してください。
lesson: volumes
sources:
  - https://github.com/digitalocean/csi-digitalocean/issues/328
  - https://github.com/digitalocean/csi-digitalocean/issues/138
  - https://github.com/kubernetes-sigs/alibaba-cloud-csi-driver/issues/1291
  - https://github.com/kubernetes-sigs/alibaba-cloud-csi-driver/issues/388
  - https://github.com/outscale/osc-bsu-csi-driver/issues/247
examples:
  - >-
    failed to fetch ECS instance identity document: failed to fetch token: unexpected status error:
    404
  - >-
    panic: could not get metadata from OSC: EC2 instance metadata is not available
near_misses:
  - >-
    curl: (7) Failed connect to 100.100.100.200:80; Connection timed out
causes:
  - id: ebs-metadata-unavailable
    driver: aws-ebs
    title: did not find aws instance ID in node providerID
    patterns:
      - 'panic: EC2 instance metadata is not available'
      - 'node providerID empty, cannot parse'
      - 'did not find aws instance ID in node providerID'
      - 'error getting instance data from ec2 metadata or kubernetes api'
      - 'IMDS metadata and Kubernetes metadata are both unavailable'
      - 'all specified --metadata-sources*are unavailable'
      - 'Could not determine region from any metadata service'
      - 'could not get metadata from AWS'
    summary:
      en: >-
        The AWS CSI driver cannot start, likely because its pods cannot reach EC2 instance metadata
        (IMDS) and the Node provides no fallback.
      ja: AWS の CSI ドライバーが起動できません。Pod が EC2 インスタンスメタデータ(IMDS)に到達できず、Node からも情報を得られない可能性があります。
    confirm:
      command: aws ec2 describe-instances --instance-ids INSTANCE_ID
      en: >-
        Check MetadataOptions for an HttpPutResponseHopLimit of 1 or a disabled HttpEndpoint.
        Replace INSTANCE_ID with the node's instance ID.
      ja: ノードのインスタンス ID を指定します。MetadataOptions で HttpPutResponseHopLimit が 1 か、HttpEndpoint が無効になっていないか確認します。
    fix:
      en: >-
        Set these values in the EBS chart, so that the node plugin reaches IMDS through the host and
        the controller does not need it. Alternatively, raise the IMDS hop limit to 2 on the
        instances and in their launch template.
      ja: EBS のチャートに次の値を設定します。ノードプラグインはホスト経由で IMDS に接続し、コントローラーは IMDS が不要になります。または、インスタンスと起動テンプレートで IMDS のホップ制限を 2 に引き上げます。
      yaml: |
        # values.yaml
        controller:
          region: AWS_REGION
        node:
          hostNetwork: true
    risk:
      en: Raising the IMDS hop limit lets every pod on the node obtain the node role's credentials.
      ja: ホップ制限を上げると、ノード上のすべての Pod がノードのロールの認証情報を取得できるようになります。
    sources:
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/docs/install.md
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/1632
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/2031
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/474
      - https://github.com/kinvolk/lokomotive/issues/864
      - https://github.com/kubernetes/cloud-provider-aws/issues/1061
      - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/362
    examples:
      - >-
        panic: did not find aws instance ID in node providerID string
      - >-
        panic: error getting instance data from ec2 metadata or kubernetes api
    near_misses:
      - >-
        "Retrieving IMDS metadata failed, falling back to Kubernetes metadata"
  - id: efs-mount-metadata-unavailable
    driver: aws-efs
    title: Error retrieving region. Please set the "region" parameter
    operation: mount
    patterns:
      - 'Error retrieving region'
      - 'AWS Access Key ID and Secret Access Key are not found in AWS credentials file'
    context:
      - 'efs.csi.aws.com'
      - '-t efs'
      - 'efs-utils'
      - 'mount.efs'
      - 'Could not mount "fs-'
      - 'instance security credentials service'
    summary:
      en: >-
        The EFS mount helper cannot get its region or credentials, likely because it cannot reach
        EC2 instance metadata (IMDS).
      ja: EFS のマウントヘルパーがリージョンや認証情報を取得できません。EC2 インスタンスメタデータ (IMDS) に接続できない可能性があります。
    confirm:
      command: kubectl get daemonset efs-csi-node -n kube-system -o yaml
      en: Check the image version and that hostNetwork is true.
      ja: イメージのバージョンと、hostNetwork が true であることを確認します。
    fix:
      en: >-
        Upgrade the driver and run efs-csi-node with hostNetwork. Without IMDS, set the region mount
        option, and assign an IAM role to efs-csi-node-sa.
      ja: ドライバーをアップグレードし、efs-csi-node を hostNetwork で実行します。IMDS を使えない場合は、region マウントオプションを設定し、efs-csi-node-sa に IAM ロールを割り当てます。
    risk:
      en: >-
        Restarting or upgrading efs-csi-node can hang a node's EFS mounts, so drain each node first.
      ja: efs-csi-node の再起動やアップグレードで EFS のマウントがハングすることがあるため、先に各ノードをドレインしてください。
    sources:
      - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/1111
      - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/742
      - https://github.com/kubernetes-sigs/aws-efs-csi-driver/issues/1270
      - https://github.com/aws/efs-utils/issues/80
      - https://github.com/aws/efs-utils/blob/def6e74fbbe891d07212b5bcd82109d5e5b59be7/src/efs_utils_common/metadata.py
    examples:
      - >-
        Error retrieving region. Please set the "region" parameter in the efs-utils configuration
        file.
    near_misses:
      - >-
        terraform: Error retrieving region list
  - id: cinder-metadata-unavailable
    driver: cinder
    title: unable to retrieve instance id of node
    patterns:
      - 'unable to retrieve instance id of node'
      - 'retrieving availability zone from MetaData service failed'
      - 'desc = open /var/lib/cloud/data/instance-id: no such file'
    confirm:
      command: nc -vz 169.254.169.254 80
      en: >-
        On the node, check whether the metadata service is reachable. A timeout or a refused
        connection confirms the cause.
      ja: ノードで実行します。タイムアウトまたは接続拒否なら、これが原因です。
    fix:
      en: >-
        Restore access to the metadata service. Alternatively, use instances with a config drive and
        a current driver, and set search-order=configDrive,metadataService under [Metadata] in
        cloud.conf. Do not run the plugin on nodes outside OpenStack.
      ja: メタデータサービスへの接続を復旧します。または、コンフィグドライブのあるインスタンスと新しいドライバーを使い、cloud.conf の [Metadata] に search-order=configDrive,metadataService を設定します。OpenStack 以外のノードではプラグインを動かさないようにします。
    risk:
      en: >-
        The metadata service exposes the instance's user data, so allow access only for the driver.
        Replacing an instance erases its node-local data.
      ja: メタデータサービスはインスタンスのユーザーデータを公開するため、アクセスはドライバーだけに許可してください。インスタンスを入れ替えると、ノードのローカルデータが消去されます。
    sources:
      - https://github.com/kubernetes/cloud-provider-openstack/issues/2622
      - https://github.com/kubernetes/cloud-provider-openstack/issues/1030
      - https://github.com/kubernetes/cloud-provider-openstack/issues/1947
      - https://github.com/kubernetes/cloud-provider-openstack/issues/325
      - https://github.com/kubernetes/cloud-provider-openstack/blob/c453fb7c9/docs/cinder-csi-plugin/using-cinder-csi-plugin.md
    examples:
      - >-
        rpc error: code = Internal desc = [NodeGetInfo] unable to retrieve instance id of node error
        fetching http://169.254.169.254/openstack/latest/meta_data.json: dial tcp
        169.254.169.254:80: i/o timeout
    near_misses:
      - >-
        Got instance id from /var/lib/cloud/data/instance-id: i-0008fe64
  - id: hetzner-metadata-unreachable
    driver: hetzner
    title: failed to fetch server ID from metadata service
    patterns:
      - 'failed to fetch server ID from metadata service'
      - 'failed to get location from metadata service'
      - '169.254.169.254/hetzner/v1/metadata*dial tcp'
    context:
      - 'hcloud-csi'
      - 'csi.hetzner.cloud'
      - 'server ID from metadata service'
      - 'location from metadata service'
    confirm:
      command: nc -vz 169.254.169.254 80
      en: >-
        Check whether the node itself can connect to the metadata service. If the command succeeds
        on the node, the pod network is blocking the request.
      ja: ノードで実行します。接続できる場合は、Pod ネットワークが要求を遮断しています。
    fix:
      en: >-
        On a Cloud server, allow traffic to 169.254.169.254 and restart the driver pod. If nothing
        blocks that address, contact Hetzner. Label Robot servers with
        instance.hetzner.cloud/provided-by=robot so that the driver does not run there.
      ja: Cloud サーバーでは、169.254.169.254 への通信を許可してドライバーの Pod を再起動します。遮断するものがなければ Hetzner に問い合わせます。Robot サーバーには instance.hetzner.cloud/provided-by=robot ラベルを付け、ドライバーが動作しないようにします。
    risk:
      en: The metadata service exposes the server's user data, so allow access only for the driver.
      ja: メタデータサービスはサーバーのユーザーデータを公開するため、アクセスはドライバーだけに許可してください。
    sources:
      - https://github.com/hetznercloud/csi-driver/issues/318
      - https://github.com/hetznercloud/csi-driver/blob/53ead0b/docs/kubernetes/explanation/integration-with-robot-servers.md
      - https://github.com/hetznercloud/csi-driver/blob/53ead0b/internal/app/app.go
    examples:
      - >-
        level=error msg="failed to fetch server ID from metadata service" err="Get
        \"http://169.254.169.254/hetzner/v1/metadata/instance-id\": dial tcp 169.254.169.254:80:
        connect: connection refused"
    near_misses:
      - >-
        Get "http://169.254.169.254/latest/meta-data/instance-id": dial tcp 169.254.169.254:80: i/o
        timeout
      - >-
        hcloud-cloud-controller-manager: Get
        "http://169.254.169.254/hetzner/v1/metadata/private-networks": dial tcp 169.254.169.254:80:
        i/o timeout
