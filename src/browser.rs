//! Wrappers around the browser APIs that the page uses.

use gloo::file::{Blob, BlobContents, File, ObjectUrl};
use gloo::net::http::{Request, Response};
use gloo::timers::callback::Timeout;
use gloo::utils::window;
use std::cell::RefCell;
use std::task;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::js_sys::{Array, Error, JsString, Promise, Reflect};
use web_sys::{CanvasRenderingContext2d, DataTransfer, Element, HtmlCanvasElement, HtmlElement, MediaQueryList};
use yew::{Callback, MouseEvent, NodeRef, TargetCast};

/// The wall clock, in milliseconds since the page was opened.
pub fn now_ms() -> f64 {
    thread_local! {
        // Cached, because a frame reads the time after each slice of the run.
        static CLOCK: Option<web_sys::Performance> = window().performance();
    }
    CLOCK.with(|clock| clock.as_ref().map_or(0.0, web_sys::Performance::now))
}

thread_local! {
    static ON_WAKE: RefCell<Callback<()>> = RefCell::default();
}

/// Requests animation frames for the next 700 ms. A paused page gets none otherwise.
///
/// Each change of the run or the page calls this. A canvas calls it when it has a new size, scene or theme, and from
/// each frame of a longer animation.
pub fn wake_frames() {
    ON_WAKE.with_borrow(Callback::clone).emit(());
}

/// Tells [`wake_frames`] how to reach the frame loop.
pub fn set_frame_waker(on_wake: Callback<()>) {
    ON_WAKE.set(on_wake);
}

/// Has Yew do all its pending renders and effects. Must not be called from within a Yew callback.
pub fn render_now() {
    // The first poll does the work.
    _ = std::pin::pin!(yew::scheduler::flush()).poll(&mut task::Context::from_waker(task::Waker::noop()));
}

/// The days since 1970, in local time.
pub fn today() -> u32 {
    let now = web_sys::js_sys::Date::new_0();
    let local_minutes = now.get_time() / 60_000.0 - now.get_timezone_offset();
    (local_minutes / (24.0 * 60.0)) as u32
}

/// Asks the browser not to delete the site's storage when the disk runs short.
pub fn request_persistent_storage() {
    let manager = window().navigator().storage();
    // Pages without HTTPS have no storage manager. A refusal changes nothing that the page could act on.
    if !manager.is_undefined()
        && let Ok(request) = manager.persist()
    {
        yew::platform::spawn_local(async { _ = JsFuture::from(request).await });
    }
}

/// Whether the page was reloaded or reached by Back, and not opened by a link.
pub fn is_reloaded() -> bool {
    let navigation = window()
        .performance()
        .map(|clock| clock.get_entries_by_type("navigation").get(0));
    let kind = navigation.and_then(|entry| Reflect::get(&entry, &"type".into()).ok()?.as_string());
    kind.as_deref() != Some("navigate")
}

/// Whether the page was opened from a disk, so that others cannot open its address.
pub fn is_local_file() -> bool {
    window().location().protocol().is_ok_and(|protocol| protocol == "file:")
}

/// Whether the page is in a frame of another page.
pub fn is_framed() -> bool {
    let parent = window().parent().ok().flatten();
    parent.is_some_and(|parent| parent != window())
}

/// Whether the page may move the focus, or scroll something into view. In a frame, both would disturb the page around
/// it, until the user has come in.
pub fn has_attention() -> bool {
    !is_framed() || gloo::utils::document().has_focus().unwrap_or(false)
}

/// The window's event after something that the page around a frame may have blocked.
pub const FRAME_BLOCKS: &str = "frame-blocks";

/// Asks the user a question with two answers.
pub fn confirm(question: &str) -> bool {
    /// No person answers this fast.
    const BLOCKED_MS: f64 = 50.0;
    let asked_ms = now_ms();
    let is_confirmed = gloo::dialogs::confirm(question);
    if !is_confirmed && now_ms() - asked_ms < BLOCKED_MS {
        announce(FRAME_BLOCKS);
    }
    is_confirmed
}

/// Whether the page can go full screen. It cannot on an iPhone, or in an iframe without permission.
pub fn has_full_screen() -> bool {
    gloo::utils::document().fullscreen_enabled()
}

pub fn media(query: &str) -> Option<MediaQueryList> {
    window().match_media(query).ok().flatten()
}

/// Whether the person has asked the system for reduced motion.
pub fn prefers_reduced_motion() -> bool {
    media("(prefers-reduced-motion: reduce)").is_some_and(|query| query.matches())
}

/// The smallest width of a window with more than one column, in CSS pixels.
const MIN_DESKTOP_WIDTH_PX: f64 = 761.0;

/// Whether the window has only one column.
pub fn is_phone() -> bool {
    window_size().0 < MIN_DESKTOP_WIDTH_PX
}

