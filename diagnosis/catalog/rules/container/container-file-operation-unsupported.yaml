title: 'failed to create symbolic link …: Operation not supported'
operation: use-volume
persistence: unknown
confidence: likely
patterns:
  - 'symbolic link*: Operation not supported'
  - 'symlink*Operation not supported'
  - '[Errno 38] Function not implemented: '''
  - '[Errno 95] Operation not supported: '''
  - 'cannot rename open file'
  - '[Errno 37] No locks available'
unless:
  - 'MountVolume.'
  - 'UnmountVolume.'
  - 'rpc error: code'
  - 'OCI runtime'
  - '/var/lib/kubelet/'
  - '/proc/'
  - '/sys/'
  - '/dev/'
  - 'Mountpoint'
summary:
  en: >-
    A file operation failed, likely because the volume is a network share or object storage mount
    that does not support it.
  ja: ファイル操作に失敗しました。ボリュームが、その操作に対応していないネットワーク共有やオブジェクトストレージのマウントである可能性があります。
explanation:
  en: >-
    SMB shares such as Azure Files have no symbolic links by default. Buckets mounted with FUSE can
    lack links, renames, appends, locks and extended attributes. NFSv3 has no locks if its lock
    service is unreachable.
  ja: Azure Files などの SMB 共有は、デフォルトではシンボリックリンクに対応していません。FUSE でマウントしたバケットでは、リンク、名前の変更、追記、ロック、拡張属性を使えないことがあります。NFSv3 では、ロックサービスに到達できないとロックを使えません。
confirm:
  command: df -hT
  en: >-
    In the container, check whether the volume's filesystem type is cifs or nfs, or starts with
    fuse.
  ja: コンテナ内で実行します。ボリュームのタイプが cifs か nfs、または fuse で始まることを確認します。
fix:
  en: For symbolic links on SMB, add mfsymlinks to the PV's mountOptions, and restart the pod.
  ja: SMB でシンボリックリンクを使うには、PV の mountOptions に mfsymlinks を追加して Pod を再起動します。
  by_hand: [stop-pods]
  yaml: |
    # PersistentVolume
    spec:
      mountOptions:
        - mfsymlinks
then:
  - en: For other operations, use a block storage or NFSv4 volume.
    ja: それ以外の操作には、ブロックストレージか NFSv4 のボリュームを使います。
    by_hand: [create-volume]
    alternative: true
    risky: true
risk:
  en: Keep the old PVC until you have copied the data.
  ja: データをコピーするまで、古い PVC を残してください。
sources:
  - https://github.com/helm/charts/pull/14221
  - https://github.com/Azure/azure-storage-fuse/issues/328
  - https://github.com/datashim-io/datashim/issues/306
  - https://github.com/GoogleCloudPlatform/gcsfuse/issues/2570
  - https://github.com/Azure/azurefile-dockervolumedriver/issues/69
  - https://github.com/ComparativeGenomicsToolkit/cactus/issues/1299
examples:
  - >-
    ln: failed to create symbolic link 'latest': Operation not supported
  - >-
    OSError: [Errno 38] Function not implemented: 'foo.txt'
  - >-
    Rename: operation not supported, cannot rename open file ".tmpbYJkEQ": operation not supported
  - >-
    OSError: [Errno 37] No locks available
near_misses:
  - >-
    OSError: [Errno 38] Function not implemented
  - >-
    OSError: [Errno 95] Operation not supported
  - >-
    bash: echo: write error: Operation not supported
