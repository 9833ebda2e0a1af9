//! The picture that a chat shows for a link. Chats read no SVG.

use partitura_draw::{Still, Theme, svg_file};
use resvg::tiny_skia::{Pixmap, Transform};
use resvg::usvg::{FontdbResolver, Options, Resolvers, Tree, fontdb};

/// With a caption and the scale, this gives the usual 1200 × 630 pixels.
pub(super) const ROOM: (f64, f64) = (800.0, 384.0);
const SCALE: f32 = 1.5;

/// The preview's place on the site, for the lesson with that id.
pub(super) fn path(id: &str) -> String {
    format!("lessons/{id}/preview.png")
}

pub(super) fn png(picture: Still) -> Result<Vec<u8>, String> {
    let resolvers = Resolvers {
        font: &FontdbResolver::new(fonts),
        ..Resolvers::default()
    };
    let svg = svg_file(&[picture], Theme::Light);
    let tree = Tree::from_data(svg.as_bytes(), &Options::default(), &resolvers).map_err(|error| error.to_string())?;
    let size = tree.size().to_int_size().scale_by(SCALE);
    let mut pixels = size
        .and_then(|size| Pixmap::new(size.width(), size.height()))
        .ok_or("A preview is empty.")?;
    resvg::render(&tree, Transform::from_scale(SCALE, SCALE), &mut pixels.as_mut());
    pixels.encode_png().map_err(|error| error.to_string())
}

/// The computer of the build may have no fonts.
fn fonts() -> fontdb::Database {
    let mut fonts = fontdb::Database::new();
    for font in [
        dejavu::sans::regular(),
        dejavu::sans::bold(),
        dejavu::sans_mono::regular(),
    ] {
        fonts.load_font_data(font.to_vec());
    }
    fonts.set_sans_serif_family("DejaVu Sans");
    fonts
}
