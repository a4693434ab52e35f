title: update service endpoints failed with error
operation: provision
persistence: unknown
confidence: likely
patterns:
  - 'update service endpoints failed with error'
  - 'failed to ensure storage account*SubnetsHaveNoServiceEndpointsConfigured'
  - 'failed to get the subnet * under rg * vnet'
unless:
  - 'AuthorizationFailed'
  - 'does not have authorization'
  - 'does not have permission'
  - 'RequestDisallowedByPolicy'
  - 'ScopeLocked'
  - 'throttled'
  - 'HTTPStatusCode: 429'
  - 'AADSTS'
summary:
  en: >-
    The Azure Files or Blob volume could not be provisioned, likely because the driver cannot find
    or update the nodes' subnet.
  ja: Azure Files または Blob のボリュームをプロビジョニングできません。ドライバーがノードのサブネットを見つけられないか、更新できない可能性があります。
explanation:
  en: >-
    For NFS, the driver adds a Microsoft.Storage service endpoint to the subnet. This fails if the
    virtual network settings are empty or wrong, or if the identity lacks a network role. Old
    drivers also fail if the subnet has a Microsoft.Storage.Global endpoint.
  ja: NFS の場合、ドライバーはサブネットに Microsoft.Storage のサービスエンドポイントを追加します。仮想ネットワークの設定が空または誤っている場合や、ID にネットワークのロールがない場合は失敗します。古いドライバーは、サブネットに Microsoft.Storage.Global のエンドポイントがある場合も失敗します。
confirm:
  command: az network vnet list -o table
  en: Compare the name and resource group of the nodes' virtual network with those in the message.
  ja: 仮想ネットワークとそのリソースグループを、メッセージのものと比較します。
fix:
  en: >-
    Set vnetResourceGroup, vnetName and subnetName in azure.json, or set them in a new StorageClass
    and recreate the Pending PVC with it. Give the cluster's identity Network Contributor on the
    subnet, and upgrade an old driver.
  ja: vnetResourceGroup、vnetName、subnetName を azure.json に設定するか、新しい StorageClass に設定して Pending の PVC を再作成します。クラスターの ID にサブネットの Network Contributor を付与し、古いドライバーはアップグレードします。
  by_hand: [recreate-pvc]
risk:
  en: >-
    Adding a service endpoint reroutes the subnet's storage traffic, which can then bypass a
    firewall. If you recreate the PVC, do so only while it is Pending.
  ja: サービスエンドポイントはサブネットのストレージ通信の経路を変えるため、ファイアウォールを迂回することがあります。再作成するのは Pending のままの PVC だけにしてください。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/azurefile-csi-driver/issues/856
  - https://github.com/kubernetes-sigs/azurefile-csi-driver/pull/1505
  - https://github.com/kubernetes-sigs/azurefile-csi-driver/pull/431
  - https://github.com/kubernetes-sigs/azurefile-csi-driver/issues/2277
  - https://github.com/kubernetes-sigs/azurefile-csi-driver/blob/7b5ae18e7/docs/driver-parameters.md
examples:
  - >-
    failed to provision volume with StorageClass "azurefile-nfs": rpc error: code = Internal desc =
    update service endpoints failed with error: failed to update the subnet aks-subnet under vnet
    aks-vnet
near_misses:
  - >-
    updateSubnetServiceEndpoints on VnetName: aks-vnet, SubnetName: aks-subnet
