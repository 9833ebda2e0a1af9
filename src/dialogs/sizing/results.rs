//! The results of the calculator: the verdict, the metrics, what sets the number of brokers, and the steps.

use super::form::cite;
use crate::components::button::choice;
use crate::components::form::note;
use partitura_format::counted;
use partitura_sizing::{BrokerBar, ClusterSize, SizeMetric, SizingFormula, SizingSource, WhiteboardStep};
use yew::prelude::*;

/// The maximum number of brokers for which a bar is divided into cells. With more, the cells would be narrower than
/// their gaps on a phone.
const MAX_CELLS: u64 = 30;

#[derive(PartialEq, Properties)]
pub(super) struct SizingResultsProps {
    pub size: ClusterSize,
}

/// Renders the verdict, the metrics and the chart of a sizing result, and its steps: exact, or rounded for a
/// whiteboard.
#[partitura_component::component]
pub(super) fn SizingResults(SizingResultsProps { size }: &SizingResultsProps) -> Html {
    let is_whiteboard = use_state(|| false);
    let views = [("Exact", false), ("On a whiteboard", true)].map(|(name, value)| {
        let setter = is_whiteboard.setter();
        (
            name,
            *is_whiteboard == value,
            Callback::from(move |_| setter.set(value)),
        )
    });
    html! {
        <section tabindex="0" aria-label="Results">
            <p class="sizing-verdict">{ size.verdict() }</p>
            <dl>{ for size.metrics().map(tile) }</dl>
            { bars(size) }
            { choice("View", "sizing-view", &views) }
            <div class="sizing-steps">{ if *is_whiteboard { whiteboard(size) } else { exact(size) } }</div>
        </section>
    }
}

fn tile(SizeMetric { name, value, detail }: SizeMetric) -> Html {
    html! { <div><dt>{ name }</dt><dd data-testid={format!("sizing-{name}")}>{ value }</dd><dd>{ detail }</dd></div> }
}

/// Renders a bar for each resource, which shows how many of the brokers it needs.
fn bars(size: &ClusterSize) -> Html {
    let width = |share: f64| format!("width: {:.3}%", share * 100.0);
    let bar = |bar: BrokerBar| {
        html! {
            <li class={classes!(bar.is_decisive.then_some("is-decisive"))}>
                <span>
                    { bar.name }
                    if bar.is_decisive {
                        <span class="visually-hidden">{ " sets the number" }</span>
                    }
                </span>
                <span class="sizing-track">
                    <i style={width(bar.share)} />
                    <i class="sizing-spare" style={width(bar.spare_share)} />
                </span>
                <span>{ bar.value }</span>
            </li>
        }
    };
    // The CSS divides each bar into a cell for each broker, unless there are too many.
    let class = classes!("sizing-bars", (size.brokers <= MAX_CELLS).then_some("has-cells"));
    html! {
        <figure {class} style={format!("--brokers: {}", size.brokers)}>
            <figcaption>
                { format!("What fills the {}", counted(size.brokers, "broker")) }
                if size.spare_brokers > 0 {
                    <span class="sizing-key">{ "1 may be down" }</span>
                }
            </figcaption>
            <ul>{ for size.broker_bars().into_iter().map(bar) }</ul>
        </figure>
    }
}

/// Renders each step of the exact calculation, and the sources of its formulas.
fn exact(size: &ClusterSize) -> Html {
    let line = |step: SizingFormula| {
        html! {
            <li>
                <b>{ step.name }</b><b>{ step.value }</b>
                <span>{ step.words }</span>
                <code translate="no">{ step.numbers }</code>
            </li>
        }
    };
    html! {
        <>
            <ul class="sizing-formulas">{ for size.formulas().into_iter().map(line) }</ul>
            <p class="form-note">
                { ClusterSize::CAVEAT }{ " Sources: " }
                { cite(SizingSource::GOOGLE) }{ " for network and CPU, " }
                { cite(SizingSource::RAO) }{ " for the partitions." }
            </p>
        </>
    }
}

fn whiteboard(size: &ClusterSize) -> Html {
    let line = |step: WhiteboardStep| html! { <li><code translate="no">{ step.write }</code><q>{ step.say }</q></li> };
    html! {
        <>
            <ol class="sizing-board">{ for size.whiteboard().into_iter().map(line) }</ol>
            { note(WhiteboardStep::ADVICE) }
        </>
    }
}
