//! The cluster, drawn as in the figures: the volumes above, the nodes with their pods below, and a
//! line from each PVC to each pod that uses it.
//!
//! Both rows have columns of equal width, so the lines are placed without measuring anything.

mod fit;
mod layout;

use crate::ByAddress;
use crate::state::Action;
use crate::text::Text;
use std::rc::Rc;
use tsunagu_figures::figure::motion::{Cue, Direction, Motion, Token};
use tsunagu_i18n::Lang;
use tsunagu_i18n::template::fill;
use tsunagu_protocol::picture::{
    self, Disk, Look, Machine, Object, Selection, Slot, Span, Transfer,
};
use tsunagu_protocol::{Input, View};
use tsunagu_ui::components::{Button, File, FileDisk, Icon, Shape, Switch, Writer};
use yew::prelude::*;

/// Below this width in pixels, the picture has only two columns.
const COMPACT_WIDTH: usize = 560;
/// Otherwise, the width that a column needs at the smallest scale, in pixels.
const COLUMN_WIDTH: usize = 85;

#[derive(PartialEq, Properties)]
pub(crate) struct PictureProps {
    pub(crate) lang: Lang,
    pub(crate) view: ByAddress<View>,
    /// Whether to draw even the columns that do not fit.
    #[prop_or_default]
    pub(crate) is_whole: bool,
    /// Without it, the picture has no controls.
    #[prop_or_default]
    pub(crate) dispatch: Option<Callback<Action>>,
}

struct Canvas<'a> {
    selection: UseStateHandle<Option<Selection>>,
    dispatch: &'a Option<Callback<Action>>,
    lang: Lang,
}

#[component]
pub(crate) fn Picture(props: &PictureProps) -> Html {
    let PictureProps {
        lang,
        view,
        is_whole,
        dispatch,
    } = props;
    let viewport = use_node_ref();
    let (width, selection) = (fit::use_fit(&viewport), use_state(|| None));
    let mut picture = view.picture.clone();
    if let Some(width) = width.filter(|_| !is_whole) {
        let columns = if width < COMPACT_WIDTH {
            2
        } else {
            width / COLUMN_WIDTH
        };
        layout::narrow(&mut picture, columns);
    }
    let switches = picture
        .switches
        .iter()
        .find(|it| it.0 == *selection)
        .into_iter()
        .flat_map(|it| &it.1);
    let cues = Rc::<[Cue]>::from_iter(picture.transfers.iter().map(cue));
    let canvas = Canvas {
        selection,
        dispatch,
        lang: *lang,
    };
    let zones = picture.machines.chunk_by(|a, b| a.zone == b.zone);
    let wires = layout::wires(&picture).into_iter().map(|(wire, from, to)| {
        html! { <path class={<&str>::from(wire)} d={format!("M{from:.2} 0C{from:.2} 22 {to:.2} 10 {to:.2} 32V40")} /> }
    });
    html! {
        <div class="cluster" role="group" aria-label={Text::Picture.text(*lang)}>
            <div class="viewport" ref={viewport}>
                <div class="canvas">
                    if !picture.disks.is_empty() {
                        <div class="disks">{ for picture.disks.iter().map(|it| canvas.disk(it)) }</div>
                        <svg class="wires" viewBox="0 0 100 28" preserveAspectRatio="none" aria-hidden="true">{ for wires }</svg>
                    }
                    <div class="areas" data-columns={total_columns(&picture.machines)}>{ for zones.map(|it| canvas.zone(it)) }</div>
                    <p class="legend">
                        if !picture.votes.is_empty() { <span class="votes">{ label(&picture.votes) }</span> }
                        if picture.omitted > 0 {
                            <span class="omitted">{ fill(Text::Omitted.text(*lang), &[("count", &picture.omitted.to_string())]) }</span>
                        }
                    </p>
                </div>
                <Motion run={Rc::as_ptr(&view.0) as usize} {cues} />
            </div>
            if let Some(dispatch) = dispatch {
                <div class="switches">{ for switches.map(|it| switch(it, dispatch)) }</div>
            }
        </div>
    }
}

