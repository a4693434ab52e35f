title: 'chown …\token: not supported by windows'
operation: mount
persistence: permanent
confidence: likely
patterns:
  - 'chown *kubernetes.io~projected*not supported by windows'
  - 'token: not supported by windows'
summary:
  en: >-
    A projected volume cannot be mounted, likely because a pod with the Linux setting runAsUser is
    on a Windows node.
  ja: projected ボリュームをマウントできません。Linux 用の runAsUser を設定した Pod が Windows ノードにある可能性があります。
explanation:
  en: >-
    The kubelet tries to make that user ID the owner of the service account token, which Windows
    does not support. Usually, a Linux workload without a nodeSelector was scheduled on a Windows
    node. A chart or webhook may also have added runAsUser to a Windows pod.
  ja: kubelet はサービスアカウントトークンの所有者をそのユーザー ID に変更しようとしますが、Windows は対応していません。多くの場合、nodeSelector のない Linux のワークロードが Windows ノードにスケジュールされています。チャートや Webhook が Windows の Pod に runAsUser を追加した場合もあります。
confirm:
  command: kubectl get pod POD_NAME -n NAMESPACE -o yaml
  en: Check whether the pod sets runAsUser, and whether its nodeSelector lacks kubernetes.io/os.
  ja: runAsUser があることと、nodeSelector に kubernetes.io/os がないことを確認します。
fix:
  en: >-
    Keep a Linux workload on Linux nodes, including its Jobs and Helm hooks. For a Windows workload,
    remove runAsUser instead.
  ja: Linux のワークロードは、Job や Helm フックも含めて Linux ノードに限定します。Windows のワークロードでは、代わりに runAsUser を取り除きます。
  by_hand: [change-pod-template]
  yaml: |
    # Pod template
    spec:
      nodeSelector:
        kubernetes.io/os: linux
sources:
  - https://github.com/kubernetes/kubernetes/issues/102849
  - https://github.com/kubernetes/kubernetes/issues/125012
  - https://github.com/dapr/dapr/issues/6780
  - https://github.com/Azure/azure-workload-identity/issues/1016
examples:
  - >-
    MountVolume.SetUp failed for volume "kube-api-access-8wz64" : chown
    c:\var\lib\kubelet\pods\a07e\volumes\kubernetes.io~projected\kube-api-access-8wz64\token: not
    supported by windows
near_misses:
  - >-
    signal: not supported by windows
