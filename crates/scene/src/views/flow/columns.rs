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

/// The sizes that differ between a narrow and a wide picture, in pixels.
struct Spacing {
    padding: f64,
    gate_width: f64,
    /// The width of the left column if it has producer cards.
    senders_width: f64,
    /// The width of the left column if the producers are one source.
    source_width: f64,
}

impl Spacing {
    const NARROW: Self = Self {
        padding: 6.0,
        gate_width: 12.0,
        senders_width: 66.0,
        source_width: 14.0,
    };
    const WIDE: Self = Self {
        padding: 16.0,
        gate_width: 22.0,
        senders_width: 120.0,
        source_width: 96.0,
    };
}

/// The width of a column: a share of the picture's width, limited to a range of pixels.
struct ColumnWidth {
    share: f64,
    min: f64,
    max: f64,
}

impl ColumnWidth {
    const NONE: Self = Self::share(0.0);
    const NARROW_TAIL: Self = Self::share(0.24);
    const SUM: Self = Self::share(0.235).at_most(260.0);
    const TAIL: Self = Self::share(0.18).at_most(200.0);

    const CARD: Self = Self::share(0.2).at_least(168.0).at_most(230.0);
    const CARD_WITH_WORKERS: Self = Self::share(0.3).at_most(320.0);
    const CARD_BESIDE_SUM: Self = Self::share(0.12).at_most(150.0);
    const CARD_BESIDE_TAIL: Self = Self::share(0.15).at_most(176.0);
    const NARROW_CARD: Self = Self::share(0.22);
    const NARROW_CARD_BESIDE_TAIL: Self = Self::share(0.115);

    const fn share(share: f64) -> Self {
        Self {
            share,
            min: 0.0,
            max: f64::INFINITY,
        }
    }

    const fn at_least(self, min: f64) -> Self {
        Self { min, ..self }
    }

    const fn at_most(self, max: f64) -> Self {
        Self { max, ..self }
    }

    fn of(&self, picture_width: f64) -> f64 {
        (self.share * picture_width).clamp(self.min, self.max)
    }
}

// The column of the keys has a chip for each, and its name if the picture is wide.
const NARROW_KEYS_WIDTH: f64 = 24.0;
const KEY_CHIP_SPACE: f64 = 36.0;
const KEY_CHARACTER_WIDTH: f64 = 7.7;
const MIN_KEYS_WIDTH: f64 = 84.0;
const MAX_KEYS_SHARE: f64 = 0.16;

// The links to the consumers, as a share of the picture's width. Without the keys they are the focus, and they need
// space to cross in a rebalance.
const LINK_SHARE: f64 = 0.04;
const LINK_SHARE_WITHOUT_KEYS: f64 = 0.095;

// The share of the way from the keys to the links in which the bands fan out, and where in that fan the gate is.
const FAN_SHARE: f64 = 0.41;
const FAN_SHARE_WITHOUT_KEYS: f64 = 0.17;
const GATE_SHARE: f64 = 0.29;

/// The width of the rail on which failed records go down to the retry topics, as a multiple of the padding.
const RAIL_PADDINGS: f64 = 1.6;

impl Extras {
    fn keys_width(self, width: f64, is_narrow: bool, spacing: &Spacing) -> f64 {
        if self.senders {
            spacing.senders_width
        } else if !self.keys {
            spacing.source_width
        } else if is_narrow {
            NARROW_KEYS_WIDTH
        } else {
            let needed = KEY_CHIP_SPACE + KEY_CHARACTER_WIDTH * self.longest_key as f64;
            needed.clamp(MIN_KEYS_WIDTH, MAX_KEYS_SHARE * width)
        }
    }

    fn tail_width(self, is_narrow: bool) -> ColumnWidth {
        match (self.tail, is_narrow) {
            (false, _) => ColumnWidth::NONE,
            (true, true) => ColumnWidth::NARROW_TAIL,
            (true, false) if self.sum => ColumnWidth::SUM,
            (true, false) => ColumnWidth::TAIL,
        }
    }

