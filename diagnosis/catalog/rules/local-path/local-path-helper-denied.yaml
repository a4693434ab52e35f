title: 'mkdir: can''t create directory ''/opt/local-path-provisioner/pvc-…'': Permission denied'
operation: provision
persistence: permanent
confidence: likely
patterns:
  - 'mkdir: can''t create directory ''*local-path-provisioner/pvc-*'': Permission denied'
  - 'mkdir: can''t create directory ''/data/pvc-*'': Permission denied'
  - 'mkdir: can''t create directory ''*/k3s/storage/pvc-*'': Permission denied'
overrides:
  - container-volume-permission-denied
summary:
  en: >-
    The local-path helper pod cannot create the volume's directory, likely because SELinux denies
    it.
  ja: local-path のヘルパー Pod がボリュームのディレクトリを作成できません。SELinux が拒否している可能性があります。
explanation:
  en: >-
    The helper writes to the base path through a hostPath volume, which the runtime does not
    relabel. SELinux then denies the write even with mode 777. A helper that is forced to run as a
    non-root user fails in the same way.
  ja: ヘルパーは hostPath ボリューム経由でベースパスに書き込みますが、ランタイムはそのラベルを付け替えません。そのため、モードが 777 でも SELinux が書き込みを拒否します。ヘルパーが非 root ユーザーでの実行を強制されている場合も同様です。
confirm:
  command: ls -ldZ BASE_PATH
  en: >-
    On the node, check the base path's SELinux type. A type other than container_file_t points to
    SELinux. Replace BASE_PATH with the parent of the directory in the error.
  ja: BASE_PATH をエラー中のディレクトリの親に置き換え、ノードで実行します。タイプが container_file_t 以外なら SELinux が疑われます。
fix:
  en: >-
    On K3s or RKE2, install or update k3s-selinux or rke2-selinux. Elsewhere, add a label rule on
    every node for BASE_PATH, the parent of the directory in the error.
  ja: K3s や RKE2 では、k3s-selinux または rke2-selinux をインストールするか更新します。それ以外では、すべてのノードで BASE_PATH(エラー中のディレクトリの親)のラベルのルールを追加します。
  command: semanage fcontext -a -t container_file_t 'BASE_PATH(/.*)?'
then:
  - en: Apply the label.
    ja: ラベルを適用します。
    command: restorecon -R BASE_PATH
risk:
  en: Change a directory's SELinux label only if the directory is dedicated to local-path volumes.
  ja: ラベルを変更するのは、これらのボリューム専用のディレクトリだけにしてください。
sources:
  - https://github.com/rancher/local-path-provisioner/issues/398
  - https://github.com/rancher/local-path-provisioner/issues/33
  - https://github.com/SUSE/elemental/issues/480
  - https://github.com/k3s-io/k3s/issues/1821
  - https://github.com/SELinuxProject/selinux/blob/64c49eb31cdfa4336b1c71e09b13b8b08435cc59/python/semanage/semanage-fcontext.8
examples:
  - >-
    mkdir: can't create directory '/opt/local-path-provisioner/pvc-1b88_test': Permission denied
  - >-
    mkdir: can't create directory '/data/pvc-33e6': Permission denied
near_misses:
  - >-
    mkdir: can't create directory '/data/db': Permission denied
