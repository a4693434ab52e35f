title: 'error creating overlay mount to …: no space left on device'
operation: start-container
persistence: unknown
confidence: likely
patterns:
  - 'MS_BIND*no space left on device'
  - 'mounting*/kubelet*to rootfs*no space left on device'
  - 'error creating overlay mount to*no space left on device'
unless:
  - 'mkdir'
summary:
  en: The container cannot start, likely because leaked mounts reached the node's mount limit.
  ja: コンテナを起動できません。リークしたマウントがノードのマウント数の上限に達している可能性があります。
explanation:
  en: >-
    The kernel reports "no space left on device" when the number of mounts would exceed fs.mount-max
    (100,000 by default). A container that mounts overlapping host paths with Bidirectional
    propagation can double that number at each restart. A full disk causes the same message.
  ja: マウント数が fs.mount-max(デフォルトは 100,000)を超える場合、カーネルは no space left on device を返します。重なり合うホストのパスを Bidirectional でマウントするコンテナは、再起動のたびにマウントを倍増させることがあります。ディスクが満杯の場合も同じメッセージになります。
confirm:
  command: grep -c . /proc/1/mountinfo
  en: >-
    On the node, count the mounts. Tens of thousands confirm the leak. Otherwise, check df -h and df
    -i.
  ja: ノードで実行します。数万件あればリークです。そうでなければ、df -h と df -i を確認します。
fix:
  en: >-
    Find the path that repeats in /proc/1/mountinfo. Change the pod that mounts it so that its
    Bidirectional mounts are not nested, or upgrade the driver that the pod belongs to. Then drain,
    reboot and uncordon the node.
  ja: /proc/1/mountinfo で繰り返されているパスを探し、それをマウントする Pod で Bidirectional のマウントの入れ子をやめるか、そのドライバーをアップグレードします。その後、ノードを drain して再起動し、uncordon します。
  by_hand: [drain-node]
risk:
  en: Draining the node restarts its pods and deletes their emptyDir data.
  ja: drain するとノード上の Pod が再起動し、emptyDir のデータは失われます。
sources:
  - https://github.com/kubernetes/cloud-provider-openstack/issues/772
  - https://github.com/moby/moby/issues/45760
examples:
  - >-
    error creating overlay mount to /var/lib/docker/overlay2/1f0c/merged: no space left on device
near_misses:
  - >-
    write /data/log: no space left on device
causes:
  - id: talos-extra-mounts-leak
    title: 'MS_BIND: no space left on device'
    clues:
      - 'mounting "/var/mnt/*" to rootfs at "/var/mnt/'
      - 'extraMounts'
    summary:
      en: >-
        The Talos kubelet cannot start, likely because an rshared entry in extraMounts leaked mounts
        up to the node's limit.
      ja: Talos の kubelet を起動できません。extraMounts の rshared のエントリーからマウントがリークし、ノードの上限に達している可能性があります。
    confirm:
      command: kubectl get node NODE_NAME -o wide
      en: >-
        Check that OS-IMAGE is Talos. Then run talosctl read /proc/self/mountinfo against the node.
        Thousands of lines for the path in the error confirm the leak.
      ja: OS-IMAGE が Talos であることを確認し、そのノードに対して talosctl read /proc/self/mountinfo を実行します。エラーにあるパスが数千行あればリークです。
    fix:
      en: Reboot the node to clear the mounts.
      ja: ノードを再起動してマウントを解消します。
      by_hand: [drain-node]
      command: talosctl reboot -n NODE_IP
    then:
      - en: >-
          Each kubelet restart leaks more mounts. Remove the entry from machine.kubelet.extraMounts
          if no volume needs it.
        ja: kubelet が再起動するたびにリークは増えます。どのボリュームにも必要なければ、machine.kubelet.extraMounts からそのエントリーを取り除きます。
    risk:
      en: >-
        Rebooting stops the node's pods. On a control plane node, first check that the other etcd
        members are healthy.
      ja: 再起動するとノード上の Pod が停止します。コントロールプレーンのノードでは、先にほかの etcd メンバーが正常であることを確認してください。
    sources:
      - https://github.com/siderolabs/talos/issues/14216
      - https://github.com/siderolabs/talos/issues/13053
      - https://github.com/siderolabs/talos/blob/0b339a9dc508327347777619749ff1e2c3e47f37/cmd/talosctl/cmd/talos/reboot.go
    examples:
      - >-
        error mounting "/var/mnt/data" to rootfs at "/var/mnt/data": MS_BIND: no space left on
        device
