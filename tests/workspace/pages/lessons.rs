//! Renders every lesson to HTML on the host, without a browser.

use super::html::{count, figure_html, figure_html_with_chapter_controls, html};
use tsunagu_figures::BUNDLES;
use tsunagu_figures::style::stylesheet;
use tsunagu_i18n::Lang;
use tsunagu_lessons::permalink;
use tsunagu_site::layout::Theme;
use tsunagu_site::lessons::{LESSONS, figures};
use tsunagu_site::page::{Page, PageProps, Route};
use tsunagu_ui::style::PAGE_STYLE;

#[test]
fn every_figure_shows_its_title_in_both_languages() {
    for entry in figures() {
        for lang in Lang::ALL {
            let html = figure_html(entry.slug, "", lang);
            assert_eq!(count(&html, "data-lesson", entry.slug), 1, "{}", entry.slug);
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
fn volumes_lesson_renders_every_control() {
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
        "redo",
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
    for role in ["badge", "verdict", "log"] {
        assert_eq!(count(&html, "data-role", role), 1, "{role}");
    }
    for node in ["node-a", "node-b"] {
        assert_eq!(count(&html, "data-node", node), 1, "{node}");
    }
}

#[test]
fn initial_view_has_a_pod_and_one_highlighted_button() {
    let html = figure_html("volumes", "", Lang::En);
    assert_eq!(count(&html, "data-pod", "web-1"), 1);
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
fn invalid_link_shows_an_alert_and_resets_the_lesson() {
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
        ("nowhere", "", "does not exist"),
    ];
    for (name, link, expected) in cases {
        let html = figure_html(name, link, Lang::En);
        let notice = html.split_once("role=\"alert\"").expect(link).1;
        let notice = notice.split(['>', '<']).nth(1).unwrap_or_default();
        assert!(notice.contains(expected), "{name} {link}: {notice}");
        assert_eq!(count(&html, "data-pod", "web-1"), 1, "{link}");
    }
}

#[test]
fn front_page_shows_the_first_lesson_and_links_to_all() {
    for lang in Lang::ALL {
        let html = html::<Page>(PageProps {
            lang,
            theme: Theme::Auto,
            route: Route::Front,
        });
        assert_eq!(count(&html, "data-lesson", LESSONS[0].slug), 1);
        for lesson in LESSONS {
            assert_eq!(
                count(&html, "href", &format!("#{}", lesson.slug)),
                1,
                "{}",
                lesson.slug
            );
        }
    }
}

/// Renders the page of a lesson.
fn lesson_page(slug: &str, lang: Lang) -> String {
    let route = Route::Lesson {
        slug: slug.to_owned(),
        state: String::new(),
    };
    html::<Page>(PageProps {
        lang,
        theme: Theme::Auto,
        route,
    })
}

/// Returns the pieces of `text` between `start` and the next `end`.
fn between<'a>(text: &'a str, start: &str, end: &str) -> Vec<&'a str> {
    let pieces = text.split(start).skip(1);
    pieces.filter_map(|rest| rest.split(end).next()).collect()
}

#[test]
fn lesson_page_has_its_figures_and_rules() {
    for entry in LESSONS {
        for lang in Lang::ALL {
            let html = lesson_page(entry.slug, lang);
            let slugs: Vec<_> = entry.figures.iter().map(|figure| figure.slug).collect();
            assert_eq!(between(&html, "data-lesson=\"", "\""), slugs);
            for rule in (entry.rules)(lang) {
                let code = format!("<code>{}</code>", rule.slug);
                assert!(html.contains(&code), "{}: {}", entry.slug, rule.slug);
            }
        }
    }
}

/// A placeholder is an HTML comment, such as `<!-- figure volumes -->`, that the page replaces.
#[test]
fn articles_have_one_placeholder_for_each_figure_and_table() {
    for entry in LESSONS {
        let figures = entry
            .figures
            .iter()
            .map(|figure| format!("figure {}", figure.slug));
        let tables = entry
            .tables
            .iter()
            .map(|table| format!("table {}", table.name));
        let mut expected: Vec<_> = figures.chain(tables).collect();
        expected.extend(["next".into(), "rules".into()]);
        expected.sort();
        for lang in Lang::ALL {
            let article = (entry.article)(lang);
            let mut comments = between(article, "<!-- ", " -->");
            comments.sort_unstable();
            assert_eq!(comments, expected, "{} in {lang:?}", entry.slug);
            assert_ne!(entry.title(lang), entry.slug, "the article has a title");
            assert!(
                !entry.title(lang).contains(['<', '&']),
                "{}",
                entry.title(lang)
            );
            // The only block quote is the takeaway.
            assert_eq!(article.matches("<blockquote>").count(), 1, "{}", entry.slug);
            // CommonMark does not recognize emphasis next to some Japanese punctuation, and then
            // leaves the literal `**` in the HTML.
            assert!(!article.contains("**"), "{} in {lang:?}", entry.slug);
        }
    }
}

#[test]
fn in_page_links_lead_to_a_figure() {
    for entry in LESSONS {
        for lang in Lang::ALL {
            let html = lesson_page(entry.slug, lang);
            for link in between(&html, "href=\"#", "\"") {
                if let Route::Lesson { slug, state } = Route::parse(link) {
                    let target = figure_html(&slug, &state, lang);
                    assert_eq!(count(&target, "role", "alert"), 0, "#{link}");
                }
            }
        }
    }
}

#[test]
fn every_figure_is_in_exactly_one_bundle() {
    let bundled = BUNDLES.iter().flat_map(|bundle| bundle.figures);
    let mut bundled: Vec<_> = bundled.map(|figure| figure.slug).collect();
    let mut all: Vec<_> = figures().map(|figure| figure.slug).collect();
    bundled.sort_unstable();
    all.sort_unstable();
    assert_eq!(bundled, all);
}

/// An undefined property yields no color: a box turns black and a badge loses its background.
#[test]
fn every_used_css_custom_property_is_defined() {
    let sheet = stylesheet() + PAGE_STYLE + tsunagu_diagnosis_view::STYLE;
    for kind in ["default", "tsunagu"] {
        let uses: Vec<&str> = sheet.split(&format!("var(--{kind}-")).skip(1).collect();
        assert!(uses.len() > 10, "{kind}");
        for name in uses.iter().filter_map(|rest| rest.split([')', ',']).next()) {
            assert!(
                sheet.contains(&format!("--{kind}-{name}:")),
                "--{kind}-{name}"
            );
        }
    }
}
