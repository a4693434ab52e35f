//! The `pv-binding` lesson: which PV does a PVC bind to, and why not the others?

mod manifests;
mod volumes;

use crate::figure::{Context, Figure, Hint, State, View, figure, verdict_props};
use crate::storage::Orders;
use manifests::Manifests;
use tsunagu_i18n::{Lang, Tone};
use tsunagu_lessons::permalink::LinkError;
use tsunagu_lessons::pv_binding::static_provisioning::{
    Field, MatchResult, Outcome, Request, VOLUMES, VolumeMatch,
};
use tsunagu_lessons::pv_binding::text::{self as messages, Discovery, Label};
use tsunagu_lessons::pv_binding::{RESTORED_VOLUME, Scene, UserAction, inspected};
use tsunagu_model::cluster::Rule;
use tsunagu_model::volume::AccessMode;
use tsunagu_ui::components::FileDisk;
use volumes::VolumeList;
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

/// The figure with every PV and every editable field.
pub const FIGURE: Figure = scene!(Full, Title);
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

    /// Returns whether the fields show their values. A small figure opens with none.
    fn has_selection(&self) -> bool {
        !self.clicks.is_empty() || self.request.scene == Scene::Full
    }

    /// Returns whether a link has set a field that has no control, so that only Reset restores it.
    fn has_linked_field(&self) -> bool {
        let fields = [Field::Name, Field::VolumeMode, Field::Selector];
        (fields.iter()).any(|&field| self.request.selected_options[field as usize] > 0)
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
            Scene::Full => vec![
                Discovery::Outranked,
                Discovery::SizeOnly,
                Discovery::Unsupported,
            ],
        }
    }

    fn is_prelude(&self, discovery: Discovery) -> bool {
        matches!(
            discovery,
            Discovery::ExactSize | Discovery::Provisioned | Discovery::WrongNode
        )
    }

    fn shows(&self, discovery: Discovery) -> bool {
        let (
            request,
            MatchResult {
                outcome,
                matches,
                pod,
            },
        ) = (&self.request, self.result);
        !self.clicks.is_empty()
            && match discovery {
                Discovery::ExactSize => outcome == Outcome::Bound(0),
                Discovery::TooSmall => outcome == Outcome::Bound(3),
                Discovery::Provisioned => outcome == Outcome::Provisioned,
                Discovery::NoClass => outcome == Outcome::Bound(RESTORED_VOLUME),
                Discovery::WrongNode => pod == Err(Rule::VolumeNodeAffinityConflict),
                Discovery::RightNode => pod.is_ok() && request.value_of(Field::Node) == "node-b",
                Discovery::Outranked => {
                    self.inspected() == Some(2) && matches!(matches[2], VolumeMatch::Outranked(_))
                }
                Discovery::SizeOnly => {
                    outcome == Outcome::Bound(2) && matches!(matches[3], VolumeMatch::Outranked(_))
                }
                Discovery::Unsupported => outcome == Outcome::Pending(Rule::MultiNodeUnsupported),
            }
    }

    fn hint(&self, discovery: Discovery, lang: Lang) -> Option<Hint<UserAction>> {
        let (kept, clicks) = route(discovery);
        if self.has_linked_field() || !kept.iter().all(|field| self.request.is_unchanged_by(field))
        {
            return None;
        }
        let click = clicks.into_iter().find(|click| match *click {
            UserAction::CheckVolume(index) => self.inspected() != Some(index),
            _ => !(self.has_selection() && self.request.is_unchanged_by(click)),
        })?;
        let label = manifests::option(&click, lang).label;
        let text = match click {
            UserAction::SelectOption(Field::Node, _) => Discovery::WrongNode,
            _ => discovery,
        };
        Some(Hint::click(click, text, lang).with(&[("control", &label)]))
    }

    fn restart_hint(&self, discovery: Discovery, lang: Lang) -> Hint<UserAction> {
        let (kept, _) = route(discovery);
        let changed = kept.iter().find(|it| !self.request.is_unchanged_by(it));
        match changed.filter(|_| !self.has_linked_field()) {
            Some(click) => {
                Hint::setting(click.clone(), &manifests::option(click, lang).label, lang)
            }
            None => Hint::reset(lang),
        }
    }

    fn view(&self, context: &Context<UserAction>) -> View {
        let (lang, onclick) = (context.lang, &context.on_click);
        // The result stays hidden until the first click, so that the reader can guess it first.
        let result = (!self.clicks.is_empty()).then_some(self.result);
        let verdict = messages::verdict(&self.request, &self.result, &self.clicks, lang);
        let is_failure = self.outcome() != "ok" || verdict.tone == Tone::Danger;
        let takeaway = match self.request.scene {
            Scene::Size => Label::SizeTakeaway,
            Scene::Class => Label::ClassTakeaway,
            Scene::Node => Label::NodeTakeaway,
            Scene::Full => Label::Takeaway,
        };
        View {
            class: classes!("pv-binding", self.is_small().then_some("small")),
            body: html! {
                <div class="matching">
                    <Manifests {lang} request={self.request.clone()} {result} has_selection={self.has_selection()} next={context.next.clone()} {onclick} />
                    <VolumeList
                        {lang}
                        request={self.request.clone()}
                        {result}
                        inspected={self.inspected()}
                        next={context.next.clone()}
                        {onclick}
                    />
                    if self.request.scene == Scene::Class {
                        { seen_by_pod(result.map(|result| result.outcome), lang) }
                    }
                </div>
            },
            verdicts: vec![verdict_props(verdict, is_failure)],
            takeaway: takeaway.text(lang),
            ..View::default()
        }
    }
}

