title: 'SetUp failed for volume "…" : invalid character … looking for beginning of value'
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'MountVolume.*" : invalid character * looking for beginning of value'
  - 'MountVolume.*" : invalid character * after top-level value'
unless:
  - 'rpc error'
  - 'kubernetes.io/csi'
summary:
  en: >-
    The mount failed, likely because a FlexVolume driver printed an error message instead of valid
    JSON.
  ja: マウントに失敗しました。FlexVolume ドライバーが、正しい JSON の代わりにエラーメッセージを出力した可能性があります。
explanation:
  en: >-
    The kubelet parses everything that the driver prints, including standard error, as JSON. Any
    other text breaks the reply, so the event shows only the parse error and hides the real one.
    FlexVolume has been deprecated in favor of CSI since Kubernetes 1.23.
  ja: kubelet は、標準エラー出力を含むドライバーのすべての出力を JSON として解析します。ほかのテキストが混ざると応答が壊れるため、イベントには解析のエラーだけが表示され、本当のエラーは隠れます。FlexVolume は Kubernetes 1.23 から非推奨で、後継は CSI です。
confirm:
  command: journalctl -u kubelet --no-pager | grep 'Failed to unmarshal output' | tail -n 5
  en: >-
    On the pod's node, read the driver's output, which follows "output:" in the kubelet log. Check
    it for credentials before sharing it.
  ja: Pod のノードで実行します。「output:」の後がドライバーの出力です。共有する前に、認証情報が含まれていないか確認してください。
fix:
  en: >-
    Fix the error shown in the driver's output or in the driver's own log on the node. For Azure's
    blobfuse driver, read /var/log/blobfuse-driver.log and check that the cache directory, such as
    /tmp/blobfuse, exists.
  ja: その出力や、ノード上のドライバー自身のログにあるエラーを解消します。Azure の blobfuse ドライバーでは、/var/log/blobfuse-driver.log を読み、/tmp/blobfuse などのキャッシュディレクトリがあるか確認します。
lesson: volumes
sources:
  - https://github.com/Azure/kubernetes-volume-drivers/issues/58
  - https://github.com/openshift/microshift/blob/8e16b12fda5b1dccc41a6de48b3e356cc7d5048b/deps/github.com/openshift/kubernetes/pkg/volume/flexvolume/driver-call.go
examples:
  - >-
    MountVolume.SetUp failed for volume "test" : invalid character 'E' looking for beginning of
    value
near_misses:
  - >-
    MountVolume.SetUp failed for volume "data" : rpc error: code = Internal desc = parsing "config"
    : invalid character '<' looking for beginning of value
  - >-
    error: invalid character 'E' looking for beginning of value
