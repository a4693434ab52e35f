//! Tests `watch` over a connection that gets interrupted.

use crate::{LAB, TestEnv, eventually, support};
use serde_json::Value::Null;
use std::fs::{self, File};
use std::net::{Shutdown, TcpListener, TcpStream};
use std::process::{Child, Command};
use std::sync::{Arc, Mutex};
use std::{io, thread};

/// The open connections of the proxy, or `None` while it drops all connections.
type Connections = Arc<Mutex<Option<Vec<TcpStream>>>>;

fn start_proxy(to: String) -> (String, Connections) {
    let (listener, connections) = (
        TcpListener::bind("127.0.0.1:0").unwrap(),
        Arc::new(Mutex::new(Some(Vec::new()))),
    );
    let proxy = (
        listener.local_addr().unwrap().to_string(),
        Arc::clone(&connections),
    );
    thread::spawn(move || {
        for client in listener.incoming().flatten() {
            if let Some(connections) = &mut *connections.lock().unwrap() {
                let upstream = TcpStream::connect(&to).unwrap();
                for [mut from, mut to] in [[&client, &upstream], [&upstream, &client]]
                    .map(|streams| streams.map(|stream| stream.try_clone().unwrap()))
                {
                    thread::spawn(move || io::copy(&mut from, &mut to));
                }
                connections.push(client);
            }
        }
    });
    proxy
}

/// Kills the child process on drop, so that it does not outlive a failed test.
struct KillOnDrop(Child);

impl Drop for KillOnDrop {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

#[test]
#[ignore = "needs a control plane"]
fn recovery_during_a_disconnect_is_reported_and_saved() {
    let env = TestEnv::new("watched");
    env.create_workload("Deployment", "web", Null, Null);
    let [kubeconfig, log, saved] =
        ["relayed", "watch.log", "saved.jsonl"].map(|name| LAB.kubeconfig().with_file_name(name));
    let server = env
        .kubectl("config view -o jsonpath={.clusters[0].cluster.server}")
        .replace("https://", "");
    let (address, connections) = start_proxy(server.clone());
    fs::write(
        &kubeconfig,
        fs::read_to_string(LAB.kubeconfig())
            .unwrap()
            .replace(&server, &address),
    )
    .unwrap();
    let file = File::create(&log).unwrap();
    let mut command = support::cli(&[
        "watch",
        "--plain",
        "-n",
        &env.name,
        "--save",
        saved.to_str().unwrap(),
    ]);
    let mut watch = KillOnDrop(
        command
            .env("KUBECONFIG", kubeconfig)
            .stdout(file.try_clone().unwrap())
            .stderr(file)
            .spawn()
            .unwrap(),
    );
    let wait_for_output = |text: &str| {
        eventually(|| {
            fs::read_to_string(&log)
                .map(|output| {
                    if output.contains(text) {
                        Ok(output)
                    } else {
                        Err(output)
                    }
                })
                .unwrap()
        })
    };

    wait_for_output("Nothing is waiting");
    env.kubectl("set image deployment/web app=app:2");
    wait_for_output("This will not recover without action");
    connections
        .lock()
        .unwrap()
        .take()
        .unwrap()
        .iter()
        .for_each(|connection| _ = connection.shutdown(Shutdown::Both));
    wait_for_output("No connection");
    env.kubectl("delete deployment web --cascade=foreground");
    *connections.lock().unwrap() = Some(Vec::new());
    wait_for_output("Reconnected");
    let printed = wait_for_output("stopped waiting");

    Command::new("sh")
        .args(["-c", &format!("kill {}", watch.0.id())])
        .status()
        .unwrap();
    assert!(watch.0.wait().unwrap().success());
    let replayed = support::cli(&["watch", "--plain", saved.to_str().unwrap()])
        .output()
        .unwrap();
    let transitions: Vec<&str> = printed
        .lines()
        .filter(|line| line.contains(" watched pod/"))
        .collect();
    assert_eq!(
        support::out(&replayed).lines().collect::<Vec<_>>(),
        transitions
    );
}
