//! Renders a step of a lesson in its article. A guess or the step's button is a checkbox, and
//! `static/css/article.css` shows the result once it is ticked.

use super::stage::stage;
use crate::lesson::caption;
use crate::lesson::text::{self, asked, number_field, position, prose, step_explanation};
use partitura_handbook::lesson_address;
use partitura_lesson::{Answers, Ask, Glossary, Step};
use partitura_run::controls::guess::GivenAnswer;
use partitura_run::controls::intent::{Intent, UndoDirection};
use partitura_run::playback::Playback;
use partitura_scene::lesson::order::next_after;
use partitura_scene::lesson::still::StepPictures;
use yew::{Callback, Html, html};

/// Renders `step`, which must be the open step of `pictures`. Its clip is played, and the pictures before and after
/// are both rendered.
pub(super) fn played(step: &Step, pictures: &mut StepPictures) -> Result<Html, String> {
    let lesson = pictures.playback().run().scenario().clone();
    // `stage` renders the picture at the current moment. An article works without the app: the style sheet hides each
    // `data-reply` until the reader ticks the checkbox of that name. That is the index of a choice, or "pass" to go on
    // without a guess.
    let before = stage(pictures)?;
    let Some(ask) = &step.ask else {
        // Without a question, there is a second picture only if the step has a button that plays its clip.
        pictures.execute(Intent::PlayClip);
        let after = step.button_label().map(|_| stage(pictures)).transpose()?;
        let explanation = step_explanation(step, &lesson, Html::default());
        // A situation is the text before the clip. The explanation then stays hidden until the clip is played.
        let text = match &step.situation {
            Some(situation) => html! {
                <>
                    <div class="article-question">{ text::before_the_clip(situation, &lesson.glossary) }</div>
                    <div data-reply="pass">{ explanation }</div>
                </>
            },
            None => explanation,
        };
        return Ok(section(pictures.playback(), html! { <>{ before }{ after }</> }, text));
    };
    let question = html! { <div class="article-question">{ asked(ask, &lesson.glossary) }{ answers(ask, &lesson.glossary) }</div> };
    if ask.has_actions() {
        // Each choice is an action that changes the run, so each has its own picture and text.
        let (stages, texts) = attempts(step, ask, pictures)?;
        return Ok(section(
            pictures.playback(),
            html! { <>{ before }{ stages }</> },
            html! { <>{ question }{ texts }</> },
        ));
    }

    // A guess does not change the run, so the clip is played once for the replies to all choices.
    pictures.execute(Intent::Answer(GivenAnswer::Pass));
    let playback = pictures.playback();
    let reply = |given| {
        let mut guess = playback.guess().cloned();
        if let Some(guess) = &mut guess {
            guess.given = given;
        }
        step_explanation(step, &lesson, text::reply(step, &lesson, guess.as_ref()))
    };
    let choices = ask.choices().len();
    let text = html! {
        <>
            { question }
            <div data-reply="pass">{ reply(GivenAnswer::Pass) }</div>
            for choice in 0..choices { <div data-reply={choice.to_string()}>{ reply(GivenAnswer::Choice(choice)) }</div> }
        </>
    };
    Ok(section(playback, html! { <>{ before }{ stage(pictures)? }</> }, text))
}

/// Plays each answer that is an action as the first one. Returns their pictures and their texts.
fn attempts(step: &Step, ask: &Ask, pictures: &mut StepPictures) -> Result<(Html, Html), String> {
    let choices = (0..ask.choices().len()).map(|index| (index.to_string(), GivenAnswer::Choice(index)));
    let (mut stages, mut texts) = (Vec::new(), Vec::new());
    for (reply, given) in choices.chain([("pass".to_owned(), GivenAnswer::Pass)]) {
        if !pictures.playback().is_asking() {
            pictures.execute(Intent::Revert(UndoDirection::Undo));
        }
        pictures.execute(Intent::Answer(given));
        let text = text::after_attempt(step, pictures.playback(), &Callback::noop());
        stages.push(html! { <div class="article-attempt" data-reply={reply.clone()}>{ stage(pictures)? }</div> });
        texts.push(html! { <div data-reply={reply}><fieldset disabled=true>{ text }</fieldset></div> });
    }
    Ok((Html::from_iter(stages), Html::from_iter(texts)))
}

