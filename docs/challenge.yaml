# A complete challenge. Each text can also be {en: ..., ja: ...}.
title: The second replica never starts
description: The blog was scaled to two replicas, but only one runs. Run both, with the same posts.
# The reader's files. A name that starts with a dot is hidden.
files:
  app.yaml: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: posts
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 1Gi
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: blog
    spec:
      selector:
        matchLabels: {app: blog}
      template:
        metadata:
          labels: {app: blog}
        spec:
          containers:
            - name: blog
              image: nginx
              volumeMounts:
                - {name: posts, mountPath: /posts}
          volumes:
            - name: posts
              persistentVolumeClaim: {claimName: posts}
# The commands that create the starting state.
setup:
  - kubectl apply -f app.yaml
  - kubectl exec deploy/blog -- sh -c 'for n in $(seq 200); do echo word-$n $RANDOM; done > /posts/first.txt'
  - kubectl scale deployment blog --replicas=2
# Once no copy of one of these files is left, the reader is told that data was lost.
data: [first.txt]
# Each command runs with `sh -e` on a copy of the cluster, so it may change anything.
checks:
  - text: Two replicas are ready.
    command: test "$(kubectl get deployment blog -o jsonpath='{.status.readyReplicas}')" = 2
  - text: Every replica has the post, and sees what another one writes.
    command: |
      kubectl exec deploy/blog -- touch /posts/new.txt
      for pod in $(kubectl get pods -l app=blog -o name); do
        kubectl exec $pod -- cat /posts/first.txt /posts/new.txt
      done
    # The output must have the original text, which is too long to type again.
    prints: [first.txt]
hints:
  - '`kubectl describe pods` shows what the second one is waiting for.'
  - ReadWriteOnce means one node, not one pod.
# The preview runs both. The solution must pass every check, and the mistake must lose data.
solution:
  - |
    kubectl patch deployment blog -p '{"spec":{"template":{"spec":{"nodeSelector":{"kubernetes.io/hostname":"node-a"}}}}}'
mistake:
  - kubectl delete -f app.yaml
debrief:
  cause: The second pod was on another node, and a ReadWriteOnce disk attaches to only one.
  trap: Recreating the PVC as ReadWriteMany deletes the disk with the posts.
  production: Pods on one node fail together. Copy the posts to a ReadWriteMany volume instead.
