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

impl Extras {
    fn keys_width(self, width: f64, is_narrow: bool) -> f64 {
        match (self.keys, is_narrow) {
            (_, false) if self.senders => 120.0,
            (_, true) if self.senders => 66.0,
            (true, false) => (36.0 + 7.7 * self.longest_key as f64).clamp(84.0, 0.16 * width),
            (true, true) => 24.0,
            (false, false) => 96.0,
            (false, true) => 14.0,
        }
    }

    fn tail_width(self, width: f64, is_narrow: bool) -> f64 {
        match (self.tail, is_narrow) {
            (false, _) => 0.0,
            (true, true) => 0.24 * width,
            (true, false) if self.sum => (0.235 * width).min(260.0),
            (true, false) => (0.18 * width).min(200.0),
        }
    }

    fn card_width(self, width: f64, is_narrow: bool) -> f64 {
        match (is_narrow, self.tail) {
            _ if self.workers => (0.3 * width).min(320.0),
            (true, true) => 0.115 * width,
            (true, false) => 0.22 * width,
            (false, true) if self.sum => (0.12 * width).min(150.0),
            (false, true) => (0.15 * width).min(176.0),
            (false, false) => (0.2 * width).clamp(168.0, 230.0),
        }
    }
}

/// A horizontal range.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) struct Span {
    pub(super) left: f64,
    pub(super) right: f64,
}

impl Span {
    pub(super) fn new(left: f64, right: f64) -> Self {
        Self { left, right }
    }

    pub(super) fn width(self) -> f64 {
        self.right - self.left
    }
}

/// The edges of the columns, in units of the drawing.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) struct Columns {
    pub(super) width: f64,
    pub(super) height: f64,
    /// Whether the picture is narrow, as on a phone or beside a second run. Names are then omitted.
    pub(super) is_narrow: bool,
    pub(super) keys: f64,
    /// The x at which the bands from the keys begin.
    pub(super) source: f64,
    /// The left and right edges of the gate that represents the hash.
    pub(super) gate: Span,
    pub(super) lane: Span,
    pub(super) card: Span,
    pub(super) tail: Span,

    /// The upper edge of the topic's lanes.
    pub(super) top: f64,
    /// The lower edge of the topic's lanes.
    pub(super) bottom: f64,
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
    pub(super) const MAX_PITCH: f64 = 210.0;
    const MAX_SIDE_PITCH: f64 = 104.0;
    const MIN_KEY_PITCH: f64 = 21.0;
    pub(super) const MAX_ROWS: usize = 16;
    /// Up to this many rows are squeezed together so that none is omitted.
    const MAX_SQUEEZED: usize = 12;
    const SQUEEZED_PITCH: f64 = 18.5;
    const NARROW_BELOW: f64 = 620.0;
    const BACKLOG_HEIGHT: f64 = 40.0;

    pub(super) fn new((width, height): (f64, f64), partitions: usize, extras: Extras) -> Self {
        let is_narrow = width < Self::NARROW_BELOW;
        let pad = if is_narrow { 6.0 } else { 16.0 };
        let rail = if extras.side_lanes > 0 { 1.6 * pad } else { 0.0 };
        let tail_width = extras.tail_width(width, is_narrow);
        let card_width = extras.card_width(width, is_narrow);

        // Without the keys, the links to the consumers are the focus, and they need space to cross in a rebalance.
        let link = width * if extras.keys { 0.04 } else { 0.095 };
        let source = pad + extras.keys_width(width, is_narrow);
        let tail = Span::new(width - pad - rail - tail_width, width - pad - rail);
        let card = Span::new(tail.left - card_width, tail.left);
        let space = card.left - link - source;
        let fan = space * if extras.keys { 0.41 } else { 0.17 };
        let gate_width = if is_narrow { 12.0 } else { 22.0 };
        let gate = source + 0.29 * fan;

        let margin = if height < 260.0 { 2.0 } else { 8.0 };
        let top = Self::HEAD + margin;
        let sides = extras.side_lanes as f64;
        let height = height
            .max(top + margin + partitions.clamp(3, 6) as f64 * Self::SQUEEZED_PITCH + sides * Self::MIN_SIDE_PITCH);
        let free = height - top - margin;
        let side_pitch =
            (free / (partitions.clamp(1, 6) as f64 + sides)).clamp(Self::MIN_SIDE_PITCH, Self::MAX_SIDE_PITCH);
        let bottom = top + free - sides * side_pitch;
        let keys_bottom = bottom
            - if extras.backlog && extras.keys {
                Self::BACKLOG_HEIGHT
            } else {
                0.0
            };
        Self {
            width,
            height,
            is_narrow,
            keys: pad,
            source,
            gate: Span::new(gate, gate + gate_width),
            lane: Span::new(source + fan, card.left - link),
            card,
            tail,

            top,
            bottom,
            keys_bottom,
            side_pitch,
            max_lanes: Self::max_rows(bottom - top, partitions, Self::MIN_PITCH),
            max_keys: Self::max_rows(keys_bottom - top, Self::MAX_SQUEEZED, Self::MIN_KEY_PITCH),
        }
    }

    /// Returns the total height of the topic's lanes.
    pub(super) fn rows_height(&self) -> f64 {
        self.bottom - self.top
    }

    pub(super) fn centre_y(&self) -> f64 {
        self.top.midpoint(self.bottom)
    }

    fn max_rows(space: f64, wanted: usize, pitch: f64) -> usize {
        let fits_pressed = wanted <= Self::MAX_SQUEEZED && wanted as f64 * Self::SQUEEZED_PITCH <= space;
        ((space / pitch) as usize)
            .clamp(3, Self::MAX_ROWS)
            .max(if fits_pressed { wanted } else { 0 })
    }
}

/// Returns the y centres of rows with the given minimum heights, spread evenly between `top` and `bottom`. If they do
/// not fit, all rows shrink.
pub(super) fn spread(min_heights: &[f64], (top, bottom): (f64, f64), max_pitch: f64) -> Vec<f64> {
    let space = bottom - top;
    let mut low = 0.0;
    let mut high = max_pitch;
    // Bisect for the largest pitch at which the rows fit.
    for _ in 0..24 {
        let pitch = (low + high) / 2.0;
        let needed: f64 = min_heights.iter().map(|min_height| min_height.max(pitch)).sum();
        if needed > space {
            high = pitch;
        } else {
            low = pitch;
        }
    }
    let needed: f64 = min_heights.iter().map(|min_height| min_height.max(low)).sum();
    let scale = (space / needed).min(1.0);
    let mut y = top + (space - needed * scale) / 2.0;
    let centre = |min_height: &f64| {
        let height = min_height.max(low) * scale;
        y += height;
        y - height / 2.0
    };
    min_heights.iter().map(centre).collect()
}
