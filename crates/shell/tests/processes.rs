//! Tests what BusyBox cannot confirm: clones, the clock, terminals, mounts and limits.

use tsunagu_shell::{Abort, Disk, Environment, Inode, Machine, Mount, ProcessGroup, Wait};

fn bash(script: &str) -> ProcessGroup {
    ProcessGroup::new(&["bash", "-c", script], Environment::default())
}

fn run(machine: &mut Machine, script: &str) -> String {
    let mut group = bash(script);
    machine.run(&mut group).expect(script);
    group.take_text()
}

#[test]
fn a_clone_goes_on_from_the_middle_of_a_substitution() {
    let mut machine = Machine::new("box");
    let mut group =
        bash("for i in 1 2; do echo $i$(sleep 5; date +%s) | tee -a /f; done; wc -l < /f");
    group.run(&mut machine);
    machine.now = 5_000;
    group.run(&mut machine);
    assert_eq!(
        (group.take_text(), group.wait()),
        ("15\n".into(), Wait::Until(10_000))
    );
    for (mut machine, mut group) in [(machine.clone(), group.clone()), (machine, group)] {
        assert_eq!(machine.run(&mut group), Ok(0));
        assert_eq!(group.take_text(), "210\n2\n");
    }
}

#[test]
fn a_terminal_survives_errors_and_interrupts() {
    let (mut machine, mut group) = (
        Machine::new("box"),
        ProcessGroup::new(&["sh"], Environment::default()),
    );
    (group.input().is_terminal, group.input().is_closed) = (true, false);
    for (line, output, is_at_prompt) in [
        ("x=1; cd /tmp", "", true),
        (
            "echo ${y:?}; echo never",
            "sh: y: parameter not set or null\n",
            true,
        ),
        ("cat > f <<EOF", "", false),
        ("$x", "", false),
        ("EOF", "", true),
        ("tail -f f | grep 1 > /dev/stdout", "1\n", false),
        ("^C", "", true),
        ("echo $? 'open", "", false),
        ("^C", "", true),
        ("echo $? $PWD", "130 /tmp\n", true),
    ] {
        match line {
            "^C" => group.interrupt(),
            _ => group.input().data.push(format!("{line}\n").as_bytes()),
        }
        group.run(&mut machine);
        assert_eq!(
            (group.take_text(), group.is_at_prompt()),
            (output.into(), is_at_prompt),
            "{line}"
        );
    }
}

/// Each row is what the real shell does as PID 1, if it gets the signal after one second. `sh` stands
/// for both dash and BusyBox.
#[test]
fn pid_1_gets_only_the_signals_that_it_handles() {
    #[rustfmt::skip]
    let rows = [
        // The shell, its script, the output, the exit code, and the second at which it exits.
        ("bash", "sleep 3; echo after", "after\n", 0, 3),
        ("bash", "trap 'echo bye $?' EXIT; sleep 3; echo after", "bye 0\n", 143, 1),
        ("sh", "trap 'echo bye $?' EXIT; sleep 3; echo after", "after\nbye 0\n", 0, 3),
        ("bash", "trap 'echo bye; exit 5' EXIT; sleep 3 & wait", "bye\n", 143, 1),
        ("bash", "trap '' TERM; trap 'echo e' EXIT; sleep 3 & wait; echo w $?", "w 0\ne\n", 0, 3),
        ("sh", "trap 'echo t $?' TERM; sleep 3 & wait; echo w $?", "t 143\nw 143\n", 0, 1),
        ("sh", "set -e; trap : TERM; sleep 3 & wait; echo w", "", 143, 1),
        ("sh", "trap 'echo e' EXIT; trap 'exit 4' TERM; sleep 3 & wait $!", "e\n", 4, 1),
        ("sh", "trap 'echo t' TERM; sleep 3; echo after $?", "t\nafter 0\n", 0, 3),
        ("sh", "trap 'echo t; exit 0' TERM; sleep 3; echo after", "t\n", 0, 3),
        ("sh", "trap 'echo t; exit 2' TERM; read x; echo r", "t\n", 2, 1),
        ("sh", "trap 'echo t; exit' TERM; exec sleep 3", "", 0, 3),
    ];
    for (shell, script, output, code, second) in rows {
        let mut machine = Machine::new("box");
        let mut group = ProcessGroup::new(&[shell, "-c", script], Environment::default());
        group.input().is_closed = false;
        group.run(&mut machine);
        machine.now = 1000;
        group.terminate(None);
        assert_eq!(
            (machine.run(&mut group), group.take_text(), machine.now),
            (Ok(code), output.into(), second * 1000),
            "{shell}: {script}"
        );
    }
}