/// Returns what a discovery needs: the clicks that select the opening values that some fields must
/// keep, and then the clicks that make the discovery.
fn route(discovery: Discovery) -> (Vec<UserAction>, Vec<UserAction>) {
    let size = |size: &str| UserAction::SetSize(size.into());
    let mode = |mode: AccessMode| UserAction::SetAccessMode(mode as usize);
    let set = |field: Field, value| {
        let index = field.options().iter().position(|&it| it == value);
        UserAction::SelectOption(field, index.expect("the field has this option"))
    };
    let [now, later] = ["Immediate", "WaitForFirstConsumer"].map(|it| set(Field::Binding, it));
    let (once, manual) = (mode(AccessMode::ReadWriteOnce), set(Field::Class, "manual"));
    match discovery {
        Discovery::ExactSize => (vec![], vec![size("10G")]),
        Discovery::TooSmall => (vec![], vec![size("10Gi")]),
        Discovery::Provisioned => (vec![], vec![set(Field::Class, "")]),
        Discovery::NoClass => (vec![], vec![set(Field::Class, "\"\"")]),
        Discovery::WrongNode => (vec![now], vec![set(Field::Node, "node-b")]),
        Discovery::RightNode => (vec![], vec![later, set(Field::Node, "node-b")]),
        Discovery::Outranked => (
            vec![size("10Gi"), once, manual, now],
            vec![UserAction::CheckVolume(2)],
        ),
        Discovery::SizeOnly => (vec![size("10Gi"), once, manual], vec![later]),
        Discovery::Unsupported => (
            vec![size("10Gi")],
            vec![set(Field::Class, ""), mode(AccessMode::ReadWriteMany)],
        ),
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
    use crate::figure::exploration::Explorable;
    use crate::figure::{Action, Demo};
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
            self.request.scene.controls()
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

        fn other_starts(&self) -> Vec<PvBinding> {
            let fields = [
                Field::Name,
                Field::Class,
                Field::VolumeMode,
                Field::Selector,
            ];
            let mut edits = Vec::from(fields.map(|field| UserAction::SelectOption(field, 1)));
            edits.extend([
                UserAction::SetSize("0".into()),
                UserAction::SetAccessMode(AccessMode::ReadOnlyMany as usize),
            ]);
            edits.retain(|_| !self.is_small());
            Vec::from_iter(
                edits
                    .into_iter()
                    .map(|edit| PvBinding::new(Scene::Full, vec![edit])),
            )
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
    fn a_field_that_hides_every_discovery_is_offered_as_the_next_thing_to_see() {
        let [too_large, fitting] = ["50Gi", "10Gi"].map(|size| UserAction::SetSize(size.into()));
        let demo = Demo::after(PvBinding::new(Scene::Full, Vec::new()), [too_large]);
        assert_eq!(demo.suggestion(), Some(Action::Click(fitting)));
    }

    #[test]
    fn a_small_figure_has_at_most_four_controls() {
        for scene in Scene::ALL {
            assert!(
                scene == Scene::Full || scene.controls().len() <= 4,
                "{scene:?}"
            );
        }
    }
}
