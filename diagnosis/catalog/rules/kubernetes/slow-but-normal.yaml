title: External provisioner is provisioning volume for claim
simulated: true
operation: provision
persistence: transient
confidence: certain
patterns:
  - 'External provisioner is provisioning volume'
  - 'Setting volume ownership'
  - 'VolumePermissionChangeInProgress'
  - 'ContainerCreating'
summary:
  en: A volume operation is still in progress and has reported no error.
  ja: ボリュームの操作がまだ進行中で、エラーは報告されていません。
explanation:
  en: >-
    Creating and attaching a volume takes from seconds to several minutes, and longer for a file
    share or a restored snapshot. If the pod sets fsGroup, the kubelet may also change the ownership
    of every file at each mount, which is slow on a volume with many files.
  ja: ボリュームの作成とアタッチには数秒から数分かかり、ファイル共有やスナップショットからの復元ではさらに長くかかります。Pod に fsGroup があると、kubelet がマウントのたびに全ファイルの所有権を変更することがあり、ファイルが多いボリュームでは時間がかかります。
confirm:
  command: kubectl get events -n NAMESPACE
  en: Check that the pod and its PVC have no Warning events other than those about volume ownership.
  ja: Pod と PVC に、ボリュームの所有権に関するもの以外の Warning イベントがないことを確認します。
fix:
  en: Wait a few minutes, and run the diagnosis again if nothing changes.
  ja: 数分待ち、変化がなければもう一度診断します。
then:
  - en: If the wait is for "Setting volume ownership", skip that work at later mounts.
    ja: 「Setting volume ownership」で待っている場合は、次回以降のマウントでこの処理を省きます。
    by_hand: [change-pod-template]
    yaml: |
      # Pod template
      spec:
        securityContext:
          fsGroupChangePolicy: OnRootMismatch
lesson: volumes
sources:
  - https://github.com/container-storage-interface/spec/blob/master/spec.md#volume-lifecycle
  - https://kubernetes.io/docs/tasks/configure-pod-container/security-context/
examples:
  - >-
    External provisioner is provisioning volume for claim "default/data"
  - >-
    Setting volume ownership for /var/lib/kubelet/pods/1/mount is taking longer than expected,
    consider using OnRootMismatch
near_misses:
  - >-
    Successfully provisioned volume pvc-1f0c