impl Canvas<'_> {
    /// Renders an object, with more after its label. A click offers its commands, and selects or deselects it.
    fn object(&self, class: &'static str, object: &Object, more: Option<Html>) -> Html {
        let label = html! { <>{ label(&object.label) }{ more }</> };
        let Object {
            offers, selects, ..
        } = object.clone();
        let Some(dispatch) = self
            .dispatch
            .as_ref()
            .filter(|_| !offers.is_empty() || selects.is_some())
        else {
            return html! { <span {class}>{ label }</span> };
        };
        let selection = self.selection.setter();
        let pressed =
            matches!(selects, Some(Selection::Domain(_))).then(|| *self.selection == selects);
        let onclick = dispatch.reform(move |_| {
            selection.set(selects.clone().filter(|_| pressed != Some(true)));
            Action::Offer(offers.clone())
        });
        html! { <button type="button" {class} aria-pressed={pressed.map(|it| it.to_string())} {onclick}>{ label }</button> }
    }

    fn zone(&self, machines: &[Machine]) -> Html {
        let zone = &machines[0].zone;
        html! {
            <div class="area" data-columns={total_columns(machines)}>
                { for machines.iter().map(|it| self.machine(it)) }
                if !zone.label.is_empty() { { self.object("area-name", zone, None) } }
            </div>
        }
    }

    fn machine(&self, machine: &Machine) -> Html {
        let columns = layout::columns(machine).to_string();
        let slots =
            html! { <div class="slots">{ for machine.slots.iter().map(|it| self.slot(it)) }</div> };
        let Some(node) = &machine.node else {
            return html! { <div class="machine nowhere" data-columns={columns}>{ slots }</div> };
        };
        html! {
            <div
                class="machine" role="group" aria-label={node.name.clone()} data-columns={columns}
                data-down={node.is_down.to_string()} data-attached={node.is_attached.to_string()}
            >
                { slots }
                <p class="role">for role in &node.roles { <span>{ label(role) }</span> }</p>
                { self.object("machine-name", &node.object, None) }
            </div>
        }
    }

    fn slot(&self, slot: &Slot) -> Html {
        let Some(pod) = &slot.pod else {
            return html! { <div class="slot"><span class="socket">{ Text::Attached.text(self.lang) }</span></div> };
        };
        let shape = match pod.look {
            Look::Healthy => Shape::Check,
            Look::Unconfirmed => Shape::Question,
            Look::Ended => Shape::Cross,
            Look::Waiting => Shape::Clock,
        };
        html! {
            <div key={pod.id} class="slot">
                <div class={classes!("pod", <&str>::from(pod.look))} data-pod={pod.id.to_string()}>
                    { self.object("pod-name", &pod.object, Some(html! { <span><Icon {shape} />{ label(&pod.status) }</span> })) }
                    for file in &pod.files {
                        <div class={classes!("pod-file", file.is_lost.then_some("lost"))}>
                            <small>{ &file.caption }</small>
                            <b>for part in file.title.split_inclusive('/') { { part }<wbr /> }</b>
                            <ol>for line in &file.lines { <li>{ line }</li> }</ol>
                        </div>
                    }
                </div>
                { for pod.notes.iter().map(|it| self.object("", it, None)) }
            </div>
        }
    }

    fn disk(&self, disk: &Disk) -> Html {
        let (name, mut file) = (
            AttrValue::from(disk.name.clone()),
            File::new(disk.title.clone()),
        );
        for line in &disk.lines {
            file.append(Writer(0), line.clone());
        }
        let class = classes!(
            "storage",
            disk.is_snapshot.then_some("snapshot"),
            disk.is_listing.then_some("listing")
        );
        html! {
            <div {class} data-volume={disk.volume.map(|it| it.to_string())}>
                { for disk.facts.iter().map(|it| self.object("facts", it, None)) }
                <FileDisk lang={self.lang} volume={disk.exists.then(|| name.clone())} absent={&name} {file} />
                { for disk.claim.iter().map(|it| self.object("pvc", it, None)) }
            </div>
        }
    }
}

/// Returns the value of `data-columns` for a row of machines.
fn total_columns(machines: &[Machine]) -> String {
    let columns: usize = machines.iter().map(layout::columns).sum();
    columns.to_string()
}

fn label(spans: &[Span]) -> Html {
    spans
        .iter()
        .map(|span| match span {
            Span::Plain(text) => html! { { text } },
            Span::Name(text) => html! { <b>{ text }</b> },
            Span::Warning(text) => html! { <em>{ text }</em> },
            Span::Deleted(text) => html! { <del>{ text }</del> },
            Span::Hidden(text) => html! { <span class="visually-hidden">{ text }</span> },
        })
        .collect()
}

fn switch(switch: &picture::Switch, dispatch: &Callback<Action>) -> Html {
    let action: &str = switch.action.into();
    let line = format!("sim {action} {}", switch.operand);
    let onclick = dispatch.reform(move |()| Action::input(Input::Click(line.trim_end().into())));
    match switch.is_on {
        Some(on) => {
            html! { <Switch {action} {on} suggested=false ontoggle={onclick}>{ &switch.label }</Switch> }
        }
        None => html! { <Button {action} {onclick}>{ &switch.label }</Button> },
    }
}

fn cue((volume, pod, transfer): &(usize, usize, Transfer)) -> Cue {
    let (token, direction) = match transfer {
        Transfer::Mount => (Token::Request, Direction::Forward),
        Transfer::Refusal => (Token::Rejected, Direction::Bounce),
        Transfer::Write => (Token::Data, Direction::Backward),
    };
    let route = [
        format!("[data-volume='{volume}'] :is(.file-disk, .pvc)"),
        format!("[data-pod='{pod}']"),
    ];
    Cue::travel(0, 600, token, &route, direction)
}
