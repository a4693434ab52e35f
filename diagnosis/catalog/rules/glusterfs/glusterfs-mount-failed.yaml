title: failed to fetch volume file
operation: mount
persistence: unknown
confidence: generic
patterns:
  - 'error information was pulled from the glusterfs log'
  - 'failed to fetch volume file'
  - 'failed to get the ''volume file'' from server'
  - 'glusterfs: mount failed'
  - 'Mounting glusterfs on * failed'
  - 'glusterfs: failed to get endpoints'
  - 'endpoints "glusterfs*" not found'
summary:
  en: >-
    The GlusterFS mount failed, likely because the volume is missing or stopped, or its servers or
    Endpoints cannot be reached.
  ja: GlusterFS のマウントに失敗しました。ボリュームが存在しないか停止している、あるいはサーバーや Endpoints に到達できない可能性があります。
explanation:
  en: >-
    The kubelet reads the server addresses from an Endpoints object in the pod's namespace. The node
    then fetches the volume's definition and connects to every brick by its host name. The mount
    also fails if the GlusterFS client is missing or older than the servers. Kubernetes 1.26 removed
    the in-tree glusterfs plugin.
  ja: kubelet は、Pod の Namespace にある Endpoints からサーバーのアドレスを取得します。その後、ノードがボリュームの定義を取得し、各ブリックにホスト名で接続します。クライアントがない場合や、サーバーより古い場合も失敗します。in-tree の glusterfs プラグインは Kubernetes 1.26 で削除されました。
confirm:
  command: gluster volume status
  en: >-
    On a Gluster server, check that the volume named in the PV's path is listed and that its bricks
    are online.
  ja: Gluster のサーバーで実行します。PV の path にあるボリュームが表示され、ブリックがオンラインである必要があります。
fix:
  en: >-
    Start glusterd and the volume. If the PV's path is not the volume's name, replace the PV. In the
    pod's namespace, create the Endpoints object and a Service with the same name. On every node,
    install a client that matches the servers, make the bricks' host names resolvable, and allow TCP
    24007 and the brick ports.
  ja: glusterd とボリュームを起動します。PV の path がボリューム名と異なる場合は、PV を作り直します。Pod の Namespace に Endpoints と同名の Service を作成します。すべてのノードで、バージョンの合うクライアントをインストールし、ブリックのホスト名を解決できるようにして、TCP 24007 とブリックのポートを許可します。
  by_hand: [recreate-pv]
then:
  - en: >-
      Before you upgrade to Kubernetes 1.26, which removed the glusterfs plugin, move the volumes to
      a CSI driver or an NFS export.
    ja: glusterfs プラグインが削除された Kubernetes 1.26 にアップグレードする前に、ボリュームを CSI ドライバーか NFS のエクスポートに移行します。
risk:
  en: >-
    If you replace the PV or its PVC to correct the PV's path, which cannot be edited, first set the
    PV's reclaim policy to Retain.
  ja: PV の path は変更できません。PV や PVC を作り直す前に、回収ポリシーを Retain にしてください。
sources:
  - https://github.com/openshift/openshift-ansible/issues/5308
  - https://github.com/openshift/openshift-ansible/issues/5197
  - https://github.com/kubernetes/kubernetes/issues/43515
  - https://github.com/gluster/glusterfs/issues/4201
examples:
  - >-
    E [glusterfsd-mgmt.c:1879:mgmt_getspec_cbk] 0-mgmt: failed to fetch volume file
    (key:registry-volume)
  - >-
    glusterfs: failed to get endpoints glusterfs-cluster[endpoints "glusterfs-cluster" not found]
near_misses:
  - >-
    endpoints "web" not found
