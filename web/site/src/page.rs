//! The static pages of the site, and the metadata that search engines and link previews read.

mod content;

use crate::banner::{PREFERENCES_SCRIPT, banner, language_link};
use crate::lessons::LESSONS;
use crate::{SiteText, paths};
use std::rc::Rc;
use std::slice;
use tsunagu_figures::prerender::render;
use tsunagu_figures::style::stylesheet;
use tsunagu_figures::{BUNDLES, Bundle, CHAPTER, CLUSTER};
use tsunagu_i18n::Lang;
use tsunagu_protocol::{INTRO, Listing, page_file};
use tsunagu_ui::Label;
use tsunagu_ui::style::PAGE_STYLE;
use yew::prelude::*;

/// The script that loads the modules of a page.
const LOAD_SCRIPT: &str = concat!(
    include_str!("../../embed/redeploy.js"),
    include_str!("../load.js")
);

/// The script that starts the figures of a page.
const START_SCRIPT: &str = concat!(
    include_str!("../../embed/early-input.js"),
    include_str!("../start.js")
);

/// A page, which exists in each language.
#[derive(Clone, Copy, Debug)]
pub enum Page<'a> {
    /// The front page.
    Front,
    /// The lesson with this index in [`LESSONS`].
    Lesson(usize),
    /// The rules of the simulators, with their sources.
    Rules,
    /// The playground, or the page of one of its built-in challenges.
    Playground(Option<&'a Listing>),
}

/// What the pages of one build have in common.
#[derive(Clone, Copy, Debug)]
pub struct Site<'a> {
    /// The project's `index.html`, with its [`Site::MARKERS`].
    pub template: &'a str,
    /// The absolute URL of the site's root with a trailing slash, if it is known.
    pub base_url: Option<&'a str>,
    /// The absolute URL of the project's repository without a trailing slash, if it is known.
    pub repository_url: Option<&'a str>,
    /// The directory of the WebAssembly modules in the root of the site. Its name changes whenever
    /// they do, so that a page never gets those of another build.
    pub assets: &'a str,
    /// Turns a style sheet into the form that browsers get.
    pub compile_style: fn(&str) -> String,
    /// The application on [`Page::Playground`]. Without it, the page says that it is not built yet.
    pub playground: Option<App>,
}

/// The playground, as the functions and assets that the site needs to render its pages. The caller
/// supplies them, because this crate does not depend on the playground.
#[derive(Clone, Copy, Debug)]
pub struct App {
    /// Renders the playground as it looks before any input, with the built-in challenge of this
    /// name.
    pub view: fn(&str, Lang) -> Html,
    /// Renders a sample session, without controls, for the front page.
    pub showcase: fn(Lang) -> Html,
    /// Returns its built-in challenges, including free play, in the order of the course.
    pub starts: fn(Lang) -> Rc<[Listing]>,
    /// Its CSS.
    pub style: &'static str,
    /// The JavaScript that starts it, as for [`Site::script`].
    pub start_script: &'static str,
}

