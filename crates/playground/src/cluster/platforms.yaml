# What well-known platforms and storage drivers add to a cluster. How the drivers behave is in
# crates/manifests/src/drivers.rs.
# Source: the manifests and the documentation of each project.

# The classes that come with a platform, without their parameters. A manifest without a kind is a
# StorageClass. Classes that users write themselves, such as gp3, do not belong here.
classes:
  - platform: minikube
    names: [standard]
    manifest: {provisioner: k8s.io/minikube-hostpath}
  - platform: CSI Hostpath Driver
    names: [csi-hostpath-sc]
    manifest: {provisioner: hostpath.csi.k8s.io, allowVolumeExpansion: true}
  - platform: CSI Hostpath Driver
    names: [csi-hostpath-snapclass]
    manifest: {kind: VolumeSnapshotClass, driver: hostpath.csi.k8s.io, deletionPolicy: Delete}
  - platform: Docker Desktop
    names: [hostpath]
    manifest: {provisioner: docker.io/hostpath}
  - platform: Local Path Provisioner
    names: [local-path]
    manifest: {provisioner: rancher.io/local-path, volumeBindingMode: &late WaitForFirstConsumer}
  - platform: MicroK8s
    names: [microk8s-hostpath]
    manifest: {provisioner: microk8s.io/hostpath, volumeBindingMode: *late}
  - platform: OpenEBS
    names: [openebs-hostpath]
    manifest: {provisioner: openebs.io/local, volumeBindingMode: *late}
  - platform: Longhorn
    names: [longhorn]
    manifest: {provisioner: driver.longhorn.io, allowVolumeExpansion: true}
  - platform: Rook
    names: [ceph-block]
    manifest: {provisioner: rook-ceph.rbd.csi.ceph.com, allowVolumeExpansion: true}
  - platform: Rook
    names: [ceph-filesystem]
    manifest: {provisioner: rook-ceph.cephfs.csi.ceph.com, allowVolumeExpansion: true}
  - platform: NFS Subdir External Provisioner
    names: [nfs-client]
    manifest: {provisioner: k8s-sigs.io/nfs-subdir-external-provisioner}
  - platform: Amazon EKS
    names: [gp2]
    manifest: {provisioner: kubernetes.io/aws-ebs, volumeBindingMode: *late}
  - platform: GKE
    names: [standard-rwo, premium-rwo]
    manifest: {provisioner: pd.csi.storage.gke.io, volumeBindingMode: *late, allowVolumeExpansion: true}
  - platform: GKE
    names: [standard-rwx, premium-rwx, enterprise-rwx]
    manifest: {provisioner: filestore.csi.storage.gke.io, volumeBindingMode: *late, allowVolumeExpansion: true}
  - platform: AKS
    names: [managed-csi, managed-csi-premium, managed-premium]
    manifest: {provisioner: disk.csi.azure.com, volumeBindingMode: *late, allowVolumeExpansion: true}
  - platform: AKS
    names: [azurefile, azurefile-csi, azurefile-premium, azurefile-csi-premium]
    manifest: {provisioner: file.csi.azure.com, allowVolumeExpansion: true}
  - platform: DigitalOcean
    names: [do-block-storage]
    manifest: {provisioner: dobs.csi.digitalocean.com, allowVolumeExpansion: true}
  - platform: Hetzner Cloud
    names: [hcloud-volumes]
    manifest: {provisioner: csi.hetzner.cloud, volumeBindingMode: *late, allowVolumeExpansion: true}
  - platform: Linode
    names: [linode-block-storage]
    manifest: {provisioner: linodebs.csi.linode.com, allowVolumeExpansion: true}
  - platform: Oracle Cloud
    names: [oci-bv]
    manifest: {provisioner: blockvolume.csi.oraclecloud.com, volumeBindingMode: *late, allowVolumeExpansion: true}

