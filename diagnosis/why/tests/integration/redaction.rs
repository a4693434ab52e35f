//! Tests that credentials in the input do not reach a diagnostic.

use tsunagu_i18n::Lang;
use tsunagu_parser::read;
use tsunagu_why::diagnose_all;

#[test]
fn diagnostics_contain_no_credentials() {
    for input in [
        "Warning  FailedMount  5s (x9 over 20m)  kubelet  MountVolume.SetUp failed for volume \"v\" : mount failed\n\
             Mounting arguments: -t cifs -o username=bob,password=hunter2 //files/share\n",
        "MountVolume.SetUp failed for volume \"v\" : path \"smb://bob:hunter2@files/a\" does not exist\n",
        "failed to provision volume with StorageClass \"s\": Post https://san/api?token=hunter2 was denied\n",
        "https://root:hunter2@etcd-1:2379 is unhealthy: failed to commit proposal: context deadline exceeded\n",
    ] {
        let observed = read(input);
        for lang in Lang::ALL {
            let diagnostics = diagnose_all(&observed, lang);
            let output = format!("{diagnostics:?}");
            assert!(
                !output.contains("hunter2") && output.contains("REDACTED"),
                "{output}"
            );
        }
    }
}

#[test]
fn an_unrecognized_status_is_redacted() {
    for input in [
        "NAME   READY   STATUS             RESTARTS   AGE\n\
         web    0/1     password=hunter2   0          5m\n",
        "NAME   STATUS             VOLUME   CAPACITY   ACCESS MODES   STORAGECLASS   AGE\n\
         data   password=hunter2   pv1      1Gi        RWO            fast           5m\n",
    ] {
        let output = format!("{:?}", diagnose_all(&read(input), Lang::En));
        assert!(
            !output.contains("hunter2") && output.contains("password=[REDACTED]"),
            "{output}"
        );
    }
}
