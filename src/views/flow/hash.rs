//! The steps from a key to its partition, below the picture.

use crate::components::svg::path;
use partitura_scene::views::flow::{HashBox, HashChain};
use std::fmt::Write;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct HashStripProps {
    pub chains: Vec<HashChain>,
    /// Where the line from the hash arrives, from the left edge of the picture.
    pub stem: Option<f64>,
}

#[component]
pub(super) fn HashStrip(props: &HashStripProps) -> Html {
    let chain = |chain: &HashChain| {
        html! {
            <ol class={classes!("hash-chain", chain.colour.class())} aria-label="From the key to its partition">
                { for chain.boxes.iter().map(step) }
            </ol>
        }
    };
    html! {
        <div class="hash-chains" data-testid="flow-hash">
            if let Some(x) = props.stem { <i class="hash-stem" style={format!("left:{x:.1}px")}></i> }
            if !props.chains.is_empty() { <div class="hash-frame">{ for props.chains.iter().map(chain) }</div> }
        </div>
    }
}

fn step(step: &HashBox) -> Html {
    html! {
        <li class={classes!(step.is_inner.then_some("inner"))}>
            <small>{ &step.step }</small>
            <b class="mono">{ &step.result }</b>
            { step.bits.map(bits) }
        </li>
    }
}

/// A one is a bar, and a zero is a dot. The highest bit is on the left.
fn bits(word: u32) -> Html {
    let mut bars = String::new();
    for place in 0..32 {
        let height = if word >> (31 - place) & 1 == 1 { 8 } else { 1 };
        let _ = write!(bars, "M{} 8h2v-{height}h-2z", 3 * place);
    }
    html! { <svg viewBox="0 0 95 8" aria-hidden="true">{ path("bits", bars) }</svg> }
}
