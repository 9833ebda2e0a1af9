//! The positions of the picture's columns and rows. They depend on counts and on the size, and not on the load,
//! so they stand still while a run plays.

use super::output::Output;
use super::partitions::choose_rows;
use super::retries::SideTopic;
use super::scale::{self, Scale};
use super::{Flow, hash, sources};
use crate::drawing::{ProducerCard, RowBounds, Sheet};
use partitura_draw::{Point, Rect};

/// The most height that a row takes.
const MAX_PITCH: f64 = 300.0;
/// The height from which a row has space for all its parts, in multiples of the font size.
const COMFORTABLE_EMS: f64 = 4.0;
/// The height of the overview, as a multiple of that of a row.
const OVERVIEW_ROWS: f64 = 1.6;
/// The height of a strip whose tiles have two lines, in multiples of the font size.
const TWO_LINES_EMS: f64 = 3.1;
/// The width of the hash if it has the digits of each key, in multiples of the font size.
const DIGITS_EMS: f64 = 9.2;
/// The least width of a picture whose hash has them.
const WIDTH_FOR_DIGITS: f64 = 860.0;
/// The share of a row's free space that lies above its strip, if the ribbons of the keys run there.
const SHARE_ABOVE: f64 = 0.68;
/// The distance between two keys if there is space, in multiples of the font size.
const KEY_PITCH_EMS: f64 = 5.4;
/// The width of the keys' column if each key has a slider, as a share of the picture's, and its least width in pixels.
const SLIDERS_SHARE: f64 = 0.22;
const MIN_SLIDERS_WIDTH: f64 = 230.0;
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
    /// The space for the line that hangs from the producers' card.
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
        split_share: 0.04,
        gate: 20.0,
        fan_share: 0.06,
        trunk: 8.0,
        lines_share: 0.03,
        card_ems: 6.2,
        card_beside_output_ems: 3.2,
        rail: 7.0,
    };
    const WIDE: Self = Self {
        margin: 16.0,
        max_keys_share: 0.14,
        split_share: 0.08,
        gate: 30.0,
        fan_share: 0.07,
        trunk: 16.0,
        lines_share: 0.04,
        card_ems: 11.4,
        card_beside_output_ems: 11.2,
        rail: 14.0,
    };
}

/// The optional parts of the picture.
pub(super) struct Parts {
    pub(super) has_output: bool,
    pub(super) has_squares: bool,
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
    /// Whether the gate is wide enough for the digits of a hash.
    pub(super) has_digits: bool,
    /// The line of the axis, above the rows. It has no height unless there are squares.
    pub(super) axis: Rect,
    pub(super) scale: Option<Scale>,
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
    pub(super) fn new(sheet: &mut Sheet, flow: &Flow, parts: &Parts, side_topics: &[SideTopic]) -> Self {
        let spacing = if sheet.is_narrow() {
            Spacing::NARROW
        } else {
            Spacing::WIDE
        };
        let (width, height) = sheet.size;
        let controls_height = sheet.controls_height();
        let margin = spacing.margin.min((0.015 * height).floor());
        let hash_height = parts.hash_lines as f64 * hash::line_height(sheet);
        // Side topics are the retry topics and the DLQ. Their rows are below those of the partitions.
        let all_rows = flow.view.partitions.len() + side_topics.len();
        // The top line has only the headings if keys are drawn, and otherwise also the producers' card.
        let head_height = if flow.has_keys && sheet.has_name_fields() {
            1.5 * sheet.font + 3.0
        } else if flow.has_keys {
            sheet.font + 3.0
        } else {
            let has_tall_card = height >= EMS_FOR_TALL_CARD * sheet.font * all_rows as f64;
            ProducerCard::height(sheet.font, has_tall_card)
        };

        let axis_height = if parts.has_squares { sheet.font + 1.0 } else { 0.0 };

        // The picture grows if not even the lowest rows fit.
        let around_rows = controls_height + 2.0 * margin + head_height + axis_height + hash_height;
        let min_side_pitch = 2.0 * sheet.font;
        let sides_height = side_topics.len() as f64 * min_side_pitch;
        // There is always space for three rows of partitions.
        let min_height = flow.view.partitions.len().min(3) as f64 * min_pitch(sheet) + sides_height;
        let rows_height = (height - around_rows).max(min_height);
        sheet.grow_to(around_rows + rows_height);

        // Partitions that get no row of their own share an overview row. A pitch is the height of one row.
        let chosen = choose_rows(sheet, flow, rows_height - sides_height);
        let has_overview = chosen.len() < flow.view.partitions.len();
        let main_rows = chosen.len() as f64 + if has_overview { OVERVIEW_ROWS } else { 0.0 };
        let all_rows = main_rows + side_topics.len() as f64;
        // A side topic has two lines of text, which low rows of partitions leave it space for.
        let side_pitch = (rows_height / all_rows).clamp(min_side_pitch, MAX_PITCH);
        let sides_height = side_pitch * side_topics.len() as f64;
        let pitch = ((rows_height - sides_height) / main_rows).min(MAX_PITCH);
        let top = controls_height + margin + UNUSED_SHARE_ABOVE * (rows_height - sides_height - pitch * main_rows);
        let head = Rect::new(0.0, top, width, head_height);
        let axis = Rect::new(0.0, head.bottom(), width, axis_height);

        let rail = if side_topics.is_empty() { 0.0 } else { spacing.rail };
        let area = Rect::new(0.0, axis.bottom(), width, pitch * main_rows);
        let mut layout = Self::columns(sheet, flow, parts, &spacing, head, area, rail);
        layout.axis = axis;
        // The output column also reaches down beside the side topics.
        layout.output.h += sides_height;
        layout.hash = Rect::new(
            spacing.margin,
            controls_height + margin + head_height + axis_height + rows_height,
            width - 2.0 * spacing.margin,
            hash_height,
        );

        // From top to bottom: the chosen partitions, the overview of the others, and the side topics.
        let mut row = Rect {
            h: pitch,
            ..layout.strips
        };
        if parts.has_squares {
            layout.scale = Some(Scale::new(sheet, flow, side_topics, row));
        }
        for partition in chosen {
            layout.rows.push((partition, layout.row_bounds(sheet, flow, row)));
            row.y += pitch;
        }
        if has_overview {
            row.h = OVERVIEW_ROWS * pitch;
            layout.overview = Some(RowBounds::filled(row));
            row.y += row.h;
        }
        row.h = side_pitch;
        for _ in side_topics {
            layout.side_rows.push(RowBounds::new(row));
            row.y += side_pitch;
        }
        layout
    }

