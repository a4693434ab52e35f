title: 'open \\.\pipe\csi-proxy-…: The system cannot find the file specified'
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'dialing open*pipe*csi-proxy-*The system cannot find the file specified'
summary:
  en: >-
    The mount failed on a Windows node, likely because CSI Proxy is not running or its version does
    not match the driver.
  ja: Windows ノードでマウントに失敗しました。CSI Proxy が動作していないか、バージョンがドライバーと合っていない可能性があります。
explanation:
  en: >-
    Without HostProcess containers, the driver mounts through the named pipes of csi-proxy.exe. Each
    API version has its own pipe.
  ja: HostProcess コンテナを使わない場合、ドライバーは csi-proxy.exe の名前付きパイプを介してマウントします。パイプは API のバージョンごとに異なります。
confirm:
  command: kubectl get pods -A -o wide --field-selector spec.nodeName=NODE_NAME
  en: Look for a csi-proxy pod. If there is none, check the Windows services on the node.
  ja: csi-proxy の Pod を探します。ない場合は、ノードの Windows サービスを確認します。
fix:
  en: >-
    Install a CSI Proxy version that matches the driver and restart the driver's pod, or upgrade the
    driver and set windows.useHostProcessContainers=true.
  ja: ドライバーに合うバージョンの CSI Proxy をインストールし、ドライバーの Pod を再起動します。ドライバーをアップグレードして windows.useHostProcessContainers=true にする方法もあります。
lesson: volumes
sources:
  - https://github.com/kubernetes-csi/csi-driver-smb/issues/233
  - https://github.com/kubernetes-csi/csi-driver-smb/blob/95c696805/charts/README.md
examples:
  - >-
    MountDevice failed: rpc error: code = Unavailable desc = connection error: desc = "transport:
    Error while dialing open \\.\pipe\csi-proxy-filesystem-v1beta1: The system cannot find the file
    specified."
near_misses:
  - >-
    using CSIProxyMounterV1, API Versions filesystem: v1, SMB: v1
