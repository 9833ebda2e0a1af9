//! The UI components that the whole page shares. A record, a process's state, a metric, a table and a band are each
//! drawn by one component here. Their styles are in `static/css/components.css` and `static/css/record-chip.css`.

pub mod banner;
pub mod button;
pub mod code_block;
pub mod data_table;
pub mod dialog;
pub mod file_button;
pub mod focus;
pub mod form;
pub mod header;
pub mod icon;
pub mod keyed_text;
pub mod menu;
pub mod metric;
pub mod new_tab;
pub mod printing;
pub mod record_chip;
pub mod size;
pub mod status_line;
pub mod svg;
pub mod symptom_badge;
pub mod term;
pub mod theme;
pub mod topics;
pub mod transport;

use yew::Html;

/// Puts an empty text node in front of HTML that may have no DOM node. The crate `partitura_component` says why.
pub fn never_empty(html: Html) -> Html {
    match html {
        Html::VTag(_) => html,
        _ => Html::from_iter([Html::from(""), html]),
    }
}
