# The names that exist, but that the playground may lack. They are refused as not simulated, and never
# called typos. A name that becomes simulated can stay here.
# Source: `kubectl COMMAND --help`, `kubectl options` and `kubectl api-resources` of 1.34.

# The subcommands and flags of each simulated command.
kubectl: autoscale certificate top attach proxy auth debug diff kustomize completion api-versions
  plugin alpha options
kubectl create: clusterrole clusterrolebinding cronjob ingress poddisruptionbudget priorityclass quota role
  rolebinding service token cj ing pdb pc resourcequota svc --edit --raw -l --selector --windows-line-endings
kubectl create configmap: --append-hash
kubectl create job: --from
kubectl create secret: docker-registry tls
kubectl create secret generic: --append-hash --type
kubectl expose: --cluster-ip --external-ip -f --filename -l --labels --load-balancer-ip --override-type --overrides --protocol
  -R --recursive --save-config --selector --session-affinity
kubectl run: --annotations --cascade --expose -f --filename --force --grace-period --leave-stdin-open
  --override-type --pod-running-timeout --privileged -R --recursive --save-config --timeout --wait
kubectl set: env resources selector serviceaccount subject
kubectl set env: -e --env --from --keys --list --local --overwrite --prefix --resolve
kubectl set image: --local
kubectl taint: --dry-run -o --output
kubectl explain: --api-version -o --output
kubectl get: --chunk-size --output-watch-events --raw --server-print --show-kind --subresource --watch-only
kubectl edit: -o --output --output-patch --save-config --subresource --windows-line-endings
kubectl delete: -i --interactive -o --output --raw
kubectl rollout history: -o --output
kubectl rollout pause: -f --filename -o --output -R --recursive -l --selector
kubectl rollout restart: -o --output
kubectl rollout resume: -f --filename -o --output -R --recursive -l --selector
kubectl rollout status: --revision
kubectl rollout undo: --dry-run -o --output
kubectl scale: --current-replicas --dry-run -o --output --resource-version --timeout
kubectl cluster-info: dump
kubectl cordon: --dry-run
kubectl uncordon: --dry-run
kubectl drain: --chunk-size --dry-run --pod-selector --skip-wait-for-delete-timeout
kubectl describe: --chunk-size --show-events
kubectl logs: --all-pods --ignore-errors --insecure-skip-tls-verify-backend --limit-bytes --max-log-requests
  --pod-running-timeout --prefix --since --since-time --timestamps
kubectl exec: -f --filename --pod-running-timeout
kubectl port-forward: --address --pod-running-timeout
kubectl cp: --no-preserve --retries
kubectl events: --chunk-size --no-headers -o --output -w --watch
kubectl diff: --concurrency -f --filename --force-conflicts --prune --prune-allowlist -R --recursive -l
  --selector --server-side
kubectl apply: edit-last-applied set-last-applied view-last-applied --all --cascade --force --force-conflicts
  --grace-period --openapi-patch --overwrite --prune --prune-allowlist -l --selector --server-side
  --subresource --timeout --wait
kubectl patch: --local --subresource
kubectl replace: --cascade --grace-period --raw --subresource --timeout --wait
kubectl wait: --local -o --output
kubectl label: --list --local --resource-version
kubectl annotate: --list --local --resource-version
kubectl api-resources: --api-group --cached --categories --namespaced --no-headers -o --output --sort-by
  --verbs
kubectl config: delete-cluster delete-context delete-user get-clusters get-users rename-context set
  set-cluster set-credentials unset view use
kubectl config get-contexts: --no-headers -o --output
kubectl config set-context: --cluster --user
kubectl version: -o --output

# The flags that all or most commands have.
options: --as --as-group --as-uid --cache-dir --certificate-authority --client-certificate --client-key
  --cluster --context --disable-compression --insecure-skip-tls-verify --kuberc --log-flush-frequency
  --match-server-version --password --profile --profile-output --request-timeout -s --server --tls-server-name
  --token --user --username -v --v --vmodule --warnings-as-errors --record --allow-missing-template-keys
  --field-manager -k --kustomize --show-managed-fields --template --validate

# The keys of a kustomization.yaml and of its generators.
kustomization: apiVersion bases behavior buildMetadata commonAnnotations commonLabels components
  configMapGenerator configurations crds env envs files generatorOptions generators helmChartInflationGenerator
  helmCharts helmGlobals images imageTags kind labels literals metadata namePrefix namespace nameSuffix openapi
  options patches patchesJson6902 patchesStrategicMerge replacements replicas resources secretGenerator
  sortOptions transformers validators vars

