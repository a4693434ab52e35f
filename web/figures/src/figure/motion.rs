//! Motion that shows the cause of a change, played with the Web Animations API.
//!
//! A figure turns the events of its model into [`Cue`]s, which refer to its elements by CSS
//! selector. The DOM always has the final state, and the cues are played on top of it from the next
//! frame. A click therefore never waits for them, and nothing is lost when they are skipped: under
//! `prefers-reduced-motion`, on the next click, or once the figure is off screen.
//!
//! A *token* is a small marker that moves across the picture, for example to show a request on its
//! way to a node. Its *route* is the list of elements that it passes through.

use gloo::events::EventListener;
use gloo::utils::{document, window};
use js_sys::{Array, JSON};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::prelude::*;
use web_sys::{Element, IntersectionObserver, IntersectionObserverEntry};
use yew::prelude::*;

/// One animation. Times are in milliseconds since the click or, while a figure plays back simulated
/// events, since the first event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cue {
    pub(crate) start: u32,
    pub(crate) duration: u32,
    pub(crate) effect: Effect,
}

/// What a [`Cue`] does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Effect {
    /// A token passes through the centers of all elements that match the selectors in `route`, in
    /// order. Nothing happens if fewer than two elements match.
    Travel {
        token: Token,
        route: Vec<String>,
        direction: Direction,
    },
    /// The matching elements have the style `from` until the cue starts, and then transition to
    /// their normal style.
    Change {
        selector: String,
        /// The CSS properties before the change, as the members of a JSON object.
        from: &'static str,
    },
}

/// The kind of a marker that moves across the picture. Each kind has its own shape and color.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Token {
    /// A request, such as an attach.
    Request,
    /// A request that will be rejected.
    Rejected,
    /// Data.
    Data,
    /// An acknowledgment.
    Reply,
    /// A pod that is taken from a pool and assigned to a user.
    Pod,
}

/// How a token follows its route.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    /// From the start to the end.
    Forward,
    /// From the end to the start.
    Backward,
    /// To the end, and part of the way back.
    Bounce,
}

impl Cue {
    /// The percentage of a [`Direction::Bounce`] cue's duration after which the token turns back.
    const BOUNCE_AT: u32 = 65;

    /// Sends a token through the elements that match the CSS selectors in `route`.
    #[must_use]
    pub fn travel(
        start: u32,
        duration: u32,
        token: Token,
        route: &[String],
        direction: Direction,
    ) -> Cue {
        let effect = Effect::Travel {
            token,
            route: route.to_vec(),
            direction,
        };
        Cue {
            start,
            duration,
            effect,
        }
    }

