//! The configuration of Redis, from its file, its arguments and `CONFIG SET`.
//!
//! Source: Redis 8 `src/config.c`, and the defaults of its official image.
//!
//! Not modeled: `include`, `CONFIG REWRITE`, and any setting or value that [`SETTINGS`] lacks.

use crate::exit::{Attempt, Exit};
use crate::{Release, excerpt, has_word, read_text};
use std::collections::BTreeMap;
use tsunagu_shell::{Call, Errno, Files};

/// Below this `maxmemory`, the keys that fit into the simulation could be evicted.
const MIN_MEMORY_BYTES: u64 = 2_000_000;

const BOOLEAN: Values = Values::OneOf("yes no");
const EVICTION_POLICIES: Values = Values::OneOf(
    "noeviction allkeys-lfu allkeys-lru allkeys-random \
     volatile-lfu volatile-lru volatile-random volatile-ttl",
);

const SETTINGS: &[Setting] = &[
    Setting::fixed("appendfilename", "appendonly.aof", Values::FileName),
    Setting::changeable(
        "appendfsync",
        "everysec",
        Values::OneOf("always everysec no"),
    ),
    Setting::changeable("appendonly", "no", BOOLEAN),
    Setting::fixed("bind", "* -::*", Values::OneOf("0.0.0.0 *")),
    Setting::fixed("daemonize", "no", Values::OneOf("no")),
    Setting::fixed("databases", "16", Values::Number),
    Setting::fixed("dbfilename", "dump.rdb", Values::FileName),
    Setting::fixed("dir", ".", Values::Any),
    Setting::changeable("loglevel", "notice", Values::OneOf("notice warning")),
    Setting::changeable("maxmemory", "0", Values::MemoryLimit),
    Setting::changeable("maxmemory-policy", "noeviction", EVICTION_POLICIES),
    Setting::fixed("port", "6379", Values::Number),
    Setting::changeable("protected-mode", "no", Values::OneOf("no")),
    Setting::changeable("requirepass", "", Values::Any),
    Setting::changeable("save", "3600 1 300 100 60 10000", Values::SavePoints),
    Setting::changeable("stop-writes-on-bgsave-error", "yes", BOOLEAN),
    Setting::changeable("tcp-keepalive", "300", Values::Number),
    Setting::changeable("timeout", "0", Values::OneOf("0")),
];

/// The settings that have been given, as `CONFIG GET` shows them.
#[derive(Clone, Default, PartialEq, Eq)]
pub(super) struct Settings(BTreeMap<&'static str, String>);

/// A rule of the `save` setting. A snapshot is due once both `seconds` have passed and `changes`
/// have been made since the last snapshot.
pub(super) struct SavePoint {
    pub(super) seconds: u64,
    pub(super) changes: u64,
}

impl Settings {
    /// Reads the file and the options that the arguments of `redis-server` name. Fails if that file
    /// or `dir` is missing, and aborts at a line that is not simulated.
    pub(super) fn read(call: &Call<'_>, files: &Files<'_>, release: &Release) -> Attempt<Settings> {
        let (mut lines, options) = match call.arguments {
            [path, options @ ..] if !path.starts_with('-') => (read_lines(files, path)?, options),
            options => (Vec::new(), options),
        };
        lines.extend(options_as_lines(options));

        let mut settings = Settings::default();
        // In these versions, any configuration discards the default save points.
        if release.is_before((6, 2)) && !call.arguments.is_empty() {
            settings.0.insert("save", String::new());
        }
        for line in lines {
            if settings.apply(&line).is_none() {
                return Err(Exit::unsupported(format!("redis.conf: {}", excerpt(&line))));
            }
        }

        let directory = call.environment.absolute(settings.get("dir"));
        // With the slash, a file that is no directory fails too.
        if let Err(errno) = files.stat(&format!("{directory}/")) {
            let message =
                format!("*** FATAL CONFIG FILE ERROR ***\n>>> 'dir {directory}'\n{errno}");
            return Err(Exit::failed(message));
        }
        settings.0.insert("dir", directory);
        Ok(settings)
    }

    /// Changes a setting, as `CONFIG SET` does. Returns `None` if the setting or the value is not
    /// simulated, or if the setting can only be given at startup here.
    pub(super) fn change(&mut self, name: &str, value: &str) -> Option<()> {
        if !Setting::named(name)?.is_changeable {
            return None;
        }
        self.set(name, value)
    }

    /// Returns the value or the default of a setting, or `None` if that is not simulated.
    pub(super) fn find(&self, name: &str) -> Option<&str> {
        let default = Setting::named(name)?.default;
        Some(self.0.get(name).map_or(default, String::as_str))
    }

    /// Returns the value or the default of a setting that is known to be in [`SETTINGS`].
    pub(super) fn get(&self, name: &str) -> &str {
        self.find(name).unwrap_or_default()
    }

    pub(super) fn is_on(&self, name: &str) -> bool {
        self.get(name) == "yes"
    }

    /// Returns whether the server keeps an append-only file.
    pub(super) fn appends(&self) -> bool {
        self.is_on("appendonly")
    }

    pub(super) fn save_points(&self) -> Vec<SavePoint> {
        parse_save_points(self.get("save")).unwrap_or_default()
    }

    pub(super) fn has_save_points(&self) -> bool {
        !self.save_points().is_empty()
    }

    /// Applies a line of the configuration. Returns `None` if it is not simulated.
    fn apply(&mut self, line: &str) -> Option<()> {
        let words = split_arguments(line)?;
        let (name, values) = words.split_first()?;
        match (name.to_lowercase().as_str(), values) {
            // The first `save` replaces the default, further ones add to it, and `save ""` clears.
            ("save", [first, ..]) if !first.is_empty() => {
                let earlier = self.0.remove("save").unwrap_or_default();
                let points = format!("{earlier} {}", values.join(" "));
                self.set("save", points.trim())
            }
            (name, [value]) => self.set(name, value),
            _ => None,
        }
    }

    /// Returns `None` if the setting or the value is not simulated.
    fn set(&mut self, name: &str, value: &str) -> Option<()> {
        let setting = Setting::named(name)?;
        self.0
            .insert(setting.name, setting.values.normalize(value)?);
        Some(())
    }
}

struct Setting {
    name: &'static str,
    default: &'static str,
    values: Values,
    /// Whether `CONFIG SET` changes it here.
    is_changeable: bool,
}

impl Setting {
    const fn fixed(name: &'static str, default: &'static str, values: Values) -> Setting {
        Setting {
            name,
            default,
            values,
            is_changeable: false,
        }
    }

    const fn changeable(name: &'static str, default: &'static str, values: Values) -> Setting {
        Setting {
            is_changeable: true,
            ..Setting::fixed(name, default, values)
        }
    }

    fn named(name: &str) -> Option<&'static Setting> {
        SETTINGS.iter().find(|setting| setting.name == name)
    }
}

