//! The `pv-binding` lesson: which PV does a PVC bind to, and why not the others?
//!
//! This module implements the editing of a PVC, which makes up the small figures and follows the
//! puzzle.

mod manifests;
mod puzzle;
mod shelf;

pub use puzzle::FIGURE;

use crate::figure::{Context, Figure, Hint, State, View, figure, verdict_props};
use crate::storage::Orders;
use manifests::Manifests;
use shelf::Shelf;
use tsunagu_i18n::{Lang, Tone};
use tsunagu_lessons::permalink::LinkError;
use tsunagu_lessons::pv_binding::static_provisioning::{
    Field, MatchResult, Outcome, Request, VOLUMES, VolumeMatch,
};
use tsunagu_lessons::pv_binding::text::{self as messages, Discovery, Label};
use tsunagu_lessons::pv_binding::{RESTORED_VOLUME, Scene, UserAction, inspected};
use tsunagu_model::cluster::Rule;
use tsunagu_ui::components::FileDisk;
use yew::prelude::*;

macro_rules! scene {
    ($name:ident, $title:ident) => {
        figure!(
            Scene::$name.slug(),
            Label::$title,
            PvBinding::new(Scene::$name, Vec::new())
        )
    };
}

/// The figure in which the reader edits the PVC's requested size.
pub const SIZE: Figure = scene!(Size, SizeTitle);
/// The figure in which the reader edits the PVC's StorageClass.
pub const CLASS: Figure = scene!(Class, ClassTitle);
/// The figure in which the reader edits the binding mode and the pod's node.
pub const NODE: Figure = scene!(Node, NodeTitle);

/// The reader's clicks, the PVC and pod that they produce, and the binding result.
#[derive(Clone)]
struct PvBinding {
    clicks: Vec<UserAction>,
    request: Request,
    result: MatchResult,
}

impl PvBinding {
    fn new(scene: Scene, clicks: Vec<UserAction>) -> PvBinding {
        let request = scene.request(&clicks);
        PvBinding {
            clicks,
            result: request.evaluate(),
            request,
        }
    }

    fn controls(&self) -> Vec<UserAction> {
        self.request.scene.controls(&self.clicks)
    }

    /// Returns the index of the PV that the reader has just clicked, if any.
    fn inspected(&self) -> Option<usize> {
        inspected(&self.clicks)
    }
}

impl State for PvBinding {
    type Click = UserAction;
    type Discovery = Discovery;

    fn is_small(&self) -> bool {
        self.request.scene != Scene::Full
    }

    fn permalink(&self) -> String {
        self.request.scene.permalink(&self.clicks)
    }

    fn restore(&self, body: &str) -> Result<PvBinding, LinkError> {
        let scene = self.request.scene;
        Ok(PvBinding::new(scene, scene.parse_permalink(body)?))
    }

    fn apply(&mut self, click: UserAction) {
        *self = PvBinding::new(self.request.scene, [&self.clicks[..], &[click]].concat());
    }

