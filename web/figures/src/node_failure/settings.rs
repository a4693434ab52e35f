//! The controls for the time of the fix, the kind of failure, the volume and the workload.

use crate::figure::{Alternative, Choices};
use tsunagu_i18n::Lang;
use tsunagu_lessons::node_failure::text::{self as messages, Label};
use tsunagu_lessons::node_failure::{MAX_FIX_DELAY_MINUTES, fix_delay};
use tsunagu_model::cluster::examples::{Failure, Outage, Workload};
use tsunagu_model::time::Millis;
use tsunagu_model::volume::AccessMode;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Properties for [`SettingsPanel`] and [`DelaySlider`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct SettingsProps {
    /// The display language.
    pub(super) lang: Lang,
    /// The current outage.
    pub(super) outage: Outage,
    /// The outage that the hint suggests next. The control that would change the current
    /// outage into it is highlighted.
    #[prop_or_default]
    pub(super) next: Option<Outage>,
    /// Called with the new outage.
    pub(super) onselect: Callback<Outage>,
}

/// The controls for the kind of failure, the volume's access mode and the kind of workload.
#[component]
pub(super) fn SettingsPanel(props: &SettingsProps) -> Html {
    let SettingsProps { lang, outage, .. } = *props;
    let failures = Failure::ALL.map(|failure| Alternative {
        name: failure.as_str(),
        label: messages::failure_label(failure).text(lang).into(),
        value: Outage { failure, ..outage },
    });
    let volumes = [false, true].map(|shared| {
        let outage = Outage { shared, ..outage };
        let mode = access_mode(outage).as_str();
        Alternative {
            name: mode,
            label: mode.into(),
            value: outage,
        }
    });
    let workloads = Workload::ALL.map(|workload| Alternative {
        name: workload.as_str(),
        label: workload.as_str().into(),
        value: Outage { workload, ..outage },
    });

    let choices = Choices {
        current: outage,
        suggested: props.next,
        onchoose: &props.onselect,
    };
    html! {
        <div class="settings">
            { choices.render("failure", Label::Failure.text(lang), failures.into()) }
            { choices.render("volume", Label::AccessMode.text(lang), volumes.into()) }
            { choices.render("workload", Label::Workload.text(lang), workloads.into()) }
        </div>
    }
}

/// The slider for the time of the fix. It is transparent and overlays the diagram, so that the user
/// appears to drag the diagram's marker for the fix.
#[component]
pub(super) fn DelaySlider(props: &SettingsProps) -> Html {
    let SettingsProps { lang, outage, .. } = *props;
    let oninput = props.onselect.reform(move |event: InputEvent| {
        let slider: HtmlInputElement = event.target_unchecked_into();
        Outage {
            fix_delay: fix_delay(slider.value_as_number() as u8),
            ..outage
        }
    });
    html! {
        <input
            type="range"
            data-action="fix-time"
            min="0"
            max={MAX_FIX_DELAY_MINUTES.to_string()}
            value={(outage.fix_delay.0 / Millis::minutes(1).0).to_string()}
            aria-label={Label::ActionTime.text(lang)}
            aria-valuetext={messages::action_time(outage.fix_delay, lang)}
            {oninput}
        />
    }
}

/// Returns the access mode of the outage's volume.
pub(super) fn access_mode(outage: Outage) -> AccessMode {
    if outage.shared {
        AccessMode::ReadWriteMany
    } else {
        AccessMode::ReadWriteOnce
    }
}