    /// Hides the matching elements until `start`.
    pub(crate) fn appear(start: u32, selector: impl Into<String>) -> Cue {
        Cue::change_from(start, selector, r#""opacity":0"#)
    }

    /// Gives the matching elements the style `from` until `start`. See [`Effect::Change`].
    pub(crate) fn change_from(start: u32, selector: impl Into<String>, from: &'static str) -> Cue {
        let selector = selector.into();
        Cue {
            start,
            duration: 160,
            effect: Effect::Change { selector, from },
        }
    }

    /// Makes the cue take this many milliseconds.
    pub(crate) fn lasting(self, duration: u32) -> Cue {
        Cue { duration, ..self }
    }

    /// Returns the time at which this cue changes the picture, or `None` if it only moves a token.
    pub(crate) fn change(&self) -> Option<u32> {
        matches!(self.effect, Effect::Change { .. }).then_some(self.start)
    }

    /// Returns the time at which a token reaches the end of its route.
    pub(crate) fn arrival(&self) -> u32 {
        match self.effect {
            Effect::Travel {
                direction: Direction::Bounce,
                ..
            } => self.start + self.duration * Cue::BOUNCE_AT / 100,
            _ => self.start + self.duration,
        }
    }
}

/// Adds cues that hide the text below the picture and the outline of the suggested control until
/// the last change to the picture. The announcement for screen readers is not delayed.
pub(crate) fn with_feedback_last(mut cues: Vec<Cue>) -> Vec<Cue> {
    if let Some(end) = cues.iter().filter_map(Cue::change).max() {
        cues.extend([
            Cue::appear(end, ".feedback"),
            Cue::change_from(end, ".suggested", r#""outlineColor":"transparent""#),
        ]);
    }
    cues
}

impl Token {
    const fn class(self) -> &'static str {
        match self {
            Token::Request => "request",
            Token::Rejected => "rejected",
            Token::Data => "data",
            Token::Reply => "reply",
            Token::Pod => "moving-pod",
        }
    }
}

/// Properties for [`Motion`].
#[derive(Clone, PartialEq, Properties)]
pub struct MotionProps {
    /// Changing this value stops the running animations and starts `cues`.
    pub run: usize,
    /// The animations.
    pub cues: Rc<[Cue]>,
    /// How many milliseconds to skip at the start of the animations.
    #[prop_or_default]
    pub elapsed: u32,
    /// Whether the tokens are frozen at their positions after `elapsed` milliseconds.
    #[prop_or_default]
    pub is_paused: bool,
}

/// Plays [`Cue`]s, and renders the layer over a figure in which their tokens move. It must be a
/// child of the figure's root element.
#[component]
pub fn Motion(props: &MotionProps) -> Html {
    let layer = use_node_ref();
    use_effect_with(props.run, {
        let (layer, props) = (layer.clone(), props.clone());
        move |_| {
            let layer = layer.cast::<Element>().filter(|_| !props.cues.is_empty());
            let run = layer.and_then(|layer| Run::start(layer, props));
            move || drop(run)
        }
    });
    html! { <div class="motion" aria-hidden="true" ref={layer} /> }
}

// web-sys has `Element.animate` only among its unstable APIs.
#[wasm_bindgen]
extern "C" {
    type Animatable;
    type Animation;

    #[wasm_bindgen(method)]
    fn animate(this: &Animatable, keyframes: &JsValue, options: &JsValue) -> Animation;

    #[wasm_bindgen(method)]
    fn cancel(this: &Animation);
    #[wasm_bindgen(method)]
    fn pause(this: &Animation);
}

/// Returns whether the browser matches a CSS media query.
#[must_use]
pub fn matches_media(query: &str) -> bool {
    matches!(window().match_media(query), Ok(Some(list)) if list.matches())
}

/// Returns whether the reader has asked for less motion.
#[must_use]
pub fn prefers_reduced_motion() -> bool {
    matches_media("(prefers-reduced-motion: reduce)")
}

/// Cues that are about to play, or playing. Dropping this stops them.
struct Run {
    animator: Rc<Animator>,
    /// The ID and the callback of the `requestAnimationFrame` request that starts the cues.
    frame: Option<(i32, Closure<dyn FnMut()>)>,
    _on_resize: EventListener,
}

impl Run {
    fn start(layer: Element, props: MotionProps) -> Option<Run> {
        if prefers_reduced_motion() {
            return None;
        }
        let animator = Rc::new(Animator {
            layer,
            props,
            animations: RefCell::default(),
            off_screen: RefCell::default(),
            width: Cell::default(),
        });
        let on_resize = EventListener::new(&window(), "resize", {
            let animator = animator.clone();
            move |_| animator.follow_width()
        });
        let mut run = Run {
            animator: animator.clone(),
            frame: None,
            _on_resize: on_resize,
        };
        // These cues continue the previous run's animations, so start them now to avoid a frame
        // without them.
        if animator.props.elapsed > 0 {
            animator.play();
            return Some(run);
        }
        // Measuring the elements forces a layout, so wait for the next frame, which needs a layout
        // anyway.
        let on_frame = Closure::once(move || animator.play());
        let id = window().request_animation_frame(on_frame.as_ref().unchecked_ref());
        run.frame = Some((id.ok()?, on_frame));
        Some(run)
    }
}

impl Drop for Run {
    fn drop(&mut self) {
        if let Some((id, _)) = self.frame {
            let _ = window().cancel_animation_frame(id);
        }
        self.animator.stop();
    }
}

struct Animator {
    layer: Element,
    props: MotionProps,
    animations: RefCell<Vec<Animation>>,
    off_screen: RefCell<Option<ViewportObserver>>,
    /// The width of the layer when the routes were measured, in pixels.
    width: Cell<Option<i32>>,
}

impl Animator {
    fn play(self: Rc<Animator>) {
        let MotionProps {
            ref cues,
            elapsed,
            is_paused,
            ..
        } = self.props;
        // While paused, skip style changes, and show only the tokens that are already moving.
        let cues = Vec::from_iter(cues.iter().filter(|cue| {
            cue.start + cue.duration > elapsed
                && (!is_paused || (cue.change().is_none() && cue.start < elapsed))
        }));
        // Measure everything before the first token changes the DOM.
        let routes: Vec<_> = cues.iter().map(|cue| self.measure(cue)).collect();
        self.width.set(Some(self.layer.client_width()));
        for (cue, points) in cues.iter().zip(routes) {
            match &cue.effect {
                Effect::Change { selector, from } => {
                    let keyframes = format!(r#"[{{{from},"offset":0}}]"#);
                    for element in self.find(selector) {
                        self.animate(&element, &keyframes, cue, "backwards");
                    }
                }
                Effect::Travel {
                    token,
                    direction,
                    route,
                } if points.len() > 1 => {
                    if let Ok(element) = document().create_element("i") {
                        element.set_class_name(token.class());
                        // Data has the color of the pod at the end of its route.
                        let end = route.last().and_then(|end| self.find(end).pop());
                        if let Some(writer) = end.and_then(|end| end.get_attribute("data-writer")) {
                            let _ = element.set_attribute("data-writer", &writer);
                        }
                        let _ = self.layer.append_child(&element);
                        self.animate(&element, &keyframes(points, *direction), cue, "none");
                    }
                }
                Effect::Travel { .. } => {}
            }
        }
        let animator = Rc::downgrade(&self);
        let stop = move || {
            animator
                .upgrade()
                .iter()
                .for_each(|animator| animator.stop())
        };
        self.off_screen
            .replace(ViewportObserver::on_leave(&self.layer, stop));
    }

    /// Ends the animations if their routes were measured for another width. Paused tokens are
    /// placed again.
    fn follow_width(self: &Rc<Animator>) {
        let width = self.layer.client_width();
        if self.width.get().is_some_and(|measured| measured != width) {
            self.stop();
            if self.props.is_paused {
                self.clone().play();
            }
        }
    }

    fn stop(&self) {
        self.animations.take().iter().for_each(Animation::cancel);
        self.layer.set_text_content(None);
    }

    fn find(&self, selector: &str) -> Vec<Element> {
        let figure = self.layer.parent_element();
        let nodes = figure.and_then(|figure| figure.query_selector_all(selector).ok());
        let nodes = nodes.map(|nodes| Array::from(&nodes)).unwrap_or_default();
        nodes.iter().map(JsCast::unchecked_into).collect()
    }

    /// Returns the points of a cue's route, in pixels from the top left corner of the [`Motion`]
    /// layer.
    fn measure(&self, cue: &Cue) -> Vec<Point> {
        let Effect::Travel { route, .. } = &cue.effect else {
            return Vec::new();
        };
        let origin = self.layer.get_bounding_client_rect();
        let center = |element: Element| {
            let rect = element.get_bounding_client_rect();
            let x = rect.x() + rect.width() / 2.0 - origin.x();
            let y = rect.y() + rect.height() / 2.0 - origin.y();
            (x as i32, y as i32)
        };
        let elements = route.iter().flat_map(|selector| self.find(selector));
        elements.map(center).collect()
    }

    fn animate(&self, element: &Element, keyframes: &str, cue: &Cue, fill: &str) {
        let (start, duration) = (cue.start as i32 - self.props.elapsed as i32, cue.duration);
        let options = format!(r#"{{"delay":{start},"duration":{duration},"fill":"{fill}"}}"#);
        if let (Ok(keyframes), Ok(options)) = (JSON::parse(keyframes), JSON::parse(&options)) {
            let element: &Animatable = element.unchecked_ref();
            let animation = element.animate(&keyframes, &options);
            if self.props.is_paused {
                animation.pause();
            }
            self.animations.borrow_mut().push(animation);
        }
    }
}

type Point = (i32, i32);

/// Returns the JSON keyframes of a token that moves through two or more points at a constant speed.
fn keyframes(mut points: Vec<Point>, direction: Direction) -> String {
    if direction == Direction::Backward {
        points.reverse();
    }
    let mut distances = vec![0];
    for (index, pair) in points.windows(2).enumerate() {
        let (dx, dy) = (pair[1].0 - pair[0].0, pair[1].1 - pair[0].1);
        distances.push(distances[index] + f64::from(dx * dx + dy * dy).sqrt() as u32);
    }
    let length = distances[points.len() - 1].max(1);
    let keyframe = |(x, y): Point, percent: u32, opacity: u8| {
        format!(r#"{{"translate":"{x}px {y}px","offset":{percent}e-2,"opacity":{opacity}}}"#)
    };
    let arrival = match direction {
        Direction::Bounce => Cue::BOUNCE_AT,
        _ => 100,
    };
    let stops = points.iter().zip(distances);
    let mut frames: Vec<String> = stops
        .map(|(&point, distance)| keyframe(point, distance * arrival / length, 1))
        .collect();
    if let (Direction::Bounce, [first, .., last]) = (direction, &points[..]) {
        let rebound = ((first.0 + last.0) / 2, (first.1 + last.1) / 2);
        frames.push(keyframe(rebound, 100, 0));
    }
    format!("[{}]", frames.join(","))
}

/// Watches an element enter or leave the viewport, until this is dropped.
pub struct ViewportObserver {
    observer: IntersectionObserver,
    _callback: Closure<dyn Fn(Array)>,
}

impl ViewportObserver {
    /// Calls `action` if the element is in the viewport, and whenever it enters it.
    pub fn on_enter(element: &Element, action: impl Fn() + 'static) -> Option<Self> {
        Self::new(element, true, action)
    }

    /// Calls `action` if the element is outside the viewport, and whenever it leaves it.
    pub fn on_leave(element: &Element, action: impl Fn() + 'static) -> Option<Self> {
        Self::new(element, false, action)
    }

    fn new(element: &Element, is_inside: bool, action: impl Fn() + 'static) -> Option<Self> {
        let callback = Closure::<dyn Fn(Array)>::new(move |entries: Array| {
            let latest: IntersectionObserverEntry = entries.at(-1).unchecked_into();
            if latest.is_intersecting() == is_inside {
                action();
            }
        });
        let observer = IntersectionObserver::new(callback.as_ref().unchecked_ref()).ok()?;
        observer.observe(element);
        Some(ViewportObserver {
            observer,
            _callback: callback,
        })
    }
}

impl Drop for ViewportObserver {
    fn drop(&mut self) {
        self.observer.disconnect();
        // WebKit would still deliver the entries that are pending, to the dropped callback.
        self.observer.take_records();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the position and the offset of each keyframe.
    fn stops(direction: Direction) -> Vec<String> {
        let json = keyframes(vec![(0, 0), (0, 10), (30, 10)], direction);
        let frames: Vec<serde_json::Value> = serde_json::from_str(&json).expect("valid JSON");
        let stop =
            |frame: &serde_json::Value| format!("{} {}", frame["translate"], frame["offset"]);
        frames.iter().map(stop).collect()
    }

    #[test]
    fn a_token_moves_at_a_constant_speed() {
        let backward = [
            r#""30px 10px" 0.0"#,
            r#""0px 10px" 0.75"#,
            r#""0px 0px" 1.0"#,
        ];
        assert_eq!(stops(Direction::Backward), backward);
    }

    #[test]
    fn a_bounce_reaches_the_obstacle_and_turns_back() {
        let end = [r#""30px 10px" 0.65"#, r#""15px 5px" 1.0"#];
        assert_eq!(stops(Direction::Bounce)[2..], end);
    }
}