/// The values of a setting that are simulated.
enum Values {
    Any,
    /// These words, which spaces separate, in any case.
    OneOf(&'static str),
    /// 0 to 65535.
    Number,
    /// 0 for none, or a size such as `300mb` that is too large to be reached.
    MemoryLimit,
    /// A name without a directory.
    FileName,
    /// Pairs of seconds and changes.
    SavePoints,
}

impl Values {
    /// Returns a value as `CONFIG GET` shows it, or `None` if it is not among these.
    fn normalize(&self, value: &str) -> Option<String> {
        match self {
            Values::Any => Some(value.into()),
            Values::OneOf(words) => {
                let word = value.to_lowercase();
                has_word(words, &word).then_some(word)
            }
            Values::Number => Some(value.parse::<u16>().ok()?.to_string()),
            Values::MemoryLimit => {
                let bytes = parse_bytes(value)?;
                (bytes == 0 || bytes >= MIN_MEMORY_BYTES).then(|| bytes.to_string())
            }
            Values::FileName => (!value.is_empty() && !value.contains('/')).then(|| value.into()),
            Values::SavePoints => parse_save_points(value).is_some().then(|| value.into()),
        }
    }
}

/// Splits a line of the configuration or of `redis-cli` into arguments. Returns `None` if a quote
/// is open, or if it has an escape other than `\"`.
pub(super) fn split_arguments(line: &str) -> Option<Vec<String>> {
    // Redis has the quotes of a shell, but other escapes.
    if line.replace("\\\"", "").contains(['\\', '\0']) {
        return None;
    }
    // It has no comments within a line either, so each `#` is hidden from `shlex`.
    let words = shlex::split(&line.replace('#', "\0"))?;
    Some(words.iter().map(|word| word.replace('\0', "#")).collect())
}

/// Returns the lines of a configuration file that are neither empty nor comments.
fn read_lines(files: &Files<'_>, path: &str) -> Attempt<Vec<String>> {
    let text = read_text(files, path).map_err(|errno| match errno {
        Errno::IsADirectory => Exit::unsupported(format!("{path}: {errno}")),
        _ => Exit::failed(format!(
            "Fatal error, can't open config file '{path}': {errno}"
        )),
    })?;
    let lines = text.lines().map(str::trim);
    let directives = lines.filter(|line| !line.is_empty() && !line.starts_with('#'));
    Ok(directives.map(String::from).collect())
}

/// Turns options such as `--save 60 1` into lines such as `save "60" "1"`.
fn options_as_lines(arguments: &[String]) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for argument in arguments {
        match lines.last_mut() {
            Some(line) if !argument.starts_with("--") => *line += &format!(" {argument:?}"),
            _ => lines.push(argument.trim_start_matches("--").into()),
        }
    }
    lines
}

/// Parses a text such as `3600 1 300 100`. Returns `None` for an odd count, or for 0 seconds.
fn parse_save_points(text: &str) -> Option<Vec<SavePoint>> {
    let parse = |word: &str| word.parse::<u32>().ok().map(u64::from);
    let mut points = Vec::new();
    let mut words = text.split_whitespace();
    while let Some(seconds) = words.next() {
        let (seconds, changes) = (parse(seconds)?, parse(words.next()?)?);
        if seconds == 0 {
            return None;
        }
        points.push(SavePoint { seconds, changes });
    }
    Some(points)
}

/// Parses a size, in which `1k` is 1,000 bytes and `1kb` is 1,024.
fn parse_bytes(text: &str) -> Option<u64> {
    let digits = text.trim_end_matches(char::is_alphabetic);
    let unit = match text[digits.len()..].to_lowercase().as_str() {
        "" | "b" => 1,
        "k" => 1_000,
        "kb" => 1 << 10,
        "m" => 1_000_000,
        "mb" => 1 << 20,
        "g" => 1_000_000_000,
        "gb" => 1 << 30,
        _ => return None,
    };
    digits.parse::<u64>().ok()?.checked_mul(unit)
}
