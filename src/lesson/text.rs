//! The text of a lesson: the question or the explanation of the open step, and the navigation buttons.

use super::attempts;
use super::control::{StepControl, live_text};
use crate::components::button::button;
use crate::components::icon::Icon;
use crate::components::term::Term;
use crate::context::{Pace, RunContext, address, use_run};
use partitura_handbook::lesson_address;
use partitura_lesson::practice::{PathId, PathPage};
use partitura_lesson::{Answers, Ask, Glossary, Scenario, Situation, Span, Step, Text};
use partitura_run::controls::guess::{GivenAnswer, Guess};
use partitura_run::controls::intent::Intent;
use partitura_run::playback::Playback;
use partitura_scene::lesson::order::{ends_story, interview_position, next_after};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement, SubmitEvent};
use yew::{Callback, Html, MouseEvent, TargetCast, classes, html};

/// The data and callbacks from which the text of a lesson is rendered.
struct LessonTextModel<'a> {
    playback: &'a Playback,
    /// Whether the lesson comes from a file, in which case no next lesson is offered.
    is_file: bool,
    path: Option<PathId>,
    on_intent: Callback<Intent>,
    /// Whether the text panel has a button to collapse it.
    can_fold: bool,
    /// Collapses the text panel.
    on_fold: Callback<MouseEvent>,
    /// Forgets the reader's guesses. `None` if the lesson does not offer that now.
    on_start_again: Option<Callback<MouseEvent>>,
}

#[partitura_component::component]
pub fn LessonText() -> Html {
    let context = use_run(Pace::Controls);
    let page = context.read();
    view(&LessonTextModel {
        playback: &page.playback,
        is_file: page.origin.is_some(),
        path: page.layout.path,
        on_intent: context.on_intent(),
        can_fold: !page.playback.is_lesson() || page.layout.has_lesson_tools,
        on_fold: context.on_change(|page, _| page.layout.is_text_folded = true),
        on_start_again: page
            .can_start_again()
            .then(|| context.callback(|context, click| start_again(context, &click))),
    })
}

fn start_again(context: &RunContext, click: &MouseEvent) {
    // The second half of a double click on Back lands on this button.
    if click.detail() <= 1 && crate::browser::confirm("Forget your guesses in this lesson, and start it again?") {
        context.change(|page| page.playback.forget_guesses());
    }
}

/// Renders the text for the phase of the open step: its question, the wait for the answer, the situation until its clip
/// has shown the result, or its explanation.
fn view(shown: &LessonTextModel) -> Html {
    let playback = shown.playback;
    let scenario = shown.playback.run().scenario();
    let number = playback.step_number();
    let is_last = number + 1 == scenario.steps.len() && !playback.has_summary_next();
    let Some(step) = playback.step() else {
        return Html::default();
    };
    let is_summary = playback.is_at_summary();
    // Once the reader has used the step's control, such as a slider, this describes the outcome.
    let live = live_text(playback, &shown.on_intent);
    let text_class = classes!("step-text", live.is_some().then_some("is-live"));
    let fold = button("ghost square", "fold-reader")
        .title("Close the text")
        .label("Close the text");
    html! {
        <>
            <div class="lesson-head">
                { position(playback, shown.path) }
                if shown.can_fold { { fold.on(shown.on_fold.clone()).icon(Icon::FoldLeft) } }
            </div>
            <div class="lesson-body" key={number} tabindex="0" role="group" aria-label="Text">
                if playback.has_left_lesson() { { changed(shown) } }
                if is_summary {
                    { score(shown) }
                    { summary(scenario) }
                } else if playback.is_asking() && let Some(ask) = &step.ask {
                    { question(ask, &scenario.glossary, &shown.on_intent.reform(Intent::Answer)) }
                } else if playback.awaits_verdict() && let Some(ask) = &step.ask {
                    { watching(ask, shown) }
                } else if let Some(situation) = playback.situation() {
                    { before_the_clip(situation, &scenario.glossary) }
                    if playback.awaited_button().is_none() { { clip_progress(playback) } }
                } else {
                    <div class={text_class}>{ explanation(step, shown) }{ live }</div>
                    <StepControl />
                }
            </div>
            { navigation(shown, is_last) }
        </>
    }
}

