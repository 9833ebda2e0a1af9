//! The positions of the picture's columns, and how many rows fit in them.

/// The optional parts of the picture, besides lanes and consumers.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Extras {
    /// Whether the keys and the hash are drawn. Without them, the producers are drawn as one source.
    pub(super) keys: bool,
    /// Whether producer cards are drawn instead of the keys.
    pub(super) senders: bool,
    /// The length in characters of the longest key, among the workload's first keys and the key that the user typed.
    pub(super) longest_key: usize,
    /// Whether records are waiting for a blocked `send()`.
    pub(super) backlog: bool,
    /// Whether there is a column right of the consumers, such as the sum or the read order of the named records.
    pub(super) tail: bool,
    /// Whether the sum is drawn right of the consumers. It needs space for the counts.
    pub(super) sum: bool,
    /// The number of lanes for retry topics and the dead-letter topic.
    pub(super) side_lanes: usize,
    /// Whether the consumers have workers, which need wider cards.
    pub(super) workers: bool,
}

/// The edges of the columns, in units of the drawing.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) struct Columns {
    /// The width and the height of the picture.
    pub(super) size: (f64, f64),
    /// Whether the picture is narrow, as on a phone or beside a second run. Names are then omitted.
    pub(super) is_narrow: bool,
    pub(super) keys: f64,
    /// The x at which the bands from the keys begin.
    pub(super) source: f64,
    /// The left and right edges of the gate that represents the hash.
    pub(super) gate: (f64, f64),
    pub(super) lane: (f64, f64),
    pub(super) card: (f64, f64),
    pub(super) tail: (f64, f64),

    /// The upper and the lower edge of the topic's lanes.
    pub(super) rows: (f64, f64),
    /// The lower edge of the keys.
    pub(super) keys_bottom: f64,
    /// The height of the row of a retry topic.
    pub(super) side_pitch: f64,
    pub(super) max_lanes: usize,
    pub(super) max_keys: usize,
}

impl Columns {
    /// The height of the column headings.
    pub(super) const HEAD: f64 = 24.0;
    const MIN_PITCH: f64 = 30.0;
    const MIN_SIDE_PITCH: f64 = 24.0;
    /// The maximum number of rows that are squeezed together so that none is omitted, and their minimum pitch.
    const SQUEEZED: (usize, f64) = (12, 18.5);

    pub(super) fn new((width, height): (f64, f64), partitions: usize, extras: Extras) -> Self {
        let is_narrow = width < 620.0;
        let pad = if is_narrow { 6.0 } else { 16.0 };
        let keys_width = match (extras.keys, is_narrow) {
            (_, false) if extras.senders => 120.0,
            (_, true) if extras.senders => 66.0,
            (true, false) => (36.0 + 7.7 * extras.longest_key as f64).clamp(84.0, 0.16 * width),
            (true, true) => 24.0,
            (false, false) => 96.0,
            (false, true) => 14.0,
        };
        let rail = if extras.side_lanes > 0 { 1.6 * pad } else { 0.0 };
        let tail_width = match (extras.tail, is_narrow) {
            (false, _) => 0.0,
            (true, true) => 0.24 * width,
            (true, false) if extras.sum => (0.235 * width).min(260.0),
            (true, false) => (0.18 * width).min(200.0),
        };
        let card_width = match (is_narrow, extras.tail) {
            _ if extras.workers => (0.3 * width).min(320.0),
            (true, true) => 0.115 * width,
            (true, false) => 0.22 * width,
            (false, true) if extras.sum => (0.12 * width).min(150.0),
            (false, true) => (0.15 * width).min(176.0),
            (false, false) => (0.2 * width).clamp(168.0, 230.0),
        };
        // Without the keys, the links to the consumers are the focus, and they need space to cross in a rebalance.
        let link = width * if extras.keys { 0.04 } else { 0.095 };
        let source = pad + keys_width;
        let tail = (width - pad - rail - tail_width, width - pad - rail);
        let card = (tail.0 - card_width, tail.0);
        let space = card.0 - link - source;
        let fan = space * if extras.keys { 0.41 } else { 0.17 };
        let gate_width = if is_narrow { 12.0 } else { 22.0 };
        let gate = source + 0.29 * fan;

        let margin = if height < 260.0 { 2.0 } else { 8.0 };
        let top = Self::HEAD + margin;
        let sides = extras.side_lanes as f64;
        let height =
            height.max(top + margin + partitions.clamp(3, 6) as f64 * Self::SQUEEZED.1 + sides * Self::MIN_SIDE_PITCH);
        let free = height - top - margin;
        let side_pitch = (free / (partitions.clamp(1, 6) as f64 + sides)).clamp(Self::MIN_SIDE_PITCH, 104.0);
        let bottom = top + free - sides * side_pitch;
        let keys_bottom = bottom - if extras.backlog && extras.keys { 40.0 } else { 0.0 };
        Self {
            size: (width, height),
            is_narrow,
            keys: pad,
            source,
            gate: (gate, gate + gate_width),
            lane: (source + fan, card.0 - link),
            card,
            tail,

            rows: (top, bottom),
            keys_bottom,
            side_pitch,
            max_lanes: Self::max_rows(bottom - top, partitions, Self::MIN_PITCH),
            max_keys: Self::max_rows(keys_bottom - top, Self::SQUEEZED.0, 21.0),
        }
    }

    fn max_rows(space: f64, wanted: usize, pitch: f64) -> usize {
        let fits_pressed = wanted <= Self::SQUEEZED.0 && wanted as f64 * Self::SQUEEZED.1 <= space;
        ((space / pitch) as usize)
            .clamp(3, 16)
            .max(if fits_pressed { wanted } else { 0 })
    }
}

/// Returns the y centres of rows with the given minimum heights, spread evenly between `top` and `bottom`. If they do
/// not fit, all rows shrink.
pub(super) fn spread(min_heights: &[f64], (top, bottom): (f64, f64), max_pitch: f64) -> Vec<f64> {
    let space = bottom - top;
    let mut low = 0.0;
    let mut high = max_pitch;
    for _ in 0..24 {
        let pitch = (low + high) / 2.0;
        let needed: f64 = min_heights.iter().map(|min_heights| min_heights.max(pitch)).sum();
        *(if needed > space { &mut high } else { &mut low }) = pitch;
    }
    let needed: f64 = min_heights.iter().map(|min_heights| min_heights.max(low)).sum();
    let scale = (space / needed).min(1.0);
    let mut y = top + (space - needed * scale) / 2.0;
    let centre = |min_heights: &f64| {
        let height = min_heights.max(low) * scale;
        y += height;
        y - height / 2.0
    };
    min_heights.iter().map(centre).collect()
}
