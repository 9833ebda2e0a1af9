//! A technical term, explained on hover and on keyboard focus.

use wasm_bindgen::JsCast;
use web_sys::{Element, Node};
use yew::{Component, Context, FocusEvent, Html, KeyboardEvent, MouseEvent, NodeRef, PointerEvent, Properties, html};

#[derive(PartialEq, Properties)]
pub struct TermProps {
    pub word: String,
    pub title: String,
    pub meaning: String,
    /// Whether the term is an identifier from Kafka's code.
    #[prop_or_default]
    pub code: bool,
    /// The link to a lesson step that demonstrates the term.
    #[prop_or_default]
    pub moment: Option<String>,
}

pub enum TermMsg {
    Show,
    Hide,
}

pub struct Term {
    /// The element that contains both the term and its tooltip.
    whole: NodeRef,
    word: NodeRef,
    /// The position of the tooltip, while it is shown.
    tooltip_position: Option<TooltipPosition>,
    id: String,
}

#[derive(Clone, Copy)]
struct TooltipPosition {
    left: f64,
    /// The distance in pixels to the top of the window, or to its bottom if the tooltip is above the term.
    edge: f64,
    above: bool,
}

/// The width of the tooltip, in pixels.
const WIDTH: f64 = 288.0;
const MARGIN: f64 = 12.0;

impl Component for Term {
    type Message = TermMsg;
    type Properties = TermProps;

    fn create(ctx: &Context<Self>) -> Self {
        let letter = |c: char| if c.is_ascii_alphanumeric() { c } else { '-' };
        let slug: String = ctx.props().word.chars().map(letter).collect();
        Self {
            whole: NodeRef::default(),
            word: NodeRef::default(),
            tooltip_position: None,
            id: format!("term-{slug}"),
        }
    }

    fn update(&mut self, _ctx: &Context<Self>, msg: TermMsg) -> bool {
        let before = self.tooltip_position.is_some();
        self.tooltip_position = match msg {
            TermMsg::Show => self.word.cast::<Element>().and_then(|word| position_beside(&word)),
            TermMsg::Hide => None,
        };
        before || self.tooltip_position.is_some()
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        let link = ctx.link();
        let on_key = link.batch_callback(|event: KeyboardEvent| {
            if !matches!(event.key().as_str(), "Enter" | " ") {
                return None;
            }
            event.prevent_default();
            event.stop_propagation();
            Some(TermMsg::Show)
        });
        // Hide the explanation when the focus leaves, unless it only moves from the word to the link in the
        // explanation.
        let whole = self.whole.clone();
        let on_leave = link.batch_callback(move |event: FocusEvent| {
            let next = event.related_target().and_then(|next| next.dyn_into::<Node>().ok());
            (!whole.get()?.contains(next.as_ref())).then_some(TermMsg::Hide)
        });
        let word = self.word.clone();
        let on_escape = link.batch_callback(move |event: KeyboardEvent| {
            if event.key() != "Escape" {
                return None;
            }
            // The link in the explanation may have the focus, and is about to go.
            word.cast::<web_sys::HtmlElement>()?.focus().ok();
            Some(TermMsg::Hide)
        });
        html! {
            <span
                ref={self.whole.clone()}
                onpointerenter={link.callback(|_| TermMsg::Show)}
                // A finger leaves as soon as it is lifted, which would hide the explanation at once.
                onpointerleave={link.batch_callback(|event: PointerEvent| (event.pointer_type() != "touch").then_some(TermMsg::Hide))}
                onfocusout={on_leave}
                onkeydown={on_escape}
            >
                <span
                    ref={self.word.clone()}
                    class={if props.code { "term mono" } else { "term" }}
                    translate={props.code.then_some("no")}
                    role="button"
                    tabindex="0"
                    aria-describedby={self.tooltip_position.map(|_| self.id.clone())}
                    onclick={link.callback(|_| TermMsg::Show)}
                    onfocus={link.callback(|_: FocusEvent| TermMsg::Show)}
                    onkeydown={on_key}
                >
                    // A long name of a setting may wrap after each dot.
                    { for props.word.split_inclusive('.').map(|part| html! { <>{ part.to_owned() }if part.ends_with('.') { <wbr /> }</> }) }
                </span>
                // `moment` is the address of a lesson step that shows the term.
                if let Some(position) = self.tooltip_position {
                    <span class={if props.moment.is_some() { "meaning leads" } else { "meaning" }} role="tooltip" id={self.id.clone()} style={position.style()}>
                        <strong>{ props.title.clone() }</strong>{ " " }{ props.meaning.clone() }
                        // The link opens a new tab, so that the reader's position in this lesson is kept. Pressing it
                        // must not take the focus from the word, which could hide the link before the click.
                        if let Some(moment) = &props.moment {
                            <a href={moment.clone()} target="_blank" onmousedown={|event: MouseEvent| event.prevent_default()}>{ "See it happen, in a new tab" }</a>
                        }
                    </span>
                }
            </span>
        }
    }
}

impl TooltipPosition {
    fn style(self) -> String {
        let side = if self.above { "bottom" } else { "top" };
        format!("left: {:.0}px; {side}: {:.0}px; width: {WIDTH}px", self.left, self.edge)
    }
}

/// Positions the tooltip inside the window: below the term, or above it if the term is in the lower part of the window.
fn position_beside(word: &Element) -> Option<TooltipPosition> {
    let window = gloo::utils::window();
    let width = window.inner_width().ok()?.as_f64()?;
    let height = window.inner_height().ok()?.as_f64()?;
    let word = word.get_bounding_client_rect();
    let left = word.left().min(width - WIDTH - MARGIN).max(MARGIN);
    let above = word.bottom() > height * 0.6;
    let edge = if above {
        height - word.top() + 6.0
    } else {
        word.bottom() + 6.0
    };
    Some(TooltipPosition { left, edge, above })
}
