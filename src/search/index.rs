//! Fetches the texts for the search when it is first used, and keeps their index for the visit.

use crate::context::library;
use futures::future::join3;
use partitura_handbook::search::{SearchIndex, SearchTexts};
use partitura_lesson::ListedLesson;
use std::rc::Rc;
use yew::platform::spawn_local;
use yewdux::{Dispatch, Store};

/// How complete the search index is.
#[derive(Debug, Default, Clone, Copy, PartialEq, Eq)]
pub(super) enum Coverage {
    /// The search has not been used.
    #[default]
    Nothing,
    /// Only the list of lessons and the glossary are indexed. The other texts are loading.
    Loading,
    /// Some texts failed to load.
    Partial,
    Complete,
}

#[derive(Default, Clone, Store)]
pub(super) struct KeptIndex {
    pub(super) index: Rc<SearchIndex>,
    pub(super) coverage: Coverage,
}

impl PartialEq for KeptIndex {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.index, &other.index) && self.coverage == other.coverage
    }
}

/// Fetches and indexes the searchable texts, unless they are loaded or loading.
pub(super) fn load(dispatch: &Dispatch<KeptIndex>) {
    // Until the texts arrive, the index has only the built-in lesson list and glossary, or what an earlier, partly
    // failed load has brought.
    let index = match dispatch.get().coverage {
        Coverage::Nothing => Rc::new(SearchIndex::new(&SearchTexts::default())),
        Coverage::Partial => dispatch.get().index.clone(),
        Coverage::Loading | Coverage::Complete => return,
    };
    let dispatch = dispatch.clone();
    let coverage = Coverage::Loading;
    dispatch.set(KeptIndex { index, coverage });
    spawn_local(async move {
        let lessons = library::lessons(ListedLesson::all().map(|lesson| lesson.id));
        let (lessons, questions, chapters) = join3(lessons, library::questions(), library::chapters()).await;
        let has_all = lessons.is_ok() && questions.is_ok() && chapters.is_ok();
        let texts = SearchTexts {
            lessons: lessons.unwrap_or_default(),
            questions: questions.ok(),
            chapters: chapters.unwrap_or_default(),
        };
        dispatch.set(KeptIndex {
            index: Rc::new(SearchIndex::new(&texts)),
            coverage: if has_all { Coverage::Complete } else { Coverage::Partial },
        });
    });
}
