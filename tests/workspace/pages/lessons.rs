//! Renders every lesson to HTML on the host, without a browser.

use super::html::{between, count, figure_html, figure_html_with_chapter_controls, searchable};
use std::collections::BTreeSet;
use tsunagu_figures::BUNDLES;
use tsunagu_figures::style::stylesheet;
use tsunagu_i18n::Lang;
use tsunagu_lessons::permalink;
use tsunagu_site::lessons::{LESSONS, figures};
use tsunagu_site::page::{Page, Site};
use tsunagu_site::paths;
use tsunagu_tests::text::assert_custom_properties_defined;
use tsunagu_ui::style::PAGE_STYLE;

#[test]
fn every_figure_shows_its_title_in_both_languages() {
    for entry in figures() {
        for lang in Lang::ALL {
            let html = figure_html(entry.slug, "", lang);
            assert_eq!(count(&html, "data-figure", entry.slug), 1, "{}", entry.slug);
            assert!(
                html.contains((entry.title)(lang)),
                "{} in {lang:?}",
                entry.slug
            );
        }
    }
}

/// The embedding site's Content Security Policy may forbid all of these.
#[test]
fn no_figure_has_inline_styles_handlers_or_resources() {
    for entry in figures() {
        let html = figure_html(entry.slug, "", Lang::Ja);
        for forbidden in [" style=", " onclick=", " src=", "<link", "url("] {
            assert!(!html.contains(forbidden), "{forbidden} in {}", entry.slug);
        }
    }
}

#[test]
fn volumes_figure_renders_every_control() {
    let html = figure_html("volumes", "", Lang::En);
    for control in ["mode", "binding", "zones"] {
        assert_eq!(count(&html, "data-control", control), 1, "{control}");
    }
    let modes = [
        "ReadWriteOnce",
        "ReadOnlyMany",
        "ReadWriteMany",
        "ReadWriteOncePod",
    ];
    for value in modes
        .into_iter()
        .chain(["Immediate", "WaitForFirstConsumer", "off", "on"])
    {
        assert_eq!(count(&html, "data-value", value), 1, "{value}");
    }
    for action in [
        "reset",
        "undo",
        "copy-link",
        "unmount-all",
        "detach",
        "force-detach",
    ] {
        assert_eq!(count(&html, "data-action", action), 1, "{action}");
    }
    for action in ["attach", "mount"] {
        assert_eq!(count(&html, "data-action", action), 2, "{action}");
    }
    for role in ["badge", "verdict"] {
        assert_eq!(count(&html, "data-role", role), 1, "{role}");
    }
    for node in ["node-a", "node-b"] {
        assert_eq!(count(&html, "data-node", node), 1, "{node}");
    }
}

#[test]
fn initial_view_has_an_unattached_volume_and_one_highlighted_button() {
    let html = figure_html("volumes", "", Lang::En);
    assert_eq!(count(&html, "data-provisioned", "true"), 1);
    assert_eq!(count(&html, "data-attached", "false"), 2);
    assert_eq!(html.matches("button suggested").count(), 1);
}

/// The attribute `controls="chapter"` selects a reduced set of controls.
#[test]
fn chapter_controls_omit_undo_and_links() {
    let html = figure_html_with_chapter_controls("volumes", Lang::En);
    for action in ["undo", "redo", "copy-link"] {
        assert_eq!(count(&html, "data-action", action), 0, "{action}");
    }
    assert_eq!(count(&html, "data-action", "reset"), 1);
}

#[test]
fn chapter_controls_select_the_chapters_words() {
    for (figure, standard, chapter) in [
        ("provision", "「PVC を作成」", "「要求を出す」"),
        ("attach-mount", "「ここへアタッチ」", "「ここへ繋ぐ」"),
        ("moving", "強制デタッチ", "応答を待たずに外す"),
        ("zones", "PV なし", "実体なし"),
    ] {
        let usual = figure_html(figure, "", Lang::Ja);
        let in_book = figure_html_with_chapter_controls(figure, Lang::Ja);
        assert!(
            usual.contains(standard) && !usual.contains(chapter),
            "{figure}"
        );
        assert!(
            in_book.contains(chapter) && !in_book.contains(standard),
            "{figure}"
        );
    }
}

