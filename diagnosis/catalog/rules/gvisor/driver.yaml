name: gVisor and other sandboxes
name_ja: gVisor などのサンドボックス
