title: 'unlinkat …/kubernetes.io~empty-dir/…: device or resource busy'
operation: unmount
persistence: unknown
confidence: likely
patterns:
  - 'unlinkat*kubernetes.io~empty-dir/*device or resource busy'
summary:
  en: >-
    The kubelet cannot remove an emptyDir, likely because another volume is still mounted inside it.
  ja: kubelet が emptyDir を削除できません。その中に別のボリュームがマウントされたままの可能性があります。
explanation:
  en: >-
    Sidecars with Bidirectional mount propagation, and components that add volumes to a running
    sandbox (late binding), mount storage inside an emptyDir. When the pod stops, the kubelet
    deletes the emptyDir's contents, including files on that storage, and fails only at the mount
    point. It keeps retrying, and a pod finalizer does not stop it.
  ja: サンドボックスの遅延バインディングや、Bidirectional の伝播を使うサイドカーは、emptyDir の中にストレージをマウントします。Pod が停止すると、kubelet はそのストレージ上のファイルも含めて emptyDir の内容を削除し、マウントポイントで初めて失敗します。削除は繰り返され、Pod のファイナライザーでは止められません。
confirm:
  command: findmnt -l | grep kubernetes.io~empty-dir
  en: >-
    On the node, look for a mount below the emptyDir path in the error. Such a mount confirms the
    cause.
  ja: ノードで実行します。エラーにある emptyDir の下にマウントがあれば、これが原因です。
fix:
  en: >-
    Immediately unmount the nested mount on the node, then check the files on that storage. Change
    the component that mounts the storage so that it always unmounts before the pod stops.
  ja: ノードで入れ子のマウントを直ちにアンマウントし、そのストレージ上のファイルを確認します。マウントを行うコンポーネントを、Pod の停止前に必ずアンマウントするように変更します。
risk:
  en: >-
    The kubelet may already have deleted the files on the storage mounted inside the emptyDir. Do
    not restore a backup until that storage is unmounted, and never delete the emptyDir manually.
  ja: kubelet がすでにファイルを削除している可能性があります。アンマウントするまでバックアップを復元せず、ディレクトリを手動で削除しないでください。
lesson: late-binding
sources:
  - https://github.com/kubernetes/kubernetes/pull/136504
  - https://github.com/kubernetes/kubernetes/pull/122114
examples:
  - >-
    UnmountVolume.TearDown failed for volume "workspace" : unlinkat
    /var/lib/kubelet/pods/1f0c/volumes/kubernetes.io~empty-dir/workspace/user_data: device or
    resource busy
near_misses:
  - >-
    remove /var/lib/kubelet/pods/1f0c/volumes/kubernetes.io~secret/token: device or resource busy
