//! A button that opens the file chooser.

use web_sys::{File, FileList, HtmlInputElement};
use yew::prelude::*;

pub fn file_button(text: &'static str, multiple: bool, on_files: &Callback<Vec<File>>) -> Html {
    let onchange = on_files.reform(|event: Event| {
        let field = event.target_unchecked_into::<HtmlInputElement>();
        let files = listed(field.files());
        // Clears the input, so that the same file can be chosen again.
        field.set_value("");
        files
    });
    html! {
        <label class="quiet file-button">{ text }<input class="visually-hidden" type="file" {multiple} {onchange} /></label>
    }
}

pub fn listed(files: Option<FileList>) -> Vec<File> {
    files.map_or_else(Vec::new, |files| {
        (0..files.length()).filter_map(|index| files.get(index)).collect()
    })
}
