//! The lessons of the site.

use crate::SiteText;
use crate::lesson::{Lesson, RuleRow, Table};
use tsunagu_figures::figure::Figure;
use tsunagu_figures::{
    late_binding, node_failure, outage, pv_binding, quorum, reclaim, rollout, volumes,
};
use tsunagu_i18n::Lang;
use tsunagu_lessons::node_failure::trace::WAIT_RULES;
use tsunagu_lessons::pv_binding::static_provisioning::{Preference, RULES};
use tsunagu_model::cluster::Rule;

/// Includes `articles/NAME.ja.md` and `NAME.en.md`, for [`Lesson::article`].
macro_rules! article {
    ($name:literal) => {
        |lang| match lang {
            Lang::Ja => include_str!(concat!("../articles/", $name, ".ja.md")),
            Lang::En => include_str!(concat!("../articles/", $name, ".en.md")),
        }
    };
}

/// Builds the table rows from rules that have `as_str` and `source`, and a function that returns
/// their rationale.
macro_rules! rules {
    ($all:expr, $rationale:path) => {
        |lang| {
            let mut rows = Vec::new();
            for &rule in $all {
                rows.push(RuleRow {
                    slug: rule.as_str(),
                    rationale: $rationale(rule, lang),
                    source: rule.source(),
                });
            }
            rows
        }
    };
}

/// All lessons, in reading order.
pub const LESSONS: &[Lesson] = &[
    Lesson {
        slug: volumes::FIGURE.slug,
        article: article!("volumes"),
        thumbnail: include_str!("../thumbnails/volumes.svg"),
        question: SiteText::VolumesQuestion,
        rules: rules!(
            tsunagu_model::volume::Rule::ALL,
            tsunagu_lessons::volumes::text::rule
        ),
        tables: &[],
    },
    Lesson {
        slug: rollout::FIGURE.slug,
        article: article!("rollout"),
        thumbnail: include_str!("../thumbnails/rollout.svg"),
        question: SiteText::RolloutQuestion,
        rules: rules!(
            &[
                Rule::AttachedElsewhere,
                Rule::StillDesired,
                Rule::RolloutWaiting
            ],
            tsunagu_cluster_text::rule
        ),
        tables: &[Table {
            name: "comparison",
            view: rollout::comparison::view,
        }],
    },
    Lesson {
        slug: node_failure::FIGURE.slug,
        article: article!("node-failure"),
        thumbnail: include_str!("../thumbnails/node-failure.svg"),
        question: SiteText::NodeFailureQuestion,
        rules: rules!(&WAIT_RULES, tsunagu_cluster_text::rule),
        tables: &[],
    },
    Lesson {
        slug: pv_binding::FIGURE.slug,
        article: article!("pv-binding"),
        thumbnail: include_str!("../thumbnails/pv-binding.svg"),
        question: SiteText::PvBindingQuestion,
        rules: pv_binding_rules,
        tables: &[],
    },
    Lesson {
        slug: reclaim::FIGURE.slug,
        article: article!("reclaim"),
        thumbnail: include_str!("../thumbnails/reclaim.svg"),
        question: SiteText::ReclaimQuestion,
        rules: rules!(
            &[
                Rule::ClaimInUse,
                Rule::VolumeBound,
                Rule::VolumeAlreadyBound
            ],
            tsunagu_cluster_text::rule
        ),
        tables: &[],
    },
    Lesson {
        slug: late_binding::steps::FIGURE.slug,
        article: article!("late-binding"),
        thumbnail: include_str!("../thumbnails/late-binding.svg"),
        question: SiteText::LateBindingQuestion,
        rules: rules!(
            tsunagu_model::sandbox::Rule::ALL,
            tsunagu_lessons::late_binding::text::sandbox::rule
        ),
        tables: &[
            Table {
                name: "commands",
                view: late_binding::tables::commands,
            },
            Table {
                name: "latency",
                view: late_binding::tables::latency,
            },
            Table {
                name: "termination",
                view: late_binding::tables::termination,
            },
        ],
    },
    Lesson {
        slug: quorum::FIGURE.slug,
        article: article!("quorum"),
        thumbnail: include_str!("../thumbnails/quorum.svg"),
        question: SiteText::QuorumQuestion,
        rules: rules!(
            tsunagu_model::quorum::Rule::ALL,
            tsunagu_lessons::quorum::text::rule
        ),
        tables: &[
            Table {
                name: "placements",
                view: quorum::tables::placements,
            },
            Table {
                name: "answers",
                view: quorum::tables::answers,
            },
        ],
    },
    Lesson {
        slug: outage::FIGURE.slug,
        article: article!("outage"),
        thumbnail: include_str!("../thumbnails/outage.svg"),
        question: SiteText::OutageQuestion,
        rules: rules!(
            tsunagu_lessons::outage::Rule::ALL,
            tsunagu_lessons::outage::text::rule
        ),
        tables: &[Table {
            name: "runbook",
            view: outage::runbook::view,
        }],
    },
];

/// Returns all figures, in reading order.
pub fn figures() -> impl Iterator<Item = &'static Figure> {
    LESSONS.iter().flat_map(Lesson::figures)
}

fn pv_binding_rules(lang: Lang) -> Vec<RuleRow> {
    let rules = RULES.iter().map(|&rule| RuleRow {
        slug: rule.as_str(),
        rationale: tsunagu_cluster_text::rule(rule, lang),
        source: rule.source(),
    });
    let preferences = Preference::ALL.iter().map(|&preference| RuleRow {
        slug: preference.as_str(),
        rationale: tsunagu_lessons::pv_binding::text::preference(preference, lang),
        source: preference.source(),
    });
    rules.chain(preferences).collect()
}
