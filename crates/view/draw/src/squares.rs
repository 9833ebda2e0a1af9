//! The scale of a log that is drawn as squares. They fill a column from the bottom up, and the columns go to the right.

/// The smallest and the largest distance between two squares, in pixels.
const MIN_PITCH: f64 = 4.4;
const MAX_PITCH: f64 = 20.0;
/// The share of that distance that a square takes.
const FILL: f64 = 0.84;
/// The heights that a column can have, in squares. Of two that allow the same squares, the later one is taken.
const COLUMN_HEIGHTS: [u64; 9] = [20, 15, 10, 8, 5, 4, 3, 2, 1];
/// The columns that a backlog cannot use: its first is partly read, and its last partly filled.
const SPARE_COLUMNS: f64 = 2.0;

/// How large the squares are, and what each stands for.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Squares {
    /// The distance from one square to the next, in pixels.
    pub pitch: f64,
    /// The number of squares in a column.
    pub per_column: u64,
    /// The number of records that a square stands for.
    pub records: u64,
}

impl Squares {
    /// Returns the largest squares that hold `backlog` records in an area of that size. Each stands for as few records
    /// as it can.
    pub fn to_hold(backlog: u64, width: f64, height: f64) -> Self {
        let (width, height) = (width.max(10.0 * MIN_PITCH), height.max(MIN_PITCH));
        let mut records = 1;
        loop {
            let with_height = |per_column: u64| {
                let columns = backlog as f64 / (records * per_column) as f64 + SPARE_COLUMNS;
                Self {
                    pitch: (width / columns).min(height / per_column as f64).min(MAX_PITCH),
                    per_column,
                    records,
                }
            };
            let all = COLUMN_HEIGHTS.into_iter().map(with_height);
            match all.max_by(|a, b| a.pitch.total_cmp(&b.pitch)) {
                Some(largest) if largest.pitch >= MIN_PITCH => return largest,
                _ => records = round_number_above(records),
            }
        }
    }

    /// Returns these squares in columns that are at most `height` pixels high. They shrink only if not even one fits.
    pub fn within(self, height: f64) -> Self {
        let pitch = self.pitch.min(height.max(1.0));
        Self {
            pitch,
            // The tolerance keeps a column that fits exactly.
            per_column: self.per_column.min((height / pitch + 1e-6) as u64).max(1),
            ..self
        }
    }

    /// The length of a square's side.
    pub fn side(self) -> f64 {
        FILL * self.pitch
    }

    /// The height of a full column.
    pub fn height(self) -> f64 {
        self.pitch * self.per_column as f64
    }

    /// The width by which a backlog grows with each record.
    pub fn record_width(self) -> f64 {
        self.pitch / (self.per_column * self.records) as f64
    }

    /// Returns the longest backlog that fits into `width`.
    pub fn capacity(self, width: f64) -> u64 {
        ((width - SPARE_COLUMNS * self.pitch).max(self.pitch) / self.record_width()).round() as u64
    }

    /// Returns the number of records from one tick of an axis to the next, which is at least `min_width` away.
    pub fn tick(self, min_width: f64) -> u64 {
        let mut records = 1;
        while records as f64 * self.record_width() < min_width {
            records = round_number_above(records);
        }
        records
    }
}

/// Returns the successor of `number` in 1, 2, 5, 10, 20, 50 and so on.
fn round_number_above(number: u64) -> u64 {
    let power_of_ten = 10_u64.pow(number.ilog10());
    if number == 2 * power_of_ten {
        5 * power_of_ten
    } else {
        2 * number
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn a_square_stands_for_several_records_only_if_it_must() {
        let records = [30, 300, 3_000, 30_000].map(|backlog| Squares::to_hold(backlog, 160.0, 50.0).records);
        assert_eq!(records, [1, 1, 10, 100]);
    }

    proptest! {
        #[test]
        fn the_backlog_fits(backlog in 1..10_000_000_u64, width in 50.0..2_000.0, height in 5.0..300.0) {
            let squares = Squares::to_hold(backlog, width, height);
            prop_assert!(squares.capacity(width) >= backlog && squares.height() <= height + 1e-6);
            prop_assert_eq!(squares.within(height), squares);
        }
    }
}
