title: JMES Path - … for object alias - … does not point to a valid object
operation: mount
persistence: permanent
confidence: certain
patterns:
  - 'JMES Path - *does not point to a valid object'
  - 'Invalid JMES search result type'
  - 'Invalid JSON used with jmesPath'
  - 'Invalid JMES Path'
summary:
  en: >-
    The AWS secrets provider could not extract a value because jmesPath does not select a string in
    the secret's JSON.
  ja: AWS のシークレットプロバイダーが値を取り出せません。jmesPath がシークレットの JSON 内の文字列を指していません。
explanation:
  en: >-
    Keys are case-sensitive, and the value must be a string. Keys with hyphens or dots need double
    quotes inside the path.
  ja: キーは大文字と小文字が区別され、値は文字列である必要があります。ハイフンやドットを含むキーは、パスの中で二重引用符で囲む必要があります。
confirm:
  command: kubectl get secretproviderclass -n NAMESPACE -o yaml
  en: >-
    Compare the jmesPath entries in the SecretProviderClass, including the path in the message, with
    the secret's keys.
  ja: メッセージのパスをシークレットのキーと比較します。
fix:
  en: >-
    Match each path to the JSON key exactly, and quote keys with hyphens or dots, as in path:
    '"db-user"'. Store the secret as JSON with string values, including numbers such as ports.
  ja: >-
    各 path を JSON のキーと正確に一致させ、ハイフンやドットを含むキーは path: '"db-user"' のように引用符で囲みます。シークレットは、ポート番号などの数値も含めて、値が文字列の JSON として保存します。
lesson: volumes
sources:
  - https://github.com/aws/secrets-store-csi-driver-provider-aws/blob/a74182c/provider/secret_value.go
  - https://github.com/aws/secrets-store-csi-driver-provider-aws/issues/401
examples:
  - >-
    MountVolume.SetUp failed for volume "secrets" : rpc error: code = Unknown desc = failed to mount
    secrets store objects for pod default/web, err: JMES Path - DB_URL for object alias - url does
    not point to a valid object.
near_misses:
  - >-
    Role ARN for default:web is arn:aws:iam::111122223333:role/web
