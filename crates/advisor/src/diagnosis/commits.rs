//! Diagnoses commits that are missing, or that move backwards.

use super::root_cause::{Explanation, RootCause};
use super::{Cause, Diagnosis, Health, partitions, standstill};
use crate::load::{GroupLoad, Progress};
use crate::phrases::per_second;

const WENT_BACK: Explanation = Explanation {
    causes: &[RootCause::OffsetReset, RootCause::UnorderedCommits],
    check: "Look at whether the consumer processes those records again: it does after a reset, but not after a late \
            commit. If you pasted the later reading first, swap the two.",
};

/// Diagnoses partitions that have an owner and traffic, but no committed offset in either reading.
pub(super) fn missing(load: &GroupLoad) -> Option<Diagnosis> {
    let indexes = load.partitions_at(Progress::NeverCommitted);
    let rates = load.rates.as_ref().filter(|_| !indexes.is_empty())?;
    let text = format!(
        "The group {} has no committed offset in {} of {}, where {} records arrive per second. After a restart or a \
         rebalance, auto.offset.reset decides: earliest repeats records, and latest skips them. That is only OK if \
         the application stores its offsets elsewhere.",
        load.label(),
        partitions(&indexes),
        load.topic,
        per_second(indexes.iter().map(|index| rates.written[index]).sum()),
    );
    let explanation = standstill::why_stuck(load, &indexes);
    Some(Diagnosis::new(Cause::NoCommits, Health::Broken, load, indexes, text).explained(&explanation))
}

pub(super) fn backwards(load: &GroupLoad) -> Option<Diagnosis> {
    let indexes = load.partitions_at(Progress::WentBack);
    if indexes.is_empty() {
        return None;
    }
    let text = format!(
        "The commit of the group {} has moved backwards in {} of {}. A consumer that starts now processes records \
         again.",
        load.label(),
        partitions(&indexes),
        load.topic,
    );
    Some(Diagnosis::new(Cause::CommitWentBack, Health::Warning, load, indexes, text).explained(&WENT_BACK))
}
