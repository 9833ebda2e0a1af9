//! The picture of a step in an article, with the line above it.

use crate::components::status_line::status_line;
use crate::components::svg::px;
use crate::components::topics;
use crate::context::PageState;
use crate::lesson::caption;
use crate::panel;
use partitura_draw::{StaticPicture, svg_elements};
use partitura_lesson::ViewId;
use partitura_run::Side;
use partitura_scene::lesson::still::StepPictures;
use partitura_scene::shown::ShownRun;
use yew::{Callback, Html, classes, html};

/// The space that the app has for a picture in windows of 1440 × 900 (`DESK`) and 390 × 844 (`PHONE`), in CSS pixels.
/// Other windows scale the picture.
const DESK: (f64, f64) = (1051.0, 796.0);
const PHONE: (f64, f64) = (390.0, 356.0);
/// The space that other parts take from the picture, in CSS pixels. The answers and the metric do so only on a phone.
const PANEL_WIDTH: f64 = 300.0;
const TOPICS_HEIGHT: f64 = 54.0;
const ANSWERS_HEIGHT: f64 = 42.0;
const METRIC_HEIGHT: f64 = 23.0;

/// Renders the lesson's picture at its current moment. `Err` if an article cannot show its view.
pub(super) fn stage(pictures: &StepPictures) -> Result<Html, String> {
    let playback = pictures.playback();
    let run = playback.run();
    let view = playback.step_view();
    let has_highlights = true;
    // There is no earlier snapshot to reuse.
    let shown = ShownRun::from_playback(playback, Side::Left, has_highlights, &ShownRun::default());
    let has_panel = panel::is_needed(playback, &shown.pointed);
    let has_topics = run.world().setup().topics.len() > 1 && PageState::view_has_topic_bar(view, playback);

    // The picture gets the size that it has in the app, on a desktop and on a phone: the width and height of the stage,
    // less the parts around it.
    let space_if = |is_there: bool, length: f64| if is_there { length } else { 0.0 };
    let desk = (
        DESK.0 - space_if(has_panel, PANEL_WIDTH),
        DESK.1 - space_if(has_topics, TOPICS_HEIGHT),
    );
    let text_height = if caption::has_question(playback) {
        ANSWERS_HEIGHT
    } else {
        space_if(playback.metric().is_some(), METRIC_HEIGHT)
    };
    // On a phone, the view *Clients* has no topic bar.
    let lost_height = space_if(has_topics && view != ViewId::Clients, TOPICS_HEIGHT) + text_height;
    let phone = (PHONE.0, PHONE.1 - lost_height);

    let picture = match (pictures.picture(phone), pictures.picture(desk)) {
        (Ok(small), Ok(large)) => html! {
            <div class="article-picture" role="img" tabindex="0" aria-label={large.description.clone()}>
                { svg("for-phone", &small, phone) }{ svg("for-desk", &large, desk) }
            </div>
        },
        _ => return Err(format!("an article cannot show the view {}.", view.title())),
    };
    let class = classes!(
        "stage-area",
        playback.is_asking().then_some("is-asking"),
        playback.awaited_button().map(|_| "is-waiting"),
        has_panel.then_some("has-panel")
    );
    let has_time = true;
    let line = status_line(&caption::line(playback, &shown.symptoms), run.focus(), has_time);
    Ok(html! {
        <figure {class}>
            if has_topics { <fieldset disabled=true>{ topics::bar(run, &shown, &Callback::noop()) }</fieldset> }
            <div class="caption">{ line }{ caption::metric(playback) }</div>
            <div class="stage-frame">{ picture }</div>
        </figure>
    })
}

/// Renders `picture` as inline SVG. A picture that is larger than `available` scrolls, as in the app.
fn svg(class: &'static str, picture: &StaticPicture, available: (f64, f64)) -> Html {
    let (width, height) = picture.size;
    let view_box = format!("0 0 {} {}", px(width), px(height));
    let style = format!(
        "--wide:{:.1}%;--high:{:.1}%",
        100.0 * width / available.0,
        100.0 * height / available.1
    );
    html! {
        <svg class={classes!("drawing-picture", class)} viewBox={view_box} {style} aria-hidden="true">
            { Html::from_html_unchecked(svg_elements(&picture.shapes, None).into()) }
        </svg>
    }
}
