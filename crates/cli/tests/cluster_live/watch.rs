//! Tests `watch` over a connection that gets interrupted.

use crate::{LAB, Site, eventually, support};
use serde_json::Value::Null;
use std::fs::{self, File};
use std::net::{Shutdown, TcpListener, TcpStream};
use std::process::{Child, Command};
use std::sync::{Arc, Mutex};
use std::{io, thread};

/// The open connections of the proxy, or `None` while it drops all connections.
type Wires = Arc<Mutex<Option<Vec<TcpStream>>>>;

fn relay(to: String) -> (String, Wires) {
    let (listener, wires) =
        (TcpListener::bind("127.0.0.1:0").unwrap(), Arc::new(Mutex::new(Some(Vec::new()))));
    let made = (listener.local_addr().unwrap().to_string(), Arc::clone(&wires));
    thread::spawn(move || {
        for near in listener.incoming().flatten() {
            if let Some(wires) = &mut *wires.lock().unwrap() {
                let far = TcpStream::connect(&to).unwrap();
                for [mut from, mut to] in
                    [[&near, &far], [&far, &near]].map(|ends| ends.map(|end| end.try_clone().unwrap()))
                {
                    thread::spawn(move || io::copy(&mut from, &mut to));
                }
                wires.push(near);
            }
        }
    });
    made
}

/// Kills the child process on drop, so that it does not outlive a failed test.
struct Running(Child);

impl Drop for Running {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

#[test]
#[ignore = "needs a control plane"]
fn what_ended_while_the_connection_was_lost_is_told_and_saved() {
    let site = Site::new("watched");
    site.workload("Deployment", "web", Null, Null);
    let [kubeconfig, log, saved] =
        ["relayed", "watch.log", "saved.jsonl"].map(|name| LAB.kubeconfig().with_file_name(name));
    let server =
        site.kubectl("config view -o jsonpath={.clusters[0].cluster.server}").replace("https://", "");
    let (address, wires) = relay(server.clone());
    fs::write(&kubeconfig, fs::read_to_string(LAB.kubeconfig()).unwrap().replace(&server, &address)).unwrap();
    let file = File::create(&log).unwrap();
    let mut program =
        support::program(&["watch", "--plain", "-n", &site.name, "--save", saved.to_str().unwrap()]);
    let mut watch = Running(
        program.env("KUBECONFIG", kubeconfig).stdout(file.try_clone().unwrap()).stderr(file).spawn().unwrap(),
    );
    let prints = |text: &str| {
        eventually(|| {
            fs::read_to_string(&log).map(|all| if all.contains(text) { Ok(all) } else { Err(all) }).unwrap()
        })
    };

    prints("Nothing waits");
    site.kubectl("set image deployment/web app=app:2");
    prints("This does not end by itself");
    wires.lock().unwrap().take().unwrap().iter().for_each(|wire| _ = wire.shutdown(Shutdown::Both));
    prints("No connection");
    site.kubectl("delete deployment web --cascade=foreground");
    *wires.lock().unwrap() = Some(Vec::new());
    prints("Connected");
    let printed = prints("waits no longer");

    Command::new("sh").args(["-c", &format!("kill {}", watch.0.id())]).status().unwrap();
    assert!(watch.0.wait().unwrap().success());
    let again = support::program(&["watch", "--plain", saved.to_str().unwrap()]).output().unwrap();
    let told: Vec<&str> = printed.lines().filter(|line| line.contains(" watched pod/")).collect();
    assert_eq!(support::out(&again).lines().collect::<Vec<_>>(), told);
}
