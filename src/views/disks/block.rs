//! The blocks that stand for records. They move by the rules in `disks.css`.

use crate::components::svg::px;
use partitura_scene::views::disks::{BlockState, RecordBlock};
use yew::prelude::*;

/// With `is_live`, a new block travels from the place that its records came from.
pub(super) fn blocks(blocks: &[RecordBlock], is_live: bool) -> Html {
    let block = |block: &RecordBlock| {
        let from = block.from.filter(|_| is_live);
        html! { <Block key={block.number} block={RecordBlock { from, ..*block }} /> }
    };
    html! { <g>{ for blocks.iter().map(block) }</g> }
}

#[derive(PartialEq, Properties)]
struct BlockProps {
    block: RecordBlock,
}

#[component]
fn Block(&BlockProps { block }: &BlockProps) -> Html {
    let from = *use_memo((), |()| block.from);
    let [x, y, size, corner] = [block.rect.x, block.rect.y, block.rect.w, block.rect.w / 6.0].map(px);
    let start = from.map_or_else(String::new, |from| {
        format!("--from:translate({}px,{}px)", px(from.x), px(from.y))
    });
    let state = match block.state {
        BlockState::InMemory => "in-memory",
        BlockState::Stored => "stored",
        BlockState::Lost => "lost",
    };
    html! {
        <g
            class={classes!("d-block", state, from.map(|_| "arrives"))}
            style={format!("transform:translate({x}px,{y}px);{start}")}
        >
            <rect width={size.clone()} height={size.clone()} rx={corner} />
            if block.state == BlockState::Lost { <path d={format!("M0 0L{size} {size}M0 {size}L{size} 0")} /> }
        </g>
    }
}
