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
    let path = |path: TerminationPath| {
        let MatrixRow {
            claim,
            pod,
            wiped,
            wiped_unmounted,
            ..
        } = path.row();
        let files = match (wiped, wiped_unmounted) {
            (false, _) => Note::Kept,
            (true, false) => Note::Lost,
            (true, true) => Note::Gone,
        };
        html! {
            <tr>
                <td>{ messages::termination_path(path, lang) }</td>
                <td data-head={Note::ClaimFinalizer.text(lang)}>{ messages::finalizer_effect(claim, lang) }</td>
                <td data-head={Note::PodFinalizer.text(lang)}>{ messages::finalizer_effect(pod, lang) }</td>
                <td data-head={Note::Files.text(lang)}>{ files.text(lang) }</td>
            </tr>
        }
    };
    let phase_row = |PhaseLatency {
                         phase,
                         duration,
                         basis,
                         source,
                     }: PhaseLatency| {
        html! {
            <tr>
                <td>{ messages::phase_name(phase, lang) }</td>
                <td>{ range(duration) }</td>
                <td>{ messages::basis(basis, lang) }{ ": " }{ source.document }{ ", " }{ source.location }</td>
            </tr>
        }
    };
    let section = |name: Note, phases: Vec<PhaseLatency>| {
        let sum = range(latency::total(&phases));
        html! {
            <tbody>
                <tr><th>{ name.text(lang) }</th><th>{ sum }</th><th /></tr>
                { for phases.into_iter().map(phase_row) }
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
                <tbody>{ for TerminationPath::ALL.map(path) }</tbody>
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
fn range(duration: Timing) -> String {
    let [early, typical, late] = [duration.earliest, duration.typical, duration.latest]
        .map(|Millis(time)| time as f64 / 1000.0);
    format!("{typical} s ({early} – {late})")
}
