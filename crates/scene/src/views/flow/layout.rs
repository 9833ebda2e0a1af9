//! The positions of the picture's columns and rows. They depend on counts and on the size, and not on measured rates,
//! so they stand still while a run plays.

use super::output::Output;
use super::partitions::{ChosenRow, choose_rows};
use super::{Flow, hash, sources};
use crate::drawing::{ProducerCard, RowBounds, Sheet};
use partitura_draw::{Point, Rect};

/// The most height that a row takes.
const MAX_PITCH: f64 = 300.0;
/// The height of a row, in multiples of the font size, below which the rows that matter take space from the others.
const COMFORTABLE_EMS: f64 = 4.0;
// The heights of rows, as multiples of the height of a plain one.
const LAGGING_WEIGHT: f64 = 2.8;
const TIGHT_WEIGHT: f64 = 2.0;
const OVERVIEW_WEIGHT: f64 = 1.6;
/// The height of a strip whose tiles have one line or two, in multiples of the font size.
const ONE_LINE_EMS: f64 = 1.7;
const TWO_LINES_EMS: f64 = 3.1;
/// The share of a row's free space that lies above its strip, if the ribbons of the keys run there.
const SHARE_ABOVE: f64 = 0.68;
/// The distance between two keys if there is space, in multiples of the font size.
const KEY_PITCH_EMS: f64 = 5.4;
/// The least height of the keys' column, as a share of the rows'.
const MIN_KEYS_SHARE: f64 = 0.6;
/// The height for each row, in multiples of the font size, from which the producers' card has two lines.
const EMS_FOR_TALL_CARD: f64 = 7.0;
/// The share of the unused height that lies above the rows.
const UNUSED_SHARE_ABOVE: f64 = 0.45;

/// The widths that differ between a narrow and a wide picture, in pixels or as shares of the picture's width.
struct Spacing {
    margin: f64,
    max_keys_share: f64,
    /// From the keys to the hash, where a salt splits a ribbon.
    split_share: f64,
    gate: f64,
    /// From the hash to the names of the partitions, where the ribbons scatter.
    fan_share: f64,
    /// The width of all ribbons that hang from the producers' card.
    trunk: f64,
    /// From the strips to the consumers.
    lines_share: f64,
    card_ems: f64,
    card_beside_output_ems: f64,
    /// Right of the consumers, where failed records go down.
    rail: f64,
}

impl Spacing {
    const NARROW: Self = Self {
        margin: 4.0,
        max_keys_share: 0.18,
        split_share: 0.08,
        gate: 14.0,
        fan_share: 0.065,
        trunk: 10.0,
        lines_share: 0.03,
        card_ems: 6.0,
        card_beside_output_ems: 3.2,
        rail: 7.0,
    };
    const WIDE: Self = Self {
        margin: 16.0,
        max_keys_share: 0.14,
        split_share: 0.105,
        gate: 24.0,
        fan_share: 0.095,
        trunk: 24.0,
        lines_share: 0.04,
        card_ems: 11.4,
        card_beside_output_ems: 11.2,
        rail: 14.0,
    };
}

/// The optional parts of the picture.
pub(super) struct Parts {
    pub(super) has_output: bool,
    pub(super) side_topics: usize,
    /// The width that the names of the side topics need.
    pub(super) side_names_width: f64,
    pub(super) hash_lines: usize,
}

/// The bounds of the picture's parts. The columns reach from the first row of the topic to its last.
pub(super) struct Layout {
    /// The line of the headings.
    pub(super) head: Rect,
    /// The card of the producers, if the keys are not drawn.
    pub(super) producers: Option<ProducerCard>,
    /// The names of the keys, or the ribbons that hang from the producers' card.
    pub(super) keys: Rect,
    pub(super) gate: Rect,
    /// The names of the partitions.
    pub(super) names: Rect,
    pub(super) strips: Rect,
    pub(super) cards: Rect,
    pub(super) output: Rect,
    /// The x of the line on which failed records go down.
    pub(super) rail_x: f64,
    /// The partitions that have a row, each with its bounds.
    pub(super) rows: Vec<(u16, RowBounds)>,
    /// The row that all other partitions share.
    pub(super) overview: Option<RowBounds>,
    pub(super) side_rows: Vec<RowBounds>,
    /// The lines that show how a key is hashed.
    pub(super) hash: Rect,
}

