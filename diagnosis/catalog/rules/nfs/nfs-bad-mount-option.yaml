title: 'mount.nfs: an incorrect mount option was specified'
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'mount.nfs: an incorrect mount option was specified'
  - 'mount.nfs4: an incorrect mount option was specified'
unless:
  - 'rpc.statd'
summary:
  en: >-
    The NFS mount failed, likely because mountOptions has an option that the node does not support.
  ja: NFS のマウントに失敗しました。ノードが対応していないオプションが mountOptions にある可能性があります。
explanation:
  en: >-
    Kubernetes does not validate mountOptions. A typo, an option for another filesystem, or an NFS
    version that the node's kernel lacks fails only at mount time. Options copied from an SMB
    example are a typical case.
  ja: Kubernetes は mountOptions を検証しません。入力ミス、別のファイルシステム用のオプション、ノードのカーネルが対応していない NFS バージョンは、マウント時に初めて失敗します。SMB の例からコピーしたオプションが典型例です。
confirm:
  command: kubectl get pv PV_NAME -o jsonpath='{.spec.mountOptions}'
  en: Compare each option with man nfs on the node.
  ja: 各オプションをノードの man nfs と照合します。
fix:
  en: >-
    Remove options that NFS does not support, such as dir_mode, file_mode, uid, gid and mfsymlinks,
    from the PV and the StorageClass. Most NFSv4 servers need only these.
  ja: dir_mode、file_mode、uid、gid、mfsymlinks など、NFS が対応していないオプションを PV と StorageClass から取り除きます。多くの NFSv4 サーバーでは、次の指定だけで十分です。
  yaml: |
    # PersistentVolume
    spec:
      mountOptions:
        - hard
        - nfsvers=4.1
lesson: volumes
sources:
  - https://github.com/kubernetes/minikube/issues/1085
examples:
  - >-
    MountVolume.SetUp failed for volume "data" : mount failed: exit status 32 Mounting command:
    mount Mounting arguments: -t nfs 10.0.0.5:/export
    /var/lib/kubelet/pods/1f0c/volumes/kubernetes.io~nfs/data Output: mount.nfs: an incorrect mount
    option was specified
near_misses:
  - >-
    mount.nfs: rpc.statd is not running but is required for remote locking. mount.nfs: an incorrect
    mount option was specified
