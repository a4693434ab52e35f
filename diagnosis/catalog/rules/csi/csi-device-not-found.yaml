title: MountVolume.MountDevice failed for volume … VolumeDeviceNotFound
operation: mount
persistence: unknown
confidence: generic
patterns:
  - 'MountVolume.*device not found'
  - 'MountVolume.*DeviceNotFound'
  - 'MountVolume.*find device path'
  - 'MountVolume.*is not mounted on node'
  - 'MountVolume.*special device /dev/*does not exist'
  - 'GRPC error: *special device /dev/*does not exist'
  - 'GRPC error: *find device path'
  - 'MountVolume.*device /dev/* is not found'
  - 'MountVolume.*/dev/*no such device or address'
  - 'MountVolume.*open /dev/*no such device'
  - 'MountVolume.*open /dev/*no such file'
  - 'MountVolume.*stat /dev/*no such file'
  - 'GRPC error: */dev/*no such device or address'
  - 'Can''t lookup blockdev'
unless:
  - 'fuse: device'
  - '/dev/fuse'
  - '/dev/nvme-fabrics'
overrides:
  - csi-backend-not-found
  - csi-target-path-missing
  - csi-mount-invalid-attributes
summary:
  en: >-
    The mount failed, likely because the disk is recorded as attached but its device has not
    appeared on the node.
  ja: ディスクはアタッチ済みと記録されているものの、デバイスがノードに現れていないため、マウントに失敗した可能性があります。
explanation:
  en: >-
    A short delay is normal. Otherwise, the VolumeAttachment may be stale after a node restart or a
    manual detach, so Kubernetes does not attach again. If the disk is attached, the node may lack
    udev rules, disk serial numbers or a working SAN path, or the driver may be outdated. A node in
    a container, as in kind, needs the host's /dev mounted.
  ja: 短い遅れは正常です。続く場合は、ノードの再起動や手動のデタッチの後に古い VolumeAttachment が残り、Kubernetes がアタッチし直していない可能性があります。アタッチ済みであれば、ノードに udev ルール、ディスクのシリアル番号、正常な SAN のパスのいずれかがないか、ドライバーが古い可能性があります。kind のようにコンテナで動くノードには、ホストの /dev のマウントが必要です。
confirm:
  command: lsblk
  en: >-
    On the pod's node, check whether the device is listed. Also check whether the storage system
    shows the disk as attached to that node.
  ja: Pod のノードで実行し、ディスクがそのノードにアタッチされているかをストレージシステムでも確認します。
fix:
  en: >-
    If the error lasts more than a few minutes, scale the workload to zero so that the disk is
    attached afresh.
  ja: エラーが数分以上続く場合は、ディスクがアタッチし直されるよう、ワークロードを 0 にスケールします。
  action: stop-workload
then:
  - en: When the PV's VolumeAttachment is gone, scale back to the previous number of replicas.
    ja: PV の VolumeAttachment が消えたら、元のレプリカ数に戻します。
    action: start-workload
risk:
  en: >-
    Scaling to zero stops every replica. Never format the device yourself, because that erases its
    data.
  ja: 0 にスケールすると、すべてのレプリカが停止します。データが消えるため、デバイスを自分でフォーマットしないでください。
lesson: volumes
sources:
  - https://github.com/hetznercloud/csi-driver/issues/571
  - https://github.com/Huawei/eSDK_K8S_Plugin/issues/150
  - https://github.com/SynologyOpenSource/synology-csi/blob/280790021bf8815232132a19e13795c5d13af677/pkg/driver/nodeserver.go
  - https://github.com/scaleway/scaleway-csi/blob/e2edd7abbd893c0fd53880851e4c1843d73d3d13/pkg/driver/node.go
  - https://github.com/sergelogvinov/proxmox-csi-plugin/issues/605
