//! The cluster, drawn as in the figures: the volumes above, and the nodes with their pods below. A
//! line leads from a disk to each node to which it is attached, and a second line, for the mount,
//! leads from the node to the pod.
//!
//! Both rows have columns of equal width, so the lines are placed without measuring anything.
//!
//! The engine chooses the objects. To fit the pane, `layout` leaves out columns and `fit` scales
//! the drawing.

mod canvas;
mod fit;
mod layout;

use crate::state::{Action, Playback};
use crate::steps::Steps;
use crate::text::Text;
use crate::{ByAddress, is_inside};
use canvas::{Canvas, Controls};
use layout::Layout;
use std::rc::Rc;
use tsunagu_figures::figure::motion::{Cue, Direction, Motion, Token};
use tsunagu_i18n::Lang;
use tsunagu_protocol::picture::{self, Frame, Transfer, TransferKind};
use tsunagu_protocol::{Input, View};
use tsunagu_ui::components::{Button, Switch};
use tsunagu_ui::unbroken;
use yew::prelude::*;

/// The width that a column needs at scale 1, in em of the picture's font: its minimum in
/// `picture.css`, and a share of the padding.
const COLUMN_WIDTH: f64 = 8.66;

#[derive(PartialEq, Properties)]
pub(crate) struct PictureProps {
    pub(crate) lang: Lang,
    pub(crate) view: ByAddress<View>,
    /// If the playback is at a frame, that frame is drawn in place of the view's picture.
    pub(crate) playback: Playback,
    /// If `None`, the picture has no controls.
    #[prop_or_default]
    pub(crate) dispatch: Option<Callback<Action>>,
}

#[component]
pub(crate) fn Picture(props: &PictureProps) -> Html {
    let PictureProps {
        lang,
        ref view,
        ref playback,
        ref dispatch,
    } = *props;
    let (viewport, selection) = (use_node_ref(), use_state(|| None));
    let width = fit::use_fit(&viewport, playback);
    let limit = width.map_or(usize::MAX, |width| ((width / COLUMN_WIDTH) as usize).max(2));
    let shown = playback
        .frame()
        .map_or(&view.picture, |frame| &frame.picture);
    let cues: Rc<[Cue]> = shown.transfers.iter().map(cue).collect();
    let mut groups = view.picture.switch_groups.iter();
    let group = groups.find(|group| group.selection == *selection);
    let switches = group.into_iter().flat_map(|group| &group.switches);
    let canvas = Canvas {
        controls: dispatch.as_ref().map(|dispatch| Controls {
            selection,
            dispatch,
        }),
        lang,
    };
    // After a click on a step or on its frame, the keys still go to the prompt.
    let (has_frame, on_action) = (
        playback.frame().is_some(),
        dispatch.clone().unwrap_or_default(),
    );
    let onclick = move |event: MouseEvent| {
        let is_pointer = event.detail() > 0;
        if is_pointer && (has_frame || is_inside(&event, ".steps button")) {
            on_action.emit(Action::FocusPrompt);
        }
    };
    html! {
        <div {onclick} class={classes!("cluster", playback.shows_past().then_some("past"))} role="group" aria-label={Text::Picture.text(lang)}>
            <div class="viewport" ref={viewport}>
                <div class="canvas">
                    <div class="rows">
                        <div class="shown">{ canvas.draw(&Layout::new(shown, limit)) }</div>
                        if playback.frame().is_some() {
                            <Spacers {lang} view={view.clone()} frames={playback.frames.clone()} {limit} />
                        }
                    </div>
                </div>
                <Motion run={std::ptr::from_ref(shown).addr()} {cues} />
            </div>
            if let Some(dispatch) = dispatch {
                <div class="switches">{ for switches.map(|it| switch(it, dispatch)) }</div>
            }
            <Steps {lang} view={view.clone()} playback={playback.clone()} dispatch={dispatch.clone()} />
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct SpacersProps {
    lang: Lang,
    view: ByAddress<View>,
    frames: Rc<[Frame]>,
    /// The number of columns.
    limit: usize,
}

/// Invisible copies of every frame and of the present, in the rows of the picture that is shown.
/// Each row then has the size of its largest version, so nothing moves or is scaled between frames.
#[component]
fn Spacers(props: &SpacersProps) -> Html {
    let canvas = Canvas {
        controls: None,
        lang: props.lang,
    };
    let frames = props.frames.iter().map(|frame| &frame.picture);
    html! {
        <div class="spacers">
            for picture in frames.chain([&props.view.picture]) {
                { canvas.draw(&Layout::new(picture, props.limit)) }
            }
        </div>
    }
}

fn switch(switch: &picture::Switch, dispatch: &Callback<Action>) -> Html {
    let action: &str = switch.action.into();
    let line = format!("sim {action} {}", switch.operand);
    let onclick = dispatch.reform(move |()| Action::input(Input::Click(line.trim_end().into())));
    let label = html! { <span>{ unbroken(&switch.label) }</span> };
    match switch.is_on {
        Some(on) => {
            html! { <Switch {action} {on} suggested=false ontoggle={onclick}>{ label }</Switch> }
        }
        None => html! { <Button {action} {onclick}>{ label }</Button> },
    }
}

fn cue(Transfer { disk, pod, kind }: &Transfer) -> Cue {
    let (token, direction) = match kind {
        TransferKind::Refusal => (Token::Rejected, Direction::Bounce),
        TransferKind::Write => (Token::Data, Direction::Backward),
    };
    let route = [
        format!("[data-disk='{disk}'] :is(.file-disk, .pvc)"),
        format!("[data-pod='{pod}']"),
    ];
    Cue::travel(0, 600, token, &route, direction)
}
