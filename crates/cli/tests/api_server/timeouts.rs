//! Tests requests that get no response, with the real timeouts of the CLI.

use crate::is_full_run;
use crate::logs::assert_log_notice;
use crate::server::{Fault, Request};
use crate::watch::{Watch, assert_offline_then_live, server};
use std::thread;

const STALLED: &str = "cannot watch pods: the watch has stalled";

/// The cases do nothing but wait, for 5 to 8 seconds each, so they share one test thread.
/// `cargo xtask test timeouts` runs them.
#[test]
#[ignore = "waits for real timeouts"]
fn requests_without_a_response_time_out() {
    thread::scope(|scope| {
        scope.spawn(a_stalled_log_is_reported);
        scope.spawn(a_hanging_ping_is_shown_as_offline);
        scope.spawn(a_watch_that_stalls_while_catching_up_is_shown_as_offline);
        if is_full_run() {
            // This one takes more than 20 seconds.
            scope.spawn(a_watch_that_stalls_after_catching_up_is_shown_as_offline);
        }
    });
}

fn stall_pod_watches(request: &Request) -> Option<Fault> {
    request.is("watch", "pods").then_some(Fault::Stall)
}

fn a_stalled_log_is_reported() {
    let notice = "Some logs could not be read (the request timed out).\n";
    assert_log_notice(Fault::Stall, notice);
}

/// `tsunagu watch` pings the API server by requesting `/version` periodically.
fn a_hanging_ping_is_shown_as_offline() {
    let server = server();
    let watch = Watch::start(server.cli(&["watch"]));
    server.inject(|request| request.is("get", "version").then_some(Fault::Hang));
    assert_offline_then_live(&server, &watch, "version", "the request timed out");
}

/// A watch is catching up while it delivers the changes that happened since the initial list.
fn a_watch_that_stalls_while_catching_up_is_shown_as_offline() {
    let server = server();
    server.inject(stall_pod_watches);
    let watch = Watch::start(server.cli(&["watch"]));
    assert_offline_then_live(&server, &watch, "pods", STALLED);
}

fn a_watch_that_stalls_after_catching_up_is_shown_as_offline() {
    let server = server();
    let watch = Watch::start(server.cli(&["watch"]));
    watch.wait_for(">Live<");
    server.inject(stall_pod_watches);
    assert_offline_then_live(&server, &watch, "pods", STALLED);
}
