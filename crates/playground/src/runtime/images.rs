//! What is known of an image, from `images.yaml`.
//!
//! Source: the Dockerfiles of the official images.
//!
//! Not modeled: their files and programs. Every container gets the same shell and utilities.

use crate::objects::container::parse_image;
use crate::yaml::built_in;
use serde::Deserialize;
use std::collections::BTreeMap;
use std::sync::LazyLock;
use tsunagu_databases::{CLIENTS, Product, Release};

static IMAGES: LazyLock<Vec<Image>> = LazyLock::new(|| built_in(include_str!("images.yaml")));

#[derive(Clone, Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub(super) struct Image {
    /// If set, the entry matches any image reference that contains this text. Otherwise it matches
    /// an image whose last path component is in `names`.
    vendor: Option<String>,
    names: Vec<String>,
    /// The database server in the image. If set, the entry matches only the official image, and
    /// only major versions below `before`, if that is set.
    database: Option<Product>,
    before: Option<u32>,
    #[serde(skip)]
    pub(super) release: Option<Release>,
    /// Its base distribution, or `None` if the image may contain programs that the simulator does
    /// not know. A tag that contains `alpine` changes the base to Alpine.
    pub(super) base: Option<Base>,
    /// The simulated programs that it adds to its base, if it is official and they are known.
    programs: Option<Vec<String>>,
    /// `USER`, as a user and a group.
    pub(super) user: (u32, u32),
    /// `CMD`. By default, that is a program with the name of the image.
    pub(super) command: Vec<String>,
    /// The Dockerfile's `ENV`. In `images.yaml`, `MAJOR` in a value is a placeholder for the
    /// database's major version.
    pub(super) env: BTreeMap<String, String>,
    /// `WORKDIR`.
    pub(super) working_dir: String,
    /// `VOLUME`.
    pub(super) volume: Option<String>,
    /// The user of its server, who owns the `volume` and the `directories`.
    pub(super) account: Option<Account>,
    pub(super) directories: Vec<String>,
}

#[derive(Clone, Copy, PartialEq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum Base {
    Alpine,
    BusyBox,
    /// Its `sh` is dash.
    Debian,
    Other,
}

/// A user, and a group with the same name and ID.
#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub(super) struct Account {
    pub(super) name: String,
    pub(super) id: u32,
    alpine_id: Option<u32>,
    pub(super) home: String,
}

impl Image {
    /// Returns what is known of an image such as `postgres:16-alpine`.
    pub(super) fn new(reference: &str) -> Image {
        let (name, tag) = parse_image(reference);
        let entry = IMAGES.iter().find(|entry| entry.matches(reference));
        let mut image = entry.cloned().unwrap_or_default();
        if !is_official(reference) {
            image.programs = None;
        }
        if image.command.is_empty() {
            image.command.push(name.into());
        }
        if let Some(product) = image.database {
            image.set_release(Release::new(product, tag));
        }
        if tag.contains("alpine") {
            image.switch_to_alpine();
        }
        image
    }

    /// Returns whether this entry of `images.yaml` describes an image.
    fn matches(&self, reference: &str) -> bool {
        if let Some(vendor) = &self.vendor {
            return reference.contains(vendor);
        }
        let (name, tag) = parse_image(reference);
        let has_server = |product| {
            let major = Release::new(product, tag).major;
            is_official(reference) && self.before.is_none_or(|before| major < before)
        };
        self.names.iter().any(|own| own == name) && self.database.is_none_or(has_server)
    }

    fn set_release(&mut self, release: Release) {
        for value in self.env.values_mut() {
            *value = value.replace("MAJOR", &release.major.to_string());
        }
        self.release = Some(release);
    }

    fn switch_to_alpine(&mut self) {
        if self.base.is_some() {
            self.base = Some(Base::Alpine);
        }
        if let Some(account) = &mut self.account {
            account.id = account.alpine_id.unwrap_or(account.id);
        }
    }

    /// Returns whether `program` is the first word of the image's default command.
    pub(super) fn runs(&self, program: &str) -> bool {
        self.command.first().is_some_and(|word| word == program)
    }

    /// Returns whether the real image is known not to contain `program`, although the playground
    /// simulates that program.
    pub(super) fn lacks(&self, program: &str) -> bool {
        let has_busybox = matches!(self.base, Some(Base::Alpine | Base::BusyBox));
        let is_missing_from_base = match program {
            "apk" => self.base != Some(Base::Alpine),
            "apt" | "apt-get" | "bash" | "lsblk" => has_busybox,
            "killall" | "less" | "nslookup" | "vi" | "wget" => !has_busybox,
            "curl" | "dnf" | "envsubst" | "etcdctl" | "jq" | "nano" | "rsync" | "sudo" | "vim"
            | "yum" => true,
            _ => CLIENTS.contains(&program),
        };
        let lacks_own = |own: &Vec<String>| own.iter().all(|name| name != program);
        is_missing_from_base && self.programs.as_ref().is_some_and(lacks_own)
    }
}

fn is_official(reference: &str) -> bool {
    let publisher = reference.rsplit('/').nth(1);
    matches!(publisher, None | Some("library" | "docker.io"))
}

/// Returns whether an image contains one of the simulated database servers.
pub(crate) fn is_database(reference: &str) -> bool {
    Image::new(reference).release.is_some()
}

/// Returns whether an image is known to exist in a real registry: it is a known official image with
/// the default tag. Any other tag may be a mistake.
pub(crate) fn surely_exists(reference: &str) -> bool {
    let name = reference.trim_end_matches(":latest");
    !name.contains(['/', ':', '@']) && Image::new(name).programs.is_some()
}

/// Returns whether the name of an image parses. Source: `distribution/reference`, simplified.
pub(crate) fn is_valid_image(image: &str) -> bool {
    let is_allowed = |c: char| c.is_ascii_alphanumeric() || "._-".contains(c);
    let is_word = |text: &str| !text.is_empty() && text.chars().all(is_allowed);
    // A registry may have a port and capital letters, but no underscore.
    let path = match image.split_once('/') {
        Some((registry, path)) if !registry.contains('_') => path,
        _ => image,
    };
    let tagged = path.split('@').next().unwrap_or_default();
    let (name, tag) = tagged.split_once(':').unwrap_or((tagged, ""));
    image.split(['/', ':', '@']).all(is_word)
        && !name.contains(char::is_uppercase)
        && !tag.contains(':')
}
