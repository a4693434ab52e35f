use tsunagu_lessons::quorum::{Plan, Text};
use tsunagu_model::quorum::{Command, Domains, Kind, Work};
use tsunagu_model::{Model, Start};
use tsunagu_words::Lang;
use tsunagu_words::quorum::{self as words, Departure, Label};
use yew::prelude::*;

/// Properties for [`Background`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct BackgroundProps {
    /// The display language.
    pub lang: Lang,
}

/// The article: a comparison of all placements, the source article's four questions, and where it
/// is imprecise.
#[component]
pub(super) fn Background(BackgroundProps { lang }: &BackgroundProps) -> Html {
    let lang = *lang;
    let row = |&text: &Text| {
        let world = text.world();
        let spared = world.placement().spared(Domains::EMPTY, Kind::Site);
        let votes = world.votes();
        html! {
            <tr key={text.as_str()}>
                <td><a href={format!("#{}", Plan::text(text).link([]))}>{ words::picture(text, lang) }</a></td>
                <td data-head={Label::NeededOfAll.text(lang)}>{ votes.needed }{ " / " }{ votes.all }</td>
                <td data-head={Label::SmallestCut.text(lang)}>{ words::weakness(&world, lang) }</td>
                <td data-head={Label::SparedSites.text(lang)}>{ words::domains(&world, spared, lang) }</td>
            </tr>
        }
    };
    let whole = Text::TwoSites.world();
    let questions = [Label::QuestionPower, Label::QuestionSite, Label::QuestionLine, Label::QuestionLeft];
    let answer = |(question, answers): (Label, Vec<String>)| {
        let answers = answers.into_iter().map(|answer| html! { <div>{ answer }</div> });
        html! { <li><strong>{ question.text(lang) }</strong>{ for answers }</li> }
    };
    let mut dark = Plan::text(Text::OneHypervisor).afresh();
    // Failing the domains of a placement is never rejected.
    let _ = dark.apply(&Command::Fail(dark.placement().domain_ids()));
    let work = |&work: &Work| {
        let mark = if dark.goes_on(work) { "✓ " } else { "✕ " };
        html! { <li>{ mark }{ words::work(work, lang) }</li> }
    };
    html! {
        <>
            <p><a href="#why">{ Label::OwnMembers.text(lang) }</a></p>
            <h2>{ Label::Compared.text(lang) }</h2>
            <table>
                <thead>
                    <tr>
                        <th>{ Label::Placement.text(lang) }</th>
                        <th>{ Label::NeededOfAll.text(lang) }</th>
                        <th>{ Label::SmallestCut.text(lang) }</th>
                        <th>{ Label::SparedSites.text(lang) }</th>
                    </tr>
                </thead>
                <tbody>{ for Text::ALL.iter().map(row) }</tbody>
            </table>
            <h2>{ Label::Questions.text(lang) }</h2>
            <ul>{ for questions.into_iter().zip(words::answers(&whole, lang)).map(answer) }</ul>
            <h2>{ Label::GoesOn.text(lang) }</h2>
            <ul class="marked">{ for Work::ALL.iter().map(work) }</ul>
            <h2>{ Label::Runbook.text(lang) }</h2>
            <pre>{ words::runbook(&whole, lang) }</pre>
            <h2>{ Label::Loose.text(lang) }</h2>
            <ul>{ for Departure::ALL.iter().map(|one| html! { <li>{ one.text(lang) }</li> }) }</ul>
        </>
    }
}
