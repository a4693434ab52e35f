title: 'chown: changing ownership of …: Invalid argument'
operation: use-volume
persistence: unknown
confidence: likely
patterns:
  - 'chown: changing ownership of *: Invalid argument'
  - 'chown: /*: Invalid argument'
  - 'Invalid argument @ chown_internal'
  - 'nss_getpwnam: name ''*'' does not map into domain'
unless:
  - '''/dev/'
  - 'chown: /dev/'
summary:
  en: File ownership cannot be set or shown, likely because NFSv4 ID mapping does not know the user.
  ja: ファイルの所有者を設定または表示できません。NFSv4 の ID マッピングがそのユーザーを認識していない可能性があります。
explanation:
  en: >-
    NFSv4 can send owners as name@domain. If the domains differ or the server does not know the
    container's user, chown fails and files appear to belong to nobody. In a user namespace or
    rootless container, an ID outside the mapped range gives the same error.
  ja: NFSv4 は所有者を name@domain の形式で送ることがあります。ドメインが異なるか、サーバーがコンテナのユーザーを認識しないと、chown が失敗し、所有者が nobody と表示されます。ユーザー名前空間や rootless コンテナでは、マッピングの範囲外の ID でも同じエラーになります。
confirm:
  command: findmnt -t nfs4
  en: >-
    On the pod's node, check whether the volume is mounted with NFSv4. If it is not listed, check
    the user namespace instead.
  ja: Pod のノードで実行します。ボリュームが表示されなければ、ユーザー名前空間を確認します。
fix:
  en: >-
    Make the server use numeric IDs (Only_Numeric_Owners in NFS-Ganesha, the NFSv3 ownership model
    in TrueNAS), or set the same Domain in /etc/idmapd.conf on the server and nodes. Alternatively,
    add nfsvers=3 to the PV's mountOptions and restart the pod.
  ja: サーバーで数値の ID を使う(NFS-Ganesha の Only_Numeric_Owners、TrueNAS の NFSv3 ownership model)か、サーバーとノードの /etc/idmapd.conf に同じ Domain を設定します。PV の mountOptions に nfsvers=3 を追加して Pod を再起動する方法もあります。
  by_hand: [stop-pods]
risk:
  en: >-
    Changing the NFS server's settings affects all its clients. Switching to NFSv3 requires
    rpc.statd for locking, and the volume no longer mounts if the server offers only NFSv4, as
    Longhorn does.
  ja: サーバーの設定はすべてのクライアントに影響します。NFSv3 のロックには rpc.statd が必要です。Longhorn のように NFSv4 だけのサーバーでは、マウントできなくなります。
sources:
  - https://github.com/kubernetes/kubernetes/issues/14779
  - https://github.com/rancher/charts/issues/40
  - https://github.com/kubernetes/examples/issues/223
  - https://github.com/longhorn/longhorn/issues/2357
examples:
  - >-
    chown: changing ownership of '/data': Invalid argument
  - >-
    chown: /data: Invalid argument
  - >-
    nfsidmap[2607]: nss_getpwnam: name 'root@localdomain' does not map into domain 'lan'
near_misses:
  - >-
    chown: changing ownership of '/data': Operation not permitted
  - >-
    chown: /dev/stdout: Invalid argument