# For each driver, the label that it adds to every node, and the label whose value it copies.
nodeLabels:
  ebs.csi.aws.com: &ebs [topology.ebs.csi.aws.com/zone, &zone topology.kubernetes.io/zone]
  kubernetes.io/aws-ebs: *ebs
  pd.csi.storage.gke.io: &gce [topology.gke.io/zone, *zone]
  kubernetes.io/gce-pd: *gce
  disk.csi.azure.com: &azure [topology.disk.csi.azure.com/zone, *zone]
  kubernetes.io/azure-disk: *azure
  cinder.csi.openstack.org: &cinder [topology.cinder.csi.openstack.org/zone, *zone]
  kubernetes.io/cinder: *cinder
  csi.hetzner.cloud: [csi.hetzner.cloud/location, *zone]
  diskplugin.csi.alibabacloud.com: [topology.diskplugin.csi.alibabacloud.com/zone, *zone]
  ebs.csi.eks.amazonaws.com: [topology.ebs.csi.eks.amazonaws.com/zone, *zone]
  hostpath.csi.k8s.io: [topology.hostpath.csi/node, &node kubernetes.io/hostname]
  local.csi.openebs.io: [openebs.io/nodename, *node]
  zfs.csi.openebs.io: [openebs.io/nodename, *node]
  topolvm.io: [topology.topolvm.io/node, *node]

# How many volumes of a driver a node can attach. For Amazon, Azure, Google, Linode and Alibaba, that
# depends on the machine type, and this is the limit of a common one.
attachLimits:
  blockvolume.csi.oraclecloud.com: 32
  cinder.csi.openstack.org: &cinder-limit 256
  kubernetes.io/cinder: *cinder-limit
  csi.hetzner.cloud: 16
  csi.vsphere.vmware.com: 59
  disk.csi.azure.com: &azure-limit 16
  kubernetes.io/azure-disk: *azure-limit
  diskplugin.csi.alibabacloud.com: 15
  dobs.csi.digitalocean.com: 7
  ebs.csi.aws.com: &ebs-limit 25
  ebs.csi.eks.amazonaws.com: *ebs-limit
  kubernetes.io/aws-ebs: *ebs-limit
  linodebs.csi.linode.com: 7
  pd.csi.storage.gke.io: &gce-limit 127
  kubernetes.io/gce-pd: *gce-limit

# A regular expression for the provisioners whose disks come in whole GiB, or in larger steps.
roundsUp: \bebs\b|gce-pd|gke|azure|cinder|hetzner|alibaba|digitalocean|linode|oracle

# A regular expression for the provisioners whose volumes are SMB shares by default.
usesSmb: file\.csi\.azure|azure-file|smb\.csi

# A regular expression for the drivers that only mount existing buckets.
staticOnly: ^(s3\.csi\.aws|gcsfuse)\.

# The provisioners that create a directory on the node that the scheduler has selected. The fields are
# described in platforms.rs.
nodeLocal:
  rancher.io/local-path:
    modes: [ReadWriteOnce, ReadWriteOncePod]
    modeError: NodePath only supports ReadWriteOnce and ReadWriteOncePod (1.22+) access modes
  openebs.io/local:
    modes: [ReadWriteOnce]
    modeError: only support ReadWriteOnce access mode
    sourceErrors:
      PersistentVolumeClaim: clone feature not supported by this provisioner
      VolumeSnapshot: datasource `VolumeSnapshot` of group `snapshot.storage.k8s.io` is not handled by the provisioner

# The volume source that a provisioner gives its PVs instead of `csi`. The first regular expression
# that matches the provisioner's name applies. Variables such as `$claim` are defined in
# platforms.rs.
sources:
  - - ^microk8s.io/hostpath$
    - hostPath: {path: /var/snap/microk8s/common/default-storage/$namespace-$claim-$name, type: DirectoryOrCreate}
  - - ^docker.io/hostpath$
    - hostPath: {path: /var/lib/k8s-pvs/$claim/$name}
  - - hostpath$
    - hostPath: {path: /tmp/hostpath-provisioner/$namespace/$claim}
  - - local-path
    - hostPath: {path: /opt/local-path-provisioner/$name_$namespace_$claim, type: DirectoryOrCreate}
  - - ^openebs.io/local$
    - local: {path: /var/openebs/local/$name}
  - - /nfs-subdir-external-provisioner$
    - nfs: {server: 10.0.0.3, path: /export/$namespace-$claim-$name}
  - - ^kubernetes.io/aws-ebs$
    - awsElasticBlockStore: {volumeID: $handle, fsType: $fsType}
  - - ^kubernetes.io/gce-pd$
    - gcePersistentDisk: {pdName: $handle, fsType: $fsType}
  - - ^kubernetes.io/cinder$
    - cinder: {volumeID: $handle, fsType: $fsType}
  - - ^kubernetes.io/azure-disk$
    - azureDisk:
        kind: Managed
        diskName: $handle
        diskURI: /subscriptions/0/resourceGroups/tsunagu/providers/Microsoft.Compute/disks/$handle
        fsType: $fsType
