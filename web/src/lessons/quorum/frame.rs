//! The layout that the lesson's figures share: title, toolbar, verdict and guide.

use crate::figure::{Figure, FigureEvent, FigureProps, use_change};
use crate::lessons::history::ClickHistory;
use tsunagu_i18n::volume;
use tsunagu_ui::components::{Guide, Tools, Verdict};
use yew::prelude::*;

/// A button of the toolbar.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum HistoryAction {
    Undo,
    Redo,
    Reset,
}

impl HistoryAction {
    /// Applies the action. A reset undoes every click, so that they can be redone.
    pub(super) fn apply<T>(self, history: &mut ClickHistory<T>) {
        match self {
            HistoryAction::Undo => history.undo(),
            HistoryAction::Redo => history.redo(),
            HistoryAction::Reset => {
                while !history.applied().is_empty() {
                    history.undo();
                }
            }
        }
    }
}

/// Properties for [`Frame`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct FrameProps {
    /// The figure that is shown.
    pub(super) figure: Figure,
    /// The properties that the host passed to the figure.
    pub(super) host: FigureProps,
    /// The permalink code of the current state.
    pub(super) code: AttrValue,
    /// The number of steps taken.
    pub(super) step: usize,
    /// `ok`, or the slug of the rule that rejected the last step.
    #[prop_or("ok")]
    pub(super) outcome: &'static str,
    /// Whether `all`, `some` or `none` of the running voting members accept writes.
    #[prop_or_default]
    pub(super) writes: Option<AttrValue>,
    /// The name of the leader that can commit.
    #[prop_or_default]
    pub(super) leader: Option<AttrValue>,
    /// The description of the current state.
    pub(super) verdict: volume::Verdict,
    /// Whether to show the verdict as a failure.
    #[prop_or_default]
    pub(super) rejected: bool,
    /// A question that prompts the next click, or `None` at the end of the tour.
    pub(super) hint: Option<&'static str>,
    /// The sentence that sums up the figure.
    pub(super) takeaway: &'static str,
    /// Whether the suggested click is the reset button.
    #[prop_or_default]
    pub(super) suggest_reset: bool,
    /// Called for a click in the toolbar.
    pub(super) onhistory: Callback<HistoryAction>,
    /// The picture and its controls.
    pub(super) children: Html,
}

/// The root element of a figure. It reports each change of state to the host.
#[component]
pub(super) fn Frame(props: &FrameProps) -> Html {
    let FrameProps {
        figure,
        host,
        verdict,
        onhistory,
        ..
    } = props;
    let lang = host.lang;
    let event = FigureEvent::Step {
        lesson: figure.slug,
        step: props.step,
        outcome: props.outcome,
    };
    let on_event = host.on_event.clone();
    use_change(props.code.clone(), move |_| on_event.emit(event));

    let title = (figure.title)(lang);
    html! {
        <section
            class="lesson quorum"
            aria-label={title}
            data-lesson={figure.slug}
            data-outcome={props.outcome}
            data-writes={props.writes.clone()}
            data-leader={props.leader.clone()}
        >
            <header class="lesson-header">
                <h2>{ title }</h2>
                <Tools
                    {lang}
                    full={host.full}
                    code={&props.code}
                    next={props.suggest_reset}
                    onundo={onhistory.reform(|()| HistoryAction::Undo)}
                    onredo={onhistory.reform(|()| HistoryAction::Redo)}
                    onreset={onhistory.reform(|()| HistoryAction::Reset)}
                />
            </header>
            { props.children.clone() }
            <Verdict
                rejected={props.rejected}
                tone={verdict.tone}
                summary={verdict.summary.clone()}
                reason={verdict.reason.clone()}
            />
            <Guide {lang} hint={props.hint.map(AttrValue::from)} takeaway={props.takeaway} />
        </section>
    }
}
