//! The right answer to a question, and one reply to the guess.

use super::text::prose;
use partitura_lesson::Glossary;
use partitura_run::controls::guess::Verdict;
use yew::{Html, classes, html};

const NO_SOLUTION: &str = "You changed the run, so none of the answers is right.";

/// Renders the right answer. With `has_reply`, also says why the guessed choice is wrong, or else why the answer is
/// right. `role` is the section's ARIA role.
pub fn view(verdict: &Verdict, has_reply: bool, role: Option<&'static str>, glossary: &Glossary) -> Html {
    // `None` means that the user has not guessed, or that no answer is right in this run.
    let class = match verdict.right {
        Some(true) => "right",
        Some(false) => "wrong",
        None => "shown",
    };
    let is_wrong = verdict.right == Some(false);
    html! {
        <section class={classes!("verdict", class)} {role} data-testid="verdict">
            if let Some((answer, why)) = &verdict.solution {
                <h3>{ heading(verdict, answer) }</h3>
                if has_reply {
                    <p>
                        if is_wrong && let Some(given) = &verdict.given {
                            <strong>{ format!("You said “{given}”. ") }</strong>
                        }
                        { prose(verdict.why_not.as_ref().unwrap_or(why), glossary) }
                    </p>
                }
            } else {
                <p>{ NO_SOLUTION }</p>
            }
        </section>
    }
}

/// Returns the verdict for a screen reader, which cannot tell a wrong guess by its colour.
pub(super) fn plain_text(verdict: &Verdict) -> String {
    let Some((answer, why)) = &verdict.solution else {
        return NO_SOLUTION.to_owned();
    };
    let heading = heading(verdict, answer);
    match verdict.right {
        Some(false) => format!("Not quite. {} {heading}", verdict.why_not.as_ref().unwrap_or(why)),
        _ => heading,
    }
}

fn heading(verdict: &Verdict, answer: &str) -> String {
    match verdict.right {
        Some(true) => format!("That is right: {answer}."),
        _ => format!("The answer: {answer}."),
    }
}
