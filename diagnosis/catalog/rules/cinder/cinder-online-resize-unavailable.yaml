title: volume online resize is not available with ignore-volume-microversion
operation: expand
persistence: permanent
confidence: certain
patterns:
  - 'volume online resize is not available with ignore-volume-microversion'
  - 'Version 3.42 is not supported by the API'
summary:
  en: >-
    The attached Cinder volume cannot be expanded because Cinder API microversion 3.42 is
    unavailable or disabled.
  ja: Cinder API のマイクロバージョン 3.42 を使えないか無効にしているため、アタッチ中の Cinder ボリュームを拡張できません。
explanation:
  en: >-
    Expanding a volume that is in use needs microversion 3.42. Older clouds lack it, and
    ignore-volume-microversion in cloud.conf turns it off. A detached volume can still be expanded.
  ja: 使用中のボリュームの拡張には、マイクロバージョン 3.42 が必要です。古いクラウドにはこれがなく、cloud.conf の ignore-volume-microversion でも無効になります。デタッチされたボリュームは拡張できます。
confirm:
  command: kubectl describe pvc PVC_NAME -n NAMESPACE
  en: Check which pods use the volume. They are listed under Used By.
  ja: Used By に、ボリュームを使っている Pod が表示されます。
fix:
  en: >-
    If the cloud supports 3.42, remove ignore-volume-microversion and restart the controller plugin.
    Otherwise, scale the workload to zero, wait until the PV shows the new size, and scale it up
    again.
  ja: クラウドが 3.42 に対応していれば、ignore-volume-microversion を外してコントローラープラグインを再起動します。対応していなければ、ワークロードを 0 にスケールし、PV が新しい容量になるのを待ってから元に戻します。
  by_hand: [stop-workload, start-workload]
risk:
  en: Scaling to zero stops the application.
  ja: 0 にスケールするとアプリケーションは停止します。
sources:
  - https://github.com/kubernetes/cloud-provider-openstack/blob/c453fb7c/pkg/csi/cinder/openstack/openstack_volumes.go
  - https://github.com/openstack/cinder/blob/ab09bc39/cinder/exception.py
examples:
  - >-
    volume online resize is not available with ignore-volume-microversion, requires microversion
    3.42 or newer
near_misses:
  - >-
    Version 2.60 is not supported by the API.
