//! Lengths in SVG.

use yew::AttrValue;

/// A length to a tenth of a pixel, without trailing zeros.
pub fn px(value: f64) -> AttrValue {
    partitura_draw::px(value).into()
}