    /// The outcome is `ok`, or the slug of the rule that rejects the selected PV, the PVC or its pod.
    fn outcome(&self) -> &'static str {
        if self.clicks.is_empty() {
            return "ok";
        }
        let MatchResult {
            outcome,
            matches,
            pod,
        } = self.result;
        let inspected = self.inspected().map(|index| matches[index]);
        match (outcome, inspected) {
            (Outcome::InvalidQuantity(_), _) => "invalid-quantity",
            (_, Some(VolumeMatch::Mismatch(rule))) => rule.as_str(),
            (_, Some(VolumeMatch::Chosen | VolumeMatch::Outranked(_))) => "ok",
            (Outcome::Invalid(rule), _) => rule.as_str(),
            _ => pod.map_or_else(|rule| rule.as_str(), |()| "ok"),
        }
    }

    fn discoveries(&self) -> Vec<Discovery> {
        match self.request.scene {
            Scene::Size => vec![Discovery::ExactSize, Discovery::TooSmall],
            Scene::Class => vec![Discovery::Provisioned, Discovery::NoClass],
            Scene::Node => vec![Discovery::WrongNode, Discovery::RightNode],
            // The rounds of the puzzle are all there is to discover.
            Scene::Full => Vec::new(),
        }
    }

    fn is_prelude(&self, discovery: Discovery) -> bool {
        matches!(
            discovery,
            Discovery::ExactSize | Discovery::Provisioned | Discovery::WrongNode
        )
    }

    fn shows(&self, discovery: Discovery) -> bool {
        let (request, MatchResult { outcome, pod, .. }) = (&self.request, self.result);
        !self.clicks.is_empty()
            && match discovery {
                Discovery::ExactSize => outcome == Outcome::Bound(0),
                Discovery::TooSmall => outcome == Outcome::Bound(3),
                Discovery::Provisioned => outcome == Outcome::Provisioned,
                Discovery::NoClass => outcome == Outcome::Bound(RESTORED_VOLUME),
                Discovery::WrongNode => pod == Err(Rule::VolumeNodeAffinityConflict),
                Discovery::RightNode => pod.is_ok() && request.value_of(Field::Node) == "node-b",
            }
    }

    fn hint(&self, discovery: Discovery, lang: Lang) -> Option<Hint<UserAction>> {
        let is_delayed = self.request.waits_for_consumer();
        if discovery == Discovery::WrongNode && is_delayed {
            return None;
        }
        let click = match discovery {
            Discovery::ExactSize => UserAction::SetSize("10G".into()),
            Discovery::TooSmall => UserAction::SetSize("10Gi".into()),
            Discovery::Provisioned => UserAction::select(Field::Class, ""),
            Discovery::NoClass => UserAction::select(Field::Class, "\"\""),
            Discovery::RightNode if !is_delayed => {
                UserAction::select(Field::Binding, "WaitForFirstConsumer")
            }
            Discovery::WrongNode | Discovery::RightNode => {
                UserAction::select(Field::Node, "node-b")
            }
        };
        let label = manifests::option(&click, lang).label;
        let text = match click {
            UserAction::SelectOption(Field::Node, _) => Discovery::WrongNode,
            _ => discovery,
        };
        Some(Hint::click(click, text, lang).with(&[("control", &label)]))
    }

    fn view(&self, context: &Context<UserAction>) -> View {
        let (lang, scene) = (context.lang, self.request.scene);
        let result = scene.reveals(&self.clicks).then_some(self.result);
        let verdict = messages::verdict(&self.request, &self.result, &self.clicks, lang);
        let is_failure = self.outcome() != "ok" || verdict.tone == Tone::Danger;
        let takeaway = match scene {
            Scene::Size => Label::SizeTakeaway.text(lang),
            Scene::Class => Label::ClassTakeaway.text(lang),
            Scene::Node => Label::NodeTakeaway.text(lang),
            Scene::Full => messages::puzzle::Label::Takeaway.text(lang),
        };
        let (request, controls) = (&self.request, &self.controls());
        let manifests = Manifests {
            request,
            result,
            controls,
            context,
        };
        let shelf = Shelf {
            request,
            result,
            controls,
            marked: self.inspected().map(Some),
            context,
        };
        View {
            class: classes!("pv-binding", self.is_small().then_some("small")),
            body: html! {
                <div class="editor">
                    { manifests.render() }
                    { shelf.render() }
                    if scene == Scene::Class {
                        { seen_by_pod(result.map(|result| result.outcome), lang) }
                    }
                </div>
            },
            verdicts: vec![verdict_props(verdict, is_failure)],
            takeaway,
            ..View::default()
        }
    }
}

/// Renders the volume that the pod gets, if any, with what is on it.
fn seen_by_pod(outcome: Option<Outcome>, lang: Lang) -> Html {
    let volume = match outcome {
        Some(Outcome::Bound(index)) => Some(VOLUMES[index].name),
        Some(Outcome::Provisioned) => Some(Label::NewVolume.text(lang)),
        _ => None,
    };
    let orders = match outcome {
        Some(Outcome::Bound(RESTORED_VOLUME)) => Orders::saved(),
        _ => Orders::default(),
    };
    html! {
        <div class="seen">
            <span data-term="pod">{ Label::PodSees.text(lang) }</span>
            <FileDisk {lang} volume={volume.map(AttrValue::from)} absent={Label::NotBound.text(lang)} file={orders.file(lang)} />
        </div>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::figure::Clock;
    use crate::figure::Demo;
    use crate::figure::exploration::Explorable;
    use messages::truth;
    use std::hash::Hash;
    use std::rc::Rc;
    use tsunagu_lessons::truth::Check;

    impl PvBinding {
        fn cluster(&self) -> truth::Cluster {
            truth::Cluster::after(self.request.scene, &self.clicks)
        }
    }

    impl Explorable for PvBinding {
        fn clicks(&self, _: Option<&Clock>) -> Vec<UserAction> {
            self.controls()
        }

        fn situation(&self) -> impl Hash {
            (
                format!("{:?}", self.request),
                self.inspected(),
                self.clicks.is_empty(),
            )
        }

        fn check_verdict(&self, _: Option<&Clock>) -> Vec<Check> {
            truth::check(self.request.scene, &self.clicks)
        }

        fn check_hint(&self, hint: &Hint<UserAction>, after: &Self) -> Option<Check> {
            hint.check::<Discovery, _>(&self.cluster(), &after.cluster())
        }

        fn is_solved(&self) -> bool {
            !self.clicks.is_empty()
                && match self.request.scene {
                    Scene::Class => self.cluster().has_restored_volume(),
                    Scene::Node => self.cluster().runs_on_node_b(),
                    Scene::Size | Scene::Full => false,
                }
        }
    }

    #[test]
    fn a_reader_who_chooses_the_right_class_is_not_sent_back_to_the_mistake() {
        let opening = PvBinding::new(Scene::Class, Vec::new());
        let answer = opening.hint(Discovery::NoClass, Lang::En).expect("a hint");
        let demo = Rc::new(Demo::new(opening, "", 0)).reduce(answer.action);
        assert!(demo.is_complete());
    }

    #[test]
    fn a_small_figure_has_at_most_four_controls() {
        for scene in Scene::ALL {
            assert!(
                scene == Scene::Full || scene.controls(&[]).len() <= 4,
                "{scene:?}"
            );
        }
    }
}
