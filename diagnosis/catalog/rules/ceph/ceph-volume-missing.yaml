title: 'error generating volume …: image not found'
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'RBD image not found'
  - 'Failed as image not found'
  - 'error generating volume *image not found'
  - 'rbd: map failed: (2) No such file or directory'
  - 'mount error 2 = No such file or directory'
unless:
  - 'failed to create rbd image'
  - 'DeleteVolume'
  - 'csi-snap-'
  - '-temp'
  - 'modprobe'
summary:
  en: >-
    Ceph cannot find the volume, likely because its RBD image or CephFS path was deleted or the PV
    names the wrong one.
  ja: Ceph にボリュームが見つかりません。RBD イメージや CephFS のパスが削除されたか、PV の指定が誤っている可能性があります。
explanation:
  en: >-
    A PV only refers to an image or path, so it outlives a removed image, a recreated pool or a
    reinstalled cluster. A static PV may have the wrong pool, volumeHandle, fsName or rootPath.
  ja: PV はイメージやパスを参照するだけなので、イメージの削除、プールの再作成、クラスターの再インストールの後も残ります。静的な PV では、pool、volumeHandle、fsName、rootPath が誤っている場合があります。
confirm:
  command: kubectl describe pv PV_NAME
  en: >-
    Find the PV's pool and image, or its path. In the Rook toolbox, check whether they exist with
    rbd ls, rbd trash ls or ceph fs subvolume getpath.
  ja: プールとイメージ、またはパスを確認します。Rook の toolbox で rbd ls、rbd trash ls、ceph fs subvolume getpath の結果と比べます。
fix:
  en: >-
    If the data exists under another name, create a static PV that points to it. Otherwise, recover
    the image with rbd trash restore, or restore a backup to a new PVC. Create the CephFS path only
    if it never existed.
  ja: データが別の名前で存在するなら、それを指す静的な PV を作成します。なければ、rbd trash restore でイメージを戻すか、バックアップを新しい PVC にリストアします。CephFS のパスは、もともと存在しない場合にだけ作成します。
risk:
  en: >-
    Set the reclaim policy to Retain before replacing a PV. Restoring a backup loses later changes.
    Before you point a PV at an image, check that no other PV uses it, because mounting an image
    twice can corrupt it.
  ja: PV を置き換える前に、回収ポリシーを Retain にしてください。リストアすると、バックアップ以降の変更は失われます。二重にマウントすると破損することがあるため、ほかの PV がそのイメージを使っていないことを確認してください。
lesson: volumes
sources:
  - https://github.com/ceph/ceph-csi/blob/52fcb7b00c3d586c12c05593b1c73ad2c42b171f/internal/rbd/rbd_util.go
  - https://github.com/ceph/ceph-csi/blob/52fcb7b00c3d586c12c05593b1c73ad2c42b171f/docs/static-pvc.md
  - https://github.com/rook/rook/issues/13303
  - https://github.com/rook/rook/issues/3751
  - https://github.com/rook/rook/issues/2800
  - https://github.com/ceph/ceph-csi/issues/1915
examples:
  - >-
    rpc error: code = Internal desc = error generating volume
    0001-0009-rook-ceph-0000000000000001-ad88: image not found: RBD image not found
  - >-
    mount -t ceph 10.0.0.5:6790:/hello /mnt Output: mount error 2 = No such file or directory
near_misses:
  - >-
    rpc error: code = Internal desc = failed to create rbd image: RBD image not found
  - >-
    Failed to pull image "app:1": image not found
