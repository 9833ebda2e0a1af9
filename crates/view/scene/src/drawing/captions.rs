//! Texts that are only drawn where they cover no other text.

use super::sheet::Sheet;
use partitura_draw::{Ink, Label, Paint, Placement, Rect, Shape, id_of, words};

/// The time on the screen for which a label stays after its reason has gone, in milliseconds. Any less could not be read.
pub(crate) const LABEL_MS: f64 = 1_100.0;

/// How a caption stands out from what is behind it.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) enum CaptionStyle {
    /// The text alone.
    Plain,
    /// The text on a patch of the page's background, for use on a line.
    Patched,
    /// The text on a patch of the shape that it stands on: its colour, and the tint on that, if any.
    On(Ink, Option<Paint>),
    /// Light text on a pill of the label's colour.
    Filled,
}

impl CaptionStyle {
    fn frame(self, label: &Label) -> Rect {
        let text = label.bounds();
        match self {
            Self::Plain => text,
            Self::On(..) => Rect::new(text.x - 1.5, text.y, text.w + 3.0, text.h),
            Self::Patched => Rect::new(text.x - 3.0, text.y - 2.0, text.w + 6.0, text.h + 4.0),
            Self::Filled => {
                let padding = 0.45 * label.size;
                Rect::new(text.x - padding, text.y - 2.0, text.w + 2.0 * padding, text.h + 4.0)
            }
        }
    }
}

/// A text with its variants.
pub(super) struct Caption {
    /// The id of the layer that the caption was written after. It tells the same words about two things apart.
    about: u64,
    style: CaptionStyle,
    variants: Vec<Label>,
}

/// A caption that covers no other text.
pub(super) struct PlacedCaption {
    about: u64,
    pub(super) frame: Rect,
    style: CaptionStyle,
    label: Label,
}

impl Sheet<'_> {
    /// The id of the layer that has all captions.
    pub(super) const CAPTIONS: &'static str = "free-captions";

    /// Draws the first of `variants` that is inside the picture and covers no other text and no named record. If there
    /// is none, nothing is drawn. An earlier caption has priority.
    pub(crate) fn caption(&mut self, style: CaptionStyle, variants: impl IntoIterator<Item = Label>) {
        self.captions.push(Caption {
            about: id_of(self.drawing.layers.last().map(|layer| &layer.id)),
            style,
            variants: variants.into_iter().collect(),
        });
    }

    /// Returns the bounds of the texts so far that are not on a tile, and of the named records.
    pub(super) fn taken_space(&self) -> Vec<Rect> {
        let shapes = self.drawing.layers.iter().flat_map(|layer| &layer.shapes);
        let named = self.drawing.tiles.iter().filter(|tile| tile.is_named());
        let named = named.map(|tile| tile.rect.inset(-3.0));
        let shapes = shapes.chain(&self.drawing.labels);
        shapes.filter_map(Shape::text_bounds).chain(named).collect()
    }

    /// Chooses the first variant of each caption that is inside the picture and overlaps no text, no key name and none
    /// of `tags`, which are the frames of the step's labels. A caption without such a variant is left out.
    pub(super) fn place_captions(&self, tags: &[Rect]) -> Vec<PlacedCaption> {
        if self.captions.is_empty() {
            return Vec::new();
        }

        let picture = Rect::new(0.0, 0.0, self.drawing.size.0, self.drawing.size.1);
        let mut taken = [&self.taken_space(), &self.named_cells, tags].concat();
        let mut placed = Vec::new();
        for &Caption {
            about,
            style,
            ref variants,
        } in &self.captions
        {
            let is_free = |frame: Rect| picture.contains(&frame) && !taken.iter().any(|other| other.overlaps(&frame));
            if let Some(label) = variants.iter().find(|label| is_free(style.frame(label))).cloned() {
                let frame = style.frame(&label);
                taken.push(frame);
                placed.push(PlacedCaption {
                    about,
                    frame,
                    style,
                    label,
                });
            }
        }
        placed
    }

    /// Draws the placed captions as one layer. Each is a group that keeps its id while a number in it changes.
    pub(super) fn draw_captions(&mut self, captions: Vec<PlacedCaption>) {
        let mut shapes = Vec::new();
        for PlacedCaption {
            about,
            frame,
            style,
            label,
        } in captions
        {
            // A pill has room for the widest digits, so its text is centred on it.
            let centred = label.clone().middle().at(frame.centre().x, label.at.y);
            let ink_on_pill = if matches!(label.ink, Ink::Key(_)) {
                Ink::OnKey
            } else {
                Ink::Paper
            };
            // `about` identifies the layer that the caption belongs to. `words` keeps only the letters of the text.
            let name = (about, words(&label.text));
            let caption_shapes = match style {
                CaptionStyle::Plain => vec![Shape::Text(label)],
                CaptionStyle::On(ground, tint) => {
                    let patches = [ground.fill()]
                        .into_iter()
                        .chain(tint)
                        .map(|paint| paint.rect(frame, 2.0));
                    patches.chain([Shape::Text(label)]).collect()
                }
                CaptionStyle::Patched => vec![Ink::Paper.fill().rect(frame, frame.h / 2.0), Shape::Text(centred)],
                CaptionStyle::Filled => {
                    // The edge sets the pill off from the records behind it, which can have nearly its colour.
                    let paint = label.ink.fill().edged(Ink::Paper, 1.5);
                    vec![paint.rect(frame, frame.h / 2.0), ink_on_pill.text(centred)]
                }
            };
            shapes.push(Shape::group(name, Placement::Layout, caption_shapes));
        }
        self.layer(Self::CAPTIONS, shapes);
    }
}