/// Renders the reader's position in the lesson: the step number and a progress indicator. `path` is the page from which
/// the lesson was opened, and gets a link back.
pub fn position(playback: &Playback, path: Option<PathId>) -> Html {
    let scenario = playback.run().scenario();
    let is_summary = playback.is_at_summary();
    let count = scenario.steps.len();
    let number = playback.step_number();
    // Only the interview path numbers its lessons.
    let lesson_number = if path == Some(PathId::Interview) {
        interview_position(&scenario.id)
    } else {
        None
    };
    let name = scenario.question.as_ref().unwrap_or(&scenario.title);
    // At the summary, the last step is done, too.
    let current = if is_summary { number + 1 } else { number };
    let class_of = |step: usize| match step.cmp(&current) {
        std::cmp::Ordering::Less => "done",
        std::cmp::Ordering::Equal => "on",
        std::cmp::Ordering::Greater => "",
    };
    html! {
        <>
            <p class="eyebrow" data-testid="step-number">
                if let Some((lesson_number, of)) = lesson_number {
                    <a href={PathPage::Plan.address()} class="path-position">{ format!("Lesson {lesson_number} of {of}") }</a>
                    { " · " }
                } else if let Some([_, href, label]) = path.map(PathId::row) {
                    <a {href} class="path-position">{ label }</a>
                    { " · " }
                }
                if is_summary { { "Summary" } } else { <span>{ format!("Step {} of {count}", number + 1) }</span> }
            </p>
            // Beside the name of a path, that of the lesson would be cut off.
            if number == 0 && path.is_none() { <p class="lesson-name" data-testid="lesson-name">{ name }</p> }
            <div class="beats" aria-hidden="true">{ for (0..count).map(|n| html! { <i class={class_of(n)}></i> }) }</div>
        </>
    }
}

/// Renders the text shown between a guess and the end of the clip. It explains nothing, because that would give the
/// answer away and distract from the picture. It does not repeat a prediction, which would read as a caption.
fn watching(ask: &Ask, shown: &LessonTextModel) -> Html {
    let playback = shown.playback;
    let glossary = &playback.run().scenario().glossary;
    html! {
        <>
            if let Some(choice) = attempts::played(playback) {
                <h2 tabindex="-1" data-testid="watch">{ "Trying: " }{ prose(&choice.answer, glossary) }</h2>
                <p>{ "Does it work? Watch to the end: the first seconds can mislead." }</p>
            } else {
                <h2 tabindex="-1" data-testid="watch">{ "Watch the picture" }</h2>
                <p>{ prose(&ask.question, glossary) }</p>
            }
            { clip_progress(playback) }
        </>
    }
}

fn clip_progress(playback: &Playback) -> Html {
    html! {
        <div class="watching">
            <progress max="1000" value={playback.clip_permille().to_string()} aria-hidden="true"></progress>
        </div>
    }
}

/// Renders the situation of a step.
pub fn before_the_clip(situation: &Situation, glossary: &Glossary) -> Html {
    html! {
        <>
            <h2 tabindex="-1" data-testid="situation">{ unbroken(&situation.title) }</h2>
            <p>{ prose(&situation.text, glossary) }</p>
        </>
    }
}

/// Renders how many guesses were right, or nothing if the reader made none.
fn score(shown: &LessonTextModel) -> Html {
    let judged: Vec<bool> = shown
        .playback
        .guesses()
        .filter_map(|(guess, ask)| guess.verdict(ask)?.right)
        .collect();
    let right = judged.iter().filter(|is_right| **is_right).count();
    html! {
        if !judged.is_empty() {
            <section class={classes!("verdict", (right == judged.len()).then_some("right"))} data-testid="score">
                <h3>{ format!("You guessed {right} of {} right.", judged.len()) }</h3>
                // The practice page repeats only the guesses of built-in lessons.
                if right < judged.len() && !shown.is_file {
                    <p>
                        <a class="path-position" href="#practice">{ "Try the missed ones again" }</a>
                    </p>
                }
            </section>
        }
    }
}

/// The last screen of a lesson.
pub fn summary(scenario: &Scenario) -> Html {
    let sentence = |text: &Text| html! { <li>{ prose(text, &scenario.glossary) }</li> };
    html! {
        <section class="remember" data-testid="remember">
            <h2 tabindex="-1">{ "Remember" }</h2>
            <ol>{ for scenario.remember.iter().map(sentence) }</ol>
        </section>
    }
}

