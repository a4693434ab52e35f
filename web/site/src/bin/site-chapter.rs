//! The figures of the `volumes` lesson.

use tsunagu_figures::{CHAPTER, terminal};

fn main() {
    tsunagu_site::island::start(CHAPTER.figures, Some(terminal::chapter));
}
