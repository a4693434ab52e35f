title: 'fork/exec /proc/self/exe: no space left on device'
operation: start-container
persistence: unknown
confidence: likely
patterns:
  - 'fork/exec /proc/self/exe: no space left on device'
overrides:
  - disk-pressure-node-disk-full
  - csi-no-space
summary:
  en: >-
    The sandbox cannot start, likely because user namespaces are disabled on the node. The disk is
    not the cause.
  ja: サンドボックスを起動できません。ノードでユーザー名前空間が無効になっている可能性があります。ディスクの問題ではありません。
explanation:
  en: >-
    Linux reports a namespace limit as "no space left on device". gVisor and pods with hostUsers set
    to false need user namespaces, and Talos and hardened systems set the limit to 0.
  ja: Linux は名前空間の上限を「no space left on device」と報告します。gVisor や hostUsers が false の Pod にはユーザー名前空間が必要ですが、Talos や堅牢化されたシステムでは上限が 0 です。
confirm:
  command: cat /proc/sys/user/max_user_namespaces
  en: On the node, check the limit on user namespaces. A value of 0 confirms the cause.
  ja: ノードで実行します。0 であれば、これが原因です。
fix:
  en: >-
    Allow user namespaces on the affected nodes, and keep the setting in /etc/sysctl.d. On Talos,
    use machine.sysctls instead.
  ja: 該当するノードでユーザー名前空間を許可し、設定を /etc/sysctl.d に保存します。Talos では代わりに machine.sysctls を使います。
  command: sudo sysctl -w user.max_user_namespaces=11255
risk:
  en: Enabling user namespaces exposes more of the kernel to unprivileged processes.
  ja: ユーザー名前空間を有効にすると、非特権プロセスから到達できるカーネルの範囲が広がります。
sources:
  - https://github.com/google/gvisor/issues/5964
  - https://github.com/google/gvisor/issues/8578
  - https://github.com/siderolabs/talos/issues/8554
  - https://github.com/AlverezYari/phillips-homelab/pull/303
examples:
  - >-
    OCI runtime create failed: creating container: starting sandbox: fork/exec /proc/self/exe: no
    space left on device: unknown
near_misses:
  - >-
    write /data/a.log: no space left on device
