//! The `pv-binding` lesson: which PV does a PVC bind to, and why not the others?

mod manifests;
mod tour;
mod volumes;

use crate::figure::{Context, Figure, State, Suggestion, View, figure, verdict_view};
use manifests::Manifests;
use tour::Goal;
use tsunagu_i18n::Lang;
use tsunagu_lessons::permalink::LinkError;
use tsunagu_lessons::pv_binding::static_provisioning::{
    MatchResult, Outcome, Request, VolumeMatch,
};
use tsunagu_lessons::pv_binding::text::{self as messages, Hint, Label};
use tsunagu_lessons::pv_binding::{self, UserAction};
use volumes::VolumeList;
use yew::prelude::*;

/// The interactive figure.
pub const FIGURE: Figure = figure!(pv_binding::SLUG, Label::Title, PvBinding::new(Vec::new()));

/// The reader's clicks, the PVC and pod that they produce, and the binding result.
#[derive(Clone)]
struct PvBinding {
    clicks: Vec<UserAction>,
    request: Request,
    result: MatchResult,
}

impl PvBinding {
    fn new(clicks: Vec<UserAction>) -> PvBinding {
        let request = Request::from_actions(&clicks);
        PvBinding {
            clicks,
            result: request.evaluate(),
            request,
        }
    }

    /// Returns the index of the PV that the reader has just clicked, if any.
    fn inspected(&self) -> Option<usize> {
        match self.clicks.last() {
            Some(&UserAction::CheckVolume(index)) => Some(index),
            _ => None,
        }
    }
}

impl State for PvBinding {
    type Click = UserAction;
    type Goal = Goal;

    fn permalink(&self) -> String {
        pv_binding::permalink(&self.clicks)
    }

    fn restore(&self, body: &str) -> Result<PvBinding, LinkError> {
        pv_binding::parse_permalink(body).map(PvBinding::new)
    }

    fn apply(&mut self, click: UserAction) {
        *self = PvBinding::new([&self.clicks[..], &[click]].concat());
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

    fn goals(&self) -> Vec<Goal> {
        Goal::ALL.into()
    }

    fn is_reached(&self, goal: &Goal) -> bool {
        goal.next_action(self).is_none()
    }

    fn suggest(&self, goals: &[Goal], lang: Lang) -> Option<Suggestion<UserAction>> {
        let (action, hint) = goals.first()?.next_action(self)?;
        Some((action, hint.text(lang).into()))
    }

    fn view(&self, context: &Context<UserAction>) -> View {
        let (lang, onclick) = (context.lang, &context.on_click);
        // The result stays hidden until the first click, so that the reader can guess it first.
        let result = (!self.clicks.is_empty()).then_some(self.result);
        let verdict = messages::verdict(&self.request, &self.result, &self.clicks, lang);
        View {
            class: "pv-binding".into(),
            body: html! {
                <div class="matching">
                    <Manifests {lang} request={self.request.clone()} {result} next={context.next.clone()} {onclick} />
                    <VolumeList
                        {lang}
                        request={self.request.clone()}
                        {result}
                        inspected={self.inspected()}
                        next={context.next.clone()}
                        {onclick}
                    />
                </div>
            },
            verdict: verdict_view(verdict, self.outcome() != "ok"),
            takeaway: Hint::Takeaway.text(lang),
            ..View::default()
        }
    }
}
