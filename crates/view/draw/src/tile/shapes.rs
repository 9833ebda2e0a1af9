//! The shapes that draw a tile.

use super::{RecordLook, Tile, Verdict, outline};
use crate::font::{Weight, steady_width};
use crate::symbols::{cross_symbol, tick_symbol};
use crate::tag_layout::TAG_PADDING;
use crate::{Ink, PathData, Placement, Point, Rect, Shape, text_at};

/// The opacity of a record that is dimmed because other records are highlighted.
const QUIET: f64 = 0.6;
/// The opacity of records that have been consumed, in a band without tiles.
pub const READ_OPACITY: f64 = 0.3;
/// The height of a tile, in pixels, below which it has no badge, so that its fill must show its state.
const MIN_BADGE_HEIGHT: f64 = 13.0;

/// The space beside a tile's text, on both sides together, where the tile has it.
const MARGIN: f64 = 9.0;

/// Returns the least space beside a tile's text. The width of a number has room for the widest digits already.
pub(super) fn min_margin(text: &str) -> f64 {
    if text.ends_with(|last: char| last.is_ascii_digit()) {
        1.0
    } else {
        3.0
    }
}

/// A text on a tile.
struct Line {
    text: String,
    /// The font size, in pixels.
    size: f64,
    /// The y coordinate of the text's vertical centre.
    y: f64,
}

impl Tile {
    fn opacity(&self) -> f64 {
        if self.is_dimmed { QUIET } else { 1.0 }
    }

    /// Lays out the tile's two texts: its letters and its offset. Each is `None` if it is missing or does not fit.
    fn lines(&self) -> [Option<Line>; 2] {
        let Rect { w, h, .. } = self.rect;
        let y = self.rect.centre().y;
        // Returns a line in a font of at most `size` that fits the tile, or `None` if that is below `min_font`.
        let line = |text: String, size: f64, y: f64| {
            // The margin shrinks before the letters get too small.
            let fitting_size = |margin: f64| (w - margin) / steady_width(&text, Weight::Strong);
            let size = size
                .min(fitting_size(MARGIN).max(self.min_font))
                .min(fitting_size(min_margin(&text)));
            (size >= self.min_font && !text.is_empty() && h >= size + 2.0).then_some(Line { text, size, y })
        };
        let letters = self.mark.letters.clone();
        // The font is 46 % of the tile's height up to 14 pixels. In higher tiles it is 30 %, up to 22 pixels.
        let max_size = (0.3 * h).clamp(14.0, 22.0).max(self.min_font);
        let size = (0.46 * h).clamp(self.min_font, max_size);
        match self.offset_text() {
            None => [line(letters, size, y), None],
            Some(offset) if letters.is_empty() || !self.has_two_lines() => [None, line(offset, size, y)],
            Some(offset) => {
                // The letters stand above a smaller offset. The proportions are tuned by eye.
                let half_gap = (0.22 * h).min(0.7 * size).max(0.5 * self.min_font);
                [
                    line(letters, size.min(0.42 * h).max(self.min_font), y - half_gap),
                    line(offset, (0.78 * size).max(self.min_font), y + half_gap),
                ]
            }
        }
    }

