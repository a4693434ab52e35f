use tsunagu_i18n::Lang;
use tsunagu_i18n::sandbox::{self as messages, Discrepancy, Note};
use tsunagu_lessons::late_binding::latency::{self, PhaseLatency};
use tsunagu_lessons::late_binding::matrix::{MatrixRow, TerminationPath};
use tsunagu_model::sandbox::{MountMethod, ReadyLocation};
use tsunagu_model::time::{Millis, Timing};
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
    let head = |columns: &[Note]| html! { <thead><tr>{ for columns.iter().map(|item| html! { <th>{ item.text(lang) }</th> }) }</tr></thead> };
    let route = |route: TerminationPath| {
        let MatrixRow {
            claim,
            pod,
            wiped,
            wiped_unmounted,
            ..
        } = route.row();
        let files = match (wiped, wiped_unmounted) {
            (false, _) => Note::Kept,
            (true, false) => Note::Lost,
            (true, true) => Note::Gone,
        };
        html! {
            <tr>
                <td>{ messages::route(route, lang) }</td>
                <td data-head={Note::ClaimFinalizer.text(lang)}>{ messages::help(claim, lang) }</td>
                <td data-head={Note::PodFinalizer.text(lang)}>{ messages::help(pod, lang) }</td>
                <td data-head={Note::Files.text(lang)}>{ files.text(lang) }</td>
            </tr>
        }
    };
    let part = |PhaseLatency {
                    phase: stretch,
                    duration: takes,
                    basis,
                    source,
                }: PhaseLatency| {
        html! {
            <tr>
                <td>{ messages::stretch(stretch, lang) }</td>
                <td>{ range(takes) }</td>
                <td>{ messages::basis(basis, lang) }{ ": " }{ source.document }{ ", " }{ source.location }</td>
            </tr>
        }
    };
    let section = |name: Note, parts: Vec<PhaseLatency>| {
        let sum = range(latency::total(&parts));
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
            <ul>{ for Discrepancy::ALL.iter().map(|item| html! { <li>{ item.text(lang) }</li> }) }</ul>
            <h2>{ Note::Ends.text(lang) }</h2>
            <table>
                { head(&[Note::End, Note::ClaimFinalizer, Note::PodFinalizer, Note::Files]) }
                <tbody>{ for TerminationPath::ALL.map(route) }</tbody>
            </table>
            <h2>{ Note::Speed.text(lang) }</h2>
            <table>
                { head(&[Note::Part, Note::Duration, Note::Basis]) }
                { section(Note::Warm, latency::warm_start(MountMethod::Nfs, 0, ReadyLocation::Directory)) }
                { section(Note::Cold, latency::cold_start()) }
            </table>
        </>
    }
}

/// Formats a timing in seconds, as the typical value followed by its range.
fn range(takes: Timing) -> String {
    let [early, typical, late] =
        [takes.earliest, takes.typical, takes.latest].map(|Millis(time)| time as f64 / 1000.0);
    format!("{typical} s ({early} – {late})")
}
