//! The [`handbook`], and the [`search`] over lessons, practice questions, glossary and handbook.
//!
//! **Invariant:** nothing here reads a file. The caller supplies the text.

pub mod handbook;
pub mod search;

/// The address of a built-in lesson, with its `#`. `step` counts from 1.
#[must_use]
pub fn lesson_address(id: &str, step: Option<usize>) -> String {
    match step {
        Some(step) => format!("#v1;scenario={id};step={step}"),
        None => format!("#v1;scenario={id}"),
    }
}
