name: Volume access in containers
name_ja: コンテナからのボリュームアクセス
