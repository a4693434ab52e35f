//! Tests that a live read keeps what `what-if` needs.

use crate::server::{Fault, Server};
use crate::support::{code, out};
use serde_json::{Value, json};

fn server(fixture: &str) -> Server {
    let text = std::fs::read_to_string(format!("../what-if/tests/fixtures/{fixture}.json"));
    let list: Value = serde_json::from_str(&text.unwrap()).unwrap();
    Server::start(list["items"].as_array().unwrap().clone())
}

#[track_caller]
fn assert_answer(server: &Server, command: &str, expected_code: i32, reason: &str) {
    let args = Vec::from_iter(command.split(' '));
    let output = server.cli(&args).output().unwrap();
    let text = out(&output);
    assert!(
        code(&output) == expected_code && text.contains(reason),
        "{text}"
    );
}

#[test]
fn pod_security_is_checked_or_reported_as_unchecked() {
    const DELETE: &str = "what-if delete pod/mariadb-0 -n legacy";
    let server = server("pod-security-enforced-later");
    for (level, code, reason) in [
        ("baseline", 0, "No storage"),
        ("restricted", 1, "restricted"),
    ] {
        let labels = json!({"pod-security.kubernetes.io/enforce": level});
        let fields = json!({"metadata": {"labels": labels}, "status": {"phase": "Active"}});
        server.create(crate::object("Namespace", "legacy", fields));
        assert_answer(&server, DELETE, code, reason);
    }
    server.inject(|request| (request.resource == "namespaces").then_some(Fault::Status(403)));
    assert_answer(&server, DELETE, 3, "list of Namespace");
}

#[test]
fn autoscalers_are_read() {
    let scale = "what-if scale deployment/nextcloud --replicas 1 -n cloud";
    assert_answer(&server("hpa-min-replicas-rwo"), scale, 1, "replicas to 2");
}
