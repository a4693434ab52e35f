//! The article below the lesson.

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
    let table_head = |columns: &[Note]| {
        let cells = columns
            .iter()
            .map(|column| html! { <th>{ column.text(lang) }</th> });
        html! { <thead><tr>{ for cells }</tr></thead> }
    };
    let path_row = |path: TerminationPath| {
        let MatrixRow {
            claim,
            pod,
            wiped,
            wiped_unmounted,
            ..
        } = path.row();
        let files = match (wiped, wiped_unmounted) {
            (false, _) => Note::Kept,
            (true, false) => Note::LostUnlessUnmounted,
            (true, true) => Note::AlwaysLost,
        };
        html! {
            <tr>
                <td>{ messages::termination_path(path, lang) }</td>
                <td data-label={Note::ClaimFinalizer.text(lang)}>
                    { messages::finalizer_effect(claim, lang) }
                </td>
                <td data-label={Note::PodFinalizer.text(lang)}>
                    { messages::finalizer_effect(pod, lang) }
                </td>
                <td data-label={Note::Files.text(lang)}>{ files.text(lang) }</td>
            </tr>
        }
    };
    let phase_row = |latency: PhaseLatency| {
        let PhaseLatency {
            phase,
            duration,
            basis,
            source,
        } = latency;
        html! {
            <tr>
                <td>{ messages::phase_name(phase, lang) }</td>
                <td>{ format_timing(duration) }</td>
                <td>
                    { messages::basis(basis, lang) }
                    { ": " }
                    { source.document }
                    { ", " }
                    { source.location }
                </td>
            </tr>
        }
    };
    let section = |name: Note, phases: Vec<PhaseLatency>| {
        let total = format_timing(latency::total(&phases));
        html! {
            <tbody>
                <tr><th>{ name.text(lang) }</th><th>{ total }</th><th /></tr>
                { for phases.into_iter().map(phase_row) }
            </tbody>
        }
    };
    let path_columns = [
        Note::Cause,
        Note::ClaimFinalizer,
        Note::PodFinalizer,
        Note::Files,
    ];
    let warm_start = latency::warm_start(MountMethod::Nfs, 0, ReadyLocation::Directory);
    html! {
        <>
            <h2>{ Note::Discrepancies.text(lang) }</h2>
            <ul>
                { for Discrepancy::ALL.iter().map(|item| html! { <li>{ item.text(lang) }</li> }) }
            </ul>
            <h2>{ Note::Termination.text(lang) }</h2>
            <table>
                { table_head(&path_columns) }
                <tbody>{ for TerminationPath::ALL.map(path_row) }</tbody>
            </table>
            <h2>{ Note::Speed.text(lang) }</h2>
            <table>
                { table_head(&[Note::Phase, Note::Duration, Note::Basis]) }
                { section(Note::Warm, warm_start) }
                { section(Note::Cold, latency::cold_start()) }
            </table>
        </>
    }
}

/// Formats a timing in seconds, as the typical value followed by its range.
fn format_timing(duration: Timing) -> String {
    let [early, typical, late] = [duration.earliest, duration.typical, duration.latest]
        .map(|Millis(time)| time as f64 / 1000.0);
    format!("{typical} s ({early} – {late})")
}
