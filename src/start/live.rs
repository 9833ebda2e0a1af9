//! The moving picture, in the place that `index.html` keeps for it. Markup and styles are those of the still picture
//! there.

use partitura_run::headline::Headline;
use partitura_run::playback::Later;
use partitura_scene::lesson::live::{LiveCopy, LivePicture};
use yew::{Html, classes, html};

/// `later` is waiting that is skipped.
pub fn view(picture: &LivePicture, headline: Option<&Headline>, later: Option<Later>) -> Html {
    let columns = format!("--brokers: {}", picture.brokers.len());
    let broker = |(number, lives): &(u8, bool)| {
        let name = format!("Broker {number}");
        if *lives {
            html! { <b>{ name }</b> }
        } else {
            html! { <b class="dead">{ name }<small>{ " · crashed" }</small></b> }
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
            <div class="live-grid" style={columns} role="img" aria-label="Partitions by brokers: the outlined copy leads">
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
            { for copy.records.iter().map(|(letter, colour)| html! { <i class={colour.class()}>{ letter.clone() }</i> }) }
        </span>
    }
}
