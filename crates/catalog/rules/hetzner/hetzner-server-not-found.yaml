operation: attach
persistence: unknown
confidence: likely
patterns:
  - 'failed to publish volume: server not found'
  - 'server to attach volume to not found'
summary:
  en: >-
    The Hetzner Cloud volume cannot be attached, likely because the node's server was replaced or is
    in another project.
  ja: Hetzner Cloud のボリュームをアタッチできません。ノードのサーバーが入れ替えられたか、別のプロジェクトにある可能性があります。
explanation:
  en: >-
    The driver finds a server by the ID that the node plugin registered at startup. It uses a
    Hetzner Cloud API token, which has access only to its own project.
  ja: ドライバーは、ノードプラグインが起動時に登録した ID でサーバーを検索します。検索に使う Hetzner Cloud の API トークンが参照できるのは、そのプロジェクトだけです。
confirm:
  command: hcloud server list
  en: >-
    Check whether the node's server is listed. Run the command with the driver's API token.
  ja: ノードのサーバーが表示されるか確認します。ドライバーの API トークンで実行してください。
fix:
  en: >-
    If the server is not listed, give the driver an API token from the project that contains it. If
    the server was replaced, restart the node plugin on that node to register the new server ID.
  ja: サーバーが表示されない場合は、そのサーバーのあるプロジェクトの API トークンをドライバーに設定します。サーバーを入れ替えた場合は、そのノードのノードプラグインを再起動して新しい ID を登録させます。
lesson: volumes
sources:
  - https://github.com/hetznercloud/csi-driver/blob/53ead0b/internal/driver/controller.go
  - https://github.com/hetznercloud/csi-driver/blob/53ead0b/internal/volsrv/volume.go
examples:
  - >-
    AttachVolume.Attach failed for volume "pvc-1f0c" : rpc error: code = NotFound desc = failed to
    publish volume: server not found
near_misses:
  - >-
    failed to publish volume: volume not found
