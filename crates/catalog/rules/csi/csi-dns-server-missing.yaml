operation: any-driver-call
persistence: unknown
confidence: generic
patterns:
  - 'lookup * on [::1]:53:'
  - 'read udp*[::1]:53:'
unless:
  - 'failed to fetch token'
overrides:
  - csi-dns-lookup-failed
  - csi-backend-unreachable
  - csi-kubernetes-api-unreachable
  - csi-credentials-rejected
  - csi-backend-not-found
  - csi-backend-server-error
  - csi-operation-unsupported
  - ceph-provision-stuck
  - ceph-provisioner-waiting
  - nfs-provision-timeout
  - topolvm-not-running
summary:
  en: >-
    The driver cannot resolve a host name, likely because its resolv.conf does not list a usable DNS
    server.
  ja: ドライバーがホスト名を解決できません。resolv.conf に使える DNS サーバーがない可能性があります。
explanation:
  en: >-
    The address [::1]:53 is the DNS port on localhost, which the driver falls back to if
    /etc/resolv.conf lists no server. A pod that uses the node's DNS settings receives a copy of the
    node's resolv.conf when the pod starts, and does not see later changes.
  ja: アドレス [::1]:53 は localhost の DNS ポートで、/etc/resolv.conf にサーバーがない場合にドライバーが使います。ノードの DNS 設定を使う Pod は、起動時にノードの resolv.conf のコピーを受け取り、その後の変更は反映されません。
confirm:
  command: cat /etc/resolv.conf
  en: >-
    On the node that runs the driver's pod, check whether the file has a nameserver line. If it
    does, the pod may have started before that line was written.
  ja: ドライバーの Pod が動いているノードで、ファイルに nameserver の行があるか確認します。ある場合は、その行が書かれる前に Pod が起動した可能性があります。
fix:
  en: >-
    Make sure that the node's resolv.conf lists a working DNS server. Then restart the driver's pod
    so that it receives the current settings.
  ja: ノードの resolv.conf に、動作している DNS サーバーがあることを確認してください。その後、ドライバーの Pod を再起動して現在の設定を反映します。
risk:
  en: >-
    The fix below involves restarting the driver's pod. If the driver uses FUSE, restarting its node
    plugin breaks the existing mounts on that node.
  ja: 以下の対処ではドライバーの Pod を再起動します。FUSE を使うドライバーでは、ノードプラグインを再起動するとそのノードの既存のマウントが切断されます。
sources:
  - https://github.com/kubernetes-sigs/blob-csi-driver/issues/745
  - https://github.com/golang/go/blob/01340f00f05968d6ddcf76b458d167eaae81f564/src/net/dnsclient_unix.go
examples:
  - >-
    MountVolume.SetUp failed for volume "pvc-3f1a" : rpc error: code = Internal desc = could not get
    secret(creds): dial tcp: lookup api.example.com on [::1]:53: read udp [::1]:54781->[::1]:53:
    read: connection refused
near_misses:
  - >-
    MountVolume.SetUp failed for volume "data" : dial tcp: lookup api.example.com on 10.96.0.10:53:
    no such host