#[test]
fn mounts_have_their_own_size_and_access() {
    let mut machine = Machine::new("box");
    run(
        &mut machine,
        "mkdir /data /view /gone; echo hidden > /data/old",
    );
    machine.disks.insert(
        "disk".into(),
        Disk::new("/dev/sdb", "ext4", 1 << 30, Inode::directory(0o755, 0)),
    );
    for (target, disk, source, is_read_only) in [
        ("/data", "disk", "/", false),
        ("/view", "disk", "/sub", true),
        ("/gone", "none", "/", false),
    ] {
        machine.mounts.push(Mount {
            target: target.into(),
            source: source.into(),
            is_read_only,
            ..Mount::root(disk.into())
        });
    }
    for (script, output) in [
        (
            "ls /data; mkdir /data/sub; mv /etc/hostname /data/sub; cat /view/hostname",
            "box\n",
        ),
        (
            "touch /view/f; rm /view/hostname",
            "touch: /view/f: Read-only file system\nrm: can't remove '/view/hostname': Read-only file system\n",
        ),
        (
            "dd if=/dev/zero of=/data/big bs=1G count=2 status=none",
            "dd: error writing '/data/big': No space left on device\n",
        ),
        (
            "echo a > /data/f",
            "bash: echo: write error: No space left on device\n",
        ),
        (
            "df -h /data | tail -1",
            "/dev/sdb                  1.0G      1.0G         0 100% /data\n",
        ),
        (
            "rm /data/big; echo a > /data/f; ls /gone",
            "ls: /gone: Input/output error\n",
        ),
        (
            "mountpoint /data; mountpoint -q /etc || :",
            "/data is a mountpoint\n",
        ),
        (
            "mkdir a; while mkdir b && mv a b/a; do mv b a; done",
            "mv: can't rename 'a': File name too long\n",
        ),
        (
            "lsblk | tail -n +3",
            "sdb         1G disk /data\n                    /view\n",
        ),
        (
            "rsync -av /data/ /data/sub /tmp/copy; cat /tmp/copy/f",
            "sending incremental file list\n./\nf\nsub/\nsub/hostname\na\n",
        ),
        (
            "export A=1; B=2; echo '$A ${A}x $B.' | envsubst",
            "1 1x .\n",
        ),
        (
            "touch /tmp/copy/x; rsync -av --delete /data/ /tmp/copy; rsync -a /data/f g; cat g",
            "sending incremental file list\ndeleting x\na\n",
        ),
        (
            "rm -r /data",
            "rm: can't remove '/data': Device or resource busy\n",
        ),
    ] {
        assert_eq!(run(&mut machine, script), output, "{script}");
    }
}

#[test]
fn bash_has_its_own_loops_and_jobs_can_be_stopped() {
    for (script, output) in [
        (
            "echo a{0..2} {x,y}z '{1,2}' {\"a\":1}",
            "a0 a1 a2 xz yz {1,2} {a:1}\n",
        ),
        (
            "for ((i = 0; i < 3; i++)); do ((i == 1)) && continue; cat <<< $i; done",
            "0\n2\n",
        ),
        (
            "timeout 3 sh -c 'while :; do echo .; sleep 2; done'; echo $?",
            ".\n.\n143\n",
        ),
        ("(sleep 5; echo never) & sleep 1; kill $!; sleep 9", ""),
        (
            "[ $RANDOM != $RANDOM ] && [ $(echo $RANDOM) != $(echo $RANDOM) ] && echo differ",
            "differ\n",
        ),
    ] {
        assert_eq!(run(&mut Machine::new("box"), script), output, "{script}");
    }
}