fn explanation(step: &Step, shown: &LessonTextModel) -> Html {
    let playback = shown.playback;
    let scenario = playback.run().scenario();
    match playback.action_question() {
        Some(_) => after_attempt(step, playback, &shown.on_intent),
        None => step_explanation(step, scenario, reply(step, scenario, playback.guess())),
    }
}

/// Renders the attempts so far, below the reason why the last one has failed, or else within the step's explanation.
pub fn after_attempt(step: &Step, playback: &Playback, on_intent: &Callback<Intent>) -> Html {
    let row = attempts::row(playback, on_intent);
    match playback.is_trying_answers() {
        true => html! { <div class="told">{ attempts::verdict(playback) }{ row }</div> },
        false => {
            // If all answers fail, the picture is that of the last one, which needs its reason, too.
            let scenario = playback.run().scenario();
            let failed = attempts::played(playback).filter(|choice| !choice.actions.is_empty());
            let reason = failed.map(|choice| html! { <p>{ prose(&choice.why, &scenario.glossary) }</p> });
            step_explanation(step, scenario, html! { <>{ row }{ reason }</> })
        }
    }
}

/// Renders the verdict on a guess. Only a wrong guess gets a reason, because the step's paragraphs already say why the
/// answer is right.
pub fn reply(step: &Step, scenario: &Scenario, guess: Option<&Guess>) -> Html {
    let Some((guess, ask)) = guess.zip(step.ask.as_ref()) else {
        return Html::default();
    };
    let verdict = guess.verdict(ask);
    html! {
        if let Some(verdict) = &verdict {
            { super::verdict::view(verdict, verdict.right == Some(false), None, &scenario.glossary) }
        } else if let Some(guess_text) = guess.answer_text(ask) {
            <p class="guess" data-testid="guess">{ "You said: " }<strong>{ guess_text }</strong></p>
        }
    }
}

/// Renders the explanation of a step, with the `reply` to the reader's answer below its title.
pub fn step_explanation(step: &Step, scenario: &Scenario, reply: Html) -> Html {
    let glossary = &scenario.glossary;
    html! {
        <div class="told">
            <h2 tabindex="-1" data-testid="step-title">{ unbroken(&step.title) }</h2>
            { reply }
            { for step.paragraphs.iter().map(|text| html! { <p>{ prose(text, glossary) }</p> }) }
            if let Some(lesson) = step.see_also {
                <p><a class="see-also" href={lesson_address(lesson.id, None)}>{ lesson.question }</a></p>
            }
            if let Some(say) = &step.say {
                <blockquote class="say"><b>{ "Say it in the interview" }</b>{ " " }{ prose(say, glossary) }</blockquote>
            }
            { super::why::view(&step.why, scenario) }
        </div>
    }
}

/// Renders the notice that the reader has changed the run, so that it no longer follows the lesson's script.
fn changed(shown: &LessonTextModel) -> Html {
    let back = button("quiet", "back-to-lesson").on(shown.on_intent.reform(|_| Intent::BackToLesson));
    let release = button("ghost", "release").on(shown.on_intent.reform(|_| Intent::ReleaseScript));
    html! {
        <section class="changed" data-testid="changed">
            <p>
                <strong>{ "You changed the run." }</strong>
                { " The text describes it without your change." }
                if shown.playback.is_script_held() { { " Later events of the lesson are held back." } }
            </p>
            { back.text("Back to the lesson") }
            if shown.playback.is_script_held() { { release.text("Play them anyway") } }
        </section>
    }
}

