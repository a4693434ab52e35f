title: Cannot mount using NFSv4
operation: snapshot
persistence: unknown
confidence: likely
patterns:
  - 'Cannot mount using NFSv4'
  - 'mkdir /var/lib/longhorn-backupstore-mounts/*permission denied'
  - 'mkdir /var/lib/backupstore/*permission denied'
  - 'cannot mount nfs *: vers=4.*: mount failed'
  - 'longhorn-backupstore-mounts/*Permission denied'
overrides:
  - nfs-path-not-found
  - nfs-version-unsupported
  - nfs-access-denied
  - nfs-server-unreachable
  - nfs-connection-refused
  - nfs-name-not-resolved
  - container-volume-permission-denied
  - nfs-operation-not-permitted
summary:
  en: >-
    Longhorn cannot use its NFS backup target, likely because the address or path is wrong or the
    export does not allow it.
  ja: Longhorn が NFS のバックアップターゲットを使用できません。アドレスやパスが誤っているか、エクスポートの設定で許可されていない可能性があります。
explanation:
  en: >-
    Longhorn mounts the target with NFSv4, so a server that offers only NFSv3 fails. If the export
    has fsid=0, paths are relative to it. With root_squash, the mount succeeds but creating
    directories can be denied.
  ja: Longhorn はターゲットを NFSv4 でマウントするため、NFSv3 だけのサーバーでは失敗します。エクスポートに fsid=0 がある場合、パスはそこからの相対パスになります。root_squash では、マウントできてもディレクトリの作成を拒否されることがあります。
confirm:
  command: kubectl describe backuptargets.longhorn.io -n longhorn-system
  en: >-
    Compare the backup target's URL with the server's exports. The status condition shows the mount
    error.
  ja: URL をサーバーのエクスポートと比べます。condition に mount が返した理由が表示されます。
fix:
  en: >-
    Correct the URL (nfs://server:/path, or nfs://server:/ for an fsid=0 export). Enable NFSv4,
    export the directory to every node, and allow TCP 2049. If writing is denied, make the user
    "nobody" the owner of the directory.
  ja: URL を修正する (nfs://server:/path、fsid=0 のエクスポートでは nfs://server:/)。NFSv4 を有効にし、ディレクトリをすべてのノードにエクスポートして、TCP 2049 を許可します。書き込みを拒否される場合は、ディレクトリの所有者を nobody ユーザーにします。
risk:
  en: >-
    Exporting the backup directory lets every allowed client read and change the backups, so limit
    the export to the nodes.
  ja: エクスポートで許可されたクライアントはバックアップを読み書きできるため、許可はノードに限定してください。
sources:
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/kb/troubleshooting-unable-to-mount-an-nfs-backup-target.md
  - https://github.com/longhorn/longhorn/issues/6548
  - https://github.com/longhorn/longhorn/issues/3810
examples:
  - >-
    output mount.nfs4: mounting 192.0.2.1:/opt/nfs-server failed, reason given by server: No such
    file or directory , error exit status 32: Cannot mount using NFSv4
  - >-
    failed to create backup to nfs://nfs.default:/opt/backupstore-nonexist for volume testvol1: rpc
    error: code = Unknown desc = cannot mount nfs nfs.default:/opt/backupstore-nonexist: vers=4.0:
    mount failed: exit status 32
  - >-
    error listing backup volume names: Failed to execute: longhorn [backup ls --volume-only
    nfs://10.0.0.1:/], output ls: cannot access
    '/var/lib/longhorn-backupstore-mounts/10_0_0_1/backupstore/volumes': Permission denied
near_misses:
  - >-
    mount.nfs: Connection timed out