types: Binding bindings ComponentStatus componentstatuses cs LimitRange limitranges limits PodTemplate
  podtemplates ReplicationController replicationcontrollers rc ResourceQuota resourcequotas quota
  MutatingWebhookConfiguration mutatingwebhookconfigurations ValidatingAdmissionPolicy
  validatingadmissionpolicies ValidatingAdmissionPolicyBinding validatingadmissionpolicybindings
  ValidatingWebhookConfiguration validatingwebhookconfigurations APIService apiservices SelfSubjectReview
  selfsubjectreviews TokenReview tokenreviews LocalSubjectAccessReview localsubjectaccessreviews
  SelfSubjectAccessReview selfsubjectaccessreviews SelfSubjectRulesReview selfsubjectrulesreviews
  SubjectAccessReview subjectaccessreviews HorizontalPodAutoscaler horizontalpodautoscalers hpa CronJob
  cronjobs cj CertificateSigningRequest certificatesigningrequests csr FlowSchema flowschemas
  PriorityLevelConfiguration prioritylevelconfigurations IngressClass ingressclasses IPAddress ipaddresses ip
  NetworkPolicy networkpolicies netpol ServiceCIDR servicecidrs DeviceClass deviceclasses ResourceClaim
  resourceclaims ResourceClaimTemplate resourceclaimtemplates ResourceSlice resourceslices PriorityClass
  priorityclasses pc CSIStorageCapacity csistoragecapacities VolumeAttributesClass volumeattributesclasses vac
  Eviction MutatingAdmissionPolicy mutatingadmissionpolicies VolumeGroupSnapshot volumegroupsnapshots vgs
  api-extensions

# The fields of `--field-selector`, for any kind.
fields: involvedObject.apiVersion involvedObject.fieldPath involvedObject.kind involvedObject.name
  involvedObject.namespace involvedObject.resourceVersion involvedObject.uid metadata.name metadata.namespace
  reason reportingComponent source spec.clusterIP spec.host spec.hostNetwork spec.nodeName spec.restartPolicy
  spec.schedulerName spec.serviceAccountName spec.type spec.unschedulable status.nominatedNodeName
  status.phase status.podIP status.podIPs status.replicas status.successful type

# Real programs. Only those whose names look like a typo of a simulated program are listed.
programs: cdc cpp dc ddd etcdutl gbase64 gbasename gdirname gmd5sum gprintf greadlink grealpath gsha256sum
  gtimeout gtruncate kubectx killall5 md2sum md4sum nl print red rt tset sls rmr tart

# The verbs of kubectl that are not also programs.
verbs: annotate apply cordon create delete describe drain explain expose get label logs rollout scale taint uncordon

formats: custom-columns custom-columns-file go-template go-template-file json jsonpath jsonpath-as-json
  jsonpath-file kyaml name template templatefile wide yaml

# The mount options that are accepted, without a leading `no`. `mount` has those of every file
# system, and the next three lists have those of NFS, ext4 and XFS.
# Source: mount(8), nfs(5), ext4(5) and xfs(5).
mount: _netdev acl async atime auto bind comment context defaults defcontext dev diratime dirsync exec fail
  fscontext group iversion lazytime loud mand owner relatime ro rootcontext rw seclabel silent strictatime suid
  symfollow sync user users
mount.nfs: ac acdirmax acdirmin acregmax acregmin actimeo addr alignwrite bg bsize clientaddr cto fg fsc hard intr
  local_lock lock lookupcache max_connect migration minorversion mountaddr mounthost mountport mountproto
  mountvers namlen nconnect nfsvers port posix proto rdirplus rdma resvport retrans retry rsize sec sharecache
  soft softerr softreval tcp timeo trunkdiscovery udp v3 v4 v4.0 v4.1 v4.2 vers write wsize xprtsec
mount.ext4: auto_da_alloc barrier bh block_validity bsddf bsdgroups commit data data_err dax debug delalloc
  dioread_lock dioread_nolock discard errors grpid grpjquota grpquota i_version init_itable inlinecrypt
  inode_readahead_blks journal_async_commit journal_checksum journal_dev journal_ioprio journal_path jqfmt load
  max_batch_time max_dir_size_kb mbcache min_batch_time minixdf prjquota quota recovery resgid resuid sb stripe
  sysvgroups uid32 user_xattr usrjquota usrquota
mount.xfs: align allocsize attr2 bsdgroups dax discard filestreams gqnoenforce gquota grpid grpquota ikeep inode32
  inode64 largeio logbsize logbufs logdev pqnoenforce pquota prjquota qnoenforce quota recovery rtdev sunit
  swalloc swidth sysvgroups uqnoenforce uquota usrquota uuid wsync

# The values of `fsType` that some driver takes, apart from ext2, ext3, ext4 and xfs.
filesystems: btrfs ceph cifs f2fs gfs2 nfs nfs4 ntfs ocfs2 smb vfat zfs

# The parameters of a StorageClass under csi.storage.k8s.io/. Source: the external-provisioner.
parameters: fstype secret-name secret-namespace controller-expand-secret-name
  controller-expand-secret-namespace controller-modify-secret-name controller-modify-secret-namespace
  controller-publish-secret-name controller-publish-secret-namespace node-expand-secret-name
  node-expand-secret-namespace node-publish-secret-name node-publish-secret-namespace node-stage-secret-name
  node-stage-secret-namespace provisioner-secret-name provisioner-secret-namespace