    /// Draws the tile, without the callout with its name.
    pub fn shapes(&self) -> Vec<Shape> {
        let rect = self.rect;
        let centre = self.rect.centre();
        let key = Ink::Key(self.mark.colour);
        let corner = outline::corner(rect);
        let is_small = rect.h < MIN_BADGE_HEIGHT;

        // A plain tile that does not move covers nothing, and so needs no backing.
        let is_plain = matches!(
            self.look,
            RecordLook::Plain | RecordLook::Read | RecordLook::Uncommitted
        );
        let mut shapes = Vec::new();
        let radius = rect.w.hypot(rect.h) / 2.0 + 3.0;
        // Behind the tile goes a ring with the rest of its wait, a frame if it is highlighted, or a backing.
        if let Some(share_left) = self.timer {
            shapes.push(Ink::Paper.fill().edged(Ink::Line, 3.0).circle(centre, radius));
            let ink = match self.look {
                RecordLook::Acquired(_) => Ink::Focus,
                _ if self.is_dimmed => Ink::Soft,
                _ => Ink::Warn,
            };
            shapes.push(ink.stroke(3.0).path(PathData::arc(centre, radius, share_left)));
        } else if self.title.is_some() {
            shapes.push(
                Ink::Paper
                    .fill()
                    .edged(Ink::Text, 1.5)
                    .rect(rect.inset(-2.5), corner + 2.0),
            );
        } else if !is_small && (self.travel.is_some() || !is_plain) {
            shapes.push(Ink::Paper.fill().rect(rect.inset(-1.0), corner + 1.0));
        }

        // The body has the colour of the record's key. A small tile has no badge, so its fill shows the state instead.
        let (paint, text_ink) = match self.look {
            RecordLook::Typed => (Ink::Paper.fill().edged(Ink::Focus, 2.0), Ink::Focus),
            // A hollow tile would read as a record that was dropped.
            RecordLook::Again if is_small => (Ink::Warn.fill(), Ink::Paper),
            RecordLook::Again => (key.fill().edged(Ink::Warn, 2.0), Ink::OnKey),
            RecordLook::Skipped => (Ink::Paper.fill().edged(Ink::Bad, 1.5), Ink::Soft),
            RecordLook::Failed if is_small => (Ink::Warn.fill().edged(Ink::Paper, 1.0), Ink::Paper),
            RecordLook::Dead if is_small => (Ink::Bad.fill(), Ink::Paper),
            RecordLook::Uncommitted | RecordLook::Tombstone => (Ink::Paper.fill().edged(key, 1.5), Ink::Text),
            RecordLook::Read => (Ink::Read(self.mark.colour).fill(), Ink::Soft),
            RecordLook::Void => (key.fill().faded(0.3), Ink::Soft),
            RecordLook::Lost => (Ink::Bad.fill(), Ink::Paper),
            RecordLook::Plain => (key.fill().faded(self.opacity()), Ink::OnKey),
            _ => (key.fill(), Ink::OnKey),
        };
        shapes.push(paint.record(rect));

        // A void record or a tombstone is struck through. A lost one shows a cross instead of its text.
        let slash = || PathData::lines(&[(rect.x + 2.0, rect.bottom() - 2.0), (rect.right() - 2.0, rect.y + 2.0)]);
        match self.look {
            RecordLook::Void => shapes.push(Ink::Soft.stroke(1.5).path(slash())),
            RecordLook::Tombstone => shapes.push(key.stroke(1.5).path(slash())),
            RecordLook::Lost => {
                let reach = 0.27 * rect.w.min(rect.h);
                shapes.push(
                    text_ink
                        .stroke((0.4 * reach).clamp(1.0, 2.5))
                        .path(PathData::cross(centre, reach)),
                );
                return shapes;
            }
            _ => {}
        }
        for Line { text, size, y } in self.lines().into_iter().flatten() {
            shapes.push(text_ink.text(text_at(centre.x, y, size, text).strong().middle()));
        }
        if !is_small {
            self.badge(&mut shapes);
        }
        self.attempts(&mut shapes);
        shapes
    }

    /// Draws the crosses of the failed attempts along the tile's top edge, and the verdict in front of them.
    fn attempts(&self, shapes: &mut Vec<Shape>) {
        /// More crosses would reach over the next tile.
        const MAX_CROSSES: usize = 4;
        let Rect { y, w, h, .. } = self.rect;
        let radius = (0.2 * w.min(h)).clamp(5.5, 7.0);
        for index in 0..self.failures.min(MAX_CROSSES) {
            let centre = Point::new(
                self.rect.right() - (0.5 + 1.9 * index as f64) * radius,
                y - 0.4 * radius,
            );
            let cross = cross_symbol(centre, radius, Ink::Bad);
            shapes.push(Shape::group(index, Placement::Layout, cross.to_vec()));
        }

        let radius = (0.45 * w.min(h)).max(13.0);
        let centre = Point::new(self.rect.right() + 0.2 * radius, self.rect.bottom());
        let symbol = match self.verdict {
            Some(Verdict::Success) => tick_symbol(centre, radius),
            Some(Verdict::Failure) => cross_symbol(centre, radius, Ink::Bad),
            None => return,
        };
        shapes.push(Shape::group("verdict", Placement::Layout, symbol.to_vec()));
    }