    /// Places the strip of a partition in its `row`.
    fn row_bounds(&self, sheet: &Sheet, flow: &Flow, row: Rect) -> RowBounds {
        if let Some(scale) = self.scale {
            RowBounds::with_strip(row, scale.squares.height() + scale::PADDING, 0.55)
        } else if flow.has_keys {
            // The ribbons of the keys get the space that a thin line to the consumer does not need.
            let height = RowBounds::strip_height(row.h).min(TWO_LINES_EMS * sheet.font);
            RowBounds::with_strip(row, height, SHARE_ABOVE)
        } else {
            RowBounds::new(row)
        }
    }

    /// Lays out the columns of `area`, from both edges inwards. The strips get the rest. `rail` is the width of the way,
    /// right of the consumers, that takes failed records down to the retry topics and the DLQ.
    fn columns(
        sheet: &Sheet,
        flow: &Flow,
        parts: &Parts,
        spacing: &Spacing,
        head: Rect,
        area: Rect,
        rail: f64,
    ) -> Self {
        let (width, height) = (area.w, area.h);
        let font = sheet.font;
        let column = |left: f64, right: f64| Rect::new(left, area.y, right - left, height);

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
        let sliders_width = if sources::has_sliders(sheet, flow) {
            (SLIDERS_SHARE * width).max(MIN_SLIDERS_WIDTH)
        } else {
            0.0
        };
        let has_digits = flow.has_keys && !parts.has_output && width - sliders_width >= WIDTH_FOR_DIGITS;
        let (keys, gate, names_x) = if flow.has_keys {
            let keys_width = if sliders_width > 0.0 {
                sliders_width
            } else {
                sources::names_width(sheet, flow).min(spacing.max_keys_share * width)
            };
            // The digits of the first key stand above its ribbon.
            let top_margin = if has_digits { 0.7 * font } else { 0.0 };
            // The keys are `KEY_PITCH_EMS` apart and centred, but take at least `MIN_KEYS_SHARE` of the height.
            let h = (KEY_PITCH_EMS * font * sheet.focus.known_keys().len() as f64)
                .max(if flow.load.is_some() {
                    height
                } else {
                    MIN_KEYS_SHARE * height
                })
                .min(height - top_margin);
            let keys = Rect::new(spacing.margin, area.y + (top_margin + height - h) / 2.0, keys_width, h);
            // The second part of a compound key is a word, and not only a number.
            let is_compound = sheet.focus.key_rule().has_compound_key();
            let gate_x = keys.right() + spacing.split_share * width * if is_compound { 1.4 } else { 1.0 };
            let gate = Rect {
                x: gate_x,
                y: keys.y - top_margin,
                w: if has_digits { DIGITS_EMS * font } else { spacing.gate },
                h: keys.h + top_margin,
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
            has_digits,
            axis: Rect::default(),
            scale: None,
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

/// The height of the lowest row that still has space for its name.
pub(super) fn min_pitch(sheet: &Sheet) -> f64 {
    sheet.font + 1.0
}

/// The height from which a row has space for all its parts.
pub(super) fn comfortable_pitch(sheet: &Sheet) -> f64 {
    COMFORTABLE_EMS * sheet.font
}
