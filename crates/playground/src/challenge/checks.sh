# The functions that the script of a check can call. `docs/challenges.md` describes them.

# fail REASON [REASON_IN_JAPANESE]
fail() {
  if [ "$language" = ja ]; then reason=${2:-$1}; else reason=$1; fi
  printf '\nfail: %s\n' "$reason"
  exit 1
}

# api_is_up: fails unless the API server accepts a write.
api_is_up() {
  kubectl annotate namespace default probe=1 --overwrite || fail 'The API is down.' 'API が止まっている。'
}

# is_running WORKLOAD
is_running() {
  error=$(kubectl exec $1 -- true 2>&1) && return
  api_is_up
  case $1 in
    sts/* | statefulset/*) kind=StatefulSet ;;
    deploy/* | deployment/*) kind=Deployment ;;
    */*) kind=${1%/*} ;;
    *) kind=Pod ;;
  esac
  case $error in
    *NotFound*) fail "The $kind \`${1#*/}\` does not exist." "$kind \`${1#*/}\` がない。" ;;
    *'host assigned'*) fail 'The pod is not scheduled.' 'Pod を置くノードが決まっていない。' ;;
    *'dialing backend'*) fail "The pod's node is unreachable." 'Pod のノードに到達できない。' ;;
    *'container not found'*) fail "The pod's container is not running." 'Pod のコンテナが動いていない。' ;;
    *) fail "No pod of \`${1#*/}\` is running." "\`${1#*/}\` の Pod が動いていない。" ;;
  esac
}

# is_ready WORKLOAD IMAGE
is_ready() {
  is_running $1
  kubectl rollout status $1 --timeout=1s ||
    fail 'A pod is not ready, or not updated yet.' 'Ready でない Pod か、未更新の Pod がある。'
  images=$(kubectl get pods -l app=${1#*/} -o jsonpath='{.items[*].spec.containers[0].image}')
  test "$(echo "$images" | tr ' ' '\n' | sort -u)" = $2 ||
    fail 'A pod has a different image.' 'イメージの違う Pod がある。'
}

# replace_pods WORKLOAD
replace_pods() {
  test -z "$(kubectl get pods -l app=${1#*/} -o jsonpath='{.items[*].spec.volumes[*].hostPath}')" ||
    fail 'The pod uses a hostPath volume.' 'Pod がノードのディレクトリを使っている。'
  kubectl delete pod -l app=${1#*/} --timeout=1m && kubectl rollout status $1 --timeout=2m ||
    fail 'If the pod is deleted, no new one starts.' 'Pod を削除すると、新しい Pod が起動しない。'
}

# keeps_file WORKLOAD PATH
keeps_file() {
  is_running $1
  kubectl exec $1 -- test -f $2 || fail 'The pod has no such file.' 'Pod にこのファイルがない。'
  kubectl exec $1 -- sh -c "echo probe >> $2" ||
    fail 'The pod cannot write to the file.' 'Pod がファイルに書き込めない。'
  replace_pods $1
  kubectl exec $1 -- sh -c "grep -q probe $2 && cat $2" ||
    fail 'New writes are lost when the pod is replaced.' '書き込んだ内容が Pod と一緒に消える。'
}
