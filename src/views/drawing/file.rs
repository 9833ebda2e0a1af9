//! Exports the picture on the screen as SVG or PNG.

use super::state::ShownDrawings;
use crate::browser::{file_bytes, thrown_message};
use crate::context::RunContext;
use partitura_draw::{Theme, font, svg_file};
use partitura_run::Side;
use partitura_scene::status_line::StatusLine;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, future_to_promise};
use web_sys::js_sys::{Array, Object, Promise, Reflect, encode_uri_component};
use web_sys::{ClipboardItem, HtmlCanvasElement, HtmlImageElement};

/// Pixels of the PNG for each pixel of the page.
const PIXEL_RATIO: u32 = 2;

/// Returns an SVG file of the picture with its caption, in the page's theme. Two compared runs are side by side.
/// The file shows the moment of the call, even if the font takes a while to arrive.
pub fn svg(context: &RunContext) -> impl Future<Output = String> + use<> {
    let page = context.read();
    let shown = context.dispatch::<ShownDrawings>().get();
    let runs = page.playback.runs().iter();
    // A still is one side's picture without its animations. Its captions are its title in a comparison, the status line,
    // and the news beside it.
    let still = |(side, _): (Side, _)| {
        let mut still = shown.of(side)?.still();
        let own = context.shown(side);
        let mut line = StatusLine::from_playback(&page.playback, side, &own.symptoms);
        if let Some(contrast) = context.contrast() {
            still = still.with_caption(contrast.titles.or_left(side));
            line = line.map(|line| line.beside_other_run(&own.symptoms, &context.shown(side.other()).symptoms));
        }
        let Some(line) = line else {
            return Some(still);
        };
        let still = still.with_caption(&line.text);
        Some(match &line.beside {
            Some(news) => still.with_caption(news),
            None => still,
        })
    };
    let stills: Vec<_> = runs.filter_map(still).collect();
    let is_light = gloo::utils::document_element().get_attribute("data-theme").as_deref() == Some("light");
    let theme = if is_light { Theme::Light } else { Theme::Dark };
    async move { svg_file(&stills, theme, file_bytes(font::PATH).await.as_deref()) }
}

/// Converts the picture from SVG to PNG.
pub async fn png(svg: String) -> Result<web_sys::Blob, String> {
    let made = rasterised(svg).await;
    made.map(JsCast::unchecked_into)
        .map_err(|thrown| thrown_message(&thrown))
}

/// Puts the PNG on the clipboard. Returns whether the browser allows that.
pub async fn copy(svg: impl Future<Output = String> + 'static) -> bool {
    // Safari wants the call before the picture is ready, while it still remembers the click.
    let clipboard = gloo::utils::window().navigator().clipboard();
    let kinds = Object::new();
    let png = future_to_promise(async { rasterised(svg.await).await });
    let _ = Reflect::set(&kinds, &"image/png".into(), &png);
    match ClipboardItem::new_with_record_from_str_to_blob_promise(&kinds) {
        Ok(item) if !clipboard.is_undefined() => JsFuture::from(clipboard.write(&Array::of1(&item))).await.is_ok(),
        _ => false,
    }
}

/// Draws an SVG file on a canvas, at `PIXEL_RATIO` times its size, and returns the result as a PNG `Blob`.
async fn rasterised(svg: String) -> Result<JsValue, JsValue> {
    let image = HtmlImageElement::new()?;
    image.set_src(&format!("data:image/svg+xml,{}", encode_uri_component(&svg)));
    JsFuture::from(image.decode()).await?;
    let canvas: HtmlCanvasElement = gloo::utils::document().create_element("canvas")?.unchecked_into();
    canvas.set_width(image.width() * PIXEL_RATIO);
    canvas.set_height(image.height() * PIXEL_RATIO);
    let context = crate::browser::context_of(&canvas).ok_or("The browser has no canvas for the picture.")?;
    let width = canvas.width().into();
    let height = canvas.height().into();
    context.draw_image_with_html_image_element_and_dw_and_dh(&image, 0.0, 0.0, width, height)?;
    // `to_blob` takes a callback, so a promise wraps it.
    let blob = Promise::new(&mut |resolve, reject| {
        if let Err(thrown) = canvas.to_blob(&resolve) {
            let _ = reject.call1(&JsValue::NULL, &thrown);
        }
    });
    JsFuture::from(blob).await
}
