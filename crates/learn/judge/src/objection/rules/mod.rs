//! The rules that flag risky settings.

mod application;
mod capacity;
mod consumer;
mod producer;
mod topic;

use super::rule::Rule;
use tiny_sort::stable::sort_by_key;

/// Returns all rules. Those that lose records come first.
pub(super) fn all() -> Vec<&'static Rule> {
    let lists: [&[Rule]; 5] = [
        &topic::RULES,
        &producer::RULES,
        &consumer::RULES,
        &application::RULES,
        &capacity::RULES,
    ];
    let mut all: Vec<&Rule> = lists.into_iter().flatten().collect();
    sort_by_key(&mut all, |rule| !rule.harm.loses_records);
    all
}