#[test]
fn invalid_link_shows_an_alert_and_resets_the_figure() {
    let cases = [
        ("volumes", "nonsense", "not a Tsunagu link"),
        ("volumes", "v7.volumes.x", "version 7"),
        (
            "volumes",
            "v1.volumes.AAAAAAABAAA.ffffff",
            "truncated or corrupted",
        ),
        (
            "volumes",
            &permalink::create("volumes", &"not a state"),
            "invalid state",
        ),
        ("nowhere", "", "not available here"),
    ];
    for (name, link, expected) in cases {
        let html = figure_html(name, link, Lang::En);
        let notice = html.split_once("role=\"alert\"").expect(link).1;
        let notice = notice.split(['>', '<']).nth(1).unwrap_or_default();
        assert!(notice.contains(expected), "{name} {link}: {notice}");
        let opening = figure_html(&name.replace("nowhere", "sharing"), "", Lang::En);
        let (_, figure) = opening.split_once("data-figure").expect("a figure");
        let (picture, _) = figure.split_once("class=\"actions\"").expect("buttons");
        assert!(html.contains(picture), "{link}");
    }
}

const SITE: Site = Site {
    template: include_str!("../../../index.html"),
    base_url: None,
    repository_url: None,
    assets: "assets",
    compile_style: str::to_owned,
    playground: None,
};

/// Returns each lesson with its page, in each language.
fn lesson_pages() -> impl Iterator<Item = (&'static tsunagu_site::lesson::Lesson, Lang, String)> {
    let pages = |(index, lesson)| {
        Lang::ALL.map(|lang| (lesson, lang, SITE.render(Page::Lesson(index), lang)))
    };
    LESSONS.iter().enumerate().flat_map(pages)
}

#[test]
fn front_page_lists_the_numbered_lessons_before_the_diagnosis() {
    for lang in Lang::ALL {
        let html = searchable(&SITE.render(Page::Front, lang));
        let mut rest = html
            .split_once("data-figure=\"volumes\"")
            .expect("the figure")
            .1;
        for (number, lesson) in (1..).zip(LESSONS) {
            let title = format!("{number}. {}", lesson.title(lang));
            rest = rest.split_once(&title).expect(&title).1;
        }
        assert!(rest.contains(&paths::diagnosis(lang)));
    }
}

#[test]
fn lesson_page_has_its_figures_and_one_module_that_contains_them() {
    for (lesson, _, html) in lesson_pages() {
        let slugs: Vec<_> = lesson.figures().map(|figure| figure.slug).collect();
        assert_eq!(between(&html, "data-figure=\"", "\""), slugs);
        let [module] = between(&html, "\"../../assets/site-", "_bg.wasm")[1..] else {
            panic!("{} should load one module", lesson.slug);
        };
        let bundle = BUNDLES
            .iter()
            .find(|bundle| bundle.name == module)
            .expect(module);
        assert!(
            lesson.figures().all(|it| bundle.figures.contains(it)),
            "{}",
            lesson.slug
        );
    }
}

#[test]
fn rules_are_on_a_page_of_their_own() {
    for (lesson, lang, html) in lesson_pages() {
        assert_eq!(count(&html, "class", "rules"), 0, "{}", lesson.slug);
        let rules = SITE.render(Page::Rules, lang);
        let section = between(&rules, &format!("id=\"{}\"", lesson.slug), "</section>").concat();
        for rule in (lesson.rules)(lang) {
            assert!(
                section.contains(&format!("<code>{}</code>", rule.slug)),
                "{}",
                rule.slug
            );
        }
    }
}

#[test]
fn every_term_in_an_article_is_drawn_in_one_of_its_figures() {
    for (lesson, lang, html) in lesson_pages() {
        let terms = between((lesson.article)(lang), "](term:", ")");
        assert!(terms.len() >= 2, "{} in {lang:?}", lesson.slug);
        let figures = lesson.figures().map(|it| figure_html(it.slug, "", lang));
        // Some objects are drawn only after the first click.
        let steps = lesson
            .figures()
            .map(|it| figure_html(it.slug, &(it.hints)("")[0].code, lang));
        let drawn: String = figures.chain(steps).collect();
        for term in terms {
            assert!(
                count(&drawn, "data-term", term) > 0,
                "{}: {term}",
                lesson.slug
            );
            assert!(
                html.contains(&format!("[data-term='{term}']:is(:hover")),
                "{term} has no style"
            );
        }
    }
}

