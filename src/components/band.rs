//! A band is a named, full-width section of a view. Some views are just a stack of bands.

use yew::{AttrValue, Classes, Html, Properties, classes, html};

#[derive(PartialEq, Properties)]
pub struct BandProps {
    /// The band's name for screen readers.
    pub label: AttrValue,
    /// The title in the header. Without a title, the band has no header.
    #[prop_or_default]
    pub title: Option<Html>,
    /// The content of the header before the title.
    #[prop_or_default]
    pub before_title: Html,
    /// The content of the header after the title: a sentence, or buttons.
    #[prop_or_default]
    pub after_title: Html,
    /// Whether to omit the card style. The band then has no frame or background, unless its class adds them.
    #[prop_or_default]
    pub plain: bool,
    #[prop_or_default]
    pub class: Classes,
    #[prop_or_default]
    pub test_id: Option<AttrValue>,
    pub children: Html,
}

#[partitura_component::component]
pub fn Band(props: &BandProps) -> Html {
    let class = classes!("band", (!props.plain).then_some("band-card"), props.class.clone());
    html! {
        <section {class} role="group" aria-label={&props.label} data-testid={props.test_id.clone()}>
            if let Some(title) = &props.title {
                <header>{ props.before_title.clone() }<h3>{ title.clone() }</h3>{ props.after_title.clone() }</header>
            }
            { props.children.clone() }
        </section>
    }
}