/// Renders *Back*, and the one button that leads on: through the open step, to the next one, or out of the lesson.
fn navigation(shown: &LessonTextModel, is_last: bool) -> Html {
    let id = &shown.playback.run().scenario().id;
    // The first six lessons form the story, whose end has a link of its own. A lesson from a file has no successor.
    let ends_story = is_last && !shown.is_file && ends_story(id, shown.path);
    let offers_next_lesson = is_last && !shown.is_file && !ends_story;
    let next = if offers_next_lesson {
        next_after(id, shown.path)
    } else {
        None
    };
    let back = match &shown.on_start_again {
        Some(start_again) => button("quiet", "start-again")
            .on(start_again.clone())
            .text("Start again"),
        None => button("quiet", "back")
            .disabled(shown.playback.step_number() == 0 && !shown.playback.is_at_summary())
            .on(shown.on_intent.reform(|_| Intent::PreviousStep))
            .text("Back"),
    };
    let awaits_answer = shown.playback.awaits_verdict() && !shown.playback.is_at_summary();
    let finish = shown.on_intent.reform(|_| Intent::FinishClip);

    // A step goes from its question through its clip to its result. The button skips to the next of these phases, and
    // only then leaves the step.
    let forward = if shown.playback.is_asking() && !shown.playback.is_at_summary() {
        let is_homework = shown.path == Some(PathId::Assignment) && !shown.is_file;
        let on_intent = shown.on_intent.clone();
        let show = Callback::from(move |_| {
            // Only a first answer counts.
            if !is_homework || crate::browser::confirm("Show the answer? You can then no longer guess.") {
                on_intent.emit(Intent::Answer(GivenAnswer::Pass));
            }
        });
        button("strong", "show-me").on(show).text("Show me")
    } else if let Some(label) = shown.playback.awaited_button() {
        let play = shown.on_intent.reform(|_| Intent::PlayClip);
        button("strong play-clip", "play-clip").on(play).text(label.to_owned())
    } else if awaits_answer {
        button("strong", "finish-clip").on(finish).text("Show the answer")
    } else if shown.playback.situation().is_some() {
        button("strong", "finish-clip").on(finish).text("Show the result")
    } else if shown.playback.owes_attempt() {
        // The reader's answers have all failed so far. The lesson's script plays the one that works, if there is any.
        let has_fix = shown
            .playback
            .action_question()
            .and_then(Ask::scripted_choice)
            .is_some();
        let show = shown.on_intent.reform(|_| Intent::Answer(GivenAnswer::Pass));
        button("strong", "show-me")
            .on(show)
            .text(if has_fix { "Show what works" } else { "Try the next one" })
    } else if ends_story {
        html! { <a class="strong" href={PathPage::Say.address()} data-testid="story-end">{ "Say it aloud" }</a> }
    } else if let Some(fragment) = next.as_ref().map(|next| next.address.clone()) {
        button("strong", "next-lesson")
            .on(Callback::from(move |_| address::open_fragment(&fragment)))
            .text("Next question")
    } else if let Some([_, href, label]) = shown
        .path
        .filter(|path| is_last || *path == PathId::Practice)
        .map(PathId::row)
    {
        // This leads back to the page that opened the lesson. A flashcard repeats only one guess, so it does so from
        // any step.
        html! { <a class="strong" {href} data-testid="path-result">{ label }</a> }
    } else if is_last {
        html! { <a class="strong" href="#" data-testid="all-questions">{ "All questions" }</a> }
    } else {
        button("strong", "next")
            .on(shown.on_intent.reform(|_| Intent::NextStep))
            .text(if shown.playback.has_summary_next() {
                "Summary"
            } else {
                "Next"
            })
    };
    html! {
        <div class="lesson-foot">
            <div class="lesson-nav">{ back }{ forward }</div>
            if !shown.playback.is_asking() && let Some(next) = next { <p class="lesson-next">{ next.question }</p> }
        </div>
    }
}

/// Renders a text of a lesson, with a tooltip on each term of the glossary.
pub fn prose(text: &Text, glossary: &Glossary) -> Html {
    // A line can break after a term, as after any button. So a punctuation mark that follows a term moves into one span
    // with it. This returns the mark after the span at `index`, or an empty string.
    let mark_after = |index: usize| match (&text.0[index], text.0.get(index + 1)) {
        (Span::Term { .. }, Some(Span::Text(content))) if content.starts_with(['.', ',', ':', ';', '?']) => {
            &content[..1]
        }
        _ => "",
    };
    let part = |(index, part): (usize, &Span)| match (part, mark_after(index)) {
        // The text loses the mark that has moved to the term before it.
        (Span::Text(content), _) if index > 0 => html! { content[mark_after(index - 1).len()..].to_owned() },
        (_, "") => span(part, glossary),
        (_, mark) => html! { <span class="tied">{ span(part, glossary) }{ mark.to_owned() }</span> },
    };
    text.0.iter().enumerate().map(part).collect()
}

