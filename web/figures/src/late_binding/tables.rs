//! The article's reference tables.

use tsunagu_cluster_text::format_seconds;
use tsunagu_i18n::Lang;
use tsunagu_lessons::late_binding::commands::{self, Actor};
use tsunagu_lessons::late_binding::latency::{PhaseLatency, cold_start, warm_start};
use tsunagu_lessons::late_binding::matrix::TerminationPath;
use tsunagu_lessons::late_binding::steps::Stage;
use tsunagu_lessons::late_binding::text::TableText;
use tsunagu_lessons::late_binding::text::sandbox;
use tsunagu_lessons::late_binding::text::steps;
use tsunagu_model::time::Millis;
use yew::prelude::*;

/// Renders the typical duration and the range of each phase of a sandbox's startup, with the source
/// of those numbers.
pub fn latency(lang: Lang) -> Html {
    let row = |latency: PhaseLatency| {
        let timing = latency.duration;
        let [earliest, typical, latest] =
            [timing.earliest, timing.typical, timing.latest].map(duration);
        html! {
            <tr>
                <td>{ sandbox::phase_name(latency.phase, lang) }</td>
                <td data-label={TableText::Duration.text(lang)}>{ format!("{typical} ({earliest} – {latest})") }</td>
                <td data-label={TableText::Basis.text(lang)}>{ basis_link(&latency, lang) }</td>
            </tr>
        }
    };
    let files_to_chown = 0;
    let warm = warm_start(files_to_chown);
    let columns = [TableText::Phase, TableText::Duration, TableText::Basis];
    table(
        &columns,
        cold_start().into_iter().chain(warm).map(row),
        lang,
    )
}

/// Formats a duration, such as `250 ms` or `1.5 s`.
fn duration(time: Millis) -> String {
    if time < Millis::secs(1) {
        format!("{} ms", time.0)
    } else {
        format!("{} s", format_seconds(time))
    }
}

/// Renders whether a duration is published or estimated, with a link to its source if it has one.
fn basis_link(phase: &PhaseLatency, lang: Lang) -> Html {
    let basis = sandbox::basis(phase.basis, lang);
    let label = format!("{basis}: {}", sandbox::phase_name(phase.phase, lang));
    match phase.url {
        Some(url) => html! {
            <a href={url} target="_blank" rel="noreferrer" aria-label={label}>{ basis }</a>
        },
        None => html! { { basis } },
    }
}

/// Renders what each finalizer achieves, for each way in which a pod can terminate. The ways that
/// have the same result share a row.
pub fn termination(lang: Lang) -> Html {
    let mut groups: Vec<([&str; 3], Vec<&str>)> = Vec::new();
    for path in TerminationPath::ALL {
        let row = path.row();
        let files = if row.wiped_unmounted {
            TableText::AlwaysLost
        } else if row.wiped {
            TableText::LostUnlessUnmounted
        } else {
            TableText::Kept
        };
        let [claim, pod] = [row.claim, row.pod].map(|it| sandbox::finalizer_effect(it, lang));
        let (result, cause) = (
            [claim, pod, files.text(lang)],
            sandbox::termination_path(path, lang),
        );
        match groups.iter_mut().find(|(other, _)| *other == result) {
            Some((_, causes)) => causes.push(cause),
            None => groups.push((result, vec![cause])),
        }
    }
    let columns = [
        TableText::Cause,
        TableText::ClaimFinalizer,
        TableText::PodFinalizer,
        TableText::Files,
    ];
    let cell = |(column, text): (&TableText, &str)| {
        html! { <td data-label={column.text(lang)}>{ text }</td> }
    };
    let row = |(result, causes): ([&str; 3], Vec<&str>)| {
        html! {
            <tr>
                <td>for cause in causes { <div>{ cause }</div> }</td>
                { for columns[1..].iter().zip(result).map(cell) }
            </tr>
        }
    };
    table(&columns, groups.into_iter().map(row), lang)
}

fn table(columns: &[TableText], rows: impl Iterator<Item = Html>, lang: Lang) -> Html {
    let heading = |column: &TableText| html! { <th>{ column.text(lang) }</th> };
    html! {
        <table>
            <thead><tr>{ for columns.iter().map(heading) }</tr></thead>
            <tbody>{ for rows }</tbody>
        </table>
    }
}

/// The commands of one session, each with the component that runs it.
pub fn commands(lang: Lang) -> Html {
    let row = |stage| {
        let (actor, command) = commands::command(stage)?;
        Some(html! {
            <>
                <strong>{ steps::stage(stage, lang) }</strong>{ " · " }{ actor_name(actor, lang) }
                <pre><code>{ command }</code></pre>
            </>
        })
    };
    // The unmount includes the release.
    let stages = Stage::ALL.into_iter().filter(|&it| it != Stage::Release);
    let rows = stages.filter_map(row);
    html! { <div class="prose"><ol>{ for rows.map(|row| html! { <li>{ row }</li> }) }</ol></div> }
}

fn actor_name(actor: Actor, lang: Lang) -> &'static str {
    match actor {
        Actor::Orchestrator => TableText::Orchestrator.text(lang),
        Actor::NodeDaemon => TableText::NodeDaemon.text(lang),
    }
}
