title: no local path available on node
operation: provision
persistence: permanent
confidence: certain
patterns:
  - 'no local path available on node'
  - 'config doesn''t contain node *, and no'
  - 'config doesn''t contain path * on node'
summary:
  en: Local Path Provisioner has no usable path for the selected node in its nodePathMap.
  ja: Local Path Provisioner の nodePathMap に、選択されたノードで使えるパスがありません。
explanation:
  en: >-
    nodePathMap needs an entry for the node or a DEFAULT_PATH_FOR_NON_LISTED_NODES entry. An empty
    paths list disables provisioning on that node, and a StorageClass's nodePath must be in the
    list. The scheduler does not read this configuration.
  ja: 各ノードには専用のエントリーか DEFAULT_PATH_FOR_NON_LISTED_NODES が必要です。paths が空のノードではプロビジョニングされず、StorageClass の nodePath はリストに含まれている必要があります。スケジューラーはこの設定を参照しません。
confirm:
  command: kubectl get configmaps -A --field-selector metadata.name=local-path-config -o yaml
  en: Look for the node and its paths in config.json.
  ja: config.json で、該当のノードとその paths を確認します。
fix:
  en: >-
    Add the node and path to nodePathMap in the ConfigMap local-path-config. To keep volumes off
    some nodes, set allowedTopologies in the StorageClass.
  ja: ConfigMap local-path-config の nodePathMap にノードとパスを追加します。特定のノードを避けるには、StorageClass に allowedTopologies を設定します。
lesson: volumes
sources:
  - https://github.com/rancher/local-path-provisioner/blob/9fa2a62eda441935d28b1d597aa5a3c665481d65/provisioner.go
examples:
  - >-
    failed to provision volume with StorageClass "local-path": no local path available on node
    worker-2
near_misses:
  - >-
    level=debug msg="config doesn't contain node worker-2, use DEFAULT_PATH_FOR_NON_LISTED_NODES
    instead"
