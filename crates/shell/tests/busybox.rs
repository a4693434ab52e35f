//! Compares the shell with the recorded results of BusyBox.
//!
//! In `busybox.txt`, a script starts with `$ ` and goes on with `> `. Each line of its output starts
//! with `|`, and is followed by `[N]` for an exit code other than 0. After adding a script, run
//! `RECORD=1 cargo test -p tsunagu-shell --test busybox` as root, with `busybox` installed.

use std::{env, fs};
use tsunagu_shell::{Environment, Inode, Machine, ProcessGroup, User};

const PATH: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/busybox.txt");
/// The scripts run as this user, in an empty directory.
const UID: u32 = 4321;

fn scripts(text: &str) -> Vec<String> {
    let mut scripts: Vec<String> = Vec::new();
    for line in text.lines() {
        match (
            line.strip_prefix("$ "),
            line.strip_prefix('>'),
            scripts.last_mut(),
        ) {
            (Some(first), ..) => scripts.push(first.into()),
            (_, Some(next), Some(script)) => {
                *script += &format!("\n{}", next.strip_prefix(' ').unwrap_or(next))
            }
            _ => {}
        }
    }
    scripts
}

fn transcript(script: &str, (output, status): (String, i32)) -> String {
    let lines = output
        .split_inclusive('\n')
        .map(|line| match line.strip_suffix('\n') {
            Some(line) => format!("|{line}\n"),
            None => format!("|{line}[no newline]\n"),
        });
    let status = (status != 0).then(|| format!("[{status}]\n"));
    format!(
        "$ {}\n{}",
        script.replace('\n', "\n> "),
        String::from_iter(lines.chain(status))
    )
}

fn simulate(script: &str) -> (String, i32) {
    let (mut machine, mut environment) = (Machine::new("box"), Environment::default());
    let home = Inode {
        uid: UID,
        gid: UID,
        ..Inode::directory(0o755, 0)
    };
    machine.disks.values_mut().for_each(|disk| {
        disk.install("/tmp/busybox/work", home.clone())
            .expect("it fits")
    });
    environment.user = User {
        uid: UID,
        gid: UID,
        ..User::default()
    };
    environment.directory = "/tmp/busybox/work".into();
    let mut group = ProcessGroup::new(&["sh", "-c", script], environment);
    match machine.run(&mut group) {
        Ok(status) => (group.take_text(), status.into()),
        Err(abort) => (format!("{abort:?}"), -1),
    }
}

fn record(script: &str) -> (String, i32) {
    let setup = format!(
        "rm -rf /tmp/busybox; mkdir -p /tmp/busybox/bin /tmp/busybox/work; cd /tmp/busybox/work; chown {UID}:{UID} .
         busybox --install -s ../bin; umask 022
         exec setpriv --reuid {UID} --regid {UID} --groups {UID} env -i PATH=/tmp/busybox/bin HOME=/root sh -c \"$0\" 2>&1"
    );
    let output = std::process::Command::new("sh")
        .args(["-c", &setup, script])
        .output()
        .expect("sh exists");
    // Only some of its messages have a line number, which this shell never prints.
    let text = String::from_utf8_lossy(&output.stdout).into_owned();
    (
        (0..10).fold(text, |text, line| {
            text.replace(&format!("line {line}: "), "")
        }),
        output.status.code().unwrap_or(143),
    )
}

#[test]
fn scripts_give_the_output_and_the_exit_code_of_busybox() {
    let scripts = scripts(&fs::read_to_string(PATH).expect("the file exists"));
    let run_all =
        |run: fn(&str) -> _| String::from_iter(scripts.iter().map(|it| transcript(it, run(it))));
    if env::var_os("RECORD").is_some() {
        fs::write(PATH, run_all(record)).expect("the file is writable");
    }
    let recorded = fs::read_to_string(PATH).expect("the file exists");
    let differences = scripts
        .iter()
        .map(|it| transcript(it, simulate(it)))
        .filter(|it| !format!("{recorded}$").contains(&format!("{it}$")));
    let differences = String::from_iter(differences);
    assert!(
        differences.is_empty(),
        "these differ from busybox.txt:\n{differences}"
    );
    assert!(scripts.len() > 300);
}
