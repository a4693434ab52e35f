title: 'failed to sync configmap cache: timed out waiting for the condition'
operation: mount
persistence: unknown
confidence: generic
patterns:
  - 'failed to sync configmap cache: timed out'
  - 'failed to sync secret cache: timed out'
  - 'couldn''t propagate object cache: timed out'
unless:
  - 'pull secret'
summary:
  en: >-
    The kubelet did not get a ConfigMap or Secret in time, likely because the API server responded
    slowly.
  ja: kubelet が ConfigMap や Secret を時間内に取得できませんでした。API サーバーの応答が遅かった可能性があります。
explanation:
  en: >-
    The kubelet waits only one second for its cache of the object, and then retries. This is common
    just after a pod is created or a node restarts, and the pod normally starts. If it continues,
    the API server is overloaded or unreachable from the node.
  ja: kubelet はオブジェクトのキャッシュを 1 秒だけ待ち、その後は再試行します。Pod の作成直後やノードの再起動直後によく発生し、通常 Pod は起動します。続く場合は、API サーバーが過負荷か、ノードから到達できません。
confirm:
  command: kubectl describe pod POD_NAME -n NAMESPACE
  en: >-
    Check whether a Started event follows the error. If so, the mount succeeded and any remaining
    failure has another cause.
  ja: 後に Started イベントがあればマウントは成功しており、残っている障害の原因は別にあります。
fix:
  en: >-
    If the pod started, no action is needed. Otherwise, check the node's connection to the API
    server, and the load on the API server and etcd.
  ja: Pod が起動していれば対処は不要。起動しなければ、ノードから API サーバーへの接続と、API サーバーと etcd の負荷を確認します。
lesson: volumes
sources:
  - https://github.com/kubernetes/kubernetes/issues/99475
  - https://github.com/kubernetes/kubernetes/issues/117972
  - https://github.com/kubernetes/kubernetes/pull/75260
examples:
  - >-
    MountVolume.SetUp failed for volume "scripts" : failed to sync configmap cache: timed out
    waiting for the condition
  - >-
    MountVolume.SetUp failed for volume "proxy" : couldn't propagate object cache: timed out waiting
    for the condition
near_misses:
  - >-
    "Unable to retrieve pull secret, the image pull may not succeed." err="failed to sync secret
    cache: timed out waiting for the condition"
