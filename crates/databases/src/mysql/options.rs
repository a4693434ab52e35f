//! The option files of MySQL, and the command line of its server.
//!
//! Source: MySQL 8.4 `mysys/my_default.cc`.
//!
//! Not modeled: `!include`, and any file that some products or versions read differently.

use super::DATA;
use crate::exit::{Attempt, Exit};
use crate::gap::Gap;
use crate::{Release, has_word, read_text};
use tsunagu_shell::Files;

/// The options of the server that are simulated.
const SIMULATED: &str = "datadir ignore-db-dir port user";
/// The options that change nothing that is simulated, with any value or with the one given here.
const HARMLESS: &str = "bind-address=0.0.0.0 bind-address=* binlog-format \
    character-set-server=utf8mb4 collation-server=utf8mb4_general_ci \
    collation-server=utf8mb4_unicode_ci default-authentication-plugin \
    default-storage-engine=InnoDB innodb-buffer-pool-size log-bin max-allowed-packet \
    max-connections server-id skip-name-resolve";
/// The groups that an option file may have. Others, such as `[mysqld-8.4]`, depend on the version.
const KNOWN_GROUPS: &str = "client mariadb mariadbd mysql mysqld mysqld_safe mysqldump server";

/// The names and the values of the server's options, in the order given. Names have `-` and no `_`.
pub(super) struct ServerOptions(Vec<(String, String)>);

impl ServerOptions {
    /// Reads the option files, and then the arguments. Aborts at an option that is not simulated.
    pub(super) fn read(
        files: &Files<'_>,
        release: &Release,
        arguments: &[String],
    ) -> Attempt<ServerOptions> {
        let groups = if release.is_mariadb() {
            "mysqld server mariadb mariadbd"
        } else {
            "mysqld server"
        };
        let mut lines = read_option_files(files, DATA, groups)?;
        lines.extend(arguments_as_lines(arguments));

        let mut options = Vec::new();
        for line in &lines {
            let (name, value) = line.split_once('=').unwrap_or((line, ""));
            let name = name.replace('_', "-");
            let is_known = has_word(SIMULATED, &name)
                || has_word(HARMLESS, &name)
                || has_word(HARMLESS, &format!("{name}={value}"));
            if !is_known {
                return Err(Exit::unsupported(format!("mysqld --{line}")));
            }
            options.push((name, value.into()));
        }
        Ok(ServerOptions(options))
    }

    /// Returns the last value of an option, which is the one that counts.
    pub(super) fn value(&self, name: &str) -> Option<&str> {
        self.values(name).last()
    }

    /// Returns every value of an option that may be repeated.
    pub(super) fn values(&self, name: &str) -> impl Iterator<Item = &str> {
        let named = self.0.iter().filter(move |(given, _)| given == name);
        named.map(|(_, value)| value.as_str())
    }
}

/// Returns the options that the option files have in `groups`, each as `name` or `name=value`.
/// Spaces separate the `groups`, and `home` is the directory of `.my.cnf`.
pub(super) fn read_option_files(
    files: &Files<'_>,
    home: &str,
    groups: &str,
) -> Attempt<Vec<String>> {
    let mut lines = Vec::new();
    for path in option_file_paths(files, home)? {
        let text = read_text(files, &path).unwrap_or_default();
        lines.extend(parse_option_file(&path, &text, groups)?);
    }
    Ok(lines)
}

/// Returns the paths in the order in which they are read. They need not exist.
fn option_file_paths(files: &Files<'_>, home: &str) -> Attempt<Vec<String>> {
    // Only some images include these.
    for directory in ["/etc/mysql/mariadb.conf.d", "/etc/mysql/mysql.conf.d"] {
        if files.list(directory).is_ok_and(|names| !names.is_empty()) {
            return Err(Gap::Configuration(directory).into());
        }
    }

    let mut paths = vec!["/etc/my.cnf".into(), "/etc/mysql/my.cnf".into()];
    for name in files.list("/etc/mysql/conf.d").unwrap_or_default() {
        if name.ends_with(".cnf") {
            paths.push(format!("/etc/mysql/conf.d/{name}"));
        }
    }
    paths.push(format!("{home}/.my.cnf"));
    Ok(paths)
}

/// Returns the options in some groups of one file, without comments, spaces around `=`, or quotes.
fn parse_option_file(path: &str, text: &str, groups: &str) -> Attempt<Vec<String>> {
    let mut options = Vec::new();
    let mut group = "";
    for line in text.lines() {
        let line = line.split('#').next().unwrap_or(line).trim();
        if line.is_empty() || line.starts_with(';') {
            continue;
        }
        if let Some(header) = line.strip_prefix('[') {
            group = header.trim_end_matches(']');
            continue;
        }

        // An open quote may mean that the `#` was a part of the value.
        let has_open_quote = line.matches(['"', '\'']).count() % 2 == 1;
        if !has_word(KNOWN_GROUPS, group) || line.starts_with('!') || has_open_quote {
            return Err(Exit::unsupported(format!("{path}: [{group}] {line}")));
        }
        if has_word(groups, group) {
            let parts = line
                .splitn(2, '=')
                .map(|part| part.trim().trim_matches(['"', '\'']));
            options.push(parts.collect::<Vec<_>>().join("="));
        }
    }
    Ok(options)
}

/// Returns `name=value` for both `--name=value` and `--name value`, and `name` for `--name`.
fn arguments_as_lines(arguments: &[String]) -> Vec<String> {
    let mut lines = Vec::new();
    let mut arguments = arguments.iter().peekable();
    while let Some(option) = arguments.next() {
        let option = option.trim_start_matches("--");
        let value = arguments.next_if(|next| !next.starts_with('-') && !option.contains('='));
        lines.push(match value {
            Some(value) => format!("{option}={value}"),
            None => option.into(),
        });
    }
    lines
}
