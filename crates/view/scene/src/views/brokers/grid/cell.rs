//! Draws the cell of each replica: its role above the newest part of its log.

use super::Cluster;
use crate::drawing::Sheet;
use crate::views::brokers::descriptions;
use crate::views::brokers::partition::PartitionRow;
use crate::views::brokers::replica::Replica;
use crate::views::brokers::role::Role;
use partitura_draw::{Ink, Label, Point, Rect, Shape, symbols, text_at};
use partitura_engine::base::BrokerId;
use partitura_format::percent_rounded;
use partitura_lesson::Detail;

const PADDING_SHARE: f64 = 0.05;
const MAX_PADDING: f64 = 10.0;
const RADIUS: f64 = 9.0;
/// The height from which a cell has a header with the crown and the role. A lower one has the crown beside its strip.
const MIN_HEIGHT_FOR_HEADER: f64 = 32.0;
const HEADER_SHARE: f64 = 0.4;
const MAX_HEADER: f64 = 40.0;
const CROWN_SHARE: f64 = 0.7;
const MAX_FLAT_CROWN: f64 = 14.0;
const MAX_STRIP_HEIGHT: f64 = 56.0;
const FONT_SHARE: f64 = 0.4;
const MAX_FONT: f64 = 15.0;

/// The layout inside a replica's cell.
pub(super) struct CellLayout {
    /// The centre and the width of the crown.
    pub(super) crown: (Point, f64),
    /// The space for the labels beside the crown; `None` in a cell of only one line.
    header: Option<Rect>,
    strip: Rect,
}

impl CellLayout {
    /// Divides the cell `rect`: a header above the strip, or in a low cell the crown beside the strip.
    pub(super) fn new(rect: Rect) -> Self {
        // The padding, the header and the crown grow with the cell, within limits. Plain offsets are gaps in pixels.
        let pad = (PADDING_SHARE * rect.w).min(0.1 * rect.h).clamp(2.0, MAX_PADDING);
        let inner = rect.inset(pad);
        if rect.h < MIN_HEIGHT_FOR_HEADER {
            let crown_width = (0.25 * rect.w).min(MAX_FLAT_CROWN);
            let left = inner.x + crown_width + 4.0;
            return Self {
                crown: (Point::new(inner.x + crown_width / 2.0, rect.centre().y), crown_width),
                header: None,
                strip: Rect::new(left, inner.y, inner.right() - left, inner.h),
            };
        }

        // The header and the strip are centred in the cell together.
        let header_height = (HEADER_SHARE * rect.h).clamp(MAX_FONT, MAX_HEADER);
        let strip_height = (rect.h - header_height - pad).min(MAX_STRIP_HEIGHT);
        let top = rect.y + (rect.h - header_height - pad - strip_height) / 2.0;
        let crown_width = (CROWN_SHARE * header_height).min(0.2 * rect.w);
        Self {
            crown: (
                Point::new(inner.x + 1.0 + crown_width / 2.0, top + header_height / 2.0),
                crown_width,
            ),
            header: Some(Rect::new(inner.x, top, inner.w, header_height)),
            strip: Rect::new(inner.x + 2.0, top + header_height, inner.w - 2.0, strip_height),
        }
    }
}

/// Draws the cell of every replica: a frame in the style of its role, its labels, and its log.
pub(super) fn draw(sheet: &mut Sheet, cluster: &Cluster) {
    for row in &cluster.rows {
        let replicas = Replica::all(sheet, row);
        for replica in &replicas {
            let Some(rect) = cluster.cell(row, replica.broker.id) else {
                continue;
            };
            let layout = CellLayout::new(rect);
            // A cell shows no consumer's cursor, and no keys.
            let cursor = None;
            let shows_keys = false;
            let shared = Replica::strip(sheet, row, &replicas, cursor, layout.strip, shows_keys);
            let strip = replica.frozen(sheet, shared);

            let edge = match replica.role {
                // With the detail `Sync`, the ISR has an outline already, so the leader gets only its crown.
                Role::Leader | Role::Elected if !sheet.style.details.has(Detail::Sync) => Some(Ink::Crown.stroke(2.0)),
                Role::Absent | Role::Deposed => Some(Ink::Bad.stroke(1.5).dashed()),
                Role::Eligible | Role::OutOfSync => Some(Ink::Warn.stroke(1.5).dashed()),
                Role::Leader | Role::Elected | Role::InSync | Role::Fenced | Role::Offline => None,
            };
            let mut shapes = vec![Ink::Panel.fill().edged(Ink::Line, 1.0).rect(rect, RADIUS)];
            shapes.extend(edge.map(|paint| paint.rect(rect, RADIUS)));
            shapes.extend(labels(sheet, row, replica, &layout).into_iter().map(Shape::Text));
            sheet.layer(format!("cell-{}", replica.id()), shapes);

            replica.draw_log(sheet, row, &strip, cursor);
            // The `true` draws the high watermark at full thickness.
            if let Some(x) = replica.watermark(sheet, &strip)
                && strip.has_cells()
            {
                sheet
                    .front
                    .push(symbols::watermark(x, (strip.rect.y, strip.rect.bottom()), true));
            }
            replica.add_hotspot(sheet, row, rect);
        }
    }
}

