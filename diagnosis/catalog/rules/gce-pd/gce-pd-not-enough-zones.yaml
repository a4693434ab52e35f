title: need 2 zones from topology, only got 1 unique zones
operation: provision
persistence: unknown
confidence: certain
patterns:
  - 'zones from topology, only got'
summary:
  en: >-
    The Compute Engine disk cannot be created because the request offers fewer zones than the disk
    needs.
  ja: リクエストに含まれるゾーンがディスクに必要な数より少ないため、Compute Engine のディスクを作成できません。
explanation:
  en: >-
    A regional disk needs two zones. The candidates come from the nodes that run the driver and from
    the StorageClass's allowedTopologies. If the message reports zero zones, the request has no
    topology.
  ja: リージョンディスクには 2 つのゾーンが必要です。候補は、ドライバーが動くノードと StorageClass の allowedTopologies から決まります。ゾーンが 0 の場合は、リクエストにトポロジーがありません。
confirm:
  command: kubectl get nodes -L topology.gke.io/zone
  en: >-
    Count the zones, and compare them with replication-type and allowedTopologies in the
    StorageClass.
  ja: ゾーンの数を調べ、StorageClass の replication-type および allowedTopologies と比べます。
fix:
  en: >-
    Add nodes in a second zone, or recreate the Pending PVC with a StorageClass that lists two zones
    in allowedTopologies or uses replication-type none.
  ja: 2 つ目のゾーンにノードを追加します。または、allowedTopologies に 2 つのゾーンを指定した StorageClass か、replication-type が none の StorageClass で、Pending の PVC を再作成します。
  by_hand: [recreate-pvc]
risk:
  en: >-
    Recreate only a PVC that is still Pending. Deleting a Bound PVC can delete its data. Setting
    replication-type to none makes the disk unavailable during an outage of its zone.
  ja: 再作成するのは Pending のままの PVC だけにしてください。Bound の PVC を削除すると、データも削除されることがあります。replication-type が none のディスクは、そのゾーンの障害中は使えません。
lesson: volumes
sources:
  - https://github.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/issues/808
  - https://github.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/blob/b560165c3508dcbca6c53a7b005eba185c301167/pkg/gce-pd-csi-driver/controller.go
examples:
  - >-
    CreateVolume failed to pick zones for disk: failed to pick zones from topology: need 2 zones
    from topology, only got 1 unique zones
near_misses:
  - >-
    Using GCP zone from the Metadata server: "europe-west1-b"
