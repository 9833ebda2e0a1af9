//! A record or a key: the letters of the key on its colour.
//!
//! [`RecordChip`] draws it in HTML, with the shape that `static/css/record-chip.css` gives it.

use partitura_draw::KeyMark;
use yew::{AttrValue, Html, Properties, classes, html};

#[derive(PartialEq, Properties)]
pub struct RecordChipProps {
    pub mark: KeyMark,
    /// Whether the chip is a dot beside a line of text, instead of a tile in a row of records.
    #[prop_or_default]
    pub round: bool,
    /// Whether the chip is hidden from screen readers, because the text beside it names the record.
    #[prop_or_default]
    pub decorative: bool,
    #[prop_or_default]
    pub title: Option<AttrValue>,
    /// A word from the record's value. It is shown only where there is space for it.
    #[prop_or_default]
    pub value: Option<AttrValue>,
}

/// Renders a record as the letters of its key on the key's colour. The CSS of the container sets the size, and may add
/// a ring for the record's state.
#[partitura_component::component]
pub fn RecordChip(props: &RecordChipProps) -> Html {
    html! {
        <i
            class={classes!("record-chip", props.mark.colour.class(), props.round.then_some("round"))}
            translate="no"
            title={props.title.clone()}
            aria-hidden={props.decorative.then_some("true")}
        >
            { &props.mark.letters }
            if let Some(value) = &props.value { <span class="record-value">{ format!(": {value}") }</span> }
        </i>
    }
}
