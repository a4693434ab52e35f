//! Tests `watch`: its requests, its "Live" label, and `--save`.

use crate::server::{Fault, Request, Server};
use crate::{application, logs, node, pod, wait_until};
use serde_json::Value;
use std::collections::BTreeSet;
use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::os::fd::OwnedFd;
use std::os::unix::net::UnixStream;
use std::process::{Child, Command, Stdio};
use std::thread;

/// The number of kinds that the CLI watches.
const WATCHED_KINDS: usize = 19;

/// A running `tsunagu watch`, which is killed on drop.
pub(crate) struct Watch {
    process: Child,
    url: String,
}

impl Watch {
    /// Starts the command and waits until it serves its page.
    pub(crate) fn start(mut command: Command) -> Watch {
        let mut process = command
            .arg("--no-open")
            .stdin(Stdio::null())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .unwrap();
        let mut url = String::new();
        let stdout = process.stdout.take().unwrap();
        BufReader::new(stdout).read_line(&mut url).unwrap();
        // From here on, writes to either stream fail, as they do once the terminal is gone.
        drop(process.stderr.take());
        Watch { process, url }
    }

    pub(crate) fn page(&self) -> String {
        let address = self.url.trim().trim_start_matches("http://");
        let (host, path) = address.split_once('/').unwrap();
        let mut stream = TcpStream::connect(host).unwrap();
        write!(stream, "GET /{path} HTTP/1.0\r\nHost: {host}\r\n\r\n").unwrap();
        let mut page = String::new();
        stream.read_to_string(&mut page).unwrap();
        page
    }

    #[track_caller]
    pub(crate) fn wait_for(&self, text: &str) {
        wait_until(|| self.page().contains(text));
    }

    fn signal(&self, name: &str) {
        let command = format!("kill -{name} {}", self.process.id());
        let status = Command::new("sh").args(["-c", &command]).status();
        assert!(status.unwrap().success());
    }

    #[track_caller]
    fn wait_for_success(&mut self) {
        wait_until(|| self.process.try_wait().unwrap().is_some());
        assert!(self.process.wait().unwrap().success());
    }
}

