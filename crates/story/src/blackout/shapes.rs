//! What stories of `blackout` may say.

use crate::shape::{Field, Move, Naming, Shape, Shapes, outcomes};
use tsunagu_lessons::blackout::{Example, Part, Risk, Rule};
use tsunagu_model::quorum::Kind;

/// Who moves.
pub(super) const FATE: &str = "fate";
/// The kind of a work that is a StatefulSet.
pub(super) const STATEFUL: &str = "StatefulSet";

/// `ok`, and every slug.
const OUTCOMES: [&str; Rule::ALL.len() + 1] = outcomes!(Rule);

macro_rules! words {
    ($of:ty) => {{
        let mut all = [""; <$of>::ALL.len()];
        let mut at = 0;
        while at < all.len() {
            all[at] = <$of>::ALL[at].as_str();
            at += 1;
        }
        all
    }};
}

const EXAMPLES: [&str; Example::ALL.len()] = words!(Example);
const PARTS: [&str; Part::ALL.len()] = words!(Part);
const KINDS: [&str; Kind::ALL.len()] = words!(Kind);

const SERVED: &[&str] = &["all", "some", "none"];
const RISKS: &[&str] = &[
    Risk::None.as_str(),
    Risk::Held.as_str(),
    Risk::StoreDown.as_str(),
    Risk::Cut.as_str(),
    Risk::TwoWriters.as_str(),
];
const STANDINGS: &[&str] = &["works", "hangs", "unwritten", "resumable", "after-fencing", "blocked", "waits"];
const STEPS: &[&str] = &[
    "wait-for-quorum",
    "restore-quorum",
    "another-door",
    "taint",
    "leave-alone",
    "mend-store",
    "check-files",
];

const FREE: Shape = Shape::Name(Naming::Free);
const NAMES: Shape = Shape::Set(&FREE);
const NAME: Field = Field::must("name", FREE, "its name");
const NEEDS: Field = Field::must(
    "needs",
    Shape::List(&NAMES),
    "groups of domains, of which each must have one that lives: `[[site-a], [pdu-a, pdu-b]]`",
);

const GIVEN: &[Field] = &[
    Field::may(
        "town",
        Shape::Word(&EXAMPLES),
        "a cluster that is there to be asked; or one of the story's own:",
    ),
    Field::may(
        "domains",
        Shape::List(&Shape::Record(&[NAME, Field::must("kind", Shape::Word(&KINDS), "what it is")])),
        "what can be lost as one, beside each machine; a site is a zone",
    ),
    Field::may(
        "machines",
        Shape::List(&Shape::Record(&[
            NAME,
            Field::must("part", Shape::Word(&PARTS), "what it is for"),
            NEEDS,
        ])),
        "the machines",
    ),
    Field::may(
        "links",
        Shape::List(&Shape::Record(&[
            Field::must(
                "domains",
                NAMES,
                "two domains: every machine of the one with every machine of the other",
            ),
            Field::must("needs", Shape::List(&NAMES), "what the way passes"),
            Field::may("roundTrip", Shape::Duration, "there and back; left out, `0s`"),
        ])),
        "the ways between",
    ),
    Field::may(
        "works",
        Shape::List(&Shape::Record(&[
            NAME,
            Field::may("kind", Shape::Word(&["Deployment", STATEFUL]), "left out, `Deployment`"),
            Field::may("replicas", Shape::Whole, "how many pods; left out, 1"),
            Field::may("disk", Shape::Bool, "whether it has a ReadWriteOnce disk; left out, `false`"),
        ])),
        "what runs",
    ),
    Field::may("sessions", Shape::Whole, "how many sessions are at work in warm sandboxes; left out, none"),
];

const MOVES: &[Move] = &[Move {
    name: "lose",
    takes: &[
        Field::must("domains", NAMES, "which, at once"),
        Field::may("lasts", Shape::Duration, "for how long; left out, for good"),
    ],
    makes: None,
    about: "asks what comes of it, from the same beginning each time",
}];

macro_rules! both {
    ($shape:expr) => {
        Shape::Record(&[
            Field::may("dark", $shape, "just before anything returns"),
            Field::may("end", $shape, "an hour after; or a day after the loss, when nothing returns"),
        ])
    };
}

const FROM_TO: &str = "when it is as it was, counted from the loss; `0s` all the while";

const FACTS: &[Field] = &[
    Field::may(
        "writes",
        Shape::Record(&[
            Field::may("dark", Shape::Bool, "whether anything can be written in the dark, after an election"),
            Field::may("from", Shape::Duration, FROM_TO),
            Field::may("to", Shape::Duration, FROM_TO),
        ]),
        "the control plane",
    ),
    Field::may("apiServers", Shape::Map(Naming::Free, &both!(Shape::Bool)), "whether each serves"),
    Field::may(
        "doors",
        Shape::Map(
            Naming::Free,
            &Shape::Map(
                Naming::Free,
                &Shape::Record(&[
                    Field::may("first", Shape::Word(SERVED), "at once"),
                    Field::may("dark", Shape::Word(SERVED), "just before anything returns"),
                    Field::may("end", Shape::Word(SERVED), "when all is over"),
                    Field::may("why", FREE, "the rule behind `dark`"),
                ]),
            ),
        ),
        "by balancer and work, who is served",
    ),
    Field::may(
        "workloads",
        Shape::Map(
            Naming::Free,
            &Shape::Record(&[
                Field::may("least", Shape::Whole, "how few pods were at work"),
                Field::may("oneFrom", Shape::Duration, "when one is at work again: not before"),
                Field::may("oneTo", Shape::Duration, "and not after"),
                Field::may("allFrom", Shape::Duration, "when all are: not before"),
                Field::may("allTo", Shape::Duration, "and not after"),
                Field::may("runsOn", both!(Shape::List(&FREE)), "where their processes run"),
                Field::may("waitsFor", both!(FREE), "the rule of `cluster` that it waits for"),
            ]),
        ),
        "what runs",
    ),
    Field::may(
        "volumes",
        Shape::Map(
            Naming::Free,
            &Shape::Record(&[
                Field::may("store", FREE, "the machine with its disk"),
                Field::may("attached", both!(NAMES), "the nodes at which the cluster has it"),
                Field::may("risk", both!(Shape::Word(RISKS)), "what it risks"),
            ]),
        ),
        "the volumes",
    ),
    Field::may(
        "sessions",
        Shape::Map(
            Naming::Free,
            &Shape::Record(&[
                Field::may("node", FREE, "where it was"),
                Field::may("standing", both!(Shape::Word(STANDINGS)), "how it stands"),
                Field::may("why", both!(FREE), "the rule of `sandbox` that is in the way"),
            ]),
        ),
        "the sessions, `session-1` and so on",
    ),
    Field::may("steps", Shape::List(&Shape::Word(STEPS)), "what to do in the dark, in order"),
    Field::may("taints", NAMES, "the nodes to be tainted out of service"),
];

pub(super) const SHAPES: Shapes =
    Shapes { given: GIVEN, opening: &[], moves: MOVES, outcomes: &OUTCOMES, actors: &[FATE], facts: FACTS };
