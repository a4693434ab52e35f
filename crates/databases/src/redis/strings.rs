//! The commands of Redis that use only its memory: those for strings, for keys and for expiries.
//!
//! Each takes its name in lower case and the time in Unix milliseconds, and returns `None` if the
//! command or its arguments are not simulated.
//!
//! Source: Redis 8 `src/t_string.c`, `src/db.c` and `src/expire.c`.
//!
//! Not modeled: the options of `SET` other than `EX`, character classes in `KEYS`, and the errors
//! for wrong arguments.

use super::memory::Memory;
use super::reply::Reply;
use tsunagu_shell::glob_matcher;

/// The names of the Redis commands that can change keys, separated by spaces. [`Memory::write`]
/// runs them.
pub(super) const WRITE_COMMANDS: &str =
    "append decr decrby del expire flushall flushdb incr incrby mset set setex";
/// It bounds the size of a reply, since a key may be repeated.
const MAX_MGET_KEYS: usize = 100;

impl Memory {
    /// Runs a command that changes nothing. Keys that have expired must be gone already.
    pub(super) fn read(&self, name: &str, arguments: &[&str], now: u64) -> Option<Reply> {
        Some(match (name, arguments) {
            ("ping", []) => Reply::Status("PONG"),
            ("ping" | "echo", [text]) => Reply::Bulk(Some((*text).into())),
            ("select", ["0"]) => Reply::OK,
            ("get", [key]) => Reply::Bulk(self.value(key)),
            ("mget", keys) if (1..=MAX_MGET_KEYS).contains(&keys.len()) => {
                Reply::Array(keys.iter().map(|key| self.value(key)).collect())
            }
            ("exists", keys @ [_, ..]) => {
                let existing = keys.iter().filter(|key| self.keys.contains_key(**key));
                Reply::count(existing.count())
            }
            ("strlen", [key]) => Reply::count(self.value(key).unwrap_or_default().len()),
            ("type", [key]) if self.keys.contains_key(*key) => Reply::Status("string"),
            ("type", [_]) => Reply::Status("none"),
            ("dbsize", []) => Reply::count(self.keys.len()),
            ("lastsave", []) => Reply::Integer(self.saved_at as i64 / 1000),
            ("keys", [pattern]) if !pattern.contains('[') => {
                let matches = glob_matcher(pattern).ok()?;
                let keys = self.keys.keys().filter(|key| matches(key));
                Reply::Array(keys.cloned().map(Some).collect())
            }
            ("ttl", [key]) => Reply::Integer(self.time_to_live(key, now)),
            _ => return None,
        })
    }

    /// Runs one of the [`WRITE_COMMANDS`].
    pub(super) fn write(&mut self, name: &str, arguments: &[&str], now: u64) -> Option<Reply> {
        Some(match (name, arguments) {
            ("set", [key, value]) => {
                self.put(key, value, None);
                Reply::OK
            }
            ("set", [key, value, "EX" | "ex", seconds]) | ("setex", [key, seconds, value]) => {
                self.put(key, value, Some(expiry(seconds, now)?));
                Reply::OK
            }
            ("mset", [_, ..]) if arguments.len().is_multiple_of(2) => {
                for pair in arguments.chunks(2) {
                    self.put(pair[0], pair[1], None);
                }
                Reply::OK
            }
            ("append", [key, text]) => {
                let value = self.value(key).unwrap_or_default() + text;
                self.modify(key, &value);
                Reply::count(value.len())
            }
            ("incr", [key]) => self.add(key, 1),
            ("decr", [key]) => self.add(key, -1),
            ("incrby", [key, amount]) => self.add(key, parse_integer(amount)?),
            ("decrby", [key, amount]) => self.add(key, parse_integer(amount)?.checked_neg()?),
            ("expire", [key, seconds]) => self.set_expiry(key, expiry(seconds, now)?),
            ("del", keys @ [_, ..]) => Reply::count(self.remove(|key| keys.contains(&key))),
            ("flushall" | "flushdb", []) => {
                self.remove(|_| true);
                Reply::OK
            }
            _ => return None,
        })
    }

    /// Returns the seconds left, rounded. It is -1 for a key that stays, and -2 for a missing one.
    fn time_to_live(&self, key: &str, now: u64) -> i64 {
        let Some(entry) = self.keys.get(key) else {
            return -2;
        };
        match entry.expires_at {
            Some(time) => ((time - now + 500) / 1000) as i64,
            None => -1,
        }
    }

    /// Adds to a counter. A missing key counts as 0.
    fn add(&mut self, key: &str, amount: i64) -> Reply {
        let text = self.value(key).unwrap_or("0".into());
        let Some(number) = parse_integer(&text) else {
            return Reply::error("ERR value is not an integer or out of range");
        };
        let Some(sum) = number.checked_add(amount) else {
            return Reply::error("ERR increment or decrement would overflow");
        };
        self.modify(key, &sum.to_string());
        Reply::Integer(sum)
    }

    /// Replies with 1, or with 0 if the key is missing.
    fn set_expiry(&mut self, key: &str, expires_at: u64) -> Reply {
        let Some(value) = self.value(key) else {
            return Reply::Integer(0);
        };
        self.put(key, &value, Some(expires_at));
        Reply::Integer(1)
    }
}

/// Returns the time that is a number of seconds after `now`, or `None` unless that is positive.
fn expiry(seconds: &str, now: u64) -> Option<u64> {
    let seconds: u32 = seconds.parse().ok()?;
    (seconds > 0).then(|| now + 1000 * u64::from(seconds))
}

/// Parses an integer as strictly as Redis, which refuses `+1` and `01`.
fn parse_integer(text: &str) -> Option<i64> {
    let number: i64 = text.parse().ok()?;
    (number.to_string() == text).then_some(number)
}
