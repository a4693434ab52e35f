title: 'Exiting due to GUEST_MOUNT: mount: …: unknown filesystem type ''9p'''
operation: mount
persistence: unknown
confidence: likely
patterns:
  - 'unknown filesystem type ''9p'''
  - 'GUEST_MOUNT_COULD_NOT_CONNECT'
  - 'mount(2) system call failed: Connection timed out'
context:
  - 'GUEST_MOUNT'
  - '-t 9p'
  - 'minikube mount'
  - 'type ''9p'''
  - 'ufs starting'
summary:
  en: >-
    minikube cannot mount the host folder, likely because the kernel lacks 9p or the host's firewall
    blocks the connection.
  ja: minikube がホストのフォルダーをマウントできません。カーネルが 9p に対応していないか、ホストのファイアウォールが接続を遮断している可能性があります。
explanation:
  en: >-
    minikube mount runs a 9p server on the host. If the message says "unknown filesystem type", the
    kernel, which the Docker driver shares with the host, has no 9p module. If it reports a timeout,
    the node cannot connect to the host.
  ja: minikube mount はホストで 9p サーバーを動かします。"unknown filesystem type" は、Docker ドライバーがホストと共有するカーネルに 9p モジュールがないことを示します。タイムアウトは、ノードがホストに接続できないことを示します。
confirm:
  command: grep 9p /proc/filesystems
  en: >-
    In a minikube ssh session, check whether the kernel supports 9p. No output means that 9p is not
    loaded.
  ja: minikube ssh の中で実行します。出力がなければ 9p は読み込まれていません。
fix:
  en: >-
    For a timeout, pass --port to minikube mount and allow that port from the node in the firewall.
    If 9p is missing, use a kernel that has it. Alternatively, create a cluster with the Docker
    driver and pass --mount and --mount-string to minikube start. The value of --mount-string is the
    host folder and the path on the node, separated by a colon.
  ja: タイムアウトの場合は、minikube mount に --port を指定し、ノードからそのポートへの接続をファイアウォールで許可します。9p がない場合は、対応するカーネルを使うか、minikube start に --mount と --mount-string を指定して Docker ドライバーのクラスターを作成します。--mount-string には、ホストのフォルダーとノード上のパスをコロンで区切って指定します。
risk:
  en: >-
    Creating a new cluster does not carry over the old cluster's volumes. Opening the mount's port
    in the firewall exposes the folder, so allow access only from the node.
  ja: 新しいクラスターに以前のボリュームは引き継がれません。ポートを開くとフォルダーが公開されるため、ノードだけに許可してください。
lesson: volumes
sources:
  - https://github.com/kubernetes/minikube/issues/18724
  - https://github.com/kubernetes/minikube/issues/8054
  - https://github.com/kubernetes/minikube/issues/5029
  - https://github.com/kubernetes/minikube/issues/12675
  - https://github.com/kubernetes/minikube/issues/14325
examples:
  - >-
    Exiting due to GUEST_MOUNT: mount: /host: unknown filesystem type '9p'.
near_misses:
  - >-
    mount: /mnt: mount(2) system call failed: Connection timed out.
