title: could not create Data ONTAP API client
operation: start-driver
persistence: unknown
confidence: likely
patterns:
  - 'problem initializing storage driver '''
  - 'could not create Data ONTAP API client'
  - 'SVM * has no assigned aggregates'
summary:
  en: >-
    Trident cannot initialize the backend, likely because the storage is unreachable or its address,
    credentials or SVM settings are wrong.
  ja: Trident がバックエンドを初期化できません。ストレージのアドレス、認証情報、SVM の設定が誤っているか、到達できない可能性があります。
explanation:
  en: >-
    The end of the error gives the reason. A timeout or EOF means that the controller pod cannot
    reach managementLIF over HTTPS, and 401 means that the login was refused. The SVM also needs an
    assigned aggregate and a data LIF for the protocol.
  ja: エラーの末尾に理由が示されます。タイムアウトや EOF はコントローラーの Pod が managementLIF に HTTPS で到達できないこと、401 はログインが拒否されたことを示します。SVM には、アグリゲートの割り当てと、プロトコルに対応するデータ LIF も必要です。
confirm:
  command: kubectl describe tridentbackendconfigs -A
  en: >-
    Check the backend's status message. For a backend created with tridentctl, read the log of the
    controller's trident-main container.
  ja: ステータスのメッセージを確認します。tridentctl で作成したバックエンドでは、コントローラーの trident-main のログを確認します。
fix:
  en: >-
    Correct managementLIF, dataLIF and svm in the backend configuration, and allow TCP 443 from the
    controller pod to managementLIF. Authenticate with either a password or a certificate, and do
    not base64-encode values under the Secret's stringData. If the SVM has no aggregate, assign one
    with the ONTAP command vserver add-aggregates. Then apply the backend again.
  ja: バックエンド設定の managementLIF、dataLIF、svm を修正し、コントローラーの Pod から managementLIF への TCP 443 を許可します。パスワードか証明書のどちらか一方を使い、Secret の stringData の値は base64 でエンコードしないでください。SVM にアグリゲートがなければ、ONTAP のコマンド vserver add-aggregates で割り当てます。その後、バックエンドを再度適用します。
risk:
  en: >-
    Pointing a backend at another SVM prevents Trident from finding its existing volumes. If the
    backend has volumes, keep the same SVM.
  ja: ボリュームがあるバックエンドでは、SVM を変更しないでください。Trident がボリュームを見つけられなくなります。
sources:
  - https://github.com/NetApp/trident/issues/630
  - https://github.com/NetApp/trident/issues/667
  - https://github.com/NetApp/trident/issues/823
  - https://github.com/NetApp/trident/issues/152
  - https://github.com/NetApp/trident/issues/768
  - https://github.com/NetApp/trident/issues/12
  - https://github.com/NetApp/trident/blob/71dd7161840c3d1ef0be16a97891f745e9224e27/storage_drivers/ontap/ontap_common.go
examples:
  - >-
    problem initializing storage driver 'ontap-nas': error initializing ontap-nas driver: could not
    create Data ONTAP API client: error reading SVM details: context deadline exceeded
near_misses:
  - >-
    error initializing graphdriver: driver not supported
