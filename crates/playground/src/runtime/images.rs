//! What is known of an image, from `images.yaml`.

use crate::objects::pod::parse_image;
use crate::yaml::built_in;
use serde::Deserialize;
use std::collections::BTreeMap;
use std::sync::LazyLock;
use tsunagu_databases::{CLIENTS, Product, Release};

static IMAGES: LazyLock<Vec<Image>> = LazyLock::new(|| built_in(include_str!("images.yaml")));

#[derive(Clone, Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub(super) struct Image {
    /// It matches by a part of its reference, or else by one of its last names.
    vendor: Option<String>,
    names: Vec<String>,
    /// The server that it has. Only the official image matches, and only `before` a major version.
    database: Option<Product>,
    before: Option<u32>,
    #[serde(skip)]
    pub(super) release: Option<Release>,
    /// Its distribution, unless it may have programs of its own. A tag can choose Alpine.
    pub(super) base: Option<Base>,
    /// The simulated programs that it adds to its base, if it is official and they are known.
    programs: Option<Vec<String>>,
    /// `USER`, as a user and a group.
    pub(super) user: (u32, u32),
    /// `CMD`. By default, that is a program with the name of the image.
    pub(super) command: Vec<String>,
    /// `ENV`, in which `MAJOR` stands for the version.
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
        let is_official = matches!(
            reference.rsplit('/').nth(1),
            None | Some("library" | "docker.io")
        );
        let release = |it: &Image| it.database.map(|product| Release::new(product, tag));
        let matches = |it: &&Image| match (&it.vendor, release(it)) {
            (Some(vendor), _) => reference.contains(vendor),
            (_, Some(release))
                if !is_official || it.before.is_some_and(|it| release.major >= it) =>
            {
                false
            }
            _ => it.names.iter().any(|it| it == name),
        };
        let mut image = IMAGES.iter().find(matches).cloned().unwrap_or_default();
        image.release = release(&image);
        image.programs.take_if(|_| !is_official);
        if image.command.is_empty() {
            image.command.push(name.into());
        }
        if let Some(release) = &image.release {
            image
                .env
                .values_mut()
                .for_each(|it| *it = it.replace("MAJOR", &release.major.to_string()));
        }
        if tag.contains("alpine") {
            image.base = image.base.and(Some(Base::Alpine));
            if let Some(account) = &mut image.account {
                account.id = account.alpine_id.unwrap_or(account.id);
            }
        }
        image
    }

    /// Returns whether its default command starts a program.
    pub(super) fn runs(&self, program: &str) -> bool {
        self.command.first().is_some_and(|it| it == program)
    }

    /// Returns whether a simulated program is known to be missing.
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
        is_missing_from_base
            && self
                .programs
                .as_ref()
                .is_some_and(|all| all.iter().all(|it| it != program))
    }
}

/// Returns whether an image has the stand-in of a database.
pub(crate) fn is_database(reference: &str) -> bool {
    Image::new(reference).release.is_some()
}

/// Returns whether an image is sure to exist. Any tag but the default may be a mistake.
pub(crate) fn surely_exists(reference: &str) -> bool {
    let name = reference.trim_end_matches(":latest");
    !name.contains(['/', ':', '@']) && Image::new(name).programs.is_some()
}

/// Returns whether the name of an image parses. Source: `distribution/reference`, simplified.
pub(crate) fn is_valid_image(image: &str) -> bool {
    let is_word = |text: &str| {
        !text.is_empty()
            && text
                .chars()
                .all(|it| it.is_ascii_alphanumeric() || "._-".contains(it))
    };
    let registry = image.split_once('/').filter(|it| !it.0.contains('_'));
    let path = registry.map_or(image, |it| it.1);
    let mut parts = path.split('@').next().unwrap_or_default().split(':');
    image.split(['/', ':', '@']).all(is_word)
        && parts
            .next()
            .is_some_and(|it| !it.contains(char::is_uppercase))
        && parts.count() <= 1
}