/// Returns the cell's labels, as far as they fit: the role beside the crown, and a note on the right.
fn labels(sheet: &Sheet, row: &PartitionRow, replica: &Replica, layout: &CellLayout) -> Vec<Label> {
    let Some(header) = layout.header else { return Vec::new() };
    let (crown, crown_width) = layout.crown;
    let font = (FONT_SHARE * header.h).min(MAX_FONT).max(sheet.min_font).floor();
    let (text, ink) = replica.role_text(row);

    // A role that is too long uses the crown's space if there is no crown, and else only its first word.
    let role = |left: f64| {
        text_at(left, crown.y, font, text)
            .ink(ink)
            .strong_if(replica.role.has_crown())
    };
    let mut left = crown.x + 0.5 * crown_width + 4.0;
    let has_crown = replica.role.has_crown() || replica.role == Role::Deposed || is_last_leader(sheet, row, replica);
    if role(left).bounds().right() > header.right() && !has_crown {
        left = header.x;
    }
    let variants = [text, text.split(' ').next().unwrap_or(text)].map(str::to_owned);
    let role = role(left).fitting(&variants, header.right() + 3.0 - left);

    // The note gets the space that the role leaves, in a smaller font, and takes its longest variant that fits.
    let space = header.right() - role.as_ref().map_or(left, |role| role.bounds().right()) - 2.0;
    let note = replica.note(sheet, row).or_else(|| leader_note(sheet, row, replica));
    let blank = text_at(header.right(), crown.y, (font - 3.0).max(sheet.min_font), "").end();
    let note = note.and_then(|(ink, variants)| blank.ink(ink).fitting(&variants, space));
    role.into_iter().chain(note).collect()
}

/// Whether a replica's role is written where a crown would be.
pub(super) fn covers_crown(sheet: &Sheet, row: &PartitionRow, broker: BrokerId, cell: Rect) -> bool {
    let layout = CellLayout::new(cell);
    let (crown, _) = layout.crown;
    let replicas = Replica::all(sheet, row);
    let own = replicas.iter().filter(|replica| replica.broker.id == broker);
    own.flat_map(|replica| labels(sheet, row, replica, &layout))
        .any(|label| label.bounds().x < crown.x)
}

/// Whether the replica keeps the crown of a partition that has no leader.
fn is_last_leader(sheet: &Sheet, row: &PartitionRow, replica: &Replica) -> bool {
    let change = sheet.run.projections().leader_change(row.partition.index);
    row.partition.leader.is_none() && change.is_some_and(|change| change.from == replica.broker.id)
}

/// Returns the load or the epoch of a leader, if the step draws it.
fn leader_note(sheet: &Sheet, row: &PartitionRow, replica: &Replica) -> Option<(Ink, [String; 2])> {
    let shows = |detail| replica.role == Role::Leader && sheet.style.details.has(detail);
    if shows(Detail::Load)
        && let Some(load) = row.partition.heat_permille
    {
        let percent = percent_rounded(load.into());
        return Some((descriptions::load_ink(load), [format!("load {percent}"), percent]));
    }
    let epoch = format!("epoch {}", replica.view.leader_epoch);
    shows(Detail::Epoch).then(|| (Ink::Soft, [epoch.clone(), epoch]))
}
