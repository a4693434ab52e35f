name: etcd