    fn card_width(self, is_narrow: bool) -> ColumnWidth {
        match (is_narrow, self.tail) {
            _ if self.workers => ColumnWidth::CARD_WITH_WORKERS,
            (true, true) => ColumnWidth::NARROW_CARD_BESIDE_TAIL,
            (true, false) => ColumnWidth::NARROW_CARD,
            (false, true) if self.sum => ColumnWidth::CARD_BESIDE_SUM,
            (false, true) => ColumnWidth::CARD_BESIDE_TAIL,
            (false, false) => ColumnWidth::CARD,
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
    const LOW_BELOW: f64 = 260.0;
    const MARGIN: f64 = 8.0;
    const LOW_MARGIN: f64 = 2.0;
    const MIN_ROWS: usize = 3;
    /// Height is reserved for at most this many of the topic's lanes. More lanes share it.
    const RESERVED_ROWS: usize = 6;

    pub(super) fn new((width, height): (f64, f64), partitions: usize, extras: Extras) -> Self {
        let is_narrow = width < Self::NARROW_BELOW;
        let spacing = if is_narrow { Spacing::NARROW } else { Spacing::WIDE };
        let pad = spacing.padding;

        // From the right edge inwards: the rail, the tail, the consumers and their links.
        let rail = if extras.side_lanes > 0 {
            RAIL_PADDINGS * pad
        } else {
            0.0
        };
        let right = width - pad - rail;
        let tail = Span::new(right - extras.tail_width(is_narrow).of(width), right);
        let card = Span::new(tail.left - extras.card_width(is_narrow).of(width), tail.left);
        let lane_right = card.left
            - width
                * if extras.keys {
                    LINK_SHARE
                } else {
                    LINK_SHARE_WITHOUT_KEYS
                };

        // From the left edge inwards: the keys, and the bands through the gate. The lanes get the rest.
        let source = pad + extras.keys_width(width, is_narrow, &spacing);
        let fan = (lane_right - source) * if extras.keys { FAN_SHARE } else { FAN_SHARE_WITHOUT_KEYS };
        let gate = source + GATE_SHARE * fan;

        // The picture grows if the lanes would not fit even when squeezed.
        let margin = if height < Self::LOW_BELOW {
            Self::LOW_MARGIN
        } else {
            Self::MARGIN
        };
        let top = Self::HEAD + margin;
        let sides = extras.side_lanes as f64;
        let squeezed = partitions.clamp(Self::MIN_ROWS, Self::RESERVED_ROWS) as f64 * Self::SQUEEZED_PITCH;
        let height = height.max(top + margin + squeezed + sides * Self::MIN_SIDE_PITCH);

        // The retry topics and the dead-letter topic go below the topic's lanes.
        let free = height - top - margin;
        let rows = partitions.clamp(1, Self::RESERVED_ROWS) as f64 + sides;
        let side_pitch = (free / rows).clamp(Self::MIN_SIDE_PITCH, Self::MAX_SIDE_PITCH);
        let bottom = top + free - sides * side_pitch;
        let keys_bottom = if extras.backlog && extras.keys {
            bottom - Self::BACKLOG_HEIGHT
        } else {
            bottom
        };
        Self {
            width,
            height,
            is_narrow,
            keys: pad,
            source,
            gate: Span::new(gate, gate + spacing.gate_width),
            lane: Span::new(source + fan, lane_right),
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
        let fits_squeezed = wanted <= Self::MAX_SQUEEZED && wanted as f64 * Self::SQUEEZED_PITCH <= space;
        ((space / pitch) as usize)
            .clamp(Self::MIN_ROWS, Self::MAX_ROWS)
            .max(if fits_squeezed { wanted } else { 0 })
    }
}

/// Returns the y centres of rows with the given minimum heights, spread evenly between `top` and `bottom`. If they do
/// not fit, all rows shrink.
pub(super) fn spread(min_heights: &[f64], (top, bottom): (f64, f64), max_pitch: f64) -> Vec<f64> {
    const BISECTIONS: u32 = 24;

    let space = bottom - top;
    let mut low = 0.0;
    let mut high = max_pitch;
    // Bisect for the largest pitch at which the rows fit.
    for _ in 0..BISECTIONS {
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
