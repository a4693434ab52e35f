use super::markdown;
use tsunagu_diagnose::{Ends, LocalizedAnswer, LocalizedAsk, LocalizedBecause, LocalizedRemedy, Pictures};
use tsunagu_ui::clipboard;
use tsunagu_ui::components::{Command, Icon, Shape};
use tsunagu_ui::diagnosis::{Happen, headline, instructions, slug};
use tsunagu_words::Lang;
use tsunagu_words::why::Label;
use yew::platform::spawn_local;
use yew::prelude::*;

/// Properties for [`DiagnosisView`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct AnswerViewProps {
    /// The display language.
    pub(crate) lang: Lang,
    /// The diagnosis to show.
    pub(crate) answer: LocalizedAnswer,
    /// The diagrams of the diagnosis, if it can be drawn.
    #[prop_or_default]
    pub(crate) pictures: Option<Pictures>,
    /// An additional figure of another kind.
    #[prop_or_default]
    pub(crate) figure: Option<Html>,
    /// The controls shown next to the "Copy for a ticket" button.
    #[prop_or_default]
    pub(crate) children: Html,
    /// The missing information, each with the command that would provide it.
    #[prop_or_default]
    pub(crate) ask: Vec<LocalizedAsk>,
    /// The index of the highlighted cause.
    #[prop_or_default]
    pub(crate) pointed: Option<usize>,
    /// Called when the highlighted cause changes.
    #[prop_or_default]
    pub(crate) onpoint: Callback<Option<usize>>,
}

/// A diagnosis: what is stuck, whether it will recover, why, and the fixes.
#[component]
pub(crate) fn AnswerView(props: &AnswerViewProps) -> Html {
    let AnswerViewProps { lang, answer, pictures, figure, children, ask, pointed, onpoint } = props;
    let lang = *lang;
    let cause = |(at, because): (usize, &LocalizedBecause)| {
        let point = |to: Option<usize>| onpoint.reform(move |()| to);
        html! {
            <li key={at}>
                <button
                    type="button"
                    class={classes!((*pointed == Some(at)).then_some("pointed"))}
                    onclick={point(Some(at)).reform(|_: MouseEvent| ())}
                    onpointerenter={point(Some(at)).reform(|_: PointerEvent| ())}
                    onfocus={point(Some(at)).reform(|_: FocusEvent| ())}
                >
                    <span class="number">{ at + 1 }</span><span>{ &because.sentence }</span>
                </button>
            </li>
        }
    };
    let frames = pictures.iter().flat_map(|all| all.ways.iter().flatten().chain(&all.itself));
    let span = frames.map(|frame| frame.at).max().unwrap_or(0);
    let way = |(at, way): (usize, &LocalizedRemedy)| {
        let happen = pictures.as_ref().and_then(|all| {
            let frames = all.ways.get(at).filter(|frames| !frames.is_empty())?.clone();
            Some(html! { <Happen {lang} now={all.now.clone()} {frames} {span} play=true /> })
        });
        html! { <WayOut key={format!("{at} {}", way.sentence)} {lang} way={way.clone()} {happen} /> }
    };
    html! {
        <article class="answer" data-object={answer.object.clone()} data-ends={slug(answer.ends)} data-cause={slug(answer.cause)}>
            { headline(answer) }
            <ol class="causes">{ for answer.because.iter().enumerate().map(cause) }</ol>
            if let Some(pictures) = pictures {
                <Happen {lang} now={pictures.now.clone()} frames={pictures.itself.clone()} never={answer.ends == Ends::Never} {span} />
            }
            { figure.clone() }
            if !answer.ways.is_empty() {
                <h3>{ Label::WaysOut.text(lang) }</h3>
                <ul class="ways">{ for answer.ways.iter().enumerate().map(way) }</ul>
            }
            if !ask.is_empty() {
                <h3>{ Label::NotSeen.text(lang) }</h3>
                <ul class="asks">
                    { for ask.iter().map(|ask| html! { <li key={ask.command.clone()}>{ &ask.settles }<Command {lang} line={ask.command.clone()} /></li> }) }
                </ul>
                <p>{ Label::PasteNext.text(lang) }</p>
            }
            <div class="share">
                <CopyButton {lang} action="ticket" label={Label::Ticket} text={markdown::markdown(answer, ask, lang)} />
                { children.clone() }
            </div>
        </article>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct WayOutProps {
    lang: Lang,
    way: LocalizedRemedy,
    /// An animation of the fix's effect.
    happen: Option<Html>,
}

/// A fix, with a button that previews its effect.
#[component]
fn WayOut(WayOutProps { lang, way, happen }: &WayOutProps) -> Html {
    let lang = *lang;
    let open = use_state(|| false);
    let onclick = {
        let open = open.clone();
        Callback::from(move |_: MouseEvent| open.set(!*open))
    };
    html! {
        <li>
            { instructions(way, lang) }
            if let Some(happen) = happen {
                <button type="button" class="see" data-action="see" aria-expanded={open.to_string()} {onclick}>
                    <Icon shape={Shape::Play} />{ Label::SeeIt.text(lang) }
                </button>
                if *open {
                    { happen.clone() }
                }
            }
        </li>
    }
}

#[derive(Clone, PartialEq, Properties)]
pub(super) struct CopyButtonProps {
    pub(super) lang: Lang,
    pub(super) action: &'static str,
    pub(super) label: Label,
    pub(super) text: AttrValue,
}

/// A button that copies text and confirms it. If the clipboard is unavailable, it shows the text
/// instead.
#[component]
pub(super) fn CopyButton(CopyButtonProps { lang, action, label, text }: &CopyButtonProps) -> Html {
    let tried = use_state(|| None::<(bool, AttrValue)>);
    let done = tried.as_ref().filter(|(_, old)| old == text).map(|(done, _)| *done);
    let onclick = {
        let text = text.clone();
        Callback::from(move |_: MouseEvent| {
            let (tried, text) = (tried.clone(), text.clone());
            spawn_local(async move { tried.set(Some((clipboard::write(&text).await, text))) });
        })
    };
    let (shape, label) =
        if done == Some(true) { (Shape::Check, Label::Copied) } else { (Shape::Copy, *label) };
    html! {
        <>
            <button type="button" data-action={*action} {onclick}><Icon {shape} />{ label.text(*lang) }</button>
            if done == Some(false) {
                <textarea readonly=true value={text} aria-label={tsunagu_words::Label::CopyByHand.text(*lang)} />
            }
        </>
    }
}
