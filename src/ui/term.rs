//! A technical term, explained on hover and on keyboard focus.

use partitura_markup::html;
use web_sys::Element;
use yew::{Component, Context, FocusEvent, Html, KeyboardEvent, NodeRef, Properties};

#[derive(PartialEq, Properties)]
pub struct Props {
    pub word: String,
    pub title: String,
    pub meaning: String,
    /// Whether it is a name in Kafka's code.
    #[prop_or_default]
    pub code: bool,
}

pub enum Msg {
    Show,
    Hide,
}

pub struct Term {
    word: NodeRef,
    /// The place of the explanation, while it is shown.
    place: Option<Place>,
    id: String,
}

#[derive(Clone, Copy)]
struct Place {
    left: f64,
    /// The distance to the top of the window, or to its bottom if the explanation is above the word.
    edge: f64,
    above: bool,
}

/// Width of the explanation.
const WIDTH: f64 = 288.0;
const MARGIN: f64 = 12.0;

impl Component for Term {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let letter = |c: char| if c.is_ascii_alphanumeric() { c } else { '-' };
        let slug: String = ctx.props().word.chars().map(letter).collect();
        Self {
            word: NodeRef::default(),
            place: None,
            id: format!("term-{slug}"),
        }
    }

    fn update(&mut self, _ctx: &Context<Self>, msg: Msg) -> bool {
        let before = self.place.is_some();
        self.place = match msg {
            Msg::Show => self.word.cast::<Element>().and_then(|word| place_beside(&word)),
            Msg::Hide => None,
        };
        before || self.place.is_some()
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        let link = ctx.link();
        let on_key = link.batch_callback(|event: KeyboardEvent| match event.key().as_str() {
            "Escape" => Some(Msg::Hide),
            "Enter" | " " => {
                event.prevent_default();
                event.stop_propagation();
                Some(Msg::Show)
            }
            _ => None,
        });
        html! {
            <span
                ref={self.word.clone()}
                class={if props.code { "term mono" } else { "term" }}
                role="button"
                tabindex="0"
                aria-describedby={self.place.map(|_| self.id.clone())}
                onpointerenter={link.callback(|_| Msg::Show)}
                onpointerleave={link.callback(|_| Msg::Hide)}
                onclick={link.callback(|_| Msg::Show)}
                onfocus={link.callback(|_: FocusEvent| Msg::Show)}
                onblur={link.callback(|_: FocusEvent| Msg::Hide)}
                onkeydown={on_key}
            >
                { for props.word.split_inclusive('.').map(|part| html! { <>{ part.to_owned() }<wbr /></> }) }
                if let Some(place) = self.place {
                    <span class="meaning" role="tooltip" id={self.id.clone()} style={place.style()}>
                        <strong>{ props.title.clone() }</strong>{ " " }{ props.meaning.clone() }
                    </span>
                }
            </span>
        }
    }
}

impl Place {
    fn style(self) -> String {
        let side = if self.above { "bottom" } else { "top" };
        format!("left: {:.0}px; {side}: {:.0}px; width: {WIDTH}px", self.left, self.edge)
    }
}

/// Below the word, or above it in the lower part of the window, and always inside of the window.
fn place_beside(word: &Element) -> Option<Place> {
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
    Some(Place { left, edge, above })
}
