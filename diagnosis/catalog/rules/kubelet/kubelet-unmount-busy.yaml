title: 'unmount failed: exit status 32 Output: umount: …: target is busy'
operation: unmount
persistence: unknown
confidence: likely
patterns:
  - 'umount: */kubelet/*target is busy'
  - 'unmount failed*target is busy'
  - 'UnmountVolume*target is busy'
  - 'UnmountVolume*device or resource busy'
  - 'is still mounted by other references'
  - 'error cleaning subpath mount*Failed to unmount path'
  - 'rbd: unmap failed: (16)'
summary:
  en: >-
    The volume cannot be unmounted, likely because a process or another mount on the node still uses
    it.
  ja: ボリュームをアンマウントできません。ノード上のプロセスや別のマウントがまだ使っている可能性があります。
explanation:
  en: >-
    A leftover container process, or a monitoring, backup or antivirus agent that mounts the kubelet
    directory, can hold the volume. Until it is released, the pod can stay Terminating and the
    volume cannot move to another node.
  ja: 終了しなかったコンテナのプロセスや、kubelet のディレクトリをマウントする監視、バックアップ、ウイルス対策のエージェントが、ボリュームを使い続けることがあります。解放されるまで Pod は Terminating のままになり、ボリュームを別のノードに移せません。
confirm:
  command: lsof MOUNT_PATH
  en: >-
    As root on the node, list the processes that use the volume. Replace MOUNT_PATH with the path in
    the error.
  ja: エラー中のパスを指定し、ノードで root として実行します。ボリュームを使っているプロセスが表示されます。
fix:
  en: >-
    Stop the process that uses the volume. If the error lists another mount of the volume, unmount
    it. Set mountPropagation: HostToContainer for agents that mount the kubelet directory. If you
    cannot find what uses the volume, drain and reboot the node, and then uncordon it.
  ja: >-
    そのプロセスを停止するか、エラーに示された余分なマウントをアンマウントします。kubelet のディレクトリをマウントするエージェントには、mountPropagation: HostToContainer を設定します。使用元が見つからない場合は、ノードを drain して再起動し、uncordon します。
  by_hand: [drain-node]
risk:
  en: >-
    Stopping a process that writes to the volume can lose unsaved data, and draining the node
    restarts its pods. Do not force detach the volume while it is mounted, because that can corrupt
    it.
  ja: 書き込み中のプロセスを止めると未保存のデータが失われることがあり、drain するとノード上の Pod が再起動します。ボリュームが破損するおそれがあるため、マウントしたまま強制デタッチしないでください。
sources:
  - https://github.com/kubernetes/kubernetes/issues/113426
  - https://github.com/dell/csm/issues/146
  - https://github.com/kubernetes/kubernetes/issues/36983
  - https://github.com/kubernetes/kubernetes/issues/110818
  - https://github.com/rook/rook/issues/7787
examples:
  - >-
    UnmountVolume.TearDown failed for volume "data" : unmount failed: exit status 32 Output: umount:
    /var/lib/kubelet/pods/69fd/volumes/kubernetes.io~csi/data/mount: target is busy.
  - >-
    error cleaning subpath mount /var/lib/kubelet/pods/886f/volume-subpaths/pv/app/6: Failed to
    unmount path /var/lib/kubelet/pods/886f/volume-subpaths/pv/app/6
  - >-
    E0330 08:29:53.448386 29552 utils.go:123] ID: 163 GRPC error: rpc error: code = Internal desc =
    rbd: unmap for spec (pool/csi-vol-eed7) failed (exit status 16): (rbd: sysfs write failed rbd:
    unmap failed: (16) Device or resource busy
near_misses:
  - >-
    UnmountVolume.TearDown succeeded for volume "data"