impl<'a> Page<'a> {
    /// Returns all pages. `starts` are the built-in challenges from [`Site::starts`], each of which
    /// has a page.
    pub fn all(starts: &'a [Listing]) -> impl Iterator<Item = Page<'a>> {
        let lessons = (0..LESSONS.len()).map(Page::Lesson);
        [Page::Front]
            .into_iter()
            .chain(lessons)
            .chain([Page::Rules, Page::Playground(None)])
            .chain(starts.iter().map(|it| Page::Playground(Some(it))))
    }

    /// Returns the URL relative to the root of the site.
    #[must_use]
    pub fn path(self, lang: Lang) -> String {
        match self {
            Page::Front => paths::front(lang),
            Page::Lesson(index) => paths::lesson(LESSONS[index].slug, lang),
            Page::Rules => paths::rules(lang),
            Page::Playground(start) => {
                paths::playground(lang) + &start.map(|it| page_file(&it.name)).unwrap_or_default()
            }
        }
    }

    /// Returns the path of the HTML file, relative to the root of the site.
    #[must_use]
    pub fn file(self, lang: Lang) -> String {
        match self {
            Page::Playground(Some(_)) => self.path(lang),
            _ => self.path(lang) + "index.html",
        }
    }

    /// Returns the URL of the image for link previews (`og:image`), relative to the root of the
    /// site.
    #[must_use]
    pub fn preview(self, lang: Lang) -> String {
        let name = match self {
            Page::Lesson(index) => LESSONS[index].slug,
            Page::Front | Page::Rules => LESSONS[0].slug,
            Page::Playground(start) => {
                &format!("playground/{}", start.map_or("index", |it| &it.name))
            }
        };
        format!("previews/{name}.{}.png", lang.tag())
    }

    /// Returns the title and the description.
    fn summary(self, lang: Lang) -> (&'a str, &'a str) {
        match self {
            Page::Front => (
                SiteText::FrontTitle.text(lang),
                SiteText::FrontDescription.text(lang),
            ),
            Page::Lesson(index) => (
                LESSONS[index].title(lang),
                LESSONS[index].question.text(lang),
            ),
            Page::Rules => (SiteText::Rules.text(lang), SiteText::RulesLead.text(lang)),
            Page::Playground(Some(start)) => (&start.title, &start.description),
            Page::Playground(None) => (
                SiteText::Playground.text(lang),
                SiteText::PlaygroundLead.text(lang),
            ),
        }
    }

    /// Returns the bundles of the page's figures, and the name of the first WebAssembly module.
    fn figures(self) -> Option<(&'static [Bundle], &'static str)> {
        match self {
            Page::Front => Some((&[CHAPTER, CLUSTER], "front")),
            Page::Lesson(index) => {
                let figure = LESSONS[index].figures().next()?;
                let bundle = BUNDLES
                    .iter()
                    .find(|bundle| bundle.figures.contains(figure))?;
                Some((slice::from_ref(bundle), bundle.name))
            }
            Page::Rules | Page::Playground(_) => None,
        }
    }
}

impl Site<'_> {
    /// The parts of the template that [`Site::fill`] replaces.
    pub const MARKERS: [&'static str; 3] = [r#"lang="en""#, "<!-- head -->", "<!-- body -->"];

    /// Returns the playground's built-in challenges, including free play. Each has a page.
    #[must_use]
    pub fn starts(self, lang: Lang) -> Rc<[Listing]> {
        self.playground
            .map(|app| (app.starts)(lang))
            .unwrap_or_default()
    }

    /// Returns the HTML of a page at [`Page::path`].
    #[must_use]
    pub fn render(self, page: Page<'_>, lang: Lang) -> String {
        let root = "../".repeat(page.path(lang).matches('/').count());
        let (head, body) = self.parts(page, &root, lang);
        self.fill(&lang_attribute(lang), &head, body)
    }

    /// Returns the HTML at the root of the site. It is the English front page, from which
    /// `preferences.js` redirects a reader who prefers Japanese.
    #[must_use]
    pub fn render_root(self) -> String {
        let (head, body) = self.parts(Page::Front, "./", Lang::En);
        self.fill(r#"lang="en" data-root"#, &head, body)
    }

    /// Returns the HTML that stands in for a page that this build leaves out.
    #[must_use]
    pub fn render_placeholder(self) -> String {
        let style = (self.compile_style)(PAGE_STYLE);
        let head = format!("<title>Tsunagu</title><style>{style}</style>");
        let notice =
            |lang: Lang| html! { <p lang={lang.tag()}>{ SiteText::NotBuilt.text(lang) }</p> };
        let body =
            html! { <main class="page"><h1>{ "Tsunagu" }</h1>{ for Lang::ALL.map(notice) }</main> };
        self.fill(&lang_attribute(Lang::En), &head, body)
    }

    /// Returns `404.html`, which a static host serves at every address that has no file. The
    /// address does not tell the reader's language, so the page has both.
    #[must_use]
    pub fn render_not_found(self) -> String {
        let title = Lang::ALL.map(|lang| SiteText::NotFound.text(lang));
        let mut head = format!(
            "<title>{} — Tsunagu</title>{}",
            title.join(" / "),
            self.style_and_preferences(&page_style(&[]))
        );
        if self.base_url.is_none() {
            let script = include_str!("../not-found.js");
            head += &format!(r#"<script type="module">{script}</script>"#);
        }
        let body = content::not_found(self.base_url.unwrap_or("/"));
        self.fill(&lang_attribute(Lang::En), &head, body)
    }

    /// Returns the template with these attributes of `<html>`, additions to the head, and body.
    #[must_use]
    pub fn fill(self, attributes: &str, head: &str, body: Html) -> String {
        let [attributes_marker, head_marker, body_marker] = Site::MARKERS;
        self.template
            .replacen(attributes_marker, attributes, 1)
            .replacen(head_marker, head, 1)
            .replacen(body_marker, &render(body), 1)
    }

    /// Returns the `<script>` that loads a WebAssembly module. `start` is JavaScript that defines
    /// `start(scriptUrl, wasmUrl)` with the functions of `load.js`, `root` is the relative URL of
    /// the site's root, and `module` is the name of the module.
    #[must_use]
    pub fn script(self, start: &str, root: &str, module: &str) -> String {
        let url = format!("{root}{}/{module}", self.assets);
        format!(
            r#"<script type="module">{LOAD_SCRIPT}{start}start("{url}.js", "{url}_bg.wasm");</script>"#
        )
    }

    /// Returns the elements of the head that style a page, in the theme that the reader has chosen.
    #[must_use]
    pub fn style_and_preferences(self, style: &str) -> String {
        let style = (self.compile_style)(style);
        format!("<style>{style}</style><script>{PREFERENCES_SCRIPT}</script>")
    }

    /// Returns the head and the body of a page.
    fn parts(self, page: Page<'_>, root: &str, lang: Lang) -> (String, Html) {
        let (bundles, module) = page.figures().unzip();
        let app = self
            .playground
            .filter(|_| matches!(page, Page::Playground(_)));
        let style = page_style(bundles.unwrap_or_default())
            + self
                .playground
                .filter(|_| matches!(page, Page::Front | Page::Playground(_)))
                .map_or("", |app| app.style);
        let script = module
            .map(|module| self.script(START_SCRIPT, root, &format!("site-{module}")))
            .or(app.map(|app| self.script(app.start_script, root, "playground")));
        let mut head = self.metadata(page, root, lang);
        head += &self.style_and_preferences(&style);
        head += script.as_deref().unwrap_or_default();

        let other = lang.other();
        let mut challenges = self.starts(lang).to_vec();
        challenges.retain(|it| it.number.is_some());
        let content = match page {
            Page::Front => content::front(
                root,
                self.playground.map(|app| (app.showcase)(lang)),
                &challenges,
                self.repository_url,
                lang,
            ),
            Page::Lesson(index) => content::lesson(index, &challenges, lang),
            Page::Rules => content::rules(lang),
            Page::Playground(start) => content::playground(
                app.map(|app| (app.view)(start.map_or(INTRO, |it| &it.name), lang)),
                lang,
            ),
        };
        let fills_window = matches!(page, Page::Playground(_));
        let body = html! {
            <div class={classes!("page", fills_window.then_some("full"))}>
                { banner(root, language_link(format!("{root}{}", page.path(other)), other), lang) }
                <main id="main">
                    if script.is_some() {
                        { script_notices(lang) }
                    }
                    { content }
                </main>
                if let Some(url) = self.repository_url.filter(|_| !fills_window) {
                    <footer class="footer"><a href={url.to_owned()}>{ SiteText::SourceCode.text(lang) }</a></footer>
                }
            </div>
        };
        (head, body)
    }

    /// Returns the title, the description, the translations and the preview image. Their URLs are
    /// absolute if the site has a base URL, which many crawlers require.
    fn metadata(self, page: Page<'_>, root: &str, lang: Lang) -> String {
        let base = self.base_url.unwrap_or(root);
        let (title, description) = page.summary(lang);
        let url = |path: String| format!("{base}{path}");
        let alternate = |lang: Lang| html! { <link rel="alternate" hreflang={lang.tag()} href={url(page.path(lang))} /> };
        render(html! {
            <>
                <title>{ format!("{title} — Tsunagu") }</title>
                <meta name="description" content={description.to_owned()} />
                <link rel="canonical" href={url(page.path(lang))} />
                { for Lang::ALL.map(alternate) }
                <meta property="og:type" content="article" />
                <meta property="og:site_name" content="Tsunagu" />
                <meta property="og:title" content={title.to_owned()} />
                <meta property="og:description" content={description.to_owned()} />
                <meta property="og:url" content={url(page.path(lang))} />
                <meta property="og:image" content={url(page.preview(lang))} />
                <meta name="twitter:card" content="summary_large_image" />
            </>
        })
    }

    /// Returns `sitemap.xml`, or `None` without a base URL. It lists every [`Page`], and the index
    /// of the diagnosis's error reference in each language, from which a crawler finds the rest of
    /// that reference.
    #[must_use]
    pub fn sitemap(self) -> Option<String> {
        let base = self.base_url?.replace('&', "&amp;");
        let mut urls = String::new();
        for lang in Lang::ALL {
            for path in Page::all(&self.starts(lang))
                .map(|page| page.path(lang))
                .chain([paths::error("index", lang)])
            {
                urls += &format!("  <url><loc>{base}{path}</loc></url>\n");
            }
        }
        Some(format!(
            r#"<?xml version="1.0" encoding="UTF-8"?>
<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">
{urls}</urlset>
"#
        ))
    }
}

/// Renders the notices that a page shows if JavaScript is disabled, or if its [`Site::script`]
/// cannot load the WebAssembly module.
pub fn script_notices(lang: Lang) -> Html {
    html! {
        <>
            <noscript><p class="notice">{ SiteText::NoScript.text(lang) }</p></noscript>
            <p class="notice load-failed" role="alert" hidden=true>
                { SiteText::LoadFailed.text(lang) }{ " " }
                <button type="button">{ Label::Retry.text(lang) }</button>
            </p>
        </>
    }
}

/// Returns the CSS of a page whose figures are in these bundles.
fn page_style(bundles: &[Bundle]) -> String {
    stylesheet(bundles) + PAGE_STYLE + include_str!("../lesson.css")
}

fn lang_attribute(lang: Lang) -> String {
    format!(r#"lang="{}""#, lang.tag())
}
