title: No active connection to satellite
operation: attach
persistence: unknown
confidence: likely
patterns:
  - 'No active connection to satellite'
  - 'satellite * is not ONLINE: '
summary:
  en: >-
    LINSTOR cannot manage volumes on the node, likely because its satellite is not running or the
    controller cannot reach it.
  ja: LINSTOR がノードのボリュームを管理できません。サテライトが動作していないか、コントローラーから到達できない可能性があります。
explanation:
  en: >-
    The controller connects to each satellite on TCP 3366, or 3367 with TLS. A satellite also stays
    offline if its version differs from the controller's or its node name differs from the hostname.
    A brief disconnection after a restart is normal.
  ja: コントローラーは各サテライトに TCP 3366(TLS では 3367)で接続します。バージョンがコントローラーと異なる場合や、ノード名がホスト名と異なる場合もオフラインのままになります。再起動の直後に一時的に起きるのは正常です。
confirm:
  command: kubectl exec -n LINSTOR_NAMESPACE deploy/linstor-controller -- linstor node list
  en: >-
    Check the node's state and address. Replace LINSTOR_NAMESPACE with your LINSTOR controller's
    namespace.
  ja: LINSTOR コントローラーの Namespace を指定します。ノードの状態とアドレスを確認します。
fix:
  en: >-
    Bring the node and its satellite pod back. If the pod does not start, check the
    drbd-module-loader log. Allow traffic from the controller to the satellite's port, and run the
    same LINSTOR version everywhere.
  ja: ノードとサテライトの Pod を復旧します。Pod が起動しなければ drbd-module-loader のログを確認します。コントローラーからのポートを許可し、LINSTOR のバージョンをそろえます。
risk:
  en: >-
    Do not run linstor node lost for a node that will return, because that command drops the node's
    replicas.
  ja: 復帰する予定のノードに linstor node lost を実行しないでください。そのノードのレプリカが失われます。
sources:
  - https://github.com/LINBIT/linstor-server/issues/355
  - https://github.com/LINBIT/linstor-server/issues/8
  - https://github.com/piraeusdatastore/piraeus-operator/issues/754
examples:
  - >-
    ERROR LINSTOR/Controller - SYSTEM - No active connection to satellite 'n4'.
  - >-
    satellite n0 is not ONLINE: OFFLINE
near_misses:
  - >-
    LINSTOR/Satellite - Controller connected and authenticated
