title: /var/lib/postgresql/data (unused mount/volume)
operation: use-volume
persistence: permanent
confidence: certain
patterns:
  - 'there appears to be PostgreSQL data in'
  - '/var/lib/postgresql/data (unused mount/volume)'
  - 'in 18+, these Docker images are configured to store'
  - 'to rootfs at "/var/lib/postgresql/data"*open o_path procfd*no such file or directory'
overrides:
  - kubelet-subpath-source-replaced
summary:
  en: >-
    The PostgreSQL 18 or later image does not start because it found a volume or data at the path
    that older images used.
  ja: 古いイメージが使っていたパスにボリュームかデータがあるため、PostgreSQL 18 以降のイメージが起動しません。
explanation:
  en: >-
    From version 18, the official image keeps its data in a versioned directory such as
    /var/lib/postgresql/18/docker. It rejects a mount at /var/lib/postgresql/data, even an empty
    one. If you use the "latest" tag, this change can arrive unnoticed.
  ja: バージョン 18 以降の公式イメージは、/var/lib/postgresql/18/docker のようなバージョン別のディレクトリにデータを置きます。/var/lib/postgresql/data へのマウントは、空でも拒否されます。latest タグでは、気づかないうちにこの変更が入ります。
confirm:
  command: kubectl describe pod POD_NAME -n NAMESPACE
  en: Check the image tag and the volume's path under Mounts.
  ja: イメージのタグと、Mounts にあるボリュームのパスを確認します。
fix:
  en: For a new database, mount the volume one level higher.
  ja: 新しいデータベースでは、ボリュームを 1 つ上の階層にマウントします。
  by_hand: [change-pod-template]
  yaml: |
    # Pod template
    spec:
      containers:
        - name: CONTAINER_NAME
          volumeMounts:
            - name: VOLUME_NAME
              mountPath: /var/lib/postgresql
then:
  - en: >-
      For existing data, instead pin the image to the major version that created it, and migrate
      with pg_upgrade or a dump.
    ja: 既存のデータがある場合は、代わりにイメージを作成時のメジャーバージョンに固定し、pg_upgrade かダンプで移行します。
    alternative: true
risk:
  en: Changing mountPath does not upgrade existing data. Back up the volume first.
  ja: パスを変えても既存のデータはアップグレードされません。先にボリュームをバックアップしてください。
sources:
  - https://github.com/docker-library/postgres/pull/1409
  - https://github.com/docker-library/postgres/issues/1400
  - https://github.com/strelov1/freehire/pull/711
  - https://github.com/CloudPirates-io/helm-charts/issues/164
examples:
  - >-
    Counter to that, there appears to be PostgreSQL data in: /var/lib/postgresql/data (unused
    mount/volume)
  - >-
    error mounting "/var/lib/kubelet/pods/9fc8/volumes/kubernetes.io~csi/pvc-d0f5/mount" to rootfs
    at "/var/lib/postgresql/data": change mount propagation through procfd: open o_path procfd: open
    /run/containerd/k8s.io/postgres/rootfs/var/lib/postgresql/data: no such file or directory
near_misses:
  - >-
    fixing permissions on existing directory /var/lib/postgresql/data ... ok
