operation: provision
persistence: unknown
confidence: generic
patterns:
  - 'waiting for a volume to be created*csi.ceph.com'
context:
  - 'csi.ceph.com'
unless:
  - 'MountVolume.'
  - 'MapVolume.'
summary:
  en: >-
    Ceph CSI has not created the volume, likely because its provisioner is not running or the
    StorageClass names the wrong provisioner.
  ja: Ceph CSI がボリュームを作成していません。provisioner が動作していないか、StorageClass の provisioner 名が誤っている可能性があります。
explanation:
  en: >-
    A running provisioner adds a Provisioning event to the PVC within about a minute. If that event
    is missing, the provisioner is down or its name differs from the one in the StorageClass. Rook
    prefixes that name with the operator's namespace. If the event is present, the provisioner may
    be unable to reach Ceph, or Ceph may be unhealthy.
  ja: provisioner が動作していれば、1 分ほどで PVC に Provisioning イベントが記録されます。記録がなければ、provisioner が停止しているか、名前が StorageClass の指定と異なります。Rook は名前の先頭に operator の Namespace を付けます。記録がある場合は、Ceph に接続できないか、Ceph が正常でない可能性があります。
confirm:
  command: kubectl get pods -A | grep -E '(rbd|ceph).*(provisioner|ctrlplugin)'
  en: >-
    Check that the Ceph CSI provisioner pods exist and are Running.
  ja: Ceph CSI の provisioner Pod が存在し、Running であることを確認します。
fix:
  en: >-
    If the provisioner pods are missing, enable the driver in Rook or install Ceph CSI. If they are
    failing, check their events and logs. If they are running, make sure that the StorageClass's
    provisioner matches a name in kubectl get csidriver, and then check ceph status.
  ja: provisioner Pod がなければ、Rook でドライバーを有効にするか、Ceph CSI をインストールする。Pod が失敗している場合は、イベントとログを確認します。動作している場合は、StorageClass の provisioner が kubectl get csidriver の名前と一致することを確かめ、ceph status を確認します。
lesson: volumes
sources:
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/Documentation/Troubleshooting/ceph-csi-common-issues.md
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/Documentation/Troubleshooting/ceph-common-issues.md
  - https://github.com/rook/rook/issues/14071
examples:
  - >-
    waiting for a volume to be created, either by external provisioner "rook-ceph.rbd.csi.ceph.com"
    or manually created by system administrator
near_misses:
  - >-
    waiting for a volume to be created, either by external provisioner "ebs.csi.aws.com" or manually
    created by system administrator