#[test]
fn pages_have_their_own_metadata_with_absolute_urls_if_the_site_has_one() {
    let base = "https://example.com/tsunagu/";
    let published = Site {
        base_url: Some(base),
        ..SITE
    };
    let sitemap = published.sitemap().expect("a sitemap");
    assert_eq!(SITE.sitemap(), None);
    let mut seen = BTreeSet::new();
    for (page, lang) in Page::all(&[]).flat_map(|page| Lang::ALL.map(|lang| (page, lang))) {
        let html = published.render(page, lang);
        assert!(html.contains(&format!("<html lang=\"{}\"", lang.tag())));
        for (start, end) in [("<title>", "<"), ("name=\"description\" content=\"", "\"")] {
            let text = between(&html, start, end).concat();
            assert!(
                text.len() > 20 && seen.insert(text),
                "{start} of {page:?} in {lang:?}"
            );
        }
        for other in Lang::ALL {
            let link = format!(
                "hreflang=\"{}\" href=\"{base}{}\"",
                other.tag(),
                page.path(other)
            );
            assert!(html.contains(&link), "{link}");
        }
        assert_eq!(
            count(&html, "content", &format!("{base}{}", page.preview(lang))),
            1
        );
        assert!(sitemap.contains(&format!("<loc>{base}{}</loc>", page.path(lang))));
    }
}

/// `tests/browser/page.test.mjs` tests the page of a site that does not know its URL.
#[test]
fn not_found_page_has_absolute_links_if_the_site_has_a_url() {
    let base = "https://example.com/tsunagu/";
    let published = Site {
        base_url: Some(base),
        ..SITE
    };
    let html = published.render_not_found();
    let (_, body) = html.split_once("<body>").expect("a body");
    assert_eq!(
        between(body, "href=\"", "\""),
        ["", "ja/", "en/"].map(|path| format!("{base}{path}"))
    );
}

#[test]
fn pages_link_to_the_repository_only_if_its_url_is_known() {
    let repository = "https://example.com/owner/tsunagu";
    let guide = format!("{repository}/blob/HEAD/docs/embedding.md");
    let published = Site {
        repository_url: Some(repository),
        ..SITE
    };
    for lang in Lang::ALL {
        let lesson = published.render(Page::Lesson(0), lang);
        assert_eq!(count(&lesson, "href", repository), 1);

        let embedding_section = |site: Site| {
            let front = site.render(Page::Front, lang);
            between(&front, "id=\"embedding\"", "</section>").concat()
        };
        let (linked, plain) = (embedding_section(published), embedding_section(SITE));
        assert_eq!(between(&linked, "href=\"", "\""), [repository, &guide]);
        assert!(plain.contains("docs/embedding.md"), "{plain}");
        assert!(!plain.contains("href") && !plain.contains('['), "{plain}");
    }
}

/// A placeholder is an HTML comment, such as `<!-- figure volumes -->`, that the page replaces.
#[test]
fn articles_have_one_placeholder_for_each_figure_and_table() {
    for entry in LESSONS {
        let figures = entry
            .figures()
            .map(|figure| format!("figure {}", figure.slug));
        let tables = entry
            .tables
            .iter()
            .map(|table| format!("table {}", table.name));
        let mut expected: Vec<_> = figures.chain(tables).collect();
        expected.push("next".into());
        expected.sort();
        for lang in Lang::ALL {
            let article = (entry.article)(lang);
            let mut comments = between(article, "<!-- ", " -->");
            comments.sort_unstable();
            assert_eq!(comments, expected, "{} in {lang:?}", entry.slug);
        }
    }
}

#[test]
fn articles_have_a_title_and_a_takeaway() {
    for (lesson, lang, html) in lesson_pages() {
        assert!((lesson.article)(lang).starts_with("# "), "{}", lesson.slug);
        assert!(
            !lesson.title(lang).contains(['`', '*', '[']),
            "{}",
            lesson.slug
        );
        // The only block quote is the takeaway.
        assert_eq!(html.matches("<blockquote>").count(), 1, "{}", lesson.slug);
        // CommonMark does not recognize emphasis next to some Japanese punctuation, and then leaves
        // the literal `**` in the HTML.
        let (_, body) = html.split_once("<body>").expect("a body");
        assert!(!body.contains("**"), "{} in {lang:?}", lesson.slug);
    }
}

#[test]
fn every_figure_is_in_exactly_one_bundle() {
    let mut bundled: Vec<_> = tsunagu_figures::all().map(|figure| figure.slug).collect();
    let mut all: Vec<_> = figures().map(|figure| figure.slug).collect();
    bundled.sort_unstable();
    all.sort_unstable();
    assert_eq!(bundled, all);
}

#[test]
fn every_used_css_custom_property_is_defined() {
    assert_custom_properties_defined(&(stylesheet(&BUNDLES) + PAGE_STYLE));
}
