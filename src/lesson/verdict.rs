//! The right answer to a question, and one reply to the guess.

use super::text::prose;
use partitura_lesson::Glossary;
use partitura_run::guess::Verdict;
use yew::{Html, classes, html};

/// Renders the right answer. With `has_reply`, also says why the guessed choice is wrong, or else why the answer is
/// right.
pub fn view(verdict: &Verdict, has_reply: bool, glossary: &Glossary) -> Html {
    let (class, lead) = match verdict.right {
        Some(true) => ("right", "That is right"),
        Some(false) => ("wrong", "The answer"),
        None => ("shown", "The answer"),
    };
    let wrong = verdict.given.as_ref().filter(|_| verdict.right == Some(false));
    html! {
        <section class={classes!("verdict", class)} role="status" data-testid="verdict">
            if let Some((answer, why)) = &verdict.solution {
                <h3>{ format!("{lead}: {answer}.") }</h3>
                if has_reply {
                    <p>
                        if let Some(given) = wrong { <strong>{ format!("You said “{given}”. ") }</strong> }
                        { prose(verdict.why_not.as_ref().unwrap_or(why), glossary) }
                    </p>
                }
            } else {
                <p>{ "You changed the run, so none of the answers is right." }</p>
            }
        </section>
    }
}
