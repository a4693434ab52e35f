//! The card for a PV.

use tsunagu_i18n::Lang;
use tsunagu_i18n::reclaim::Label;
use tsunagu_model::cluster::VolumePhase;
use tsunagu_ui::components::Disk;
use yew::prelude::*;

/// Properties for [`VolumeCard`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct VolumeCardProps {
    /// The display language.
    pub(super) lang: Lang,
    /// The name of the PV.
    pub(super) name: AttrValue,
    /// The phase of the PV.
    pub(super) phase: VolumePhase,
    /// The data on the volume.
    pub(super) contents: Vec<String>,
    /// Whether the PV is bound to the lesson's PVC.
    pub(super) claimed: bool,
    /// The action buttons for the PV.
    #[prop_or_default]
    pub(super) children: Html,
}

/// A PV with its disk and data.
#[component]
pub(super) fn VolumeCard(props: &VolumeCardProps) -> Html {
    let VolumeCardProps {
        lang,
        name,
        phase,
        contents,
        claimed,
        children,
    } = props;
    let phase = match phase {
        VolumePhase::Available => "Available",
        VolumePhase::Bound => "Bound",
        VolumePhase::Released => "Released",
        VolumePhase::Failed => "Failed",
        VolumePhase::Deleted => "",
    };
    let exists = !phase.is_empty();
    html! {
        <section
            class={classes!("volume", claimed.then_some("claimed"))}
            aria-label={name}
            data-volume={name}
            data-phase={phase}
        >
            <Disk volume={exists.then(|| name.clone())} empty={Label::NoDisk.text(*lang)} />
            <div>
                <span class="phase">{ if exists { phase } else { name.as_str() } }</span>
                if !exists {
                    <span class="contents">{ Label::Gone.text(*lang) }</span>
                } else if contents.is_empty() {
                    <span class="contents">{ Label::Empty.text(*lang) }</span>
                } else {
                    <span class="contents full">{ contents.join(", ") }</span>
                }
                { children.clone() }
            </div>
        </section>
    }
}
