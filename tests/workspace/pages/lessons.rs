//! Renders every lesson to HTML on the host, without a browser.

use super::html::{count, html, lesson};
use tsunagu_i18n::Lang;
use tsunagu_lessons::permalink;
use tsunagu_ui::style::PAGE_STYLE;
use tsunagu_web::lessons::LESSONS;
use tsunagu_web::page::{Page, PageProps, Route};
use tsunagu_web::style::stylesheet;

#[test]
fn every_lesson_shows_its_title_in_both_languages() {
    for entry in LESSONS {
        for lang in Lang::ALL {
            let html = lesson(entry.slug, "", lang, true);
            assert_eq!(count(&html, "data-lesson", entry.slug), 1, "{}", entry.slug);
            assert!(
                html.contains((entry.title)(lang)),
                "{} in {lang:?}",
                entry.slug
            );
        }
    }
}

/// The embedding site may forbid all of these.
#[test]
fn no_lesson_has_inline_styles_handlers_or_urls() {
    for entry in LESSONS {
        let html = lesson(entry.slug, "", Lang::Ja, true);
        for forbidden in [" style=", " onclick=", "http:", "https:", "url("] {
            assert!(!html.contains(forbidden), "{forbidden} in {}", entry.slug);
        }
    }
}

#[test]
fn volumes_lesson_renders_every_control() {
    let html = lesson("volumes", "", Lang::En, true);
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
    let html = lesson("volumes", "", Lang::En, true);
    assert_eq!(count(&html, "data-pod", "web-1"), 1);
    assert_eq!(html.matches("button suggested").count(), 1);
}

#[test]
fn chapter_controls_omit_undo_and_links() {
    let html = lesson("volumes", "", Lang::En, false);
    let has_action = |action| count(&html, "data-action", action) > 0;
    assert_eq!(
        ["undo", "redo", "copy-link", "reset"].map(has_action),
        [false, false, false, true]
    );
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
        let html = lesson(name, link, Lang::En, true);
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
            theme: "auto",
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

#[test]
fn lesson_page_lists_its_rules() {
    for (index, entry) in LESSONS.iter().enumerate() {
        let route = Route::Lesson {
            lesson: entry.slug.to_owned(),
            state: String::new(),
        };
        let html = html::<Page>(PageProps {
            lang: Lang::En,
            theme: "auto",
            route,
        });
        for rule in (tsunagu_web::lessons::ARTICLES[index].rules)(Lang::En) {
            assert!(
                html.contains(&format!("<code>{}</code>", rule.slug)),
                "{}: {}",
                entry.slug,
                rule.slug
            );
        }
    }
}

/// An undefined property yields no color: a box turns black and a badge loses its background.
#[test]
fn every_used_css_custom_property_is_defined() {
    let sheet = stylesheet() + PAGE_STYLE;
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
