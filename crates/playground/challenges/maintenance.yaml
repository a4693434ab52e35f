title:
  en: Which machines can be switched off?
  ja: どのマシンなら止められるか
description:
  en: The cluster runs on the hypervisors hv-1 to hv-4, and all four need new firmware. `plan.txt` says that any one can be shut down. Find out what really depends on each. Then use `sim power-off` on two at once, while the API and the database still accept writes.
  ja: クラスターはハイパーバイザー hv-1 から hv-4 の上で動いていて、4 台ともファームウェアの更新が必要だ。`plan.txt` には、どの 1 台を止めても問題ないと書いてある。実際に何がどれに依存しているか調べよう。そのうえで、`sim power-off` で 2 台を同時に止めよう。ただし、API とデータベースには書き込めるままにすること。
difficulty: medium
lesson: quorum
placement:
  nodes:
    - {name: cp-1, zone: site-a, controlPlane: true, domains: {hypervisor: hv-1}}
    - {name: cp-2, zone: site-a, controlPlane: true, domains: {hypervisor: hv-1}}
    - {name: cp-3, zone: site-b, controlPlane: true, domains: {hypervisor: hv-3}}
    - {name: worker-a, zone: site-a, domains: {hypervisor: hv-2}}
    - {name: worker-b, zone: site-b, domains: {hypervisor: hv-4}}
  links:
    vpn: [site-a, site-b]
hideMachines: true
files:
  plan.txt: |
    site-a  hv-1  cp-1
    site-a  hv-2  cp-2, worker-a
    site-b  hv-3  cp-3
    site-b  hv-4  worker-b

    No two etcd members share a hypervisor, and there is a spare worker,
    so any one hypervisor can be shut down.
  app.yaml: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      name: db
    spec:
      replicas: 1
      selector:
        matchLabels: {app: db}
      template:
        metadata:
          labels: {app: db}
        spec:
          containers:
            - name: db
              image: db:1
              volumeMounts:
                - {name: data, mountPath: /data}
      volumeClaimTemplates:
        - metadata:
            name: data
          spec:
            accessModes: [ReadWriteOnce]
            resources:
              requests:
                storage: 1Gi
setup:
  - kubectl cordon worker-a
  - kubectl apply -f app.yaml
  - kubectl uncordon worker-a
  - kubectl exec db-0 -- sh -c 'for n in $(seq 200); do echo order-$n $RANDOM; done > /data/orders.txt; touch /tmp/started'
  - for node in cp-1 cp-2 cp-3; do kubectl -n kube-system exec etcd-$node -- touch /tmp/started; done
data: [orders.txt]
checks:
  - text:
      en: The nodes of two hypervisors are off.
      ja: ハイパーバイザー 2 台で、その上のノードが止まっている。
    command: |
      off=0
      for nodes in 'cp-1 cp-2' worker-a cp-3 worker-b; do
        test -n "$(for node in $nodes; do ssh $node echo on || true; done)" || off=$((off + 1))
      done
      test $off -ge 2 || fail "So far: $off." "今は $off 台。"
  - text:
      en: The API accepts writes, and the database and two etcd members have never stopped. If they have, undo.
      ja: API に書き込める。データベースも、etcd のメンバーのうち 2 台も、一度も止まっていない。止めてしまったら元に戻そう。
    # The setup creates /tmp/started in each container, and the file is lost if the container stops.
    command: |
      api_is_up
      kubectl exec db-0 -- test -f /tmp/started || fail 'The database has stopped.' 'データベースが止まった。'
      test "$(for node in cp-1 cp-2 cp-3; do kubectl -n kube-system exec etcd-$node -- ls /tmp/started || true; done | wc -l)" -ge 2 ||
        fail 'Two etcd members have stopped.' 'etcd のメンバーが 2 台止まった。'
  - text:
      en: The pods of `db` are ready, with the image `db:1`.
      ja: '`db` の Pod が、イメージ `db:1` で Ready になっている。'
    command: is_ready sts/db db:1
  - text:
      en: '`/data/orders.txt` has all 200 orders, and new ones are kept on a PVC.'
      ja: '`/data/orders.txt` に 200 件の注文があり、追記した注文も PVC に残る。'
    command: keeps_file sts/db /data/orders.txt
    prints: [orders.txt]
switches: [hv-1, hv-2, hv-3, hv-4]
hints:
  - en: '`etcdctl member list -w table` shows the voting members of etcd, and `kubectl get nodes -L hypervisor` shows where they really run.'
    ja: '`etcdctl member list -w table` で、etcd の投票メンバーが分かる。それぞれが実際にどこで動いているかは、`kubectl get nodes -L hypervisor` で分かる。'
  - en: etcd needs two of its three members. The database needs a worker in the zone of its disk, which `kubectl describe pv` shows.
    ja: etcd には、3 台のメンバーのうち 2 台が必要だ。データベースには、ディスクと同じゾーンのワーカーが必要だ。ゾーンは `kubectl describe pv` で分かる。
solution:
  - kubectl get nodes -L hypervisor,topology.kubernetes.io/zone
  - kubectl drain worker-a cp-3
  - sim power-off hv-2 hv-3
mistake:
  - kubectl drain worker-b
  - kubectl delete pvc data-db-0
debrief:
  cause:
    en: Two of the three etcd members run on hv-1, so etcd loses its quorum if that one machine stops. The database depends on hv-4, because no other worker is in the zone of its disk.
    ja: etcd のメンバー 3 台のうち、2 台が hv-1 で動いている。そのため、hv-1 が止まるだけで etcd はクォーラムを失う。データベースは hv-4 に依存する。ディスクと同じゾーンに他のワーカーがないからだ。
  trap:
    en: The plan was out of date, and three Ready control plane nodes can still share hardware. A drained database stays Pending, and deleting its PVC to move it deletes the data.
    ja: 計画書は古くなっていた。コントロールプレーンノードは、3 台とも Ready でも、ハードウェアを共有していることがある。また、データベースは drain で退避させると Pending のままになる。移そうとして PVC を削除するとデータが消える。
  production:
    en: Check that every etcd member is healthy before you stop one, because the quorum then needs both of the others. Move cp-2 to another hypervisor before you shut down hv-1.
    ja: etcd のメンバーを 1 台止める前に、全メンバーが正常か確認する。止めている間は、残る 2 台の両方がクォーラムに必要だからだ。hv-1 を止める前には、cp-2 を別のハイパーバイザーへ移す。
