//! Refuses a guess whose hottest key rests on an assumption that the file does not show.

use super::{Problem, Refusal};
use crate::detect::{Ambiguity, Condition, Guess};
use crate::import::{Import, Importer};
use crate::layout::Layout;

/// Checks the assumptions of a `guess`, by which a file that begins with the bytes `start` was read into `import`.
///
/// # Errors
/// [`Problem::Ambiguous`], if one of them decides which key is the hottest. That one is then the first of the guess.
pub fn check_assumptions(start: &[u8], guess: &mut Guess, import: &Import) -> Result<(), Refusal> {
    let decides = |ambiguity: &Ambiguity| match ambiguity.condition {
        Condition::Always => false,
        Condition::DistinctKeys => import.keys.total().rows > import.keys.len() as u64,
        Condition::FewWithoutKey => {
            let hottest = import.keys.top(1).pop().map_or_default(|key| import.keys.tally(key));
            import.without_key.weight > hottest.weight
        }
        Condition::SameHottestKey => hottest_in(start, &guess.layout) != hottest_in(start, &ambiguity.layout),
    };
    // How a field is written matters only once the fields are known.
    let deciding = guess.ambiguities.iter().enumerate().filter(|(_, one)| decides(one));
    let first = deciding.min_by_key(|(_, one)| !one.is_about_fields(&guess.layout));
    let (Some((index, _)), Some(record)) = (first, import.first_records().first()) else {
        return Ok(());
    };
    guess.ambiguities.swap(0, index);
    Err(Refusal::new(Problem::Ambiguous, &record.line))
}

/// Returns the first line of the hottest key, and the number of its rows. Two layouts can write one key in different ways.
fn hottest_in(start: &[u8], layout: &Layout) -> Option<(Option<u64>, u64)> {
    let mut importer = Importer::new(layout.clone());
    importer.push(start);
    let import = importer.finish();
    let hottest = import.keys.top(1).pop()?;
    let first = import.sample.iter().find(|record| record.key == Some(hottest));
    Some((first.map(|record| record.line.number), import.keys.tally(hottest).rows))
}
