title: 'umount: /…kubelet/…: not mounted'
operation: unmount
persistence: unknown
confidence: likely
patterns:
  - 'umount: /*kubelet/*: not mounted'
  - 'TearDownAt failed*volume not mounted'
  - 'GRPC error: *code = NotFound desc = volume not mounted'
summary:
  en: >-
    The unmount keeps failing, likely because the volume is already unmounted and the driver or
    kubelet treats that as an error.
  ja: ボリュームがすでにアンマウントされているのに、ドライバーや kubelet がそれをエラーとして扱うため、アンマウントが失敗し続けている可能性があります。
explanation:
  en: >-
    A node reboot, a manual unmount or an earlier attempt removed the mount. A repeated unmount must
    succeed, but some older versions return an error, so the pod stays Terminating.
  ja: ノードの再起動、手動のアンマウント、または以前の試行でマウントがなくなっています。アンマウントは繰り返しても成功する必要がありますが、一部の古いバージョンはエラーを返すため、Pod が Terminating のままになります。
confirm:
  command: findmnt MOUNT_PATH
  en: >-
    On the pod's node, check whether the volume is mounted. No output means that it is not. Replace
    MOUNT_PATH with the path in the error or the volume's path under the pod's directory.
  ja: Pod のノードで、エラーにあるパスか Pod のディレクトリ内のボリュームのパスを指定します。出力がなければ、マウントされていません。
fix:
  en: As root on the node, restart the kubelet, which can let the pod finish terminating.
  ja: ノードで root として kubelet を再起動します。Pod の終了が完了することがあります。
  command: systemctl restart kubelet
then:
  - en: Upgrade the CSI driver (for EBS, to 1.20 or later), or Kubernetes for an in-tree volume.
    ja: CSI ドライバーをアップグレードします (EBS では 1.20 以降)。in-tree のボリュームでは Kubernetes をアップグレードします。
risk:
  en: Restarting the kubelet can make the node briefly NotReady.
  ja: kubelet の再起動中は、ノードが一時的に NotReady になることがあります。
sources:
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/pull/1605
  - https://github.com/NetApp/trident/issues/572
  - https://github.com/kubernetes-sigs/secrets-store-csi-driver/issues/123
  - https://github.com/kubernetes/kubernetes/issues/114546
examples:
  - >-
    Unmount failed: exit status 32 Output: umount:
    /var/lib/kubelet/pods/97a3/volumes/kubernetes.io~csi/data/mount: not mounted
  - >-
    UnmountVolume.TearDown failed for volume "data" : kubernetes.io/csi: mounter.TearDownAt failed:
    rpc error: code = NotFound desc = volume not mounted
near_misses:
  - >-
    umount: /mnt/usb: not mounted
