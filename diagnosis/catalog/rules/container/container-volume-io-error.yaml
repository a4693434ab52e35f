title: 'could not read from …: Input/output error'
operation: use-volume
persistence: unknown
confidence: generic
patterns:
  - '''/*input/output error'
  - '"/*input/output error'
  - 'input/output error: ''/'
  - 'could not read*input/output error'
  - 'could not write*input/output error'
  - 'could not open*input/output error'
  - 'cannot *'': input/output error'
  - 'reading directory*input/output error'
  - 'fsync*input/output error'
  - 'fdatasync*input/output error'
  - 'IOException: input/output error'
  - 'EIO: i/o error'
  - 'Buffer I/O error on dev'
  - 'EXT4-fs error (device*I/O error'
  - 'EXT4-fs warning (device*I/O error'
  - 'EXT4-fs error (device*reading directory'
  - 'XFS (*log I/O error'
  - 'I/O error, dev sd'
  - 'I/O error, dev nvme'
  - 'I/O error, dev vd'
  - 'I/O error, dev dm-'
  - 'I/O error, dev rbd'
  - 'open /*input/output error'
  - 'read /*input/output error'
  - 'write /*input/output error'
  - 'stat /*input/output error'
  - 'sync /*input/output error'
  - 'mkdir /*input/output error'
  - 'close /*input/output error'
  - 'remove /*input/output error'
  - 'rename /*input/output error'
  - 'readdirent /*input/output error'
  - ': /*input/output error'
  - 'Operating system error number 5 in a file'
  - 'Error number 5 means ''Input/output error'''
  - 'Input/output error: NIOFSIndexInput'
  - 'Input/output error (os error 5)'
unless:
  - 'MountVolume.'
  - 'UnmountVolume.'
  - 'rpc error: code'
  - 'failed to provision'
  - 'OCI runtime'
  - '/var/lib/kubelet/'
  - 'Error response from daemon'
  - 'failed to create containerd'
  - 'mount failed'
  - 'mount.nfs'
  - 'mount error'
  - '/dev/pt'
  - '/dev/tty'
  - '/dev/std'
  - '/dev/console'
  - ' /proc/'
  - ' /sys/'
  - '/proc/sys/'
  - '/sys/fs/'
  - 'sysctl'
  - 'mkfs'
  - 'mke2fs'
  - '/var/lib/containerd'
  - '/var/lib/docker'
  - 'dev fd0'
  - 'dev sr0'
  - '/dev/video'
  - '/dev/snd'
  - '/dev/nvidia'
  - '/dev/i2c'
  - 'rtmp://'
  - 'rtsp://'
  - 'pexpect'
summary:
  en: >-
    I/O on the volume failed, likely because the node lost its connection to the storage or the disk
    behind it failed.
  ja: ボリュームの I/O に失敗しました。ノードとストレージの接続が切れたか、背後のディスクに障害が起きた可能性があります。
explanation:
  en: >-
    When an iSCSI target, a storage engine pod or a disk becomes unavailable, the existing mount
    keeps failing even after the storage recovers. Other causes are a full storage pool, a damaged
    filesystem, a soft NFS mount that timed out, and an operation that an object storage mount does
    not support.
  ja: iSCSI ターゲット、ストレージエンジンの Pod、ディスクが失われると、復旧した後も既存のマウントはエラーを返し続けます。ストレージプールの枯渇、ファイルシステムの破損、soft マウントした NFS のタイムアウト、オブジェクトストレージのマウントが対応していない操作も原因になります。
confirm:
  command: dmesg -T | tail -n 100
  en: >-
    Run this on the pod's node. Look for I/O errors, connection errors and filesystem errors, and
    note the device and time.
  ja: Pod のノードで実行します。I/O、接続、ファイルシステムのエラーを探し、デバイスと時刻を確認します。
fix:
  en: >-
    Make sure that the storage is healthy and has free space. Then stop every workload that uses the
    volume.
  ja: ストレージが正常で、空きがあることを確認します。次に、ボリュームを使うすべてのワークロードを停止します。
  action: stop-workload
then:
  - en: When the pods are gone, scale back up to mount the volume again.
    ja: Pod がなくなったら、元のレプリカ数に戻してボリュームをマウントし直します。
    action: start-workload
  - en: If the errors return, take a snapshot and repair the unmounted filesystem.
    ja: エラーが再発する場合は、スナップショットを取り、アンマウントした状態でファイルシステムを修復します。
risk:
  en: Recent writes can be lost, and a repair can discard data.
  ja: 直近の書き込みが失われることがあり、修復でデータが破棄されることもあります。
sources:
  - https://github.com/longhorn/longhorn/issues/2553
  - https://github.com/noobaa/noobaa-core/issues/6611
  - https://github.com/docker-library/postgres/issues/495
  - https://github.com/apitable/apitable/issues/331
  - https://github.com/elastic/elasticsearch/issues/18365
examples:
  - >-
    LOG: could not read from log segment 000000010000000000000001, offset 0: Input/output error
  - >-
    [ERROR] [MY-012592] [InnoDB] Operating system error number 5 in a file operation.
near_misses:
  - >-
    read /dev/ptmx: input/output error
  - >-
    termios.error: (5, 'Input/output error')
  - >-
    av_interleaved_write_frame(): Input/output error