#[test]
fn what_cannot_be_simulated_aborts() {
    let nested = |open: &str, close: &str| open.repeat(5_000) + "x" + &close.repeat(5_000);
    for (script, abort) in [
        ("while :; do :; done".into(), Abort::TooLong),
        ("f() { f; }; f".into(), Abort::TooLong),
        (":(){ :|:& }; :; sleep 1".into(), Abort::TooLong),
        ("yes > /dev/null".into(), Abort::TooLong),
        ("seq 2000000000".into(), Abort::TooLarge),
        (
            "echo /*/../*/../*/../*/../*/../*/../*/../*".into(),
            Abort::TooLong,
        ),
        ("x=a; while :; do x=$x$x; done".into(), Abort::TooLarge),
        ("cat /dev/zero".into(), Abort::TooLarge),
        ("md5sum /dev/zero".into(), Abort::TooLarge),
        ("echo {1..9999}{1..9999}".into(), Abort::TooLarge),
        (nested("$(", ")"), Abort::TooLarge),
        (nested("${a:-", "}"), Abort::TooLarge),
        (nested("( ", " )"), Abort::TooLarge),
        (nested("case a in a) ", ";; esac"), Abort::TooLarge),
        ("{ echo }; ".repeat(90), Abort::TooLarge),
        (
            format!("cat <<E\n{}\nE", r"$(\)".repeat(30)),
            Abort::TooLarge,
        ),
        (
            format!("cat <<E\n{}\nE", "${a:-'}'".repeat(30)),
            Abort::TooLarge,
        ),
        (format!("[[ {} a ]]", "! ".repeat(9_000)), Abort::TooLarge),
        (
            format!("echo {}", "{1..9999} ".repeat(999)),
            Abort::TooLarge,
        ),
        ("echo 99999999999>f".into(), Abort::TooLarge),
        ("echo {1..99999999999999999999}".into(), Abort::TooLarge),
        ("echo ~+99999999999".into(), Abort::TooLarge),
        (
            "head -c 99999 /dev/zero | sed -E 's/.*x|./a/g'".into(),
            Abort::TooLong,
        ),
        (
            "head -c 900000 /dev/zero | grep -cE '(.?){150}x'".into(),
            Abort::TooLong,
        ),
        ("head -n 1 /dev/zero".into(), Abort::TooLarge),
        (
            "echo $((a[1]))".into(),
            Abort::Unsupported("$((a[1]))".into()),
        ),
        (
            "echo {01..03}".into(),
            Abort::Unsupported("{01..03}".into()),
        ),
        ("while ".repeat(2_000), Abort::TooLarge),
        ("a[".repeat(9_000), Abort::TooLarge),
        ("case x in a|esac) ".repeat(26), Abort::TooLarge),
        ("echo ~999999999\\\n999999999999999".into(), Abort::TooLarge),
        (
            format!(
                "echo {}{}{}",
                "${a[".repeat(4),
                "1".repeat(300),
                "]}".repeat(4)
            ),
            Abort::TooLarge,
        ),
        (
            format!("echo {{{{{{{{{{{{{{{{{{a,{}", "b".repeat(3_000)),
            Abort::TooLarge,
        ),
        ("ls -Z".into(), Abort::Unsupported("ls -Z".into())),
        ("a=(1 2)".into(), Abort::Unsupported("a=(1 2)".into())),
        ("psql || true".into(), Abort::UnknownProgram("psql".into())),
    ] {
        let script: String = script;
        assert_eq!(
            Machine::new("box").run(&mut bash(&script)),
            Err(abort),
            "{script:.40}"
        );
    }
}

#[test]
fn no_mixture_of_syntax_panics() {
    const PIECES: &str = "$(¦$((¦${¦${a:-¦${a[¦$[¦(¦)¦))¦{¦}¦[¦]¦[[ ¦ ]]¦'¦\"¦`¦\\¦\n¦\\\n¦ ¦;¦;;¦|¦&¦#¦<¦>¦\
        <<E¦<<'E'¦<<-E¦<<<¦\nE\n¦~¦~+¦~-¦..¦,¦=¦a¦$a¦é¦1¦99999999999999999999¦echo ¦case a in ¦esac¦\
        $¦if ¦then ¦fi¦for ¦do ¦done¦! ¦$'¦:¦/¦%";
    let pieces = Vec::from_iter(PIECES.split('¦'));
    let mut generator = fastrand::Rng::with_seed(59);
    let machine = Machine::new("box");
    for _ in 0..20_000 {
        let count = generator.usize(1..14);
        let script = String::from_iter((0..count).map(|_| pieces[generator.usize(..pieces.len())]));
        let run = std::panic::AssertUnwindSafe(|| machine.clone().run(&mut bash(&script)));
        assert!(std::panic::catch_unwind(run).is_ok(), "{script:?}");
    }
}

#[test]
fn only_a_loop_that_polls_is_suspended() {
    for (script, is_suspended) in [
        ("until [ -f /ready ]; do sleep 0.05; done", true),
        (
            "while :; do [ \"$(ls /ready 2>/dev/null | wc -l)\" = 0 ] || break; sleep 1; done",
            true,
        ),
        ("until [ -f /ready ]; do sleep 2; done", false),
        ("until [ -f /ready ]; do echo waiting; sleep 1; done", false),
        ("until [ -f /ready ]; do ls /tmp/x; sleep 1; done", false),
        (
            "until [ -f /ready ]; do : > /tmp/alive; sleep 1; done",
            false,
        ),
        (
            "until [ -f /ready ] || [ $((i += 1)) = 99 ]; do sleep 1; done",
            false,
        ),
        (
            "until [ -f /ready ] || [ $RANDOM = -1 ]; do sleep 1; done",
            false,
        ),
        (
            "until [ -f /ready ] || [ $(date +%s) = 99 ]; do sleep 1; done",
            false,
        ),
        ("until [ -f /ready ]; do ls /; sleep 1; done | wc -l", false),
    ] {
        let (mut machine, mut group) = (Machine::new("box"), bash(script));
        group.suspends_polling = true;
        for _ in 0..5 {
            group.run(&mut machine);
            machine.now = group.next_wakeup().unwrap_or(machine.now);
        }
        assert_eq!(group.next_wakeup().is_none(), is_suspended, "{script}");
        run(&mut machine, "touch /ready");
        assert_eq!(
            group.sees_change(&machine.disks, &machine.mounts),
            is_suspended
        );
        assert_eq!(machine.run(&mut group), Ok(0), "{script}");
    }
}
