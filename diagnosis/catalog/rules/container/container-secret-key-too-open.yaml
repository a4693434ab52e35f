title: Permissions 0644 for '…' are too open
operation: use-volume
persistence: permanent
confidence: likely
patterns:
  - 'Permissions 0* for ''/*are too open'
context:
  - 'defaultMode'
  - 'fsGroup'
  - 'secretName'
  - 'volumeMounts'
  - 'mountPath'
  - 'git-sync'
summary:
  en: >-
    SSH rejects a private key, likely because its Secret or ConfigMap volume makes the file readable
    by others.
  ja: SSH が秘密鍵を拒否しました。Secret や ConfigMap のボリュームで、ファイルがほかのユーザーにも読める状態になっている可能性があります。
explanation:
  en: >-
    These volumes use mode 0644 by default. fsGroup adds group read access even with a stricter
    defaultMode. A mode without a leading zero, such as 600, is read as a decimal number.
  ja: これらのボリュームのデフォルトのモードは 0644 です。defaultMode を厳しくしても、fsGroup はグループの読み取り権限を追加します。600 のように先頭に 0 がないモードは、10 進数として解釈されます。
confirm:
  command: kubectl get pod POD_NAME -n NAMESPACE -o yaml | grep -e defaultMode -e fsGroup
  en: >-
    Check the volume's defaultMode and whether the pod sets fsGroup. Modes are shown in decimal: 420
    is 0644, and 256 is 0400.
  ja: モードは 10 進数で表示されます。420 は 0644、256 は 0400 です。
fix:
  en: >-
    Set the volume's defaultMode to 0400. With fsGroup or a non-root user, instead copy the key to
    an emptyDir in an init container, and run chmod 0600 on the copy.
  ja: ボリュームの defaultMode を 0400 にします。fsGroup や非 root ユーザーを使う場合は、代わりに Init コンテナで鍵を emptyDir にコピーし、chmod 0600 を実行します。
  by_hand: [change-pod-template]
  yaml: |
    # Pod template
    spec:
      volumes:
        - name: VOLUME_NAME
          secret:
            secretName: SECRET_NAME
            defaultMode: 0400
risk:
  en: >-
    Copying the key to an emptyDir stores it on the node's disk unless the emptyDir's medium is
    Memory.
  ja: 鍵を emptyDir にコピーすると、medium が Memory でない限り、ノードのディスクに保存されます。
sources:
  - https://github.com/atmoz/sftp/issues/155
  - https://github.com/kubernetes/website/issues/37388
  - https://github.com/kubernetes/git-sync/pull/144
  - https://github.com/kubernetes/kubernetes/issues/34982
examples:
  - >-
    mountPath: /etc/ssh/ssh_host_rsa_key Permissions 0644 for '/etc/ssh/ssh_host_rsa_key' are too
    open.
near_misses:
  - >-
    Permissions 0644 for '/home/me/.ssh/id_rsa' are too open.
