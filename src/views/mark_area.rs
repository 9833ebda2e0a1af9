//! A transparent overlay on an element that a lesson step highlights. It scrolls the element into view. While a lesson
//! author picks an element to highlight, every element has an overlay, and the editor handles clicks on it.

use crate::context::{Pace, use_run};
use partitura_scene::marks::MarkBounds;
use web_sys::Element;
use yew::prelude::*;

/// The margin above and below a highlighted element, for its label, in CSS pixels.
const MARGIN: i32 = 26;

/// Renders a highlight overlay for each named rectangle, relative to the nearest positioned ancestor.
pub fn mark_areas(areas: &[MarkBounds]) -> Html {
    let area = |(index, (name, rect)): (usize, &MarkBounds)| {
        // Areas with the same name are distinguished by their order.
        let earlier = areas[..index].iter().filter(|(other, _)| other == name).count();
        let x = rect.x;
        let y = rect.y;
        let w = rect.w;
        let h = rect.h;
        let style = format!("left:{x:.0}px;top:{y:.0}px;width:{w:.0}px;height:{h:.0}px");
        html! { <MarkArea key={format!("{name} {earlier}")} name={name.clone()} {style} /> }
    };
    html! { <div class="mark-areas" data-screen-only="">{ for areas.iter().enumerate().map(area) }</div> }
}

#[derive(PartialEq, Properties)]
struct MarkAreaProps {
    name: AttrValue,
    #[prop_or_default]
    style: Option<AttrValue>,
}

/// The highlight over one element of a picture. Scrolls itself into view when the step or its position changes.
#[partitura_component::component]
fn MarkArea(MarkAreaProps { name, style }: &MarkAreaProps) -> Html {
    let step = use_run(Pace::Panel).read().playback.step_number();
    let area = use_node_ref();
    let last = use_mut_ref(|| None);
    use_effect({
        let area = area.clone();
        move || {
            let Some((viewport, position)) = area.cast().as_ref().and_then(PositionInView::measure) else {
                return;
            };
            // Scroll only after a change, so that the user can scroll away.
            let has_changed = last.replace(Some((step, position))) != Some((step, position));
            // A picture that fits can be a fraction of a pixel too high, and would twitch.
            if has_changed && viewport.scroll_height() > viewport.client_height() {
                viewport.set_scroll_top(position.nearest_scroll_top(viewport.scroll_top()));
            }
        }
    });
    html! { <i ref={area} class="mark-area" {style} title={name} aria-hidden="true" data-mark={name} /> }
}

/// The position of a highlighted area in its scrolling picture, in CSS pixels. Used instead of `scrollIntoView`, which
/// would scroll the whole page on a phone.
#[derive(Clone, Copy, PartialEq)]
struct PositionInView {
    top: i32,
    height: i32,
    viewport_height: i32,
}

impl PositionInView {
    /// Returns the scroll container of `area`, and the position within it. `None` if there is none, or while a lesson
    /// author picks an element to highlight.
    fn measure(area: &Element) -> Option<(Element, Self)> {
        let around = |selector| area.closest(selector).ok().flatten();
        let viewport = around(".clients-room, [data-picture]")?;
        if around("[data-marking]").is_some() {
            return None;
        }
        let hotspot = area.get_bounding_client_rect();
        let seen = viewport.get_bounding_client_rect();
        let position = Self {
            top: (hotspot.top() - seen.top()).round() as i32 + viewport.scroll_top(),
            height: hotspot.height().round() as i32,
            viewport_height: viewport.client_height(),
        };
        Some((viewport, position))
    }

    /// Returns the scroll offset nearest to `now` that shows the area. If the area is taller than the viewport, its top
    /// is shown.
    fn nearest_scroll_top(self, now: i32) -> i32 {
        let margin = ((self.viewport_height - self.height) / 2).clamp(0, MARGIN);
        now.max(self.top + self.height + margin - self.viewport_height)
            .min(self.top - margin)
    }
}
