//! The `two-clusters` figure: what a cluster in each site survives, and what that costs.

use super::picture::{Badge, DomainSwitch};
use crate::figure::{Context, Figure, Hint, Instruction, State, View, figure, verdict_view};
use tsunagu_i18n::Lang;
use tsunagu_lessons::permalink::LinkError;
use tsunagu_lessons::quorum::MemberStatus;
use tsunagu_lessons::quorum::two_clusters::{
    Click, Finding, Label, Question, SLUG, Site, TwoClusters,
};
use tsunagu_ui::components::Button;
use yew::prelude::*;

/// The interactive figure.
pub const FIGURE: Figure = figure!(SLUG, Label::Title, TwoClusters::default());

impl State for TwoClusters {
    type Click = Click;
    type Discovery = Question;

    fn is_small(&self) -> bool {
        true
    }

    fn permalink(&self) -> String {
        TwoClusters::permalink(self)
    }

    fn restore(&self, body: &str) -> Result<TwoClusters, LinkError> {
        TwoClusters::parse_permalink(body)
    }

    fn apply(&mut self, click: Click) {
        TwoClusters::apply(self, click);
    }

    fn outcome(&self) -> &'static str {
        self.outcome
    }

    fn discoveries(&self) -> Vec<Question> {
        Question::ALL.to_vec()
    }

    fn shows(&self, question: Question) -> bool {
        matches!(
            (question, self.finding().0),
            (Question::Independent, Finding::Independent) | (Question::Behind, Finding::Behind)
        )
    }

    fn question(&self, question: Question, lang: Lang) -> &'static str {
        question.text(lang)
    }

    fn hint(&self, question: Question, lang: Lang) -> Option<Hint<Click>> {
        let toggle = |instruction: Instruction, site: Site| {
            instruction.hint(Click::Toggle(site), site.name())
        };
        let deploy =
            |site: Site| Hint::on(site.name(), Click::Deploy(site), Label::Deploy.text(lang));
        let up = Site::ALL.into_iter().rfind(|&site| self.is_up(site))?;
        let down = Site::ALL.into_iter().find(|&site| !self.is_up(site));
        let versions = Site::ALL.map(|site| self.version(site));
        Some(match (question, down, versions) {
            (Question::Independent, None, _) => toggle(Instruction::SwitchOff, Site::A),
            (Question::Independent, Some(_), _) | (Question::Behind, _, [1, 1]) => deploy(up),
            // The site that comes back is what shows the difference.
            (Question::Behind, Some(down), [1, 2] | [2, 1]) => toggle(Instruction::SwitchOn, down),
            (Question::Behind, ..) => return None,
        })
    }

    fn view(&self, context: &Context<Click>) -> View {
        let (sites, lang) = (Site::ALL.map(|it| site(self, it, context)), context.lang);
        View {
            class: "quorum".into(),
            body: html! { <div class="picture sites">{ for sites }</div> },
            verdict: verdict_view(self.verdict(lang), self.outcome != "ok"),
            takeaway: Label::Takeaway.text(lang),
            ..View::default()
        }
    }
}

fn site(clusters: &TwoClusters, site: Site, context: &Context<Click>) -> Html {
    let (world, version, lang) = (clusters.world(site), clusters.version(site), context.lang);
    let members = world.placement().voters().iter().map(|id| {
        let name = format!(
            "{}{}",
            site.name().trim_start_matches("site-"),
            id.index() + 1
        );
        Badge::new(MemberStatus::of(world, id)).voter(&name.into(), lang)
    });
    let (toggle, deploy) = (Click::Toggle(site), Click::Deploy(site));
    html! {
        <div class="group" role="group" aria-label={site.name()}>
            <div class="site" data-term="site">
                <DomainSwitch
                    name={site.name()}
                    is_up={clusters.is_up(site)}
                    suggested={context.next == Some(toggle)}
                    onclick={context.on_click.reform(move |()| toggle)}
                >
                    <i class="knob" />
                </DomainSwitch>
                <div class="voters">{ for members }</div>
                <b data-version={version.to_string()}>{ format!("shop v{version}") }</b>
            </div>
            <Button
                action="deploy"
                suggested={context.next == Some(deploy)}
                onclick={context.on_click.reform(move |()| deploy)}
            >
                { Label::Deploy.text(lang) }
            </Button>
        </div>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::figure::testing::explore;

    #[test]
    fn the_hints_work_in_every_state() {
        let clicks = [Site::ALL.map(Click::Toggle), Site::ALL.map(Click::Deploy)];
        explore(TwoClusters::default(), clicks.as_flattened(), |it| {
            Site::ALL.map(|site| (it.is_up(site), it.version(site)))
        });
    }
}
