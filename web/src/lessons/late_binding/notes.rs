use tsunagu_lessons::late_binding::latency::{self, Part};
use tsunagu_lessons::late_binding::matrix::{Route, Row};
use tsunagu_model::sandbox::{Access, Mark};
use tsunagu_model::time::{Millis, Timing};
use tsunagu_words::Lang;
use tsunagu_words::sandbox::{self as words, Departure, Note};
use yew::prelude::*;

/// Properties for [`Notes`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct NotesProps {
    /// The display language.
    pub lang: Lang,
}

/// The article: where the guide is wrong, which pod terminations no finalizer prevents, and how
/// much time late binding saves.
#[component]
pub(super) fn Notes(NotesProps { lang }: &NotesProps) -> Html {
    let lang = *lang;
    let head = |columns: &[Note]| html! { <thead><tr>{ for columns.iter().map(|one| html! { <th>{ one.text(lang) }</th> }) }</tr></thead> };
    let route = |route: Route| {
        let Row { claim, pod, wiped, wiped_unmounted, .. } = route.row();
        let files = match (wiped, wiped_unmounted) {
            (false, _) => Note::Kept,
            (true, false) => Note::Lost,
            (true, true) => Note::Gone,
        };
        html! {
            <tr>
                <td>{ words::route(route, lang) }</td>
                <td data-head={Note::OfClaim.text(lang)}>{ words::help(claim, lang) }</td>
                <td data-head={Note::OfPod.text(lang)}>{ words::help(pod, lang) }</td>
                <td data-head={Note::Files.text(lang)}>{ files.text(lang) }</td>
            </tr>
        }
    };
    let part = |Part { stretch, takes, basis, source }: Part| {
        html! {
            <tr>
                <td>{ words::stretch(stretch, lang) }</td>
                <td>{ range(takes) }</td>
                <td>{ words::basis(basis, lang) }{ ": " }{ source.document }{ ", " }{ source.place }</td>
            </tr>
        }
    };
    let way = |name: Note, parts: Vec<Part>| {
        let sum = range(latency::sum(&parts));
        html! {
            <tbody>
                <tr><th>{ name.text(lang) }</th><th>{ sum }</th><th /></tr>
                { for parts.into_iter().map(part) }
            </tbody>
        }
    };
    html! {
        <>
            <h2>{ Note::Differs.text(lang) }</h2>
            <ul>{ for Departure::ALL.iter().map(|one| html! { <li>{ one.text(lang) }</li> }) }</ul>
            <h2>{ Note::Ends.text(lang) }</h2>
            <table>
                { head(&[Note::End, Note::OfClaim, Note::OfPod, Note::Files]) }
                <tbody>{ for Route::ALL.map(route) }</tbody>
            </table>
            <h2>{ Note::Speed.text(lang) }</h2>
            <table>
                { head(&[Note::Part, Note::Takes, Note::Basis]) }
                { way(Note::Warm, latency::warm(Access::Nfs, 0, Mark::Directory)) }
                { way(Note::Cold, latency::cold()) }
            </table>
        </>
    }
}

/// Formats a timing in seconds, as the typical value followed by its range.
fn range(takes: Timing) -> String {
    let [early, usual, late] =
        [takes.earliest, takes.usual, takes.latest].map(|Millis(time)| time as f64 / 1000.0);
    format!("{usual} s ({early} – {late})")
}