    /// Draws an icon for the record's state at the tile's corner, because colour alone is not clear enough.
    fn badge(&self, shapes: &mut Vec<Shape>) {
        let radius = if self.rect.h < 22.0 { 5.0 } else { 7.0 };
        // The badge is a disc on the top right corner. Its sizes are tuned by eye.
        let centre = Point::new(self.rect.right() - 1.0, self.rect.y - 0.35 * radius);
        let disc = |ink: Ink| ink.fill().edged(Ink::Paper, 1.0).circle(centre, radius);
        let symbol = |path| Ink::Paper.stroke(1.6).path(path);
        match self.look {
            RecordLook::Failed | RecordLook::Dead | RecordLook::Skipped => {
                shapes.extend([disc(Ink::Bad), symbol(PathData::cross(centre, 0.38 * radius))]);
            }
            RecordLook::Late => {
                // An exclamation mark.
                let mut mark = PathData::lines(&[
                    (centre.x, centre.y - 0.5 * radius),
                    (centre.x, centre.y + 0.05 * radius),
                ]);
                mark.add_lines(&[
                    (centre.x, centre.y + 0.5 * radius),
                    (centre.x, centre.y + 0.52 * radius),
                ]);
                shapes.extend([disc(Ink::Warn), symbol(mark)]);
            }
            RecordLook::Again => {
                // A circular arrow: most of a circle, with a head at its end.
                let mut again = PathData::arc(centre, 0.5 * radius, 0.78);
                again.add_arrow(
                    Point::new(centre.x - 0.5 * radius, centre.y + 9.0),
                    Point::new(centre.x - 0.5 * radius, centre.y - 1.0),
                    1.5,
                );
                shapes.extend([disc(Ink::Text), Ink::Paper.stroke(1.2).path(again)]);
            }
            RecordLook::Acquired(member) => {
                // The number of the share consumer that holds the record.
                let radius = 0.7 * self.min_font;
                let centre = Point::new(self.rect.right() - radius, self.rect.y - 0.4 * radius);
                let number = text_at(centre.x, centre.y, self.min_font, member.to_string());
                shapes.extend([
                    Ink::Focus.fill().circle(centre, radius),
                    Ink::Paper.text(number.strong().middle()),
                ]);
            }
            _ => {}
        }
    }

    /// Draws the callout with the tile's name, and a line to the tile. Empty if the tile has no callout.
    pub fn name_shapes(&self) -> Vec<Shape> {
        let Some((frame, text)) = &self.callout else {
            return Vec::new();
        };
        let tile_centre = self.rect.centre();
        let frame_centre = frame.centre();
        // The line starts at the side of the tile that faces the callout. One at the same height is on the left.
        let is_beside = (frame_centre.y - tile_centre.y).abs() < 4.0;
        let edge = if is_beside {
            (self.rect.x - 2.0, tile_centre.y)
        } else {
            (
                tile_centre.x,
                tile_centre.y + (self.rect.h / 2.0 + 2.0).copysign(frame_centre.y - tile_centre.y),
            )
        };
        // The line ends within the callout, clear of its rounded corners.
        let x = tile_centre.x.min(frame.right() - 6.0).max(frame.x + 6.0);
        vec![
            Ink::Text
                .stroke(1.5)
                .path(PathData::lines(&[edge, (x, frame_centre.y)])),
            Ink::Text.fill().rect(*frame, 6.0),
            Ink::Paper.text(
                text_at(frame_centre.x, frame_centre.y, frame.h - TAG_PADDING, text)
                    .strong()
                    .middle(),
            ),
        ]
    }

    /// Returns this tile with its centre at `centre`. Its name comes along, but stays within a picture of that size.
    pub(crate) fn moved_to(&self, centre: Point, (width, height): (f64, f64)) -> Self {
        let dx = centre.x - self.rect.centre().x;
        let dy = centre.y - self.rect.centre().y;
        let moved = |rect: &Rect| Rect::new(rect.x + dx, rect.y + dy, rect.w, rect.h);
        let callout = self.callout.as_ref().map(|(frame, text)| {
            let frame = moved(frame);
            let x = frame.x.min(width - frame.w).max(0.0);
            let y = frame.y.min(height - frame.h).max(0.0);
            (Rect { x, y, ..frame }, text.clone())
        });
        Self {
            rect: moved(&self.rect),
            callout,
            ..self.clone()
        }
    }
}

/// Draws tiles without their names, each as a group.
pub fn draw_tiles<'t>(tiles: impl Iterator<Item = &'t Tile>) -> Vec<Shape> {
    let at_rest = |tile: &Tile| Tile {
        travel: None,
        ..tile.clone()
    };
    tiles
        .map(|tile| Shape::group(tile.id, Placement::Layout, at_rest(tile).shapes()))
        .collect()
}
