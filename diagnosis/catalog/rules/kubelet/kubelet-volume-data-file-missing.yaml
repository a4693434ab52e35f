title: failed to open volume data file
operation: unmount
persistence: unknown
confidence: likely
patterns:
  - 'failed to open volume data file'
  - 'failed to parse volume data file'
  - 'vol_data.json: no such file or directory'
summary:
  en: >-
    The kubelet cannot unmount a deleted pod's volume, likely because a crash or interrupted unmount
    left vol_data.json missing or empty.
  ja: 削除済みの Pod のボリュームを kubelet がアンマウントできません。クラッシュやアンマウントの中断で、vol_data.json がなくなったか空になった可能性があります。
explanation:
  en: >-
    The kubelet records each CSI volume's driver and volume handle in vol_data.json, in the pod's
    directory. Without that file, it cannot ask the driver to unmount the volume. Running pods are
    normally unaffected.
  ja: kubelet は、各 CSI ボリュームのドライバーとボリュームハンドルを、Pod のディレクトリの vol_data.json に記録します。このファイルがないと、ドライバーにアンマウントを要求できません。通常、実行中の Pod には影響しません。
confirm:
  command: findmnt -l | grep POD_UID
  en: >-
    On the node, check whether the pod still has mounts. Any output means that a volume is still
    mounted. Use the pod UID in the original log line (POD_UID).
  ja: 元のログの行にある Pod の UID(POD_UID)を指定して、ノードで実行します。出力があれば、ボリュームがまだマウントされています。
fix:
  en: >-
    Unmount anything that is still mounted under the pod's directory. Only then move leftover files
    out of the directory and restart the kubelet. Upgrade Kubernetes if the error recurs.
  ja: Pod のディレクトリ以下に残っているマウントをアンマウントします。その後で残ったファイルを別の場所に移動し、kubelet を再起動します。再発する場合は Kubernetes をアップグレードします。
values:
  POD_UID: '/pods/*/volumes/kubernetes.io~csi/'
risk:
  en: >-
    Never delete the pod's directory recursively. If a volume is still mounted there, deleting the
    directory erases the volume's data.
  ja: ディレクトリを再帰的に削除しないでください。ボリュームがマウントされたままだと、そのデータが消えます。
lesson: volumes
sources:
  - https://github.com/longhorn/longhorn/issues/3207
  - https://github.com/kubernetes/kubernetes/issues/101378
  - https://github.com/kubernetes/kubernetes/issues/101911
  - https://github.com/kubernetes/kubernetes/issues/108217
examples:
  - >-
    UnmountVolume.NewUnmounter failed for volume "data" : kubernetes.io/csi: failed to open volume
    data file [/var/lib/kubelet/pods/f8c8/volumes/kubernetes.io~csi/data/vol_data.json]: no such
    file or directory
near_misses:
  - >-
    volume data file saved successfully
