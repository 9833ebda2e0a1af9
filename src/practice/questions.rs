//! Fetches the questions when they are first needed.

use crate::browser::file_text;
use futures::future::try_join_all;
use partitura_lesson::practice::{QuestionBank, QuestionSubject};
use std::rc::Rc;
use yew::platform::spawn_local;
use yew::prelude::*;

/// How far the questions are.
#[derive(Clone)]
pub enum LoadedQuestions {
    Waiting,
    Ready(Rc<QuestionBank>),
    /// With a sentence for the visitor, and a way to try again.
    Failed(AttrValue, Callback<()>),
}

/// The questions. They are fetched once `is_needed`, and kept. After a failure, the next need tries again.
#[hook]
pub fn use_questions(is_needed: bool) -> LoadedQuestions {
    let outcome = use_state(|| None::<Result<Rc<QuestionBank>, String>>);
    let load = {
        let outcome = outcome.setter();
        Callback::from(move |()| {
            let outcome = outcome.clone();
            outcome.set(None);
            spawn_local(async move { outcome.set(Some(fetch_questions().await.map(Rc::new))) });
        })
    };
    let (is_ready, first_load) = (matches!(*outcome, Some(Ok(_))), load.clone());
    use_effect_with(is_needed && !is_ready, move |is_missing| {
        if *is_missing {
            first_load.emit(());
        }
    });
    match &*outcome {
        None => LoadedQuestions::Waiting,
        Some(Ok(bank)) => LoadedQuestions::Ready(bank.clone()),
        Some(Err(problem)) => LoadedQuestions::Failed(problem.clone().into(), load),
    }
}

async fn fetch_questions() -> Result<QuestionBank, String> {
    let ids = QuestionBank::parse_index(&fetch(QuestionBank::INDEX).await?)?;
    let subject = async |id: &String| QuestionSubject::parse(id, &fetch(&QuestionSubject::path(id)).await?);
    let subjects = try_join_all(ids.iter().map(subject)).await?;
    Ok(QuestionBank { subjects })
}

async fn fetch(path: &str) -> Result<String, String> {
    let missing = "A part of the page did not arrive. Check the connection, then try again.";
    file_text(path).await.ok_or_else(|| missing.to_owned())
}
