operation: provision
persistence: unknown
confidence: generic
fault: driver-missing
patterns:
  - 'external provisioner "microk8s.io/hostpath"'
  - 'external provisioner ''microk8s.io/hostpath'''
summary:
  en: >-
    The PVC is waiting, likely because MicroK8s's hostpath-provisioner is not running or is failing.
  ja: PVC が待機しています。MicroK8s の hostpath-provisioner が動いていないか、失敗している可能性があります。
explanation:
  en: >-
    This event is normal for a few seconds. The provisioner comes from the hostpath-storage addon,
    which is not updated together with the snap. An image left from an old release can fail on newer
    Kubernetes.
  ja: このイベントは数秒であれば正常です。プロビジョナーは hostpath-storage アドオンに含まれ、snap と一緒には更新されません。古いリリースのイメージは、新しい Kubernetes で失敗することがあります。
confirm:
  command: kubectl logs -n kube-system deployment/hostpath-provisioner --tail=50
  en: >-
    Check the provisioner's log for errors. If the command returns NotFound, the addon is disabled.
  ja: NotFound であればアドオンが無効です。それ以外の場合はエラーを探します。
fix:
  en: >-
    Run microk8s enable hostpath-storage. If the addon is already enabled, fix the error in the
    provisioner's log. If its image is outdated, update the image in the Deployment or reinstall the
    addon.
  ja: microk8s enable hostpath-storage を実行する。すでに有効な場合は、プロビジョナーのログのエラーを解消します。イメージが古い場合は、Deployment のイメージを更新するか、アドオンを再インストールします。
risk:
  en: >-
    If you reinstall the hostpath-storage addon by disabling it first, MicroK8s offers to delete the
    data of all its volumes. Back up the data beforehand, and decline that prompt.
  ja: アドオンを無効にすると、全ボリュームのデータを削除するか確認されます。先にバックアップし、削除は拒否してください。
lesson: volumes
sources:
  - https://github.com/canonical/microk8s/issues/4210
  - https://github.com/canonical/microk8s/issues/2114
examples:
  - >-
    Waiting for a volume to be created either by the external provisioner 'microk8s.io/hostpath' or
    manually created by the system administrator.
near_misses:
  - >-
    waiting for a volume to be created, either by external provisioner "ebs.csi.aws.com" or manually
    created by system administrator