/// Makes each hyphen before a digit non-breaking, so that a name such as `ad-1` stays on one line.
fn unbroken(title: &str) -> String {
    let next = title.chars().skip(1).map(Some).chain([None]);
    let joined = title.chars().zip(next).map(|(letter, next)| match (letter, next) {
        ('-', Some('0'..='9')) => '\u{2011}',
        _ => letter,
    });
    joined.collect()
}

/// Renders one span of a lesson's text. A term that is in the glossary gets a tooltip with its meaning.
fn span(span: &Span, glossary: &Glossary) -> Html {
    match span {
        Span::Text(content) => html! { content.clone() },
        Span::Code(code) => html! { <code translate="no">{ code.clone() }</code> },
        Span::Emphasis(content) => html! { <strong>{ content.clone() }</strong> },
        Span::Term { term, shown } => match glossary.get(term) {
            // A static article has no script that could open the tooltip.
            Some(meaning) if cfg!(not(target_arch = "wasm32")) => {
                html! { <abbr class="term" title={meaning.to_string()}>{ shown.clone() }</abbr> }
            }
            Some(meaning) => {
                let term = glossary.main_term(term);
                // The link to the lesson step that demonstrates the term.
                let moment = Glossary::moment_of(term).map(|(lesson, step)| lesson_address(lesson, Some(step)));
                html! { <Term word={shown.clone()} title={term.to_owned()} meaning={meaning.to_string()} {moment} /> }
            }
            None => html! { shown.clone() },
        },
    }
}

/// Renders a question and its hint, without the possible answers.
pub fn asked(ask: &Ask, glossary: &Glossary) -> Html {
    html! {
        <>
            <p class="eyebrow">{ if ask.has_actions() { "Your choice" } else { "Your guess" } }</p>
            <h2 tabindex="-1" data-testid="question">{ prose(&ask.question, glossary) }</h2>
            if let Some(hint) = &ask.hint { <p>{ prose(hint, glossary) }</p> }
        </>
    }
}

/// Renders a step's question, with a numbered button for each choice or a form for a number.
pub fn question(ask: &Ask, glossary: &Glossary, on_answer: &Callback<GivenAnswer>) -> Html {
    html! {
        <>
            { asked(ask, glossary) }
            { match &ask.answers {
                Answers::Choices(choices) => {
                    let choice = |(index, choice): (usize, &partitura_lesson::Choice)| html! {
                        <li>
                            { button("answer", format!("answer-{}", index + 1))
                                .on(on_answer.reform(move |_| GivenAnswer::Choice(index)))
                                .html(html! { <><span>{ prose(&choice.answer, glossary) }</span><kbd translate="no" aria-hidden="true">{ index + 1 }</kbd></> }) }
                        </li>
                    };
                    html! { <ol class="answers">{ for choices.iter().enumerate().map(choice) }</ol> }
                }
                Answers::Number(number) => number_form(&number.unit, on_answer),
            } }
        </>
    }
}

fn number_form(unit: &str, on_answer: &Callback<GivenAnswer>) -> Html {
    let onsubmit = on_answer.filter_reform(|event: SubmitEvent| {
        event.prevent_default();
        let form = event.target_dyn_into::<Element>()?;
        let field = form.query_selector("input").ok()??;
        typed_number(&field.dyn_into().ok()?)
    });
    html! {
        <form class="number-answer" onsubmit={move |event| { onsubmit.emit(event); }}>
            { number_field(unit) }
            <button type="submit" class="quiet" data-testid="answer-check">{ "Check" }</button>
        </form>
    }
}

/// Renders the input for a guess that is a whole number, followed by its unit.
pub fn number_field(unit: &str) -> Html {
    html! {
        <>
            <input
                class="field"
                type="number"
                min="0"
                step="1"
                required=true
                inputmode="numeric"
                aria-label={format!("Your guess, in {unit}")}
                data-testid="answer-number"
            />
            <span>{ unit.to_owned() }</span>
        </>
    }
}

/// Reads the guess from a [`number_field`]. Returns `None` unless it is a non-negative number.
pub fn typed_number(field: &HtmlInputElement) -> Option<GivenAnswer> {
    let number = field.value_as_number();
    (number.is_finite() && number >= 0.0).then_some(GivenAnswer::Number(number as u64))
}
