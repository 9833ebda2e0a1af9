//! Reads the part `control`: the last use of the step's control.

use super::moment;
use crate::plan::link::ControlUse;

/// Parses the use of a control: a time in seconds such as `12.350`, or `12.350,3` if the third value was chosen.
pub(super) fn read(text: &str) -> Result<ControlUse, String> {
    let (at, number) = match text.split_once(',') {
        Some((at, number)) => (at, Some(number)),
        None => (text, None),
    };
    let index = |number: &str| number.parse::<usize>().ok()?.checked_sub(1);
    let value = number.map(|number| index(number).ok_or("the values of a control count from 1"));
    Ok(ControlUse {
        at_us: moment(at)?,
        value: value.transpose()?,
    })
}
