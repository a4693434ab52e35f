name: Kubernetes volume controllers
name_ja: Kubernetes のボリュームコントローラー
