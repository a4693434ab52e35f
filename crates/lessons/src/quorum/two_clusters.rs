//! The `two-clusters` figure: each site runs a cluster with an etcd of its own.

use super::examples::PlacementSpec;
use crate::Verdict;
use crate::permalink::{self, LinkError};
use alloc::string::String;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};
use tsunagu_i18n::template::fill;
use tsunagu_i18n::{Lang, Tone, texts};
use tsunagu_model::Model;
use tsunagu_model::quorum::{Command, DomainKind, MemberId, Numbered, Settings, World};

/// The figure's name in permalinks.
pub const SLUG: &str = "two-clusters";

/// The members of either cluster.
const PLACEMENT: PlacementSpec = PlacementSpec {
    domains: &[("site", DomainKind::Site)],
    voters: &[&["site"], &["site"], &["site"]],
    links: &[],
};

/// A site, and so a cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs, reason = "the variants are names")]
pub enum Site {
    A,
    B,
}

impl Site {
    /// Both sites.
    pub const ALL: [Site; 2] = [Site::A, Site::B];

    /// Returns its name in the figure.
    #[must_use]
    pub const fn name(self) -> &'static str {
        ["site-a", "site-b"][self as usize]
    }
}

/// An action that the reader can take.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Click {
    /// Fails or repairs a site.
    Toggle(Site),
    /// Writes version 2 of the app to the cluster of a site.
    Deploy(Site),
}

/// Both clusters after the reader's clicks.
#[derive(Clone, Debug)]
pub struct TwoClusters {
    clicks: Vec<Click>,
    worlds: [World; 2],
    /// `ok`, or the slug of the rule that rejected the last click.
    pub outcome: &'static str,
}

impl Default for TwoClusters {
    fn default() -> TwoClusters {
        let world = World::new(PLACEMENT.build(), Settings::default(), None);
        let world = world.expect("only an explicit leader can be invalid");
        TwoClusters {
            clicks: Vec::new(),
            worlds: [world.clone(), world],
            outcome: "ok",
        }
    }
}

impl TwoClusters {
    /// Applies a click.
    pub fn apply(&mut self, click: Click) {
        let (Click::Toggle(site) | Click::Deploy(site)) = click;
        let everything = self.world(site).placement().domain_ids();
        let command = match click {
            Click::Toggle(_) if self.is_up(site) => Command::Fail(everything),
            Click::Toggle(_) => Command::Repair(everything),
            Click::Deploy(_) => Command::Write {
                via: MemberId::numbered(0),
                replicate_to: None,
            },
        };
        let result = self.worlds[site as usize].apply(&command);
        self.outcome = result.as_ref().map_or_else(World::slug, |_| "ok");
        self.clicks.push(click);
    }

    /// Returns the etcd of a site.
    #[must_use]
    pub const fn world(&self, site: Site) -> &World {
        &self.worlds[site as usize]
    }

    /// Returns whether a site is up.
    #[must_use]
    pub fn is_up(&self, site: Site) -> bool {
        self.world(site).failed().is_empty()
    }

    /// Returns the version of the app that a site's etcd holds: 1 or 2.
    #[must_use]
    pub fn version(&self, site: Site) -> u8 {
        1 + u8::from(self.world(site).committed_writes_on(MemberId::numbered(0)) > 0)
    }

    /// Returns the sentence for this state, and the site that it is about.
    #[must_use]
    pub fn finding(&self) -> (Finding, Site) {
        let down = Site::ALL.into_iter().find(|&site| !self.is_up(site));
        let versions = Site::ALL.map(|site| self.version(site));
        match (self.clicks.last(), down, versions) {
            (Some(&Click::Deploy(site)), ..) if self.outcome != "ok" => (Finding::Refused, site),
            (Some(&Click::Deploy(site)), Some(_), _) => (Finding::Independent, site),
            (_, Some(Site::A), _) if !self.is_up(Site::B) => (Finding::BothDown, Site::A),
            (_, Some(site), _) => (Finding::Down, site),
            (.., [1, 2]) => (Finding::Behind, Site::A),
            (.., [2, 1]) => (Finding::Behind, Site::B),
            _ => (Finding::Alike, Site::A),
        }
    }

    /// Describes the result of the last click.
    #[must_use]
    pub fn verdict(&self, lang: Lang) -> Verdict {
        let (finding, site) = self.finding();
        let tone = match finding {
            Finding::Independent => Tone::Success,
            Finding::Alike | Finding::Down => Tone::Plain,
            Finding::Behind | Finding::BothDown | Finding::Refused => Tone::Danger,
        };
        Verdict::new(tone, fill(finding.text(lang), &[("site", site.name())]))
    }

    /// Returns a link to this state.
    #[must_use]
    pub fn permalink(&self) -> String {
        permalink::create(SLUG, &self.clicks)
    }

    /// Decodes the body of a link.
    ///
    /// # Errors
    /// [`LinkError::InvalidState`] if the body is malformed.
    pub fn parse_permalink(body: &str) -> Result<TwoClusters, LinkError> {
        let mut clusters = TwoClusters::default();
        for click in permalink::read::<Vec<Click>>(body)? {
            clusters.apply(click);
        }
        Ok(clusters)
    }
}

texts! {
    /// A label of the figure.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        Title: "拠点ごとにクラスターを分けたら？", "What if each site has its own cluster?";
        Deploy: "v2 をデプロイ", "Deploy v2";
        Takeaway:
            "どちらの拠点を失っても変更できるが、両方をそろえるのは自分の仕事になる。",
            "Two clusters survive either site, but keeping them alike is your job.";
    }
}

texts! {
    /// What a state shows.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Finding {
        Alike:
            "2 つのクラスターで、同じバージョンが動いている。",
            "Both clusters run the same version.";
        Down:
            "{site} がクラスターごと止まっている。",
            "{site} is down, with its whole cluster.";
        BothDown: "どちらのクラスターも止まっている。", "Both clusters are down.";
        Refused:
            "{site} は止まっているので、デプロイできない。",
            "Nothing can be deployed to {site} while it is down.";
        Independent:
            "{site} は単独でクォーラムを満たすので、デプロイできた。",
            "{site} accepts the change, because it has a quorum of its own.";
        Behind:
            "クラスター間では何も複製されず、{site} は v1 のまま。",
            "{site} still runs v1: nothing is copied between the clusters.";
    }
}

texts! {
    /// Something to discover, as the question that it answers.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Question {
        Independent:
            "片方の拠点を失っても、もう一方は変更できる？",
            "Can you change one site after losing the other?";
        Behind: "その変更は、もう一方にも届く？", "Does the change reach the other cluster?";
    }
}