examples:
  - >-
    MountVolume.MountDevice failed for volume "pvc-3f1a" : rpc error: code = Internal desc =
    VolumeDeviceNotFound
  - >-
    MountVolume.MountDevice failed for volume "pvc-3f1a" : rpc error: code = NotFound desc = volume
    7c1d is not mounted on node yet
  - >-
    MountVolume.MountDevice failed for volume "pvc-3f1a" : rpc error: code = InvalidArgument desc =
    device /dev/disk/by-id/wwn-0x60 is not found
near_misses:
  - >-
    MountVolume.SetUp failed for volume "pvc-3f1a" : fuse: device not found, try 'modprobe fuse'
    first
causes:
  - id: ebs-device-not-found
    driver: aws-ebs
    title: Failed to find device path … no device path for device
    confidence: likely
    patterns:
      - 'Failed to find device path /dev/xvd'
      - 'no device path for device "/dev/xvd'
      - 'nvme-Amazon_Elastic_Block_Store_*" not found'
      - 'special device /var/lib/kubelet/plugins/kubernetes.io/aws-ebs/mounts/*does not exist'
    confirm:
      command: aws ec2 describe-volumes --volume-ids VOLUME_ID
      en: >-
        Check that the volume is attached to this node's instance. If it is, check /dev/disk/by-id
        on the node. Use the volume ID in the message (VOLUME_ID).
      ja: メッセージの vol- で始まる ID を指定し、このノードのインスタンスにアタッチされているか確認します。アタッチ済みなら、ノードの /dev/disk/by-id を確認します。
    sources:
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/2062
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/2808
      - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/pkg/mounter/mount_linux.go
      - https://github.com/kubernetes/kubernetes/issues/29548
    examples:
      - >-
        MountVolume.MountDevice failed for volume "pvc-1f0c" : rpc error: code = NotFound desc =
        Failed to find device path /dev/xvdaa. no device path for device "/dev/xvdaa" volume
        "vol-0abc" found
      - >-
        mount: special device
        /var/lib/kubelet/plugins/kubernetes.io/aws-ebs/mounts/aws/eu-west-1c/vol-0abc does not exist
    near_misses:
      - >-
        Failed to find device path /dev/disk/by-id/scsi-0HC_Volume_1
  - id: azure-disk-lun-not-found
    driver: azure-disk
    title: failed to find disk on lun
    confidence: likely
    patterns:
      - 'failed to find disk on lun'
      - 'findDiskByLun(*) failed'
      - 'Cannot find Lun for disk'
      - 'azureDisk - WaitForAttach failed within timeout'
    unless:
      - 'GetDiskLun returned'
      - 'Initiating attaching volume'
    summary:
      en: >-
        The node cannot find the Azure Disk at its LUN, likely because the attach has not completed
        on the VM.
      ja: ノードが LUN 上に Azure Disk を見つけられません。VM でアタッチが完了していない可能性があります。
    confirm:
      command: az disk show --ids DISK_ID --query managedBy
      en: >-
        Check whether the disk is attached to the pod's node. The command prints the VM that has the
        disk, if any. Replace DISK_ID with the PV's volumeHandle or diskURI.
      ja: DISK_ID は PV の volumeHandle または diskURI です。出力が Pod のノードでなければ、そのノードにはアタッチされていません。
    fix:
      en: If the error lasts more than a few minutes, cordon the node.
      ja: エラーが数分以上続く場合は、ノードを cordon します。
      command: kubectl cordon NODE_NAME
    then:
      - en: >-
          Delete the pod so that it moves to another node in the volume's zone. Add a node if none
          has room.
        ja: Pod を削除して、ボリュームと同じゾーンの別のノードに移します。空きのあるノードがなければ追加します。
        risky: true
        action: delete-pod
      - en: Once the pod is running, uncordon the node.
        ja: Pod が起動したら、ノードを uncordon します。
        command: kubectl uncordon NODE_NAME
    risk:
      en: A deleted pod is not recreated unless it has a controller.
      ja: コントローラーのない Pod は、削除すると再作成されません。
    sources:
      - https://github.com/andyzhangx/demo/blob/a5bc48e/issues/azuredisk-issues.md
      - https://github.com/kubernetes-sigs/azuredisk-csi-driver/blob/d983d613b/pkg/azuredisk/nodeserver.go
      - https://github.com/kubernetes-sigs/azuredisk-csi-driver/issues/73
    examples:
      - >-
        MountVolume.MountDevice failed for volume "pvc-1f0c" : rpc error: code = Internal desc =
        failed to find disk on lun 0. timed out waiting for the condition
    near_misses:
      - >-
        AttachVolume.Attach succeeded for volume "pvc-1f0c" disk.csi.azure.com
      - >-
        GetDiskLun returned: cannot find Lun for disk pvc-1f0c. Initiating attaching volume pvc-1f0c
        to node aks-pool-1.
  - id: cinder-device-not-found
    driver: cinder
    title: Unable to find Device path for volume
    patterns:
      - 'Unable to find Device path for volume'
      - 'Failed to find device for the volumeID*within the'
      - 'could not find attached Cinder disk'
      - 'special device*kubernetes.io/cinder/mounts/*does not exist'
    context:
      - 'MountDevice'
      - 'cinder'
      - 'volumeID'
      - 'rpc error'
    unless:
      - 'linode'
    confirm:
      command: lsblk -o NAME,SIZE,SERIAL
      en: On the pod's node, look for a disk whose serial number matches the start of the volume ID.
      ja: Pod のノードで実行します。シリアル番号がボリューム ID の先頭と一致するディスクを探します。
    sources:
      - https://github.com/kubernetes/cloud-provider-openstack/issues/2115
      - https://github.com/kubernetes/kubernetes/issues/54907
      - https://github.com/kubernetes/cloud-provider-openstack/blob/c453fb7c9/pkg/csi/cinder/nodeserver.go
      - https://github.com/kubernetes/kubernetes/issues/45350
    examples:
      - >-
        MountVolume.MountDevice failed for volume "pvc-1f0c" : rpc error: code = Internal desc =
        Unable to find Device path for volume
    near_misses:
      - >-
        Failed to find device for the volumeID: "4e41d530" by serial ID
  - id: digitalocean-device-not-found
    driver: digitalocean
    title: scsi-0DO_Volume_… does not exist and no size was specified
    confidence: likely
    patterns:
      - 'scsi-0DO_Volume_* does not exist and no size was specified'
      - 'error retrieving the attachement status'
      - 'special device /dev/disk/by-id/scsi-0DO_Volume_*does not exist'
    confirm:
      command: doctl compute volume list
      en: Compare the volume's Droplet ID with the pod's node.
      ja: ボリュームの Droplet ID を Pod のノードと比較します。
    sources:
      - https://github.com/digitalocean/csi-digitalocean/issues/122
      - https://github.com/digitalocean/csi-digitalocean/issues/124
      - https://github.com/digitalocean/csi-digitalocean/issues/32
      - https://github.com/digitalocean/csi-digitalocean/blob/0711283d/driver/node.go
    examples:
      - >-
        MountVolume.MountDevice failed for volume "pvc-1f0c" : rpc error: code = Internal desc =
        formatting disk failed: exit status 1 output: The file
        /dev/disk/by-id/scsi-0DO_Volume_pvc-1f0c does not exist and no size was specified.
    near_misses:
      - >-
        mounting /dev/disk/by-id/scsi-0DO_Volume_pvc-1f0c
  - id: gce-pd-device-not-found
    driver: gce-pd
    title: error verifying GCE PD (…) is attached
    confidence: likely
    patterns:
      - 'failed to find and re-link disk'
      - 'error verifying GCE PD (*) is attached'
      - 'udevadm --trigger requested to fix disk'
    confirm:
      command: gcloud compute disks describe DISK_NAME --zone DISK_ZONE
      en: >-
        Check whether the disk's users field lists the node's VM. Replace DISK_NAME with the disk
        name in the message, and DISK_ZONE with the disk's zone.
      ja: メッセージのディスク名とそのゾーンを指定し、users にノードの VM があるか確認します。
    fix:
      en: If the error lasts more than a few minutes, cordon the node.
      ja: エラーが数分以上続く場合は、ノードを cordon します。
      command: kubectl cordon NODE_NAME
    then:
      - en: >-
          Delete the pod so that it moves to another node in the volume's zone. Add a node if none
          has room.
        ja: Pod を削除して、ボリュームと同じゾーンの別のノードに移します。空きのあるノードがなければ追加します。
        action: delete-pod
      - en: Drain the old node, and replace it or reboot and uncordon it.
        ja: 元のノードを drain し、置き換えるか、再起動して uncordon します。
        by_hand: [drain-node]
    risk:
      en: >-
        Draining the node deletes its pods' emptyDir data. A deleted pod without a controller is not
        recreated.
      ja: ノードを drain すると、Pod の emptyDir のデータが消えます。コントローラーのない Pod は、削除すると再作成されません。
    sources:
      - https://github.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/issues/608
      - https://github.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/issues/1123
      - https://github.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/issues/1289
    examples:
      - >-
        Error when getting device path: error verifying GCE PD ("pvc-1f0c") is attached: failed to
        find and re-link disk pvc-1f0c with udevadm after retrying for 3s
    near_misses:
      - >-
        Successfully found attached GCE PD "data" at device path /dev/disk/by-id/google-data.
  - id: hetzner-device-not-found
    driver: hetzner
    title: 'failed to publish volume: … The file does not exist and no size was specified'
    confidence: likely
    patterns:
      - 'failed to publish volume*The file does not exist and no size was specified'
      - 'scsi-0HC_Volume_* does not exist and no size was specified'
      - 'scsi-0HC_Volume_*" not ready:'
      - 'InvalidArgument desc = missing device path'
      - 'special device /dev/disk/by-id/scsi-0HC_Volume_*does not exist'
    confirm:
      command: ls -l /dev/disk/by-id
      en: On the pod's node, look for a device named scsi-0HC_Volume_ followed by the volume ID.
      ja: Pod のノードで実行します。scsi-0HC_Volume_ にボリューム ID が続く名前を探します。
    sources:
      - https://github.com/hetznercloud/csi-driver/issues/278
      - https://github.com/hetznercloud/csi-driver/pull/343
      - https://github.com/hetznercloud/csi-driver/issues/504
      - https://github.com/hetznercloud/csi-driver/issues/1155
      - https://github.com/hetznercloud/csi-driver/blob/53ead0b/internal/volumes/mount.go
      - https://github.com/hetznercloud/csi-driver/blob/53ead0b/internal/driver/node.go
    examples:
      - >-
        rpc error: code = Internal desc = failed to publish volume: exit status 1 mke2fs 1.45.7
        (28-Jan-2021) The file does not exist and no size was specified.
      - >-
        failed to publish volume: format of disk "/dev/disk/by-id/scsi-0HC_Volume_1234" failed:
        type:("ext4") errcode:(exit status 1) output:(mke2fs 1.47.2 (1-Jan-2025) The file
        /dev/disk/by-id/scsi-0HC_Volume_1234 does not exist and no size was specified.
    near_misses:
      - >-
        The file /dev/sdb does not exist and no size was specified.
  - id: linode-device-not-found
    driver: linode
    title: Unable to find device path out of attempted paths
    confidence: likely
    patterns:
      - 'Unable to find device path out of attempted paths'
    context:
      - 'linode'
    overrides:
      - csi-device-not-found
    confirm:
      command: ls -l /dev/disk/by-id
      en: >-
        On the pod's node, check whether the scsi-0Linode_Volume_ device named in the message
        exists.
      ja: Pod のノードで実行します。メッセージにある scsi-0Linode_Volume_ で始まる名前を探します。
    sources:
      - https://github.com/linode/linode-blockstorage-csi-driver/issues/390
      - https://github.com/linode/linode-blockstorage-csi-driver/pull/167
      - https://github.com/linode/linode-blockstorage-csi-driver/pull/426
    examples:
      - >-
        MountVolume.MountDevice failed for volume "pvc-0123" : rpc error: code = Internal desc =
        Unable to find device path out of attempted paths: [/dev/disk/by-id/linode-pvc0123
        /dev/disk/by-id/scsi-0Linode_Volume_pvc0123]
    near_misses:
      - >-
        Unable to find Device path for volume
  - id: proxmox-device-not-found
    driver: proxmox
    title: device /dev/disk/by-id/wwn-… is not found
    confidence: likely
    patterns:
      - 'wwn-0x5056432d4944* is not found'
      - 'wwn-0x5056432d4944* does not exist'
    summary:
      en: >-
        The Proxmox disk did not appear in the VM, likely because hot-plugging it failed or the SCSI
        controller type is unsuitable.
      ja: ホットプラグに失敗したか SCSI コントローラーの種類が合わないため、Proxmox のディスクが VM に現れなかった可能性があります。
    confirm:
      command: lsblk -o NAME,SIZE,WWN
      en: >-
        On the pod's node, check whether a disk has the WWN in the error. If none does, check the
        VM's hardware and task history in Proxmox.
      ja: Pod のノードで実行します。WWN がなければ、Proxmox で VM のハードウェアとタスク履歴を確認します。
    fix:
      en: >-
        If the task log shows a hotplug problem, shut the VM down and start it again from Proxmox.
        If the disk still does not appear, set the VM's SCSI controller to VirtIO SCSI, and stop and
        start the VM again.
      ja: タスクログにホットプラグの問題があれば、VM をシャットダウンして Proxmox から起動し直します。それでもディスクが現れなければ、VM の SCSI コントローラーを VirtIO SCSI にして、もう一度停止と起動を行います。
    risk:
      en: >-
        Shutting down the VM stops its pods, so drain the node first. On a control plane node, check
        that etcd keeps quorum.
      ja: VM を停止すると Pod も止まるため、先にノードを drain してください。コントロールプレーンのノードでは、etcd のクォーラムが保たれることを確認してください。
    sources:
      - https://github.com/sergelogvinov/proxmox-csi-plugin/issues/621
      - https://github.com/sergelogvinov/proxmox-csi-plugin/issues/605
      - https://github.com/sergelogvinov/proxmox-csi-plugin/issues/106
      - https://github.com/sergelogvinov/proxmox-csi-plugin/blob/a7c58ec6a73eac35f003484e7f2ef603b69270c4/docs/faq.md
      - https://github.com/sergelogvinov/proxmox-csi-plugin/blob/a7c58ec6a73eac35f003484e7f2ef603b69270c4/docs/install.md
    examples:
      - >-
        MountVolume.MountDevice failed for volume "pvc-3f1a" : rpc error: code = InvalidArgument
        desc = device /dev/disk/by-id/wwn-0x5056432d49443032 is not found
    near_misses:
      - >-
        "DevicePath":"/dev/disk/by-id/wwn-0x5056432d49443031","lun":"1"
  - id: iscsi-device-not-found
    driver: iscsi
    title: unable to attach any iscsi devices
    patterns:
      - 'hit timeout waiting for device node to appear'
      - 'unable to attach any iscsi devices'
      - 'Could not attach disk: Timeout after 10s'
      - 'Failed to find device for iqn.'
      - 'failed to get any path for iscsi disk'
    context:
      - 'iscsi'
      - 'device for iqn.'
    summary:
      en: >-
        No iSCSI disk appeared on the node, likely because the LUN is not mapped to it or the IQN,
        portal or LUN number is wrong.
      ja: ノードに iSCSI ディスクが現れませんでした。LUN がノードにマッピングされていないか、IQN、ポータル、LUN 番号が誤っている可能性があります。
    confirm:
      command: iscsiadm -m session -P 3
      en: >-
        Compare the portal, target and attached LUNs with the PV. Run the command as root on the
        pod's node.
      ja: Pod のノードで root として実行し、ポータル、ターゲット、接続済みの LUN を PV と比べます。
    fix:
      en: >-
        Map the LUN to the target and to the node's initiator group. Use the portal's IP address, a
        lowercase IQN and the right LUN number. On TrueNAS CORE with many volumes, raise
        kern.cam.ctl.max_ports and kern.cam.ctl.max_luns.
      ja: LUN をターゲットとノードのイニシエーターグループにマッピングします。ポータルには IP アドレスを使い、IQN は小文字にして、正しい LUN 番号を指定します。ボリュームの多い TrueNAS CORE では、kern.cam.ctl.max_ports と kern.cam.ctl.max_luns を増やします。
    risk:
      en: >-
        Before mapping a LUN or changing the LUN number, check that the LUN belongs to this volume.
        The wrong LUN can be formatted, or corrupted if another host has it mounted.
      ja: LUN がこのボリュームのものであることを確認してください。誤った LUN はフォーマットされたり、別のホストがマウント中であれば破損したりすることがあります。
    sources:
      - https://github.com/democratic-csi/democratic-csi/issues/353
      - https://github.com/democratic-csi/democratic-csi/blob/8a4a28a87f496359876655dfb0bb63715d5f2657/src/driver/index.js
      - https://github.com/democratic-csi/democratic-csi/blob/8a4a28a87f496359876655dfb0bb63715d5f2657/README.md
      - https://github.com/kubernetes/kubernetes/blob/0094e05975d66b8277578a18187338471229614c/pkg/volume/iscsi/iscsi_util.go
      - https://github.com/jparklab/synology-csi/issues/39
      - https://github.com/kubernetes/kubernetes/issues/62327
    examples:
      - >-
        MountVolume.MountDevice failed for volume "pvc-bcb4" : rpc error: code = Unknown desc =
        unable to attach any iscsi devices
      - >-
        failed to get any path for iscsi disk, last err seen: Could not attach disk: Timeout after
        10s
      - >-
        rpc error: code = Unknown desc = Failed to find device for
        iqn.2000-01.com.synology:kube-csi-pvc-eb1e-lun-1
      - >-
        MountVolume.SetUp failed for volume "kubernetes.io/iscsi/2433-data" with: failed to get any
        path for iscsi disk
    near_misses:
      - >-
        Could not attach disk: Timeout after 10s
  - id: linstor-device-missing
    driver: linstor
    title: 'failed to stat source device: stat : no such file or directory'
    confidence: likely
    patterns:
      - 'failed to stat source device: stat : no such file'
      - 'Failed to adjust DRBD resource'
    summary:
      en: >-
        The mount failed, likely because the LINSTOR satellite could not set up the volume's DRBD
        device on the node.
      ja: マウントに失敗しました。LINSTOR のサテライトが、ノードでボリュームの DRBD デバイスを準備できなかった可能性があります。
    confirm:
      command: kubectl exec -n LINSTOR_NAMESPACE deploy/linstor-controller -- linstor error-reports list
      en: >-
        Check for error reports from the pod's node. Replace LINSTOR_NAMESPACE and the Deployment
        name with those of your LINSTOR controller.
      ja: LINSTOR コントローラーの Namespace と名前を指定します。Pod のノードからのレポートを探します。
    fix:
      en: >-
        Read the report with linstor error-reports show, and correct the problem that it names on
        that node. The mount can succeed once linstor volume list shows a DeviceName there.
      ja: linstor error-reports show でレポートを読み、示された問題をそのノードで解消します。linstor volume list にそのノードの DeviceName が表示されれば、マウントできるようになります。
    sources:
      - https://github.com/piraeusdatastore/piraeus-operator/issues/229
      - https://github.com/piraeusdatastore/piraeus-operator/issues/287
      - https://github.com/piraeusdatastore/piraeus-operator/issues/432
      - https://github.com/LINBIT/linstor-server/issues/325
      - https://github.com/LINBIT/linstor-server/issues/523
    examples:
      - >-
        MountVolume.SetUp failed for volume "pvc-40fa" : rpc error: code = Internal desc =
        NodePublishVolume failed for pvc-40fa: failed to stat source device: stat : no such file or
        directory
      - >-
        Error message: Failed to adjust DRBD resource pvc-9b99
    near_misses:
      - >-
        failed to stat source device: stat /dev/sdb: permission denied
