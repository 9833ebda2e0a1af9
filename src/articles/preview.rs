//! The preview image that a chat app shows for a link. It is a PNG, because chat apps do not display SVG.

use partitura_draw::{StaticPicture, Theme, font, svg_file};
use resvg::tiny_skia::{Pixmap, Transform};
use resvg::usvg::{FontdbResolver, Options, Resolvers, Tree, fontdb};

/// The width and height of the picture in a preview. With the caption and `SCALE`, this gives the usual 1200 × 630
/// pixels.
pub(super) const PICTURE_SIZE: (f64, f64) = (800.0, 384.0);
const SCALE: f32 = 1.5;

/// Returns the path on the site of the preview image of the lesson `id`.
pub(super) fn path(id: &str) -> String {
    format!("lessons/{id}/preview.png")
}

pub(super) fn png(picture: StaticPicture) -> Result<Vec<u8>, String> {
    let resolvers = Resolvers {
        font: &FontdbResolver::new(fonts),
        ..Resolvers::default()
    };
    let svg = svg_file(&[picture], Theme::Light, None);
    let tree = Tree::from_data(svg.as_bytes(), &Options::default(), &resolvers).map_err(|error| error.to_string())?;
    let size = tree.size().to_int_size().scale_by(SCALE);
    let mut pixels = size
        .and_then(|size| Pixmap::new(size.width(), size.height()))
        .ok_or("A preview is empty.")?;
    resvg::render(&tree, Transform::from_scale(SCALE, SCALE), &mut pixels.as_mut());
    pixels.encode_png().map_err(|error| error.to_string())
}

/// Loads the bundled fonts, because the build machine may have none. DejaVu has the symbols that Inter lacks.
fn fonts() -> fontdb::Database {
    let mut fonts = fontdb::Database::new();
    fonts.load_font_data(wuff::decompress_woff2(font::FILE).expect("invariant font-is-valid"));
    for font in [dejavu::sans::regular(), dejavu::sans_mono::regular()] {
        fonts.load_font_data(font.to_vec());
    }
    fonts
}
