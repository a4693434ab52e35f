title: 'Error response from daemon: invalid mode: /'
operation: start-container
persistence: permanent
confidence: likely
patterns:
  - 'Error response from daemon: invalid mode: /'
summary:
  en: The container cannot start, likely because its hostPath is a Windows path with a drive letter.
  ja: コンテナを起動できません。hostPath がドライブレター付きの Windows パスである可能性があります。
explanation:
  en: >-
    Docker Desktop runs Kubernetes in a Linux VM and does not translate hostPath values. Docker
    reads the colon after the drive letter as a separator, and interprets the mount path as a mode.
  ja: Docker Desktop は Linux VM で Kubernetes を動かし、hostPath の値を変換しません。Docker はドライブレターの後のコロンを区切り文字と解釈し、マウント先のパスをモードとして扱います。
confirm:
  command: kubectl describe pod POD_NAME -n NAMESPACE
  en: Look for a drive letter in a HostPath volume, or in the PV behind the pod's PVC.
  ja: HostPath ボリューム、または PVC に対応する PV のパスにドライブレターがないか確認します。
fix:
  en: >-
    Write the path as the VM sees it. This is C:\FOLDER with WSL 2. With Hyper-V, use
    /host_mnt/c/FOLDER.
  ja: VM から見たパスを指定します。次は WSL 2 での C:\FOLDER の例です。Hyper-V では /host_mnt/c/FOLDER を使います。
  yaml: |
    # Pod template
    spec:
      volumes:
        - name: VOLUME_NAME
          hostPath:
            path: /run/desktop/mnt/host/c/FOLDER
sources:
  - https://github.com/kubernetes/kubernetes/issues/59876
  - https://github.com/docker/for-win/issues/1669
  - https://github.com/docker/for-win/issues/13487
examples:
  - >-
    Warning Failed kubelet, docker-desktop Error: Error response from daemon: invalid mode:
    /var/lib/data
near_misses:
  - >-
    Error response from daemon: invalid reference format
