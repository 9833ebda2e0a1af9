//! The moving picture, in the place that `index.html` keeps for it. Markup and styles are those of the still picture
//! there.

use crate::browser::media;
use crate::components::process_badge::ProcessBadge;
use crate::components::record_chip::RecordChip;
use crate::context::{Pace, PageState, use_run};
use gloo::timers::callback::Timeout;
use partitura_run::Side;
use partitura_run::guess::Given;
use partitura_run::headline::Headline;
use partitura_run::intent::Intent;
use partitura_run::playback::Later;
use partitura_scene::lesson::live::{LiveCopy, LivePicture};
use partitura_scene::process::ProcessStatus;
use yew::{Html, classes, component, html, use_effect_with};

/// The pause between two clips.
const PAUSE_MS: u32 = 2_500;
/// Steps of the lesson that are played in turn: the crash, and the new leader.
const STEPS: usize = 2;
/// Earlier headlines are about the start of the cluster.
const NEWS_FROM_US: u64 = 5_000_000;

#[component]
pub(super) fn Live() -> Html {
    let context = use_run(Pace::Picture(Side::Left));
    let (page, shown) = (context.read(), context.shown(Side::Left));
    let playback = &page.playback;
    use_effect_with((), |()| {
        // The styles then hide the still picture.
        if let Some(place) = gloo::utils::document().get_element_by_id("live") {
            let _ = place.set_attribute("data-live", "");
        }
    });
    let is_at_rest = !playback.is_playing() && playback.seek().is_none();
    let play_next = context.on_change(|page, ()| play_next_clip(page));
    use_effect_with(
        (is_at_rest, playback.step_number(), page.counts.subjects),
        move |(is_at_rest, ..)| {
            let prefers_stillness = media("(prefers-reduced-motion: reduce)").is_some_and(|query| query.matches());
            let may_move = *is_at_rest && !prefers_stillness;
            let timer = may_move.then(|| Timeout::new(PAUSE_MS, move || play_next.emit(())));
            move || drop(timer)
        },
    );
    let news = playback
        .run()
        .account()
        .headline()
        .filter(|news| news.at_us > NEWS_FROM_US);
    view(
        &LivePicture::from_view(&shown.view, &shown.palette),
        news,
        playback.later(),
    )
}

fn play_next_clip(PageState { playback, .. }: &mut PageState) {
    playback.execute(Intent::GoToStep((playback.step_number() + 1) % STEPS));
    playback.execute(Intent::Answer(Given::Pass));
    playback.forget_versions();
}

/// `later` is waiting that is skipped.
fn view(picture: &LivePicture, headline: Option<&Headline>, later: Option<Later>) -> Html {
    let columns = format!("--brokers: {}", picture.brokers.len());
    let broker = |&(number, status): &(u8, ProcessStatus)| {
        let name = format!("Broker {number}");
        if status.runs() {
            html! { <b>{ name }</b> }
        } else {
            html! { <b class="dead">{ name }<small>{ " · " }<ProcessBadge {status} detailed=true /></small></b> }
        }
    };
    let partition = |(index, copies): (usize, &Vec<LiveCopy>)| {
        html! {
            <>
                <b class="live-partition">{ format!("P{index}") }</b>
                { for copies.iter().map(copy) }
            </>
        }
    };
    let (tone, text) = match (later, headline) {
        (Some(later), _) => ("plain", format!("{} …", later.words())),
        (None, Some(headline)) => (headline.tone.name(), headline.text.clone()),
        (None, None) => ("plain", "Producers send records to the leaders".to_owned()),
    };
    html! {
        <>
            <div
                class="live-grid"
                style={columns}
                role="img"
                aria-label="Partitions by brokers: the outlined copy leads"
            >
                <span></span>
                { for picture.brokers.iter().map(broker) }
                { for picture.partitions.iter().enumerate().map(partition) }
            </div>
            <figcaption class={classes!("live-caption", tone)}>{ text }</figcaption>
        </>
    }
}

fn copy(copy: &LiveCopy) -> Html {
    let class = classes!(
        "live-copy",
        copy.leads.then_some("leads"),
        (!copy.lives).then_some("dead")
    );
    html! {
        <span {class}>
            { for copy.records.iter().map(|key| html! { <RecordChip mark={key.clone()} /> }) }
        </span>
    }
}
