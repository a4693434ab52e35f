title: 'Error deploying driver: failed to get arg root-dir'
operation: start-driver
persistence: permanent
confidence: certain
patterns:
  - 'failed to get arg root-dir'
  - 'failed to get kubelet root dir, no related proc'
summary:
  en: >-
    longhorn-driver-deployer cannot detect the kubelet's root directory, so the Longhorn CSI driver
    is not deployed.
  ja: longhorn-driver-deployer が kubelet のルートディレクトリを検出できないため、Longhorn の CSI ドライバーがデプロイされません。
explanation:
  en: >-
    The deployer starts a helper pod that reads the command line of the kubelet or k3s process. This
    fails on distributions that run the kubelet differently, and when the helper pod cannot start.
  ja: deployer はヘルパー Pod を起動し、kubelet または k3s プロセスのコマンドラインを読み取ります。kubelet の起動方法が異なるディストリビューションや、ヘルパー Pod を起動できない環境では失敗します。
confirm:
  command: kubectl logs -n longhorn-system deploy/longhorn-driver-deployer --tail=20
  en: Check whether the deployer's log ends with "failed to get arg root-dir".
  ja: ログの最後に "failed to get arg root-dir" と表示されます。
fix:
  en: >-
    Set the kubelet's --root-dir in Longhorn's chart, or as KUBELET_ROOT_DIR on
    longhorn-driver-deployer. It is /var/lib/kubelet by default and
    /var/snap/microk8s/common/var/lib/kubelet on MicroK8s.
  ja: kubelet の --root-dir を、Longhorn のチャート、または longhorn-driver-deployer の KUBELET_ROOT_DIR に設定します。デフォルトは /var/lib/kubelet、MicroK8s では /var/snap/microk8s/common/var/lib/kubelet です。
  yaml: |
    # values.yaml
    csi:
      kubeletRootDir: KUBELET_DIRECTORY
sources:
  - https://github.com/longhorn/longhorn-manager/blob/5ddaa369fa7e3b0da9ee9fd42dbec24e25f793f6/app/get_proc_arg.go
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/kb/troubleshooting-none-standard-kubelet-dir.md
examples:
  - >-
    level=fatal msg="Error deploying driver: failed to get arg root-dir. Need to specify
    \"--kubelet-root-dir\" in your Longhorn deployment yaml."
near_misses:
  - >-
    level=info msg="Detected root dir path: /var/lib/kubelet"
