//! A value with its name: `lag 412`, `20 waiting`.

use partitura_format::grouped;
use yew::html::IntoPropValue;
use yew::{AttrValue, Html, Properties, classes, html};

#[derive(PartialEq)]
pub enum MetricValue {
    /// A count, shown with thousands separators. Tests read the exact number from `data-value`.
    Count(u64),
    Text(String),
}

impl IntoPropValue<MetricValue> for u64 {
    fn into_prop_value(self) -> MetricValue {
        MetricValue::Count(self)
    }
}

impl IntoPropValue<MetricValue> for String {
    fn into_prop_value(self) -> MetricValue {
        MetricValue::Text(self)
    }
}

#[derive(Clone, Copy, PartialEq, Default)]
pub enum MetricForm {
    /// An entry of a `<dl>`.
    #[default]
    Listed,
    /// Inline, with the name first: `lag 412`.
    NameFirst,
    /// Inline, with the value first: `20 waiting`.
    ValueFirst,
}

#[derive(PartialEq, Properties)]
pub struct MetricDisplayProps {
    /// The name of the metric. `None` in a table, whose headings name the value.
    #[prop_or_default]
    pub name: Option<AttrValue>,
    pub value: MetricValue,
    /// A smaller line below the value.
    #[prop_or_default]
    pub note: Option<AttrValue>,
    #[prop_or_default]
    pub form: MetricForm,
    /// Whether the value is styled as a warning, because it is a cost or bad news.
    #[prop_or_default]
    pub warns: bool,
    /// Whether the value uses the fixed-width font.
    #[prop_or_default]
    pub mono: bool,
    #[prop_or_default]
    pub title: Option<AttrValue>,
    /// The `data-testid` of the whole metric.
    #[prop_or_default]
    pub test_id: Option<AttrValue>,
    /// The `data-testid` of the value.
    #[prop_or_default]
    pub value_id: Option<AttrValue>,
}

/// Renders a value with its name. The CSS of the container arranges and sizes the parts.
#[partitura_component::component]
pub fn MetricDisplay(props: &MetricDisplayProps) -> Html {
    let [whole_tag, name_tag, value_tag, note_tag] = match props.form {
        MetricForm::Listed => ["div", "dt", "dd", "dd"],
        MetricForm::NameFirst | MetricForm::ValueFirst => ["span", "span", "b", "small"],
    };
    let (text, exact) = match &props.value {
        MetricValue::Count(count) => (grouped(*count), Some(count.to_string())),
        MetricValue::Text(text) => (text.clone(), None),
    };
    let class = classes!("metric-value", props.mono.then_some("mono"));
    let value = html! { <@{value_tag} {class} data-testid={props.value_id.clone()} data-value={exact}>{ text }</@> };
    let name = html! { if let Some(name) = &props.name { <@{name_tag} class="metric-name">{ name }</@> } };
    html! {
        <@{whole_tag}
            class={classes!("metric", props.warns.then_some("warns"))}
            title={props.title.clone()}
            data-testid={props.test_id.clone()}
        >
            if props.form == MetricForm::ValueFirst { { value }{ " " }{ name } } else { { name }{ value } }
            if let Some(note) = &props.note { <@{note_tag} class="metric-note">{ note }</@> }
        </@>
    }
}
