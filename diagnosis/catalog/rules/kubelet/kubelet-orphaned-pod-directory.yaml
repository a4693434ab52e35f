title: Orphaned pod "…" found, but volume paths are still present on disk
operation: unmount
persistence: unknown
confidence: likely
patterns:
  - 'orphaned pod*found, but volume'
  - 'orphaned pod*found, but error'
  - 'orphaned pod*found, but failed to'
  - 'found, but error*occurred during checking mounted volumes from disk'
unless:
  - 'but volumes are not cleaned up'
summary:
  en: >-
    The kubelet cannot clean up a deleted pod's volumes, likely because a crash or an interrupted
    unmount left its directory inconsistent.
  ja: 削除済みの Pod のボリュームを kubelet が後片付けできません。クラッシュやアンマウントの中断で、ディレクトリが不整合になった可能性があります。
explanation:
  en: >-
    A mount or a file such as vol_data.json remains in the pod's directory, or the kubelet cannot
    inspect it. The kubelet leaves the directory in place to avoid destroying data. Running pods are
    normally unaffected.
  ja: Pod のディレクトリにマウントや vol_data.json などのファイルが残っているか、kubelet がその中を確認できません。kubelet はデータを壊さないように、ディレクトリをそのままにします。通常、実行中の Pod には影響しません。
confirm:
  command: findmnt -l | grep POD_UID
  en: >-
    On the node, check whether the pod still has mounts. Any output means that a volume is still
    mounted. Use the pod UID in the original log line (POD_UID).
  ja: 元のログの行にある Pod の UID(POD_UID)を指定して、ノードで実行します。出力があれば、ボリュームがまだマウントされています。
fix:
  en: >-
    Unmount anything that is still mounted under the pod's directory. Only then move leftover files
    out of the directory, and the kubelet removes the rest. Upgrade Kubernetes if the error recurs.
  ja: Pod のディレクトリ以下に残っているマウントをアンマウントします。その後で残ったファイルを別の場所に移動すると、残りは kubelet が削除します。再発する場合は Kubernetes をアップグレードします。
values:
  POD_UID: 'pod "*" found, but'
risk:
  en: >-
    Never delete the pod's directory recursively. If a volume is still mounted there, deleting the
    directory erases the volume's data.
  ja: ディレクトリを再帰的に削除しないでください。ボリュームがマウントされたままだと、そのデータが消えます。
sources:
  - https://github.com/kubernetes/kubernetes/issues/60987
  - https://github.com/kubernetes/kubernetes/issues/114698
  - https://github.com/longhorn/longhorn/issues/3207
  - https://github.com/kubernetes/kubernetes/issues/101378
  - https://github.com/kubernetes/kubernetes/issues/101911
  - https://github.com/kubernetes/kubernetes/issues/108217
  - https://github.com/rook/rook/issues/2589
examples:
  - >-
    orphaned pod "228e5c3e" found, but error occurred when trying to remove the volumes dir: not a
    directory
  - >-
    Orphaned pod "5da3387d" found, but volume paths are still present on disk
  - >-
    pod "662f" found, but error stat /var/lib/kubelet/pods/662f/volumes/ceph.rook.io~rook/store:
    permission denied occurred during checking mounted volumes from disk
near_misses:
  - >-
    Cleaned up orphaned pod volumes dir
  - >-
    volume data file saved successfully
  - >-
    Orphaned pod "5da3387d" found, but volumes are not cleaned up