/// Whether the window is narrower than `than_px` CSS pixels, but still has more than one column.
pub fn is_narrower(than_px: f64) -> bool {
    (MIN_DESKTOP_WIDTH_PX..than_px).contains(&window_size().0)
}

/// Returns the width and height of the viewport, in CSS pixels.
pub fn window_size() -> (f64, f64) {
    let pixels = |length: Result<JsValue, _>| length.ok().and_then(|length| length.as_f64()).unwrap_or(0.0);
    (pixels(window().inner_width()), pixels(window().inner_height()))
}

/// Puts a text on the clipboard. Returns whether the browser allowed it.
pub async fn copy_text(text: &str) -> bool {
    let clipboard = window().navigator().clipboard();
    // Pages without HTTPS have no clipboard API.
    !clipboard.is_undefined() && JsFuture::from(clipboard.write_text(text)).await.is_ok()
}

#[wasm_bindgen]
extern "C" {
    type TextEncoder;
    #[wasm_bindgen(constructor)]
    fn new() -> TextEncoder;
    #[wasm_bindgen(method)]
    fn encode(this: &TextEncoder, text: &JsString) -> Vec<u8>;

    type TransferredText;
    #[wasm_bindgen(method, js_name = getData)]
    fn get_data(this: &TransferredText, format: &str) -> JsString;
}

/// The text of a paste or a drop, in UTF-8. `web_sys` would copy it letter by letter, which is slow for megabytes.
pub fn transferred_text(transfer: &DataTransfer) -> Vec<u8> {
    TextEncoder::new().encode(&transfer.unchecked_ref::<TransferredText>().get_data("text"))
}

/// Grows the wasm memory once, ahead of many small allocations. Otherwise each 64 KB would cost a slow call to the
/// browser.
pub fn reserve_memory(bytes: usize) {
    drop(std::hint::black_box(Vec::<u8>::with_capacity(bytes)));
}

/// Sends an event of that name to the window, for `static/boot.js`.
pub fn announce(name: &str) {
    if let Ok(event) = web_sys::Event::new(name) {
        let _ = window().dispatch_event(&event);
    }
}

// `static/boot.js` defines these.
#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = partitura)]
    fn call(name: &str, function: &str, arguments: &Array) -> Promise;
    #[wasm_bindgen(js_namespace = partitura)]
    fn compile(path: &str) -> Promise;
    #[wasm_bindgen(js_namespace = partitura)]
    fn locate(path: &str) -> String;
    #[wasm_bindgen(js_namespace = partitura, js_name = takeImportRequest)]
    fn take_request() -> Option<Vec<web_sys::File>>;
    /// Returns the absolute URL of the start page, without a query or a fragment.
    #[wasm_bindgen(js_namespace = partitura)]
    pub fn home() -> String;
    /// Whether the site has the static HTML articles. The single-file export and a development build have none.
    #[wasm_bindgen(js_namespace = partitura, js_name = hasArticles)]
    pub fn has_articles() -> bool;
    #[wasm_bindgen(js_namespace = ["partitura", "panic"], js_name = show)]
    fn show_panic(message: &str);
    /// Sets the URL fragment at which a reload continues after a panic. An empty fragment keeps the URL. `label` is the
    /// text of the reload button.
    #[wasm_bindgen(js_namespace = ["partitura", "panic"], js_name = setRecovery)]
    pub fn set_recovery(fragment: &str, label: &str);
    /// Gives the dialog after a panic two functions: whether all is saved, and one that stores a run's URL fragment for
    /// *Continue*.
    #[wasm_bindgen(js_namespace = ["partitura", "panic"], js_name = setStore)]
    pub fn set_panic_store(is_saved: &JsValue, offer_run: &JsValue);
}

/// Makes the page show the message of a panic, and offer a reload. Without this it would freeze in silence.
pub fn handle_panics() {
    yew::set_custom_panic_hook(Box::new(|panic| show_panic(&panic.to_string())));
}

/// Takes the pending request to open *Import a cluster*, and returns the files that were dropped on the page. The list is
/// empty after a click on the start page's button. `None` if there is no request.
pub fn take_import_request() -> Option<Vec<File>> {
    take_request().map(|files| files.into_iter().map(File::from).collect())
}

/// Loads the module `static/{name}.js` if necessary, calls a function that it exports, and awaits the result.
///
/// `Err` has a sentence for the visitor: the module did not arrive, or the message of the error that it threw.
pub async fn call_tool(name: &str, function: &str, arguments: &[JsValue]) -> Result<JsValue, String> {
    let called = call(name, function, &arguments.iter().collect());
    JsFuture::from(called).await.map_err(|thrown| thrown_message(&thrown))
}

/// The message of an error that a script has thrown.
pub fn thrown_message(thrown: &JsValue) -> String {
    let message = thrown.dyn_ref::<Error>().and_then(|error| error.message().as_string());
    message.unwrap_or_else(|| "That did not work.".to_owned())
}

