name: TopoLVM
provisioners: [topolvm.io, topolvm.cybozu.com]
controller_logs: kubectl logs -n topolvm-system -l app.kubernetes.io/component=controller -c topolvm-controller --tail=100
node_logs: kubectl logs -n topolvm-system -l app.kubernetes.io/component=node -c topolvm-node --tail=100
