title: 'MountVolume.NewMounter initialization failed for volume "…" : path "…" does not exist'
operation: mount
persistence: permanent
confidence: certain
patterns:
  - 'NewMounter initialization failed*path "*" does not exist'
  - 'for volume "*" : path "/*" does not exist'
  - 'kubernetes.io~local-volume*special device * does not exist'
summary:
  en: The local PV's path does not exist on the node, or the kubelet cannot see it.
  ja: ローカル PV のパスがノードに存在しないか、kubelet から見えません。
explanation:
  en: >-
    Kubernetes does not create the path of a local PV. Its disk may not be mounted after a reboot,
    or the node may have been replaced. A kubelet that runs in a container (RKE, Talos) sees only
    the paths mounted into it.
  ja: Kubernetes はローカル PV のパスを作成しません。再起動後にディスクがマウントされていない場合や、ノードが置き換えられた場合があります。コンテナ内で動く kubelet(RKE、Talos)には、そこにマウントされたパスしか見えません。
confirm:
  command: ls -ld HOST_PATH
  en: >-
    On the pod's node, check whether the path exists. On minikube or kind, run the command inside
    the node's VM or container. Use the path in the error (HOST_PATH).
  ja: Pod のノードで、エラーにあるパスを指定して実行します。minikube や kind では、ノードの VM またはコンテナの中で実行します。
fix:
  en: >-
    On the node that the PV's nodeAffinity names, mount the disk or create the directory at the path
    in the error (HOST_PATH).
  ja: PV の nodeAffinity が示すノードで、ディスクをマウントするかディレクトリを作成します。エラー中のパス(HOST_PATH)を指定します。
  command: mkdir -p HOST_PATH
then:
  - en: >-
      If it exists, expose it to the kubelet with extra_binds (RKE) or machine.kubelet.extraMounts
      (Talos). On Docker Desktop with WSL 2, C: is /run/desktop/mnt/host/c.
    ja: >-
      パスが存在する場合は、extra_binds(RKE)や machine.kubelet.extraMounts(Talos)で kubelet から見えるようにします。WSL 2 の Docker Desktop では、C: は /run/desktop/mnt/host/c です。
values:
  HOST_PATH: 'path "*" does not exist'
risk:
  en: >-
    In a new directory, the application starts with no data. If the path held data, mount the
    original disk instead.
  ja: 新しいディレクトリでは、アプリケーションはデータのない状態で起動します。そのパスにデータがあった場合は、代わりに元のディスクをマウントしてください。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/sig-storage-local-static-provisioner/issues/107
  - https://github.com/kubernetes-sigs/sig-storage-local-static-provisioner/issues/100
  - https://github.com/openebs/openebs/issues/2767
examples:
  - >-
    MountVolume.NewMounter initialization failed for volume "local-pv-7f70" : path "/mnt/local/vol1"
    does not exist
near_misses:
  - >-
    error: the path "pv.yaml" does not exist
