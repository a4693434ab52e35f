title: Failed to start transient scope unit
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'Failed to start transient scope unit'
context:
  - 'Mounting command'
  - 'MountVolume'
  - 'transient mount'
  - 'kubelet'
  - 'mount failed'
summary:
  en: The mount failed, likely because systemd on the node is overloaded or has run out of units.
  ja: マウントに失敗しました。ノードの systemd が過負荷か、ユニット数の上限に達している可能性があります。
explanation:
  en: >-
    The kubelet runs mounts through systemd-run. Old systemd versions leak mount units when pods are
    created and deleted frequently, until mounts fail with "Argument list too long". If the message
    says "Connection timed out", systemd is busy, for example with hundreds of mounts after a
    reboot.
  ja: kubelet は systemd-run を通じてマウントします。古い systemd は Pod の入れ替わりが多いとマウントユニットをリークし、やがて Argument list too long で失敗します。Connection timed out は、再起動直後の大量のマウントなどで systemd が応答できないことを示します。
confirm:
  command: systemctl status --no-pager | head
  en: >-
    On the node, check whether systemd times out, has many queued jobs or has a very large number of
    units.
  ja: ノードで実行します。タイムアウト、大量の待機中のジョブ、極端に多いユニットがないか確認します。
fix:
  en: >-
    Run systemctl daemon-reload on the node to release leaked units. If the error remains, drain and
    reboot the node, and then uncordon it. Upgrade systemd or the node image to stop the leak.
  ja: ノードで systemctl daemon-reload を実行し、リークしたユニットを解放します。エラーが残る場合は、ノードを drain して再起動し、uncordon します。リークを止めるには、systemd かノードイメージをアップグレードします。
  by_hand: [drain-node]
risk:
  en: Draining the node restarts its pods and discards their emptyDir data.
  ja: drain するとノード上の Pod が再起動し、emptyDir のデータは失われます。
lesson: volumes
sources:
  - https://github.com/kubernetes/kubernetes/issues/57345
  - https://github.com/kubernetes/kubernetes/issues/79194
  - https://github.com/kubediag/kubediag/issues/91
examples:
  - >-
    MountVolume.SetUp failed for volume "certs" : mount failed: exit status 1 Mounting command:
    systemd-run Output: Failed to start transient scope unit: Argument list too long
near_misses:
  - >-
    Failed to start transient scope unit: Access denied