/// Fetches a file of the site, such as `scenarios/world-cup.toml`. `None` if the request fails.
pub async fn file_bytes(path: &str) -> Option<Vec<u8>> {
    let response = Request::get(&locate(path)).send().await.ok().filter(Response::ok)?;
    response.binary().await.ok()
}

/// Returns a wasm file of the site as a `WebAssembly.Module`, which is fetched and compiled only once. `None` if the file
/// does not arrive, or is no wasm.
pub async fn compiled_wasm(path: &str) -> Option<JsValue> {
    JsFuture::from(compile(path)).await.ok()
}

/// Fetches a file of the site as text. `None` if the request fails, or the file is not UTF-8.
pub async fn file_text(path: &str) -> Option<String> {
    String::from_utf8(file_bytes(path).await?).ok()
}

/// Saves `content` as a download. `media_type` is a MIME type such as `text/csv`.
pub fn save(name: &str, media_type: &str, content: impl BlobContents) {
    /// How long the object URL stays valid. The browser reads the content after the click, and does not say when it has
    /// finished.
    const KEEP_MS: u32 = 60_000;
    let address = ObjectUrl::from(Blob::new_with_options(content, Some(media_type)));
    if let Ok(link) = gloo::utils::document().create_element("a") {
        let _ = link.set_attribute("href", &address);
        let _ = link.set_attribute("download", name);
        link.unchecked_into::<HtmlElement>().click();
    }
    announce(FRAME_BLOCKS);
    Timeout::new(KEEP_MS, move || drop(address)).forget();
}

/// Returns the viewport position below the clicked button, for a menu.
pub fn under(event: &MouseEvent) -> (f64, f64) {
    let button = event.target_dyn_into::<Element>();
    let button = button.and_then(|element| element.closest("button").ok().flatten());
    button.map_or((8.0, 48.0), |button| {
        let rect = button.get_bounding_client_rect();
        (rect.left(), rect.bottom() + 4.0)
    })
}

/// Moves the keyboard focus to the element with that id.
pub fn focus(id: &str) {
    let element = gloo::utils::document().get_element_by_id(id);
    if let Some(element) = element.and_then(|element| element.dyn_into::<HtmlElement>().ok())
        && has_attention()
    {
        let _ = element.focus();
    }
}

pub fn context_of(canvas: &HtmlCanvasElement) -> Option<CanvasRenderingContext2d> {
    canvas.get_context("2d").ok().flatten()?.dyn_into().ok()
}

/// Clears a canvas and gives it that size, with `zoom` CSS pixels for each unit, so that it is sharp on this screen.
/// Returns whether the size is new.
pub fn clear(context: &CanvasRenderingContext2d, size: (f64, f64), zoom: f64) -> bool {
    let scale = window().device_pixel_ratio().clamp(1.0, 3.0) * zoom;
    let width = (size.0 * scale).ceil() as u32;
    let height = (size.1 * scale).ceil() as u32;
    let canvas = context.canvas();
    // Setting the size reallocates the canvas, so it is set only if it has changed.
    let resized = canvas.filter(|canvas| (canvas.width(), canvas.height()) != (width, height));
    if let Some(canvas) = &resized {
        canvas.set_width(width);
        canvas.set_height(height);
    }
    let _ = context.set_transform(scale, 0.0, 0.0, scale, 0.0, 0.0);
    context.set_global_alpha(1.0);
    context.clear_rect(0.0, 0.0, size.0, size.1);
    resized.is_some()
}

/// Returns a function that looks up a colour or font of `theme.css` by name. Its second argument is the fallback for a
/// page without styles.
pub fn theme_values() -> impl Fn(&str, &str) -> String {
    let root = gloo::utils::document().document_element();
    let style = root.and_then(|root| window().get_computed_style(&root).ok().flatten());
    move |name, otherwise| {
        let value = style.as_ref().and_then(|style| style.get_property_value(name).ok());
        let value = value.as_deref().map_or("", str::trim);
        if value.is_empty() { otherwise } else { value }.to_owned()
    }
}

/// Scrolls no further than is needed to show the element. Nothing moves if it is in view.
pub fn bring_into_view(node: &NodeRef) {
    if let Some(element) = node.cast::<Element>().filter(|_| has_attention()) {
        let options = web_sys::ScrollIntoViewOptions::new();
        options.set_block(web_sys::ScrollLogicalPosition::Nearest);
        element.scroll_into_view_with_scroll_into_view_options(&options);
    }
}

/// Gives an element the keyboard focus, and scrolls nothing.
pub fn focus_in_place(element: &web_sys::HtmlElement) {
    if !has_attention() {
        return;
    }
    let options = web_sys::FocusOptions::new();
    options.set_prevent_scroll(true);
    _ = element.focus_with_options(&options);
}
