title:
  ja: mount-before-ownership を無視すると、未割り当てのサンドボックスからテナントのファイルが見える
  en: 'Bypassing mount-before-ownership: an unclaimed sandbox can read a tenant''s files'
model: sandbox
given:
  nodes: [{name: node-a}, {name: node-b}]
  pool: {name: warm, replicas: 2}
  passed: [mount-before-ownership]
steps:
  - provision: {name: data, files: 3}
  - settle: {}
  - protect: {pod: warm-1}
  - bind: {pod: warm-1, volume: data}
expect:
  pods: {warm-1: {sees: data}}
  harms: [foreign-volume]
because: mount-before-ownership
