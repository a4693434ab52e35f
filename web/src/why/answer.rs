use super::markdown;
use tsunagu_diagnose::{Ends, LocalizedAnswer, LocalizedAsk, LocalizedBecause, LocalizedRemedy, Pictures};
use tsunagu_ui::clipboard;
use tsunagu_ui::components::{Command, Icon, Shape};
use tsunagu_ui::diagnosis::{Happen, headline, instructions, slug};
use tsunagu_words::Lang;
use tsunagu_words::why::Label;
use yew::platform::spawn_local;
use yew::prelude::*;

/// What an [`AnswerView`] is given.
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct AnswerViewProps {
    /// The language.
    pub(crate) lang: Lang,
    /// The answer.
    pub(crate) answer: LocalizedAnswer,
    /// What can be drawn of it.
    #[prop_or_default]
    pub(crate) pictures: Option<Pictures>,
    /// A picture of another kind.
    #[prop_or_default]
    pub(crate) figure: Option<Html>,
    /// What stands beside the button for the ticket.
    #[prop_or_default]
    pub(crate) children: Html,
    /// What was not seen, and the command that would show it.
    #[prop_or_default]
    pub(crate) ask: Vec<LocalizedAsk>,
    /// The cause that is pointed at.
    #[prop_or_default]
    pub(crate) pointed: Option<usize>,
    /// Hears which cause is pointed at.
    #[prop_or_default]
    pub(crate) onpoint: Callback<Option<usize>>,
}

/// What waits and whether that ends, why, and what can be done.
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
    /// What comes of it, drawn.
    happen: Option<Html>,
}

/// Something that can be done, and what comes of it.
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

/// Copies a text, and says when it did. Without a clipboard it shows the text.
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
