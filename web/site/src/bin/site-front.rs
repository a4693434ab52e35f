//! The figure of the front page. Without its YAML and kubectl panel, it needs no `cluster` simulator.

fn main() {
    tsunagu_site::island::start(&[tsunagu_figures::volumes::FIGURE], None);
}
