//! Reads a file or a pasted text in slices of a few milliseconds, so that the page stays responsive.

use crate::browser::now_ms as now;
use partitura_keys::{
    Format, Guess, Import, Importer, Layout, LayoutSource, Refusal, check, check_assumptions, detect, detect_as,
    detect_with_header, detect_written,
};
use std::cell::Cell;
use std::rc::Rc;
use std::time::Duration;
use wasm_bindgen_futures::JsFuture;
use web_sys::js_sys::Uint8Array;
use yew::Callback;
use yew::platform::spawn_local;
use yew::platform::time::sleep;

/// The source of the rows. It is read again for another layout.
#[derive(Clone, PartialEq)]
pub enum RowSource {
    Text(Rc<str>),
    /// A local file.
    File(web_sys::File),
}

/// How the format and the fields of the rows are chosen.
pub enum LayoutChoice {
    /// Detects the layout from the first bytes.
    Guess,
    As(Format),
    /// Uses this format, with or without a header row.
    Header(Format, bool),
    /// Uses the fields of this layout, and detects their encoding from the file.
    Fields(Box<Layout>),
    /// Like `Fields`, for a layout in which the user has only chosen the topic.
    Topic(Box<Layout>),
    /// Uses exactly this layout.
    By(Box<Layout>),
}

impl LayoutChoice {
    /// Whether the user has said where the key is.
    fn source(&self) -> LayoutSource {
        match self {
            Self::As(Format::List | Format::Pattern(_)) | Self::Fields(_) | Self::By(_) => LayoutSource::Chosen,
            Self::Guess | Self::As(_) | Self::Header(..) | Self::Topic(_) => LayoutSource::Detected,
        }
    }

    /// Returns the layout for a file that begins with `start`, and the detection result unless the layout was given in
    /// full.
    fn layout(self, start: &[u8]) -> (Layout, Option<Guess>) {
        let guess = match self {
            LayoutChoice::By(layout) => return (*layout, None),
            LayoutChoice::Guess => detect(start),
            LayoutChoice::As(format) => detect_as(start, format),
            LayoutChoice::Header(format, has_header) => detect_with_header(start, format, has_header),
            LayoutChoice::Fields(layout) | LayoutChoice::Topic(layout) => detect_written(start, *layout),
        };
        (guess.layout.clone(), Some(guess))
    }
}

/// The progress or the result of reading the rows.
pub enum ImportUpdate {
    /// The bytes read, the total bytes, and the rows read.
    Progress(u64, u64, u64),
    Done(Box<FinishedImport>),
    Failed(String),
}

pub struct FinishedImport {
    pub(super) import: Import,
    pub(super) layout: Layout,
    /// `None` if the layout was given.
    pub(super) guess: Option<Guess>,
    /// Why the import cannot be trusted, if so.
    pub(super) refusal: Option<Refusal>,
}

/// A handle to an import in progress. Dropping it cancels the import.
pub(super) struct ImportTask {
    wanted: Rc<Cell<bool>>,
}

/// How long the import runs before it yields to the browser, in milliseconds.
const SLICE_MS: f64 = 7.0;
/// How often progress is reported, in milliseconds. Each time, the view is drawn again.
const PROGRESS_INTERVAL_MS: f64 = 60.0;
/// The number of bytes parsed between two checks of the clock.
const PIECE_BYTES: usize = 64 << 10;
/// Bytes that are read from the disk at a time.
const CHUNK_BYTES: u64 = 2 << 20;
/// Bytes that the layout is guessed from.
const START_BYTES: usize = 64 << 10;
/// The maximum size of an imported file.
pub(super) const MAX_BYTES: u64 = 1 << 30;

impl Drop for ImportTask {
    fn drop(&mut self) {
        self.wanted.set(false);
    }
}

impl RowSource {
    fn len(&self) -> u64 {
        match self {
            RowSource::Text(text) => text.len() as u64,
            RowSource::File(file) => file.size() as u64,
        }
    }

    /// Reads up to `CHUNK_BYTES` bytes, starting at byte `from`.
    async fn chunk(&self, from: u64) -> Result<Vec<u8>, String> {
        let to = (from + CHUNK_BYTES).min(self.len());
        match self {
            RowSource::Text(text) => Ok(text.as_bytes()[from as usize..to as usize].to_vec()),
            RowSource::File(file) => {
                let gone = || "The file cannot be read. Has it been moved or changed?".to_owned();
                let part = file
                    .slice_with_f64_and_f64(from as f64, to as f64)
                    .map_err(|_| gone())?;
                let buffer = JsFuture::from(part.array_buffer()).await.map_err(|_| gone())?;
                Ok(Uint8Array::new(&buffer).to_vec())
            }
        }
    }
}

impl ImportTask {
    pub(super) fn start(origin: RowSource, choice: LayoutChoice, on_update: Callback<ImportUpdate>) -> Self {
        let wanted = Rc::new(Cell::new(true));
        let is_wanted = wanted.clone();
        spawn_local(async move {
            let result = import_rows(&origin, choice, &is_wanted, &on_update).await;
            if is_wanted.get() {
                on_update.emit(result.unwrap_or_else(ImportUpdate::Failed));
            }
        });
        Self { wanted }
    }
}

/// Parses all rows of `origin`, and reports the progress to `on_update`. Gives up once `is_wanted` is false.
async fn import_rows(
    origin: &RowSource,
    choice: LayoutChoice,
    is_wanted: &Cell<bool>,
    on_update: &Callback<ImportUpdate>,
) -> Result<ImportUpdate, String> {
    let total_bytes = origin.len();
    if total_bytes > MAX_BYTES {
        return Err("The file is larger than 1 GB, which is the limit.".to_owned());
    }
    let mut chunk = origin.chunk(0).await?;
    // The layout is detected from the first bytes. `source` says whether the user has chosen where the key is.
    let start = chunk[..chunk.len().min(START_BYTES)].to_vec();
    let source = choice.source();
    let (layout, mut guess) = choice.layout(&start);

    // The data is read in chunks, and parsed in small pieces, so that the import can yield after each time slice.
    let mut importer = Importer::new(layout.clone());
    let mut from = 0;
    let mut slice_start_ms = now();
    let mut reported_ms = slice_start_ms;
    loop {
        for piece in chunk.chunks(PIECE_BYTES) {
            let progress = importer.push(piece);
            if now() - slice_start_ms > SLICE_MS {
                if now() - reported_ms > PROGRESS_INTERVAL_MS {
                    reported_ms = now();
                    on_update.emit(ImportUpdate::Progress(progress.bytes, total_bytes, progress.rows));
                }
                // Let the browser render frames and handle input.
                sleep(Duration::ZERO).await;
                slice_start_ms = now();
            }
            if !is_wanted.get() {
                // The result of a cancelled import is dropped, so it needs no message.
                return Err(String::new());
            }
        }
        from += chunk.len() as u64;
        if from >= total_bytes || chunk.is_empty() {
            break;
        }
        chunk = origin.chunk(from).await?;
        slice_start_ms = now();
    }

    let import = importer.finish();
    // An import that may have misread the data comes with the reason to refuse it.
    let mut refusal = check(&start, &layout, source, &import).err();
    if let (None, Some(guess)) = (&refusal, &mut guess) {
        refusal = check_assumptions(&start, guess, &import).err();
    }
    Ok(ImportUpdate::Done(Box::new(FinishedImport {
        import,
        layout,
        guess,
        refusal,
    })))
}
