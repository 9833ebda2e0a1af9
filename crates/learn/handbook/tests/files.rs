//! Reads from the project what the page fetches.

use partitura_handbook::Chapter;

pub(crate) const PROJECT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../..");

pub(crate) fn read(path: &str) -> String {
    std::fs::read_to_string(format!("{PROJECT}/{path}")).expect(path)
}

pub(crate) fn chapter(id: &str) -> Chapter {
    Chapter::parse(id, &read(&format!("docs/{}", Chapter::path(id).expect(id)))).expect(id)
}

pub(crate) fn chapters() -> Vec<Chapter> {
    chapter("").linked_chapters().iter().map(|id| chapter(id)).collect()
}
