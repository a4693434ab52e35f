//! Prerenders the playground, by running its engine and its page together.

use crate::output::Output;
use anyhow::Result;
use tsunagu_engine::{course, intro_replies, prerender as play};
use tsunagu_i18n::Lang;
use tsunagu_playground_page::{PlaygroundProps, START_SCRIPT, STYLE, prerender, showcase};
use tsunagu_protocol::EXAMPLE;
use tsunagu_site::page::App;
use yew::{Html, html};

/// The session on the front page.
const SHOWCASE: [&str; 3] = [
    "kubectl exec db-0 -- psql -c \"INSERT INTO orders (item) VALUES ('miso')\"",
    "kubectl drain node-a",
    "kubectl exec db-0 -- psql -c 'SELECT * FROM orders'",
];

pub(crate) const APP: App = App {
    // `start.js` shows the template if the address leads to another challenge.
    view: |name, lang| html! { <>{ screen(Some(name), true, lang) }<template>{ screen(None, true, lang) }</template></> },
    showcase: |lang| showcase(&play(EXAMPLE, &SHOWCASE, lang).1.view, lang),
    starts: course,
    style: STYLE,
    start_script: START_SCRIPT,
};

/// Adds to `playground.js` what the page needs to know of the engine before that has arrived: its
/// size, for the progress bar, and its replies to the introduction in each language.
pub(crate) fn describe_engine(assets: &Output) -> Result<()> {
    let size = assets.read("engine-worker_bg.wasm")?.len();
    let mut script =
        format!("\nexport const engineSize = {size};\nexport const introReplies = {{\n");
    for lang in Lang::ALL {
        let bytes = postcard::to_vec(&intro_replies(lang))?;
        script += &format!("  {}: new Uint8Array({bytes:?}),\n", lang.tag());
    }
    assets.append("playground.js", &(script + "};\n"))
}

/// Renders the playground as it looks before any input, with the built-in challenge `name`, or with
/// no challenge for `None`. `is_page` is true for a page of the site, and false for the embed.
pub(crate) fn screen(name: Option<&str>, is_page: bool, lang: Lang) -> Html {
    let state = name.unwrap_or(EXAMPLE).to_owned();
    // An embed shows any other start because its host has chosen that.
    let challenge = if is_page || state == tsunagu_protocol::INTRO {
        String::new()
    } else {
        state.clone()
    };
    prerender(
        &yew::props!(PlaygroundProps {
            lang,
            is_page,
            state,
            challenge
        }),
        name.map(|it| play(it, &[], lang)),
    )
}