impl Layout {
    /// Lays out the picture, and makes the sheet higher if the rows need that.
    pub(super) fn new(sheet: &mut Sheet, flow: &Flow, parts: &Parts) -> Self {
        let spacing = if sheet.is_narrow() {
            Spacing::NARROW
        } else {
            Spacing::WIDE
        };
        let (width, height) = sheet.size;
        let margin = spacing.margin.min((0.015 * height).floor());
        let hash_height = parts.hash_lines as f64 * hash::line_height(sheet);
        // Side topics are the retry topics and the DLQ. Their rows are below those of the partitions.
        let all_rows = flow.view.partitions.len() + parts.side_topics;
        // The top line has only the headings if keys are drawn, and otherwise also the producers' card.
        let head_height = if flow.has_keys {
            sheet.font + 3.0
        } else {
            let has_tall_card = height >= EMS_FOR_TALL_CARD * sheet.font * all_rows as f64;
            ProducerCard::height(sheet.font, has_tall_card)
        };

        // The picture grows if not even the lowest rows fit.
        let around_rows = 2.0 * margin + head_height + hash_height;
        let min_side_pitch = 2.0 * sheet.font;
        let sides_height = parts.side_topics as f64 * min_side_pitch;
        // There is always space for three rows of partitions.
        let min_height = flow.view.partitions.len().min(3) as f64 * min_pitch(sheet) + sides_height;
        let rows_height = (height - around_rows).max(min_height);
        sheet.grow_to(around_rows + rows_height);

        // Partitions that get no row of their own share an overview row. A pitch is the height of one row.
        let chosen = choose_rows(sheet, flow, rows_height - sides_height);
        let has_overview = chosen.len() < flow.view.partitions.len();
        let pitches = pitches(sheet, &chosen, has_overview, parts.side_topics, rows_height);
        let top = margin + UNUSED_SHARE_ABOVE * (rows_height - pitches.iter().sum::<f64>());
        let head = Rect::new(0.0, top, width, head_height);
        let main_rows = chosen.len() + usize::from(has_overview);
        let main_height = pitches[..main_rows].iter().sum();

        let mut layout = Self::columns(sheet, flow, parts, &spacing, head, main_height);
        // The output column also reaches down beside the side topics.
        layout.output.h += pitches[main_rows..].iter().sum::<f64>();
        layout.hash = Rect::new(
            spacing.margin,
            margin + head_height + rows_height,
            width - 2.0 * spacing.margin,
            hash_height,
        );

        // From top to bottom: the chosen partitions, the overview of the others, and the side topics.
        let mut y = top + head_height;
        for (index, pitch) in pitches.into_iter().enumerate() {
            let bounds = Rect {
                y,
                h: pitch,
                ..layout.strips
            };
            if let Some(row) = chosen.get(index) {
                layout
                    .rows
                    .push((row.partition, row_bounds(sheet, flow, row, &chosen, bounds)));
            } else if index < main_rows {
                layout.overview = Some(RowBounds::filled(bounds));
            } else {
                layout.side_rows.push(RowBounds::new(bounds));
            }
            y += pitch;
        }
        layout
    }

    /// Lays out the columns below `head`, from both edges inwards. The strips get the rest.
    fn columns(sheet: &Sheet, flow: &Flow, parts: &Parts, spacing: &Spacing, head: Rect, height: f64) -> Self {
        let (width, _) = sheet.size;
        let font = sheet.font;
        let column = |left: f64, right: f64| Rect::new(left, head.bottom(), right - left, height);

        // The rail, right of the consumers, takes failed records down to the retry topics and the DLQ.
        let rail = if parts.side_topics == 0 { 0.0 } else { spacing.rail };
        let right = width - spacing.margin;
        let output = column(right - if parts.has_output { Output::width(sheet) } else { 0.0 }, right);
        let has_workers = flow.share_group.is_none() && sheet.focus.group().application.workers > 1;
        let card_width = if has_workers {
            (0.3 * width).min(320.0)
        } else if parts.has_output {
            spacing.card_beside_output_ems * font
        } else {
            spacing.card_ems * font
        };
        let cards = column(output.x - rail - card_width, output.x - rail);

        // The gate stands for the hash, between the keys and the partitions' names.
        let (keys, gate, names_x) = if flow.has_keys {
            let keys_width = sources::names_width(sheet, flow).min(spacing.max_keys_share * width);
            // The keys are `KEY_PITCH_EMS` apart and centred, but take at least `MIN_KEYS_SHARE` of the height.
            let h = (KEY_PITCH_EMS * font * sheet.focus.known_keys().len() as f64)
                .max(MIN_KEYS_SHARE * height)
                .min(height);
            let keys = Rect::new(spacing.margin, head.bottom() + (height - h) / 2.0, keys_width, h);
            let gate_x = keys.right() + spacing.split_share * width;
            let gate = Rect {
                x: gate_x,
                w: spacing.gate,
                ..keys
            };
            (keys, gate, gate.right() + spacing.fan_share * width)
        } else {
            // Without keys, the column holds the ribbons from the producers' card, and the hash has no width.
            let keys = column(spacing.margin + 0.5 * font, spacing.margin + 0.5 * font + spacing.trunk);
            (
                keys,
                column(keys.right(), keys.right()),
                keys.right() + 0.25 * spacing.trunk,
            )
        };

        // The widest name is `P` and the highest index. `max(2)` keeps the logarithm away from 0.
        let digits = (flow.view.partitions.len().max(2) - 1).ilog10() + 1;
        let names_width = font * (1.1 + 0.65 * f64::from(digits));
        // All strips begin at the same x, so the names of the retry topics and the DLQ must fit left of it, too.
        let names_right = (names_x + names_width).max(parts.side_names_width);
        let names = column(names_right - names_width, names_right);

        let corner = Point::new(spacing.margin, head.y);
        Self {
            head,
            producers: (!flow.has_keys).then(|| ProducerCard::new(sheet, corner, head.h)),
            keys,
            gate,
            names,
            strips: column(names.right() + 2.0, cards.x - spacing.lines_share * width),
            cards,
            output,
            rail_x: output.x,
            rows: Vec::new(),
            overview: None,
            side_rows: Vec::new(),
            hash: Rect::default(),
        }
    }
}

