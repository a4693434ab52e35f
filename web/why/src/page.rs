//! The diagnosis page. If the URL fragment is the permalink code of a figure, the input is
//! prefilled with the terminal output for that state.

use crate::panel::DiagnosisPanel;
use crate::text::PageText;
use gloo::events::EventListener;
use gloo::utils::window;
use tsunagu_figures::terminal;
use tsunagu_i18n::Lang;
use tsunagu_lessons::volumes::{self, Settings, UserAction};
use tsunagu_lessons::{late_binding, permalink};
use tsunagu_site::SiteText;
use tsunagu_site::layout::{Layout, Theme, lessons_url};
use yew::prelude::*;

/// Returns the CSS of the page, including that of the figures in a diagnosis.
#[must_use]
pub fn style() -> String {
    tsunagu_site::page::style() + tsunagu_diagnosis_view::STYLE
}

/// Properties for [`Page`].
#[derive(Clone, PartialEq, Properties)]
pub struct PageProps {
    /// The initial language.
    pub lang: Lang,
    /// The initial theme.
    pub theme: Theme,
}

/// The root component of the page.
#[component]
pub fn Page(props: &PageProps) -> Html {
    let lang_state = use_state(|| props.lang);
    let lang = *lang_state;
    let code = use_state_eq(fragment);
    use_effect_with(code.setter(), |code| {
        let code = code.clone();
        let listener = EventListener::new(&window(), "hashchange", move |_| code.set(fragment()));
        move || drop(listener)
    });
    let output = use_memo((*code).clone(), |code| match code.as_str() {
        "" => Ok(None),
        code => terminal::output(code),
    });
    let text = (*output).clone().ok().flatten().unwrap_or_default();
    let focus = text.is_empty();

    let title = SiteText::DiagnosisTitle.text(lang);
    html! {
        <Layout
            {lang}
            theme={props.theme}
            {title}
            home={lessons_url("", lang)}
            wide=true
            onlang={move |lang| lang_state.set(lang)}
        >
            <h1 class="visually-hidden">{ title }</h1>
            if let Some(caveat) = caveat(&code) {
                <p class="notice">{ caveat.text(lang) }</p>
            }
            if output.is_err() {
                <p class="notice" role="alert">{ PageText::InvalidLink.text(lang) }</p>
            }
            <DiagnosisPanel key={code.as_str()} {lang} {focus} {text} />
        </Layout>
    }
}

/// Returns the current URL fragment without its `#`.
fn fragment() -> String {
    let hash = window().location().hash().unwrap_or_default();
    hash.trim_start_matches('#').to_owned()
}

/// Returns the caveat to show with the output for a permalink code, if any.
fn caveat(code: &str) -> Option<PageText> {
    match permalink::decode(code).ok()? {
        (late_binding::SLUG, _) => Some(PageText::OutsideKubernetes),
        (volumes::SLUG, body) => {
            let (settings, actions) = Settings::parse_permalink(body).ok()?;
            let timeline = UserAction::replay(settings, actions);
            // After a force detach, pods that were not confirmed to have stopped may still write.
            let has_unconfirmed_pods = timeline
                .now()
                .volumes()
                .any(|volume| !volume.unconfirmed.is_empty());
            has_unconfirmed_pods.then_some(PageText::ForceDetached)
        }
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use tsunagu_lessons::volumes::{NODE_A, NODE_B};

    #[test]
    fn force_detach_has_a_caveat_while_the_old_pod_may_still_be_running() {
        use UserAction::{Attach, ForceDetach, Mount};
        let actions = [
            Attach(NODE_A),
            Mount(NODE_A),
            ForceDetach,
            Attach(NODE_B),
            Mount(NODE_B),
        ];
        let after = |count| caveat(&Settings::default().permalink(actions.into_iter().take(count)));
        assert_eq!(after(2), None);
        assert_eq!(after(3), Some(PageText::ForceDetached));
        assert_eq!(after(5), Some(PageText::ForceDetached));
    }
}
