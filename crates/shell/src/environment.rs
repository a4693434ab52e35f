//! What a process passes on to its children.

use crate::disk::{join, normalize};
use crate::limits;
use crate::mount::Mount;
use crate::syntax::Command;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The identity of a process. The default is root.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct User {
    /// The user ID.
    pub uid: u32,
    /// The primary group.
    pub gid: u32,
    /// The supplementary groups.
    pub groups: Rc<[u32]>,
}

impl User {
    pub(crate) fn is_member(&self, gid: u32) -> bool {
        self.gid == gid || self.groups.contains(&gid)
    }
}

/// The user, working directory and variables of a process. Cloning it is cheap.
#[derive(Clone)]
pub struct Environment {
    /// The user whose permissions apply.
    pub user: User,
    /// The absolute path of the working directory.
    pub directory: Rc<str>,
    /// Whether it has entered the mount namespace of its host, as with `nsenter`.
    pub is_in_host_namespace: bool,
    /// The mount that the working directory resolved to when it was entered. After a change of
    /// directory, it is `None` until the process runs its next [frame](crate::process::Frame).
    pub(crate) directory_mount: Option<Rc<Mount>>,
    /// The permissions that new files do not get.
    pub umask: u32,
    /// The seed of `$RANDOM` and `/dev/urandom`. The scheduler keeps replacing it as the process
    /// runs.
    pub seed: u64,
    pub(crate) variables: Rc<BTreeMap<Rc<str>, Variable>>,
    pub(crate) shell: Rc<ShellState>,
}

#[derive(Clone, Default, PartialEq)]
pub(crate) struct Variable {
    /// `None` if the variable is exported but has no value yet.
    pub(crate) value: Option<Rc<str>>,
    pub(crate) is_exported: bool,
}

/// What subshells inherit, but other programs do not.
#[derive(Clone, Default)]
pub(crate) struct ShellState {
    /// `$0`
    pub(crate) name: String,
    /// `$1` and so on.
    pub(crate) arguments: Vec<String>,
    /// The letters of the shell options that are on, such as `e` after `set -e`. `p` stands for
    /// `pipefail`.
    pub(crate) options: String,
    pub(crate) functions: BTreeMap<String, Command>,
    pub(crate) aliases: BTreeMap<String, String>,
    /// The last commands that were typed, with their numbers.
    pub(crate) history: Vec<(usize, Rc<str>)>,
    /// `$!`
    pub(crate) last_job: Option<u32>,
}

impl ShellState {
    pub(crate) fn remember(&mut self, command: &str) {
        let number = self.history.last().map_or(1, |it| it.0 + 1);
        self.history.retain(|it| it.0 + limits::HISTORY > number);
        self.history.push((number, command.trim_end().into()));
    }
}

impl Default for Environment {
    fn default() -> Environment {
        let mut environment = Environment {
            user: User::default(),
            directory: "/".into(),
            is_in_host_namespace: false,
            directory_mount: None,
            umask: 0o022,
            seed: 0,
            variables: Rc::default(),
            shell: Rc::default(),
        };
        environment.export("HOME", "/root");
        environment.export(
            "PATH",
            "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
        );
        environment
    }
}

impl Environment {
    /// Changes the working directory to an absolute path, without checking it.
    pub fn enter(&mut self, directory: &str) {
        (self.directory, self.directory_mount) = (directory.into(), None);
    }

    /// Sets the variables that describe the account of a login.
    pub fn log_in(&mut self, name: &str, home: &str, shell: &str) {
        self.export("USER", name);
        self.export("LOGNAME", name);
        self.export("HOME", home);
        self.export("SHELL", shell);
    }

    /// Makes a path absolute and [normalizes](normalize) it, without following links.
    #[must_use]
    pub fn absolute(&self, path: &str) -> String {
        if path.starts_with('/') {
            normalize(path)
        } else {
            normalize(&join(&self.directory, path))
        }
    }

    /// Sets a variable that programs inherit.
    pub fn export(&mut self, name: &str, value: &str) {
        *self.variable_mut(name) = Variable {
            value: Some(value.into()),
            is_exported: true,
        };
    }

    /// Returns the value of a variable that programs inherit.
    #[must_use]
    pub fn exported(&self, name: &str) -> Option<&str> {
        self.variables
            .get(name)
            .filter(|it| it.is_exported)?
            .value
            .as_deref()
    }

    /// Returns the names and values of the variables that programs inherit.
    pub fn exports(&self) -> impl Iterator<Item = (&str, &str)> {
        (self.variables.keys()).filter_map(|name| Some((&**name, self.exported(name)?)))
    }

    pub(crate) fn get(&self, name: &str) -> Option<&str> {
        self.variables.get(name)?.value.as_deref()
    }

    pub(crate) fn set(&mut self, name: &str, value: &str) {
        let exports_all = self.has_option('a');
        let variable = self.variable_mut(name);
        variable.value = Some(value.into());
        variable.is_exported |= exports_all;
    }

    pub(crate) fn variable_mut(&mut self, name: &str) -> &mut Variable {
        Rc::make_mut(&mut self.variables)
            .entry(name.into())
            .or_default()
    }

    pub(crate) fn shell_mut(&mut self) -> &mut ShellState {
        Rc::make_mut(&mut self.shell)
    }

    pub(crate) fn has_option(&self, letter: char) -> bool {
        self.shell.options.contains(letter)
    }

    /// Returns the name with which the shell's messages start.
    pub(crate) fn shell_name(&self) -> &str {
        if self.shell.name.is_empty() {
            "sh"
        } else {
            &self.shell.name
        }
    }

    /// Returns whether the shell has Bash's brace expansion, which BusyBox lacks.
    pub(crate) fn is_bash(&self) -> bool {
        self.has_option('B')
    }

    /// Returns the next value of `$RANDOM`.
    pub(crate) fn random(&mut self) -> u16 {
        let mut generator = fastrand::Rng::with_seed(self.seed);
        self.seed = generator.u64(..);
        generator.u16(..1 << 15)
    }

    /// Returns the environment that a new program inherits: this one, without the shell's state and
    /// the unexported variables.
    pub(crate) fn inherited(&self) -> Environment {
        let mut child = Environment {
            shell: Rc::default(),
            ..self.clone()
        };
        Rc::make_mut(&mut child.variables).retain(|_, it| it.is_exported);
        child
    }
}