/// Renders the lesson's summary, which must be the open screen of `pictures`.
pub(super) fn summary(pictures: &StepPictures) -> Result<Html, String> {
    let playback = pictures.playback();
    Ok(section(
        playback,
        stage(pictures)?,
        text::summary(playback.run().scenario()),
    ))
}

/// Wraps a step in a section with the CSS classes of the app's page, so that nothing moves when the app replaces it.
fn section(playback: &Playback, stages: Html, text: Html) -> Html {
    // Steps count from 1, and the summary counts as one more step after the last.
    let number = playback.step_number() + 1 + usize::from(playback.is_at_summary());
    html! {
        <section
            // The id is the address of the step without its `#`.
            id={lesson_address(&playback.run().scenario().id, Some(number)).split_off(1)}
            class="page"
            data-mode="lesson"
            data-view={playback.step_view().name()}
            data-question={caption::has_question(playback).then_some("")}
            data-side="none"
            data-step={number.to_string()}
            data-at={playback.step().map(|step| (step.at_us as f64 / 1e6).to_string())}
        >
            <div class="panel left">
                <div class="lesson-head">{ position(playback, None) }</div>
                <div class="lesson-body" tabindex="0">{ text }</div>
                { navigation(playback, number) }
            </div>
            { stages }
        </section>
    }
}

/// Renders a guess as a checkbox. With radio buttons, an arrow key would select one on the way to the next.
fn guess(class: &'static str, value: &str, label: Html) -> Html {
    let field = html! { <input type="checkbox" class={format!("guess-{value}")} value={value.to_owned()} /> };
    html! { <label {class}>{ field }<span>{ label }</span></label> }
}

fn answers(ask: &Ask, glossary: &Glossary) -> Html {
    match &ask.answers {
        Answers::Choices(choices) => html! {
            <ol class="answers">
                for (index, choice) in choices.iter().enumerate() {
                    <li>{ guess("answer", &index.to_string(), prose(&choice.answer, glossary)) }</li>
                }
            </ol>
        },
        Answers::Number(number) => html! {
            <div class="number-answer">{ number_field(&number.unit) }{ guess("quiet", "number", "Check".into()) }</div>
        },
    }
}

/// Renders the navigation below step `number`, counted from 1. `static/boot.js` goes to the step that a button has as
/// its value.
fn navigation(playback: &Playback, number: usize) -> Html {
    let lesson = playback.run().scenario();
    let is_last = number >= lesson.steps.len() && !playback.has_summary_next();
    // An article is on no learning path, so the next lesson is the one in the usual order.
    let next = if is_last { next_after(&lesson.id, None) } else { None };
    html! {
        <div class="lesson-foot">
            <div class="lesson-nav">
                <button type="button" class="quiet" value={(number - 1).to_string()} disabled={number == 1}>{ "Back" }</button>
                // The checkbox "pass" skips the guess or plays the clip. Ticking it reveals the result.
                if !playback.is_at_summary() {
                    if playback.guess().is_some() {
                        { guess("strong", "pass", "Show me".into()) }
                    } else if let Some(label) = playback.step().and_then(Step::button_label) {
                        { guess("strong play-clip", "pass", label.to_owned().into()) }
                    }
                }
                if let Some(next) = &next {
                    <a class="strong" href={next.address.clone()}>{ "Next question" }</a>
                } else if is_last {
                    <a class="strong" href="#">{ "All questions" }</a>
                } else {
                    <button type="button" class="strong" value={(number + 1).to_string()}>
                        { if playback.has_summary_next() { "Summary" } else { "Next" } }
                    </button>
                }
            </div>
            if let Some(next) = next { <p class="lesson-next">{ next.question }</p> }
        </div>
    }
}