impl Drop for Watch {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

pub(crate) fn server() -> Server {
    Server::start([&application("web")[..], &[node("node-a")]].concat())
}

/// Returns the requests that watch pods from this `resourceVersion`. Such a request proves that the
/// CLI has received the pod events up to that version. The page may show them only later, if the
/// watch of another kind is slow.
fn watches_from(server: &Server, version: &str) -> Vec<Request> {
    server.requests(|request| {
        request.is("watch", "pods") && request.param("resourceVersion") == version
    })
}

/// Creates the pod `newcomer`, and waits until the CLI has received it. This must be the server's
/// first event, so that the pod gets `resourceVersion` 1.
fn create_newcomer(server: &Server) {
    server.create(pod("newcomer"));
    server.finish_requests("pods");
    wait_until(|| !watches_from(server, "1").is_empty());
}

/// Returns the resources of the list requests, sorted. Requests with `limit=1` are excluded,
/// because they only read the current `resourceVersion`.
fn lists(server: &Server) -> Vec<String> {
    let lists = server.requests(|request| request.verb == "list" && request.param("limit") != "1");
    let mut resources: Vec<_> = lists.into_iter().map(|list| list.resource).collect();
    // The first request for a Namespace only checks that it exists.
    if let Some(first) = resources.iter().position(|name| name == "namespaces") {
        resources.remove(first);
    }
    resources.sort();
    resources
}

#[test]
fn only_a_kind_whose_watch_expired_is_relisted() {
    let server = server();
    let watch = Watch::start(server.cli(&["watch"]));
    watch.wait_for(">Live<");
    let mut expected = lists(&server);
    assert_eq!(expected.len(), WATCHED_KINDS, "{expected:?}");
    assert_eq!(
        BTreeSet::from_iter(&expected).len(),
        WATCHED_KINDS,
        "{expected:?}"
    );

    // Only a new list can reveal this pod, and the page is not live until that has finished.
    server.state().objects.push(pod("unannounced"));
    let mut expired = Some(Fault::Expired);
    server.inject(move |request| {
        if request.is("list", "pods") {
            Some(Fault::Status(410))
        } else {
            expired.take_if(|_| request.is("watch", "pods"))
        }
    });
    server.finish_requests("pods");
    watch.wait_for(">Syncing<");
    server.inject(|_| None);
    watch.wait_for("unannounced");
    watch.wait_for(">Live<");
    assert!(
        watch.page().contains("1 disk on 1 node"),
        "other kinds are kept"
    );
    let without_pods = |resources: &mut Vec<String>| resources.retain(|name| name != "pods");
    let mut actual = lists(&server);
    without_pods(&mut expected);
    without_pods(&mut actual);
    assert_eq!(actual, expected);
}

/// Asserts that the page is offline for `reason` while the injected fault keeps the requests for
/// `resource` from succeeding. Then removes the fault, and asserts that the CLI catches up without
/// relisting.
pub(crate) fn assert_offline_then_live(
    server: &Server,
    watch: &Watch,
    resource: &str,
    reason: &str,
) {
    // The second attempt shows that the first has failed, and the page must stay offline during it.
    wait_until(|| server.state().faults_injected >= 2);
    let page = watch.page();
    assert!(page.contains(">Offline<"));
    // Only one reason is shown, and on a busy machine another request may be overdue too.
    let reasons = [reason, "the request timed out", "the watch has stalled"];
    assert!(reasons.iter().any(|reason| page.contains(reason)), "{page}");

    server.create(pod("newcomer"));
    server.inject(|_| None);
    server.finish_requests(resource);
    watch.wait_for(">Live<");
    watch.wait_for("newcomer");
    assert_eq!(lists(server).len(), WATCHED_KINDS);
}

#[test]
fn a_failing_watch_is_shown_as_offline() {
    let server = server();
    let watch = Watch::start(server.cli(&["watch"]));
    server.inject(|request| request.is("watch", "pods").then_some(Fault::Status(500)));
    server.finish_requests("pods");
    assert_offline_then_live(&server, &watch, "pods", "injected 500");
}

#[test]
fn catching_up_ends_as_soon_as_the_backlog_is_delivered() {
    let server = server();
    server.state().events_per_watch = Some(1);
    server.inject(|request| request.is("watch", "pods").then_some(Fault::Status(500)));
    let _watch = Watch::start(server.cli(&["watch"]));
    let create = |range: std::ops::Range<u32>| {
        range.for_each(|index| server.create(pod(&format!("pod-{index}"))));
    };
    create(0..3);
    server.inject(|_| None);
    wait_until(|| !watches_from(&server, "1").is_empty());
    // From here on, every watch request has an event to deliver.
    create(3..100);

    // The CLI requests the full watch duration of 10 seconds only once it has caught up.
    let long_watches = || {
        server.requests(|request| {
            request.is("watch", "pods") && request.param("timeoutSeconds") == "10"
        })
    };
    wait_until(|| !long_watches().is_empty());
    assert_eq!(long_watches()[0].param("resourceVersion"), "3");
}

#[test]
fn signals_save_the_latest_changes_without_a_terminal() {
    let assert_saves = |signal| {
        let server = server();
        let file = server.directory.path().join("saved.jsonl");
        let mut watch = Watch::start(server.cli(&["watch", "--save", file.to_str().unwrap()]));
        wait_until(|| file.exists());
        create_newcomer(&server);
        // This is reported on standard error, which is closed.
        server.inject(|request| request.is("watch", "nodes").then_some(Fault::Status(500)));
        server.finish_requests("nodes");
        watch.wait_for(">Offline<");
        watch.signal(signal);
        watch.wait_for_success();
        assert!(fs::read_to_string(file).unwrap().contains("newcomer"));
    };
    thread::scope(|scope| {
        for signal in ["HUP", "TERM", "INT"] {
            scope.spawn(move || assert_saves(signal));
        }
    });
}

#[test]
fn sighup_is_ignored_under_nohup() {
    let server = server();
    let mut command = Command::new("nohup");
    command.args([env!("CARGO_BIN_EXE_tsunagu"), "watch", "--lang", "en"]);
    server.configure(&mut command);
    let mut watch = Watch::start(command);
    watch.signal("HUP");
    // If the process handled SIGHUP, it would exit before it resumed the watch after this pod.
    server.create(pod("newcomer"));
    server.finish_requests("pods");
    wait_until(|| {
        assert_eq!(watch.process.try_wait().unwrap(), None);
        !watches_from(&server, "1").is_empty()
    });
    assert_eq!(watch.process.try_wait().unwrap(), None);
}

#[test]
fn blocked_output_does_not_prevent_saving() {
    let server = server();
    let (_reader, mut full) = UnixStream::pair().unwrap();
    full.set_nonblocking(true).unwrap();
    while full.write(&[0; 1024]).is_ok() {}
    full.set_nonblocking(false).unwrap();
    let file = server.directory.path().join("saved.jsonl");
    let mut command = server.cli(&["watch", "--plain", "--save", file.to_str().unwrap()]);
    let mut watch = Watch {
        process: command.stderr(OwnedFd::from(full)).spawn().unwrap(),
        url: String::new(),
    };
    wait_until(|| file.exists());
    create_newcomer(&server);
    watch.signal("TERM");
    watch.wait_for_success();
    assert!(fs::read_to_string(file).unwrap().contains("newcomer"));
}

#[test]
fn the_cluster_roles_allow_exactly_what_is_requested() {
    let server = logs::server_with_failures();
    let watch = Watch::start(server.cli(&["watch", "-A"]));
    wait_until(|| {
        let watches = server.requests(|request| request.verb == "watch");
        BTreeSet::from_iter(watches.iter().map(|request| &request.resource)).len() == WATCHED_KINDS
    });
    drop(watch);
    assert!(
        server
            .requests(|request| request.resource == "pods/log")
            .is_empty()
    );
    // `bd` and `shpo` are deliberate typos, which make the CLI look for similar names.
    for args in [
        &["why", "pod/db"][..],
        &["why", "pod/one"],
        &["why", "pod/bd"],
        &["why", "-n", "shpo"],
        &["what-if", "drain", "node-a"],
    ] {
        server.cli(args).output().unwrap();
    }
    // Kubernetes lets every user read `/version`.
    let requested: BTreeSet<String> = server
        .requests(|request| request.resource != "version")
        .iter()
        .map(|request| {
            let role = match request.resource.as_str() {
                "pods/log" => "tsunagu-logs",
                // This role may be the only one that is bound in the driver's namespace.
                _ if request.namespace == "kube-system" => "tsunagu-logs",
                _ => "tsunagu",
            };
            format!(
                "{role}: {} {}/{}",
                request.verb, request.group, request.resource
            )
        })
        .collect();

    assert_eq!(allowed_requests(), requested);
}

/// Returns what `deploy/rbac.yaml` allows, as `role: verb group/resource`.
fn allowed_requests() -> BTreeSet<String> {
    let mut allowed = BTreeSet::new();
    let items = |list: &Value| serde_json::from_value::<Vec<String>>(list.clone()).unwrap();
    for document in include_str!("../../../../deploy/rbac.yaml").split("\n---\n") {
        let role: Value = serde_saphyr::from_str(document).unwrap();
        let name = role["metadata"]["name"].as_str().unwrap();
        for rule in role["rules"].as_array().unwrap() {
            for group in items(&rule["apiGroups"]) {
                for resource in items(&rule["resources"]) {
                    let verbs = items(&rule["verbs"]).into_iter();
                    allowed.extend(verbs.map(|verb| format!("{name}: {verb} {group}/{resource}")));
                }
            }
        }
    }
    allowed
}
