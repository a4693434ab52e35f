//! Compares the stand-ins with real servers, whose output `recorded/record.sh` has recorded.

use tsunagu_i18n::Lang;
use tsunagu_playground::{Input, Status, Terminal};

/// Splits a recording into its commands, each with the output that follows it.
fn exchanges(recorded: &str) -> Vec<(&str, String)> {
    let mut exchanges: Vec<(&str, String)> = Vec::new();
    for line in recorded.split_inclusive('\n') {
        match line.strip_prefix("$ ") {
            Some(command) => exchanges.push((command.trim_end(), String::new())),
            None => exchanges.last_mut().expect("a command").1.push_str(line),
        }
    }
    exchanges
}

/// Runs the commands of a recording in order, and compares the output of each with its own.
fn compare(options: &str, recorded: &str) {
    let mut terminal = Terminal::new(Lang::En);
    terminal.run(&format!("k run db {options}"));
    let exchanges = exchanges(recorded);
    assert!(exchanges.len() > 30);
    let mut differences = String::new();
    for (command, expected) in exchanges {
        let script = format!("({command}) < /dev/null || echo \"[$?]\"");
        terminal.write_file("script", &script);
        let actual = terminal.run("k exec -i db -- bash < script").text;
        if actual != expected {
            differences += &format!("$ {command}\n{actual}instead of\n{expected}");
        }
    }
    assert!(differences.is_empty(), "these differ:\n{differences}");
}

#[test]
fn postgres_answers_as_recorded() {
    compare(
        "--image postgres:16 --env POSTGRES_PASSWORD=x --env PGUSER=postgres",
        include_str!("../recorded/postgres.txt"),
    );
}

#[test]
fn mysql_answers_as_recorded() {
    compare(
        "--image mysql:8.4 --env MYSQL_ALLOW_EMPTY_PASSWORD=1",
        include_str!("../recorded/mysql.txt"),
    );
}

#[test]
fn redis_answers_as_recorded() {
    compare("--image redis:8", include_str!("../recorded/redis.txt"));
}

#[test]
fn a_client_keeps_its_prompt_until_it_is_left() {
    let mut session = super::start("example");
    let run = |line: &str| Input::Run(line.into());
    for (input, status, prompt) in [
        (
            run("k exec -it db-0 -- psql -W"),
            Status::Success,
            "Password:",
        ),
        (run("any"), Status::Success, "postgres=#"),
        (run("SELECT ("), Status::Success, "postgres(#"),
        (Input::Interrupt, Status::Success, "postgres=#"),
        (run("SELECT * FROM orders"), Status::Success, "postgres-#"),
        (run("GROUP BY id;"), Status::NotSimulated, "postgres=#"),
        (run("DROP TABLE lids;"), Status::Failure, "postgres=#"),
        (run("SELECT 1;"), Status::Success, "postgres=#"),
        (Input::EndOfFile, Status::Success, "$"),
    ] {
        session.push(input);
        let entry = session.entries().last().expect("an entry");
        assert_eq!(
            (entry.output.status, &*session.terminal().prompt()),
            (status, prompt),
            "{:?}",
            entry.input
        );
    }
}

#[test]
fn a_database_that_starts_outside_its_volume_does_not_solve_the_challenge() {
    for line in [
        "sed -i s,postgresql/data,postgresql, app.yaml; k apply -f app.yaml",
        "sed 's,claimName: data,claimName: import,; s,postgresql/data,&\\n              subPath: pg,' app.yaml | k apply -f -",
    ] {
        assert_eq!(
            super::play("new-disk", &[line]).progress().passed,
            [true, false],
            "{line}"
        );
    }
}

#[test]
fn other_orders_do_not_solve_the_challenge() {
    let lines = [
        "k patch sts db -p 'spec: {template: {spec: {containers: [{name: db, env: [{name: PGDATA, value: /tmp/x}]}]}}}'",
        "k exec db-0 -- psql -U postgres -c 'CREATE TABLE orders (id int); INSERT INTO orders SELECT * FROM generate_series(1, 200)'",
        "k delete pod -l app=web",
    ];
    assert_eq!(
        super::play("changed-password", &lines).progress().passed,
        [false, true]
    );
}
