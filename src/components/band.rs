//! A band is a named part of a view, across its width. Some views are only bands below each other.

use yew::{AttrValue, Classes, Html, Properties, classes, html};

#[derive(PartialEq, Properties)]
pub struct BandProps {
    /// The band's name for screen readers.
    pub label: AttrValue,
    /// Without it, the band has no header.
    #[prop_or_default]
    pub title: Option<Html>,
    /// In the header, in front of the title.
    #[prop_or_default]
    pub before_title: Html,
    /// In the header, behind the title: a sentence, or buttons.
    #[prop_or_default]
    pub after_title: Html,
    /// The band is no card: it has no frame and no background, unless its class gives them.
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

#[derive(PartialEq, Properties)]
pub struct BandViewProps {
    /// The view's class, and its `data-testid`.
    pub name: &'static str,
    /// The view's name for screen readers.
    pub label: &'static str,
    /// A heading that only screen readers get.
    pub heading: &'static str,
    pub children: Html,
}

/// A view of bands. It fills its place, and scrolls.
#[partitura_component::component]
pub fn BandView(props: &BandViewProps) -> Html {
    html! {
        <section
            class={classes!("band-view", props.name)}
            role="group"
            aria-label={props.label}
            data-picture=""
            data-testid={props.name}
            tabindex="0"
        >
            <h2 class="visually-hidden">{ props.heading }</h2>
            { props.children.clone() }
        </section>
    }
}