/// Places the strip of `row`, one of `all`, in `bounds`.
fn row_bounds(sheet: &Sheet, flow: &Flow, row: &ChosenRow, all: &[ChosenRow], bounds: Rect) -> RowBounds {
    let is_hot = |row: &ChosenRow| row.matters && row.is_lagging;
    let usual = RowBounds::strip_height(bounds.h);
    // The ribbons of the keys get the space that a thin line to the consumer does not need.
    let (height, share_above) = if !flow.has_keys || is_hot(row) {
        (usual, 0.5)
    } else if !row.matters && all.iter().any(is_hot) {
        (usual.min(ONE_LINE_EMS * sheet.font), SHARE_ABOVE)
    } else {
        (usual.min(TWO_LINES_EMS * sheet.font), SHARE_ABOVE)
    };
    RowBounds::with_strip(bounds, height, share_above)
}

/// The height of the lowest row that still has space for its name.
pub(super) fn min_pitch(sheet: &Sheet) -> f64 {
    sheet.font + 1.0
}

/// The height from which a row has space for all its parts.
pub(super) fn comfortable_pitch(sheet: &Sheet) -> f64 {
    COMFORTABLE_EMS * sheet.font
}

/// Returns the height of each row: the chosen partitions, the overview of the others, and then the side topics (retry
/// topics and DLQ). Together they take at most `free`.
fn pitches(sheet: &Sheet, chosen: &[ChosenRow], has_overview: bool, side_topics: usize, free: f64) -> Vec<f64> {
    let count = chosen.len() + usize::from(has_overview) + side_topics;
    // The rows that matter are higher than plain ones only if space is tight, or if they lag.
    let is_tight = free / (count as f64) < comfortable_pitch(sheet);
    let large_weight = if is_tight { TIGHT_WEIGHT } else { 1.0 };
    // A weight is a multiple of the height of a plain row. A row matters if it is highlighted, or has a symptom that
    // most others lack.
    let weight = |row: &ChosenRow| {
        if !row.matters {
            1.0
        } else if row.is_lagging {
            large_weight.max(LAGGING_WEIGHT)
        } else {
            large_weight
        }
    };
    let mut weights: Vec<f64> = chosen.iter().map(weight).collect();
    if has_overview {
        weights.push(large_weight * OVERVIEW_WEIGHT);
    }
    // The remaining rows are the side topics.
    weights.resize(count, large_weight);

    // If the plain rows would be too low, the others give some of their extra height back.
    let extra_weight: f64 = weights.iter().map(|weight| weight - 1.0).sum();
    let plain_pitch = (free / (count as f64 + extra_weight))
        .max(min_pitch(sheet))
        .min(free / count as f64);
    let height_per_extra = (free - plain_pitch * count as f64) / extra_weight.max(f64::EPSILON);
    let pitch = |weight: &f64| (plain_pitch + height_per_extra * (weight - 1.0)).min(MAX_PITCH);
    weights.iter().map(pitch).collect()
}
