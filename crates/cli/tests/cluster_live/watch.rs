//! Tests `watch` over a connection that gets interrupted.

use crate::{LAB, TestEnv, eventually, support};
use serde_json::Value::Null;
use std::fs::{self, File};
use std::net::{Shutdown, TcpListener, TcpStream};
use std::process::{Child, Command};
use std::sync::{Arc, Mutex};
use std::{io, thread};

/// A TCP proxy that can simulate a network outage.
struct Proxy {
    address: String,
    /// The open client connections, or `None` during an outage.
    connections: Arc<Mutex<Option<Vec<TcpStream>>>>,
}

impl Proxy {
    fn start(upstream_address: String) -> Proxy {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let connections = Arc::new(Mutex::new(Some(Vec::new())));
        let proxy = Proxy {
            address: listener.local_addr().unwrap().to_string(),
            connections: Arc::clone(&connections),
        };
        thread::spawn(move || {
            for client in listener.incoming().flatten() {
                if let Some(connections) = &mut *connections.lock().unwrap() {
                    let upstream = TcpStream::connect(&upstream_address).unwrap();
                    forward(&client, &upstream);
                    forward(&upstream, &client);
                    connections.push(client);
                }
            }
        });
        proxy
    }

    /// Closes the open connections, and drops new ones until [`Proxy::resume`] is called.
    fn disconnect(&self) {
        let connections = self.connections.lock().unwrap().take().unwrap();
        for connection in connections {
            let _ = connection.shutdown(Shutdown::Both);
        }
    }

    fn resume(&self) {
        *self.connections.lock().unwrap() = Some(Vec::new());
    }
}

/// Copies data from one stream to the other on a new thread.
fn forward(from: &TcpStream, to: &TcpStream) {
    let mut from = from.try_clone().unwrap();
    let mut to = to.try_clone().unwrap();
    thread::spawn(move || io::copy(&mut from, &mut to));
}

/// Kills the child process on drop, so that it does not outlive a failed test.
pub(crate) struct KillOnDrop(pub(crate) Child);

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
        ["proxied", "watch.log", "saved.jsonl"].map(|name| LAB.kubeconfig().with_file_name(name));
    let server = env
        .kubectl("config view -o jsonpath={.clusters[0].cluster.server}")
        .replace("https://", "");
    let proxy = Proxy::start(server.clone());
    let config = fs::read_to_string(LAB.kubeconfig()).unwrap();
    fs::write(&kubeconfig, config.replace(&server, &proxy.address)).unwrap();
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
            let output = fs::read_to_string(&log).unwrap();
            if output.contains(text) {
                Ok(output)
            } else {
                Err(output)
            }
        })
    };

    wait_for_output("Nothing is waiting");
    env.kubectl("set image deployment/web app=app:2");
    wait_for_output("This will not recover without action");
    proxy.disconnect();
    wait_for_output("No connection");
    env.kubectl("delete deployment web --cascade=foreground");
    proxy.resume();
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
