//! The `cold-start` figure: waterfall charts of a cold and a warm start, on one time axis.

use super::session::{Drawn, Scene};
use crate::figure::{Clock, Context, Figure, Hint, figure};
use tsunagu_i18n::Lang;
use tsunagu_lessons::Verdict;
use tsunagu_lessons::late_binding::Scenario;
use tsunagu_lessons::late_binding::cold_start::{Conditions, Race};
use tsunagu_lessons::late_binding::latency::{self, Basis, PhaseLatency};
use tsunagu_lessons::late_binding::text::cold_start::{self as messages, HintText, Label};
use tsunagu_lessons::late_binding::text::sandbox;
use tsunagu_model::time::Millis;
use tsunagu_ui::components::{Button, Choice, ChoiceOption, Icon, Shape};
use yew::prelude::*;

/// The interactive figure.
pub const FIGURE: Figure = figure!(Race::SLUG, Label::Title, SCENE.open());

const SCENE: Scene<Race> = Scene {
    slug: Race::SLUG,
    opening: &[],
    controls: &Conditions::ALL,
    discoveries: &[Conditions::ExistingVolume, Conditions::EmptyPool],
    takeaway: |lang| Label::Takeaway.text(lang),
};

/// The length of the time axis. It is fixed, so that different conditions can be compared.
const AXIS: Millis = Millis(18_000);
/// How many times faster than real time the race plays.
const SPEED: u32 = 4;

impl Drawn for Race {
    fn verdict(&self, context: &Context<Conditions>) -> Verdict {
        messages::verdict(self, context.clock.as_ref().map(Clock::now), context.lang)
    }

    fn clock(&self) -> Option<Clock> {
        let [cold, warm] = self.totals();
        let events = [Millis::ZERO, cold.min(warm), cold.max(warm)];
        self.is_started
            .then(|| Clock::new(&events, |time| time.0 as u32 / SPEED))
    }

    fn hint(&self, conditions: Conditions, lang: Lang) -> Option<Hint<Conditions>> {
        let text = match conditions {
            Conditions::EmptyPool => HintText::EmptyPool,
            _ if conditions == self.conditions => HintText::Start,
            _ => return None,
        };
        Some(Hint::click(conditions, text.text(lang)))
    }

    fn picture(&self, _: &Scene<Race>, context: &Context<Conditions>) -> Html {
        picture(self, context)
    }
}

fn picture(race: &Race, context: &Context<Conditions>) -> Html {
    let (lang, next, start) = (context.lang, context.next, &context.on_click);
    let (conditions, now) = (race.conditions, context.clock.as_ref().map(Clock::now));
    let options = Conditions::ALL.map(|conditions| ChoiceOption {
        value: conditions.as_str().into(),
        label: messages::conditions(conditions, lang).into(),
    });
    html! {
        <>
            <div class="controls">
                <Button
                    action="start"
                    suggested={next == Some(conditions)}
                    onclick={start.reform(move |()| conditions)}
                >
                    <Icon shape={Shape::Play} />
                    { Label::Start.text(lang) }
                </Button>
                <Choice
                    control="conditions"
                    legend={Label::Conditions.text(lang)}
                    options={options.to_vec()}
                    chosen={conditions as usize}
                    suggested={next.filter(|&next| next != conditions).map(|next| next as usize)}
                    onchoose={start.reform(|index: usize| Conditions::ALL[index])}
                />
            </div>
            <div class="race">
                { side("cold", Label::Cold, &race.cold, now, lang) }
                { side("warm", Label::Warm, &race.warm, now, lang) }
            </div>
        </>
    }
}

/// Renders the chart of the cold or the warm start, with a row for each phase. The bars grow until
/// `now`, which is `None` before the start.
fn side(
    name: &'static str,
    heading: Label,
    phases: &[PhaseLatency],
    now: Option<Millis>,
    lang: Lang,
) -> Html {
    let time = |time: Option<Millis>| time.map_or("?".to_owned(), messages::duration);
    let row = |(index, phase): (usize, &PhaseLatency)| {
        let start = latency::total(&phases[..index]).typical;
        let duration = now
            .filter(|&now| now > start)
            .map(|now| phase.duration.typical.min(now - start));
        html! {
            <li class={classes!((phase.basis == Basis::Estimate).then_some("estimate"))}>
                <span>{ sandbox::phase_name(phase.phase, lang) }</span>
                <span class="track">
                    <svg viewBox={format!("0 0 {} 1", AXIS.0)} preserveAspectRatio="none" aria-hidden="true">
                        if let Some(duration) = duration {
                            <rect x={start.0.to_string()} width={duration.0.to_string()} height="1" />
                        }
                    </svg>
                </span>
                <span class="time">{ time(duration) }</span>
            </li>
        }
    };
    html! {
        <div class="side" data-side={name}>
            <p>
                <strong>{ heading.text(lang) }</strong>
                <strong class="time">{ time(now.min(Some(latency::total(phases).typical))) }</strong>
            </p>
            <ol>{ for phases.iter().enumerate().map(row) }</ol>
        </div>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::figure::testing::explore;

    #[test]
    fn the_hints_work_in_every_state() {
        explore(SCENE.open(), &Conditions::ALL, |it| {
            (it.scenario.is_started, it.scenario.conditions.as_str())
        });
    }
}
