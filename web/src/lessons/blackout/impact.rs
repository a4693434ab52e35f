use super::reducer::Demo;
use tsunagu_lessons::blackout::Served;
use tsunagu_model::quorum::Members;
use tsunagu_ui::components::{Icon, Shape};
use tsunagu_words::Lang;
use tsunagu_words::blackout::{self as words, Label};
use yew::prelude::*;

/// Properties for [`Impact`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct ImpactProps {
    /// The display language.
    pub(super) lang: Lang,
    /// The lesson state, including the failed domain.
    pub(super) demo: UseReducerHandle<Demo>,
}

/// The status of etcd or of one app.
struct Standing<'a> {
    name: &'a str,
    /// The number of running members or pods, and the total.
    count: [usize; 2],
    shape: Shape,
    /// The tone, as named in the style sheet.
    tone: &'static str,
    says: AttrValue,
    back: AttrValue,
}

/// Shows whether etcd accepts writes, which apps are available, and when each recovers.
#[component]
pub(super) fn Impact(ImpactProps { lang, demo }: &ImpactProps) -> Html {
    let lang = *lang;
    let apps = (0..demo.layout().works().len()).map(|at| app(demo, at, lang));
    let card = |Standing { name, count: [up, all], shape, tone, says, back }: Standing<'_>| {
        html! {
            <li key={name.to_owned()} data-name={name.to_owned()} data-tone={tone}>
                <header><b>{ name }</b><span>{ format!("{up}/{all}") }</span></header>
                <strong><Icon {shape} />{ says }</strong>
                <span>{ back }</span>
            </li>
        }
    };
    html! {
        <ul class="impact" aria-label={Label::Impact.text(lang)} data-role="impact">
            { for std::iter::once(etcd(demo, lang)).chain(apps).map(card) }
        </ul>
    }
}

fn etcd(demo: &Demo, lang: Lang) -> Standing<'static> {
    let quorum = &demo.now().quorum;
    let voters = quorum.placement().voters();
    let writes = quorum.leader().is_some();
    let (shape, tone, says) = match writes {
        true => (Shape::Check, "works", Label::Writable),
        false => (Shape::Cross, "refused", Label::ReadOnly),
    };
    let back = demo.answer().map(|answer| words::again(answer.writes, writes, lang));
    Standing {
        name: "etcd",
        count: [quorum.reach().up.within(voters), voters].map(Members::len),
        shape,
        tone,
        says: says.text(lang).into(),
        back: back.unwrap_or_default().into(),
    }
}

fn app(demo: &Demo, at: usize, lang: Lang) -> Standing<'_> {
    let work = &demo.layout().works()[at];
    let answer = demo.answer();
    // A partitioned pod may still be running after it was replaced, so cap the count.
    let working = answer.map_or(work.replicas, |answer| answer.working(at).min(work.replicas));
    let served = answer.map_or(Served::All, |answer| answer.service(at));
    let missing = work.replicas - working;
    let (shape, tone) = match served {
        Served::All if missing == 0 => (Shape::Check, "works"),
        Served::All => (Shape::Dot, "plain"),
        Served::Some(_) => (Shape::Question, "danger"),
        Served::None(_) => (Shape::Cross, "refused"),
    };
    let whole = answer.and_then(|answer| answer.apps.get(at)).map(|app| app.whole);
    Standing {
        name: work.name.as_str(),
        count: [working, work.replicas].map(|count| count as usize),
        shape,
        tone,
        says: words::service(served, missing, lang).into(),
        back: whole.map(|back| words::again(back, tone == "works", lang)).unwrap_or_default().into(),
    }
}
